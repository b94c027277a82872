//! A pinned tool, and how its sources are tried in turn.

use std::time::Instant;

use crate::error::{Error, Result};
use crate::project::Project;
use crate::shell;
use crate::timing::format_duration;

#[derive(Clone, Copy)]
pub(crate) struct PinnedTool {
    pub(crate) package: &'static str,
    pub(crate) program: &'static str,
    pub(crate) version: &'static str,
}

impl PinnedTool {
    /// Returns whether the program runs and reports the pinned version.
    pub(crate) fn is_installed(&self, project: &Project) -> bool {
        let Some(program) = project.find_program(self.program) else { return false };
        let version_line = shell::read_version(&mut project.command(program)).unwrap_or_default();
        version_line.split_whitespace().any(|word| word == self.version)
    }
}

/// A place to get a tool from.
pub(super) trait Source: Sync {
    /// Completes the message "Installing … from".
    fn name(&self) -> &'static str;

    fn install(&self, project: &Project, tool: PinnedTool) -> Result<()>;
}

/// A tool that a task can't do without.
#[derive(Clone, Copy)]
pub(crate) struct Tool<'a> {
    pub(crate) pinned: PinnedTool,
    /// Tried in order.
    pub(super) sources: &'a [&'a dyn Source],
}

impl Tool<'_> {
    pub(crate) fn ensure_installed(&self, project: &Project) -> Result<()> {
        self.ensure_installed_with_progress(project, |line| println!("{line}"))
    }

    /// Reports each failure as it happens, because the next source may take minutes.
    pub(super) fn ensure_installed_with_progress(
        &self,
        project: &Project,
        mut report: impl FnMut(String),
    ) -> Result<()> {
        if self.pinned.is_installed(project) {
            return Ok(());
        }
        let _lock = project.lock(self.pinned.package)?;
        // Another build may have installed it while we waited for the lock.
        if self.pinned.is_installed(project) {
            return Ok(());
        }

        let PinnedTool { program, version, .. } = self.pinned;
        let started = Instant::now();
        let mut failures = String::new();
        for source in self.sources {
            let name = source.name();
            report(format!("Installing {program} {version} from {name}"));
            let reason = match source.install(project, self.pinned) {
                Ok(()) if self.pinned.is_installed(project) => {
                    report(format!("Installed {program} in {}", format_duration(started.elapsed())));
                    return Ok(());
                }
                Ok(()) => Error::new("the program does not run on this machine"),
                Err(error) => error,
            };
            report(format!("Could not install {program} from {name}: {reason}"));
            failures += &format!("- from {name}: {reason}\n");
        }
        Err(Error::new(format!(
            "could not install {program} {version}\n{failures}\
             Check the network and try again, or put that version of {program} on the PATH"
        )))
    }
}
