//! Runs `cutset serve` as a child process.

use std::net::SocketAddr;
use std::path::Path;
use std::process::Child;

use crate::error::{Error, Result};
use crate::project::Project;

/// A running server, which is killed when this is dropped.
pub(super) struct Server(Child);

impl Server {
    pub(super) fn start(project: &Project, cutset: &Path, site_dir: &Path, address: SocketAddr) -> Result<Self> {
        let mut command = project.command(cutset);
        command.arg("serve").arg(site_dir);
        command.args(["--bind", &address.ip().to_string(), "--port", &address.port().to_string()]);
        command.spawn().map(Self).map_err(|error| Error::new(format!("could not start the server: {error}")))
    }

    pub(super) fn is_running(&mut self) -> bool {
        matches!(self.0.try_wait(), Ok(None))
    }

    pub(super) fn wait(&mut self) -> Result<()> {
        match self.0.wait() {
            Ok(status) if !status.success() => Err(Error::new(format!("the server exited ({status})"))),
            _ => Ok(()),
        }
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        // It may have exited already.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}
