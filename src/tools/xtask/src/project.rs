//! The project's directories, and commands that run in them.

use std::env;
use std::ffi::{OsStr, OsString};
use std::fs::{self, File};
#[cfg(unix)]
use std::os::unix::fs::symlink;
#[cfg(windows)]
use std::os::windows::fs::symlink_file as symlink;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::error::{Error, Result};

/// A checkout of the repository.
#[derive(Clone, Debug)]
pub(crate) struct Project {
    pub(crate) root: PathBuf,
}

/// A command's CPU priority.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Priority {
    Normal,
    Low,
    Idle,
}

impl Project {
    /// Returns the checkout in which `cargo xtask` was run.
    pub(crate) fn current() -> Self {
        let crate_dir = env::var_os("CARGO_MANIFEST_DIR").unwrap_or_else(|| env!("CARGO_MANIFEST_DIR").into());
        let root = Path::new(&crate_dir).ancestors().nth(3).expect("this crate is in src/tools/xtask");
        Self { root: root.to_owned() }
    }

    pub(crate) fn path(&self, relative: &str) -> PathBuf {
        self.root.join(relative)
    }

    pub(crate) fn dist_dir(&self) -> PathBuf {
        self.path("dist")
    }

    pub(crate) fn target_dir(&self) -> PathBuf {
        env::var_os("CARGO_TARGET_DIR").map_or_else(|| self.path("target"), |dir| self.root.join(dir))
    }

    /// Returns `.tools/`, or the directory that it links to. Tools record their own path, which must outlive the link.
    pub(crate) fn tools_dir(&self) -> PathBuf {
        let dir = self.path(".tools");
        fs::read_link(&dir).map_or(dir, |target| self.root.join(target))
    }

    /// Returns a command that runs in the project's root, with the project's tools first on its `PATH`.
    pub(crate) fn command(&self, program: impl AsRef<OsStr>) -> Command {
        let mut command = Command::new(program);
        command.current_dir(&self.root).env("PATH", self.search_path());
        command
    }

    /// Returns a command for the cargo that started this process, so the toolchain stays the same.
    pub(crate) fn cargo(&self) -> Command {
        self.command(cargo_program())
    }

    /// Like [`Self::cargo`], but runs under `nice` if the system has it.
    pub(crate) fn cargo_with_priority(&self, priority: Priority) -> Command {
        let niceness = match priority {
            Priority::Normal => return self.cargo(),
            Priority::Low => "15",
            Priority::Idle => "19",
        };
        let Some(nice) = self.find_program("nice") else { return self.cargo() };
        let mut command = self.command(nice);
        command.args(["-n", niceness]).arg(cargo_program());
        // Leave the progress bar to the command in the foreground.
        command.env("CARGO_TERM_PROGRESS_WHEN", "never");
        command
    }

    /// Like [`Self::cargo`], but puts the final binaries under `dir`. This lets a `cutset` with other features share
    /// the compiled crates without replacing the binary that tests may be running.
    pub(crate) fn cargo_with_output_dir(&self, dir: &Path) -> Command {
        let build_dir = env::var_os("CARGO_BUILD_BUILD_DIR").unwrap_or_else(|| self.target_dir().into());
        let mut cargo = self.cargo();
        cargo.env("CARGO_BUILD_BUILD_DIR", build_dir).env("CARGO_TARGET_DIR", dir);
        cargo
    }

    /// Waits for an exclusive lock that works across threads and processes. Dropping the file releases it.
    pub(crate) fn lock(&self, name: &str) -> Result<File> {
        let dir = self.tools_dir();
        fs::create_dir_all(&dir).map_err(Error::io(&dir))?;
        let path = dir.join(format!("{name}.lock"));
        let file = File::create(&path).map_err(Error::io(&path))?;
        file.lock().map_err(Error::io(&path))?;
        Ok(file)
    }

    /// Moves a program to `.tools/bin/NAME`, replacing any older version.
    pub(crate) fn move_into_tools(&self, program: &Path, name: &str) -> Result<()> {
        let destination = self.ensure_bin_dir()?.join(executable_name(name));
        remove_old_version(&destination);
        fs::rename(program, destination).map_err(Error::io(program))
    }

    /// Makes `.tools/bin/NAME` a symlink to a program, replacing any older version.
    pub(crate) fn link_into_tools(&self, program: &Path, name: &str) -> Result<()> {
        let destination = self.ensure_bin_dir()?.join(executable_name(name));
        remove_old_version(&destination);
        symlink(program, destination).map_err(Error::io(program))
    }

    /// Returns `.tools/bin`, and creates it if it is missing.
    fn ensure_bin_dir(&self) -> Result<PathBuf> {
        let bin_dir = self.tools_dir().join("bin");
        fs::create_dir_all(&bin_dir).map_err(Error::io(&bin_dir))?;
        Ok(bin_dir)
    }

    /// Searches the project's tools, and then the `PATH`. `program` may also be an absolute path.
    pub(crate) fn find_program(&self, program: &str) -> Option<PathBuf> {
        let file_name = executable_name(program);
        env::split_paths(&self.search_path()).map(|dir| dir.join(&file_name)).find(|path| path.is_file())
    }

    fn search_path(&self) -> OsString {
        let tool_dirs = [self.tools_dir().join("bin"), self.tools_dir().join("node_modules/.bin")];
        let inherited = env::var_os("PATH").unwrap_or_default();
        env::join_paths(tool_dirs.into_iter().chain(env::split_paths(&inherited))).unwrap_or(inherited)
    }
}

/// Appends `.exe` on Windows.
pub(crate) fn executable_name(program: &str) -> String {
    format!("{program}{}", env::consts::EXE_SUFFIX)
}

fn remove_old_version(tool: &Path) {
    // Usually there is none. One that can't be removed makes installing the new version fail.
    let _ = fs::remove_file(tool);
}

fn cargo_program() -> OsString {
    env::var_os("CARGO").unwrap_or_else(|| "cargo".into())
}
