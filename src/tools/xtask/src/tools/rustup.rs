//! Adds optional parts of the Rust toolchain on demand.

use std::path::{Path, PathBuf};

use crate::error::{Error, Result};
use crate::project::Project;
use crate::shell;

pub(crate) fn ensure_target(project: &Project, target: &str) -> Result<()> {
    if has_target(project, target) {
        return Ok(());
    }
    let _lock = project.lock("rustup")?;
    println!("Adding the target {target}");
    shell::run(project.command("rustup").args(["target", "add", target]))
        .map_err(|error| Error::new(format!("{error}\nThe build needs this Rust target: `rustup target add {target}`")))
}

pub(crate) fn has_target(project: &Project, target: &str) -> bool {
    let lib_dir =
        shell::read_first_line(project.command("rustc").args(["--print", "target-libdir", "--target", target]));
    lib_dir.is_some_and(|dir| Path::new(&dir).is_dir())
}

/// Installs the standard library's source if it is missing. Warns and returns `false` if that fails.
pub(crate) fn ensure_std_source(project: &Project) -> bool {
    if find_std_source(project).is_some() {
        return true;
    }
    let _lock = project.lock("rustup");
    println!("Adding the standard library's source");
    let result = shell::run(project.command("rustup").args(["component", "add", "rust-src"]));
    // rustup prints its own error.
    let is_installed = result.is_ok() && find_std_source(project).is_some();
    if !is_installed {
        println!("Could not install the standard library's source with rustup, so the WASM will be larger");
    }
    is_installed
}

pub(crate) fn find_std_source(project: &Project) -> Option<PathBuf> {
    let sysroot = shell::read_first_line(project.command("rustc").args(["--print", "sysroot"]))?;
    let dir = Path::new(&sysroot).join("lib/rustlib/src/rust/library");
    dir.join("std").is_dir().then_some(dir)
}
