//! Drives `cutset prerender --resident`, which writes a draft's pages and caches its work between writes.
//!
//! Each empty line on its stdin requests a write. It replies with `written COUNT`, and with a second line once it has
//! built the search index and checked the links. Either reply can be `failed`.

use std::io::{BufRead as _, BufReader, Write as _};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdout, Stdio};

use crate::error::{Error, Result};
use crate::project::Project;
use crate::shell;
use crate::site::{cutset, draft};

/// A handle to the process, which starts on first use and exits when this is dropped.
pub(super) struct PageWriter {
    project: Project,
    site_dir: PathBuf,
    pagefind: Option<PathBuf>,
    process: Option<Process>,
    /// Whether the second reply to the last write is still unread.
    is_link_check_pending: bool,
}

impl PageWriter {
    pub(super) fn new(project: &Project, site_dir: &Path, pagefind: Option<&Path>) -> Self {
        Self {
            project: project.clone(),
            site_dir: site_dir.to_owned(),
            pagefind: pagefind.map(Path::to_owned),
            process: None,
            is_link_check_pending: false,
        }
    }

    /// Writes the pages, and returns how many changed. Their links are checked afterwards, in the background.
    pub(super) fn write(&mut self) -> Result<usize> {
        // If a link from the last write is still broken, this write's check reports it again.
        let _ = self.wait_for_link_check();
        let process = match &mut self.process {
            Some(process) => process,
            None => self.process.insert(Process::start(&self.project, &self.site_dir, self.pagefind.as_deref())?),
        };
        process.request_write();
        let reply = self.read_reply()?;
        self.is_link_check_pending = true;
        let changed_count = reply.strip_prefix("written ").and_then(|count| count.parse().ok());
        changed_count.ok_or_else(|| Error::new(format!("unexpected reply from `cutset prerender`: `{reply}`")))
    }

    pub(super) fn wait_for_link_check(&mut self) -> Result<()> {
        if self.is_link_check_pending {
            self.is_link_check_pending = false;
            self.read_reply()?;
        }
        Ok(())
    }

    /// Stops the process, so that the next write uses a newly built `cutset` and code editor.
    pub(super) fn stop(&mut self) {
        self.process = None;
        self.is_link_check_pending = false;
    }

    fn read_reply(&mut self) -> Result<String> {
        match self.process.as_mut().and_then(Process::read_line) {
            Some(reply) if reply == "failed" => Err(Error::new("The site has the problems listed above")),
            Some(reply) => Ok(reply),
            None => {
                self.stop();
                Err(Error::new("`cutset prerender` exited unexpectedly"))
            }
        }
    }
}

struct Process {
    child: Child,
    stdout: BufReader<ChildStdout>,
}

impl Process {
    fn start(project: &Project, site_dir: &Path, pagefind: Option<&Path>) -> Result<Self> {
        let mut command = draft::prerender_command(project, &cutset::minimal_path(project), site_dir, pagefind);
        command.arg("--resident").stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut child = command.spawn().map_err(|error| shell::launch_error(&command, &error))?;
        let stdout = BufReader::new(child.stdout.take().expect("stdout is piped"));
        Ok(Self { child, stdout })
    }

    fn request_write(&mut self) {
        let stdin = self.child.stdin.as_mut().expect("stdin is piped");
        // If the process has died, reading its reply reports that.
        let _ = stdin.write_all(b"\n");
    }

    /// Returns `None` if the process has exited.
    fn read_line(&mut self) -> Option<String> {
        let mut line = String::new();
        let byte_count = self.stdout.read_line(&mut line).ok()?;
        (byte_count > 0).then(|| line.trim().to_owned())
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // `wait` closes stdin, which makes the process exit.
        let _ = self.child.wait();
    }
}
