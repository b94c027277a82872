//! Replacements for `print!` and its relatives that don't panic when a pipe closes, as in `cutset run LAB | head`.

use std::fmt::Display;
use std::io::{self, ErrorKind, Write as _};
use std::path::Path;
use std::process::exit;

/// The exit code that a shell reports for a program killed by SIGPIPE: 128 plus the signal's number.
const BROKEN_PIPE_EXIT_CODE: i32 = 141;

/// Writes to standard output and flushes it. Exits quietly if the pipe is closed.
pub(crate) fn print(text: impl Display) {
    let mut stdout = io::stdout().lock();
    match write!(stdout, "{text}").and_then(|()| stdout.flush()) {
        Ok(()) => {}
        Err(error) if error.kind() == ErrorKind::BrokenPipe => exit(BROKEN_PIPE_EXIT_CODE),
        Err(error) => {
            eprintln(format_args!("can't write to standard output: {error}"));
            exit(1)
        }
    }
}

pub(crate) fn println(text: impl Display) {
    print(format_args!("{text}\n"));
}

/// Writes to standard error. Ignores failures, because there is nowhere left to report them.
pub(crate) fn eprint(text: impl Display) {
    let _ = write!(io::stderr(), "{text}");
}

pub(crate) fn eprintln(text: impl Display) {
    eprint(format_args!("{text}\n"));
}

/// Formats a path for a command that the user can paste into a shell.
pub(crate) fn shell_argument(path: &Path) -> String {
    let text = path.display().to_string();
    if text.is_empty() {
        ".".to_owned()
    } else if text.chars().all(|c| c.is_alphanumeric() || std::path::is_separator(c) || "._-:".contains(c)) {
        text
    } else {
        format!("'{}'", text.replace('\'', r"'\''"))
    }
}
