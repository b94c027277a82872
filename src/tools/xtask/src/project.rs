//! Where things are in the project, and how its commands are started.

use std::env;
use std::ffi::{OsStr, OsString};
use std::fs::{self, File};
#[cfg(unix)]
use std::os::unix::fs::symlink;
#[cfg(windows)]
use std::os::windows::fs::symlink_file as symlink;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::problem::Problem;

/// The share of the processor that a command gets while others run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Priority {
    Normal,
    Low,
    Idle,
}

/// The project's folder.
#[derive(Clone, Debug)]
pub(crate) struct Project {
    /// The workspace's root.
    pub(crate) root: PathBuf,
}

impl Project {
    /// The project that this was started in: cargo says where this crate lies when it runs it.
    pub(crate) fn here() -> Self {
        let crate_dir = env::var_os("CARGO_MANIFEST_DIR").unwrap_or_else(|| env!("CARGO_MANIFEST_DIR").into());
        let root = Path::new(&crate_dir).ancestors().nth(3).expect("this crate lies in src/tools/xtask of the project");
        Self { root: root.to_owned() }
    }

    /// A path in the project.
    pub(crate) fn at(&self, path: &str) -> PathBuf {
        self.root.join(path)
    }

    /// The built site.
    pub(crate) fn dist(&self) -> PathBuf {
        self.at("dist")
    }

    /// Where cargo builds.
    pub(crate) fn target(&self) -> PathBuf {
        env::var_os("CARGO_TARGET_DIR").map_or_else(|| self.at("target"), |dir| self.root.join(dir))
    }

    /// The folder for tools that are pinned for this project alone.
    pub(crate) fn tools(&self) -> PathBuf {
        self.at(".tools")
    }

    /// A command in the project's root that finds the project's tools before all others.
    pub(crate) fn command(&self, program: impl AsRef<OsStr>) -> Command {
        let mut command = Command::new(program);
        command.current_dir(&self.root).env("PATH", self.path());
        command
    }

    /// The same toolchain's cargo that started this.
    pub(crate) fn cargo(&self) -> Command {
        self.command(cargo())
    }

    /// Like [`Self::cargo`], with a priority, where the system has a way to set one.
    pub(crate) fn cargo_at(&self, priority: Priority) -> Command {
        let niceness = match priority {
            Priority::Normal => return self.cargo(),
            Priority::Low => "15",
            Priority::Idle => "19",
        };
        let Some(nice) = self.find("nice") else { return self.cargo() };
        let mut command = self.command(nice);
        // The progress bar belongs to the command in the foreground.
        command.args(["-n", niceness]).arg(cargo()).env("CARGO_TERM_PROGRESS_WHEN", "never");
        command
    }

    /// Like [`Self::cargo`], but the finished programs go below `folder`. So a `cutset` with other features shares the
    /// compiled crates without replacing the program that tests may be running.
    pub(crate) fn cargo_into(&self, folder: &Path) -> Command {
        let mut cargo = self.cargo();
        let shared = env::var_os("CARGO_BUILD_BUILD_DIR").unwrap_or_else(|| self.target().into());
        cargo.env("CARGO_BUILD_BUILD_DIR", shared).env("CARGO_TARGET_DIR", folder);
        cargo
    }

    /// Waits for an exclusive lock with this name, across threads and processes. It is held until the file is dropped.
    pub(crate) fn lock(&self, name: &str) -> Result<File, Problem> {
        let path = self.tools().join(format!("{name}.lock"));
        let file = fs::create_dir_all(self.tools()).and_then(|()| File::create(&path));
        file.and_then(|file| file.lock().map(|()| file)).map_err(Problem::at(&path))
    }

    /// Moves a program among the project's tools, under this name.
    pub(crate) fn move_tool(&self, program: &Path, name: &str) -> Result<(), Problem> {
        fs::rename(program, self.vacate(&Path::new(name).with_extension(env::consts::EXE_EXTENSION))?)
            .map_err(Problem::at(program))
    }

    /// Links a program among the project's tools.
    pub(crate) fn link_tool(&self, program: &Path) -> Result<(), Problem> {
        symlink(program, self.vacate(program)?).map_err(Problem::at(program))
    }

    /// Returns the place of a program of this name among the project's tools, after removing what was there.
    fn vacate(&self, program: &Path) -> Result<PathBuf, Problem> {
        let bin = self.tools().join("bin");
        fs::create_dir_all(&bin).map_err(Problem::at(&bin))?;
        let place = bin.join(program.file_name().unwrap_or_default());
        // There may be none.
        let _ = fs::remove_file(&place);
        Ok(place)
    }

    /// The first program of that name on the path, the project's own tools first.
    pub(crate) fn find(&self, program: &str) -> Option<PathBuf> {
        let file = format!("{program}{}", env::consts::EXE_SUFFIX);
        env::split_paths(&self.path()).map(|dir| dir.join(&file)).find(|path| path.is_file())
    }

    fn path(&self) -> OsString {
        let ours = [self.tools().join("bin"), self.tools().join("node_modules/.bin")];
        let theirs = env::var_os("PATH").unwrap_or_default();
        env::join_paths(ours.into_iter().chain(env::split_paths(&theirs))).unwrap_or(theirs)
    }
}

fn cargo() -> OsString {
    env::var_os("CARGO").unwrap_or_else(|| "cargo".into())
}
