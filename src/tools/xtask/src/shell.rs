//! Runs other programs.

use std::io::{self, Read as _};
use std::path::Path;
use std::process::{Command, ExitStatus, Stdio};
use std::sync::mpsc;
use std::thread::{self, ScopedJoinHandle};
use std::time::Duration;

use crate::error::{Error, Result};
use crate::timing::format_duration;

/// Runs a command with its output on the terminal.
pub(crate) fn run(command: &mut Command) -> Result<()> {
    let status = command.status().map_err(|error| launch_error(command, &error))?;
    if status.success() { Ok(()) } else { Err(exit_error(command, status)) }
}

/// Runs a command without showing its output. If it fails, the error includes the output.
pub(crate) fn run_quietly(command: &mut Command) -> Result<()> {
    run_captured(command)?;
    Ok(())
}

/// Runs a command and returns its stdout and stderr, interleaved. If it fails, the error includes them.
pub(crate) fn run_captured(command: &mut Command) -> Result<String> {
    run_captured_with_timeout(command, Duration::MAX)
}

/// Like [`run_captured`], but kills the command when the timeout expires.
pub(crate) fn run_captured_with_timeout(command: &mut Command, timeout: Duration) -> Result<String> {
    let (mut reader, stdout) = io::pipe().map_err(|error| launch_error(command, &error))?;
    let stderr = stdout.try_clone().map_err(|error| launch_error(command, &error))?;
    let mut child = command.stdout(stdout).stderr(stderr).spawn().map_err(|error| launch_error(command, &error))?;
    // `command` still holds the pipe's write ends. Close them, or the reader would never reach the end.
    command.stdout(Stdio::null()).stderr(Stdio::null());

    let (sender, receiver) = mpsc::channel();
    thread::spawn(move || {
        let mut bytes = Vec::new();
        sender.send(reader.read_to_end(&mut bytes).map(|_| bytes))
    });
    let Ok(bytes) = receiver.recv_timeout(timeout) else {
        // The child may have exited just now.
        let _ = child.kill().and_then(|()| child.wait());
        return Err(Error::new(format!("`{}` timed out after {}", format_command(command), format_duration(timeout))));
    };

    let bytes = bytes.map_err(|error| launch_error(command, &error))?;
    let status = child.wait().map_err(|error| launch_error(command, &error))?;
    let output = String::from_utf8_lossy(&bytes).into_owned();
    if status.success() { Ok(output) } else { Err(Error::new(format!("{output}{}", exit_error(command, status)))) }
}

/// Returns the first line of a command's stdout, or `None` if the command fails.
pub(crate) fn read_first_line(command: &mut Command) -> Option<String> {
    let output = command.output().ok().filter(|output| output.status.success())?;
    let stdout = String::from_utf8_lossy(&output.stdout);
    Some(stdout.lines().next().unwrap_or_default().trim().to_owned())
}

pub(crate) fn read_version(command: &mut Command) -> Option<String> {
    read_first_line(command.arg("--version"))
}

/// Waits for a background job and returns its result.
pub(crate) fn join<T>(job: ScopedJoinHandle<'_, T>) -> T {
    job.join().expect("background jobs return errors instead of panicking")
}

pub(crate) fn launch_error(command: &Command, error: &io::Error) -> Error {
    Error::new(format!("could not run `{}`: {error}", format_command(command)))
}

pub(crate) fn exit_error(command: &Command, status: ExitStatus) -> Error {
    Error::new(format!("`{}` failed ({status})", format_command(command)))
}

fn format_command(command: &Command) -> String {
    let program = command.get_program();
    let name = Path::new(program).file_name().unwrap_or(program);
    let mut words = vec![name.to_string_lossy()];
    words.extend(command.get_args().map(|arg| arg.to_string_lossy()));
    words.join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_streams_are_captured_in_order() {
        let output = run_captured(Command::new("sh").args(["-c", "echo one; echo two >&2"])).unwrap();
        assert_eq!(output, "one\ntwo\n");
    }

    #[test]
    fn an_error_includes_the_output_and_the_exit_status() {
        let error = run_captured(Command::new("sh").args(["-c", "echo why; exit 3"])).unwrap_err().to_string();
        assert!(error.starts_with("why\n`sh -c "), "{error}");
        assert!(error.ends_with("3)"), "{error}");
    }

    #[test]
    fn a_command_that_hangs_is_killed() {
        let error =
            run_captured_with_timeout(Command::new("sleep").arg("600"), Duration::from_millis(100)).unwrap_err();
        assert_eq!(error.to_string(), "`sleep 600` timed out after 0.1 s");
    }
}
