//! A fresh clone of the last commit, in which benchmarks time the real commands. It shares only the download caches.

use std::env;
use std::io::{BufRead as _, BufReader, Lines};
use std::net::TcpListener;
use std::process::{Child, ChildStdout, Command, Stdio};

use crate::error::{Error, Result};
use crate::project::Project;
use crate::serve::milestone;
use crate::{files, shell};

/// Clones the project to `target/clone`, replacing any earlier clone.
pub(super) fn create(project: &Project) -> Result<Project> {
    if env::var_os("CARGO_TARGET_DIR").is_some() {
        return Err(Error::new("unset CARGO_TARGET_DIR for this benchmark, or the clone would reuse earlier builds"));
    }
    let clone = Project { root: project.target_dir().join("clone") };
    files::remove_dir_if_exists(&clone.root)?;
    shell::run_quietly(project.command("git").args(["clone", "--quiet", "."]).arg(&clone.root))?;
    Ok(clone)
}

/// A running `cargo xtask serve`. Dropping it kills the process and its descendants.
pub(super) struct ServeProcess {
    child: Child,
    stdout: Lines<BufReader<ChildStdout>>,
}

impl ServeProcess {
    pub(super) fn start(clone: &Project, flags: &[&str]) -> Result<Self> {
        let mut serve = clone.cargo();
        serve.args(["xtask", "serve", "--port", &find_free_port()?.to_string()]).args(flags);
        serve.env("CARGO_TERM_QUIET", "true").stdout(Stdio::piped());
        let mut child = serve.spawn().map_err(|error| shell::launch_error(&serve, &error))?;
        let stdout = BufReader::new(child.stdout.take().expect("stdout is piped")).lines();
        Ok(Self { child, stdout })
    }

    /// Waits for a line of output that contains `text`.
    pub(super) fn wait_for(&mut self, text: &str) -> Result<()> {
        while let Some(Ok(line)) = self.stdout.next() {
            if line.contains(text) {
                return Ok(());
            }
            if line.contains(milestone::FAILED) {
                break;
            }
        }
        Err(Error::new(format!("`cargo xtask serve` failed before printing `{text}`")))
    }
}

impl Drop for ServeProcess {
    fn drop(&mut self) {
        kill_process_tree(&self.child.id().to_string());
        let _ = self.child.wait();
    }
}

fn find_free_port() -> Result<u16> {
    match TcpListener::bind("127.0.0.1:0").and_then(|listener| listener.local_addr()) {
        Ok(address) => Ok(address.port()),
        Err(error) => Err(Error::new(format!("could not find a free port: {error}"))),
    }
}

fn kill_process_tree(pid: &str) {
    let child_pids = shell::run_captured(Command::new("pgrep").args(["-P", pid])).unwrap_or_default();
    // It may have exited already.
    let _ = shell::run_quietly(Command::new("kill").arg(pid));
    child_pids.lines().for_each(kill_process_tree);
}
