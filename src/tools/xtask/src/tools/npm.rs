//! The tools from npm. They are optional: without them the site is larger, and a draft has no search.

use std::path::PathBuf;

use super::tool::PinnedTool;
use crate::error::{Error, Result};
use crate::project::Project;
use crate::shell;

/// Shrinks the WASM. We call it as a JavaScript library, so a system's `wasm-opt` is not enough.
pub(crate) const BINARYEN: PinnedTool = PinnedTool { package: "binaryen", program: "wasm-opt", version: "132" };
/// Minifies the scripts, in builds that use Binaryen.
pub(crate) const TERSER: PinnedTool = PinnedTool { package: "terser", program: "terser", version: "5.51.4" };
/// Builds a draft's search index. A release uses the same version as a Rust library.
pub(crate) const PAGEFIND: PinnedTool = PinnedTool { package: "pagefind", program: "pagefind", version: "1.6.0" };

/// Without these, npm retries for over a minute when there is no network.
pub(crate) const FAIL_FAST_ARGS: [&str; 3] =
    ["--fetch-retries=1", "--fetch-retry-mintimeout=500", "--fetch-timeout=10000"];

/// Returns Binaryen's package directory, if the pinned version is installed.
pub(crate) fn find_binaryen(project: &Project) -> Option<PathBuf> {
    find_package(project, BINARYEN)
}

/// Looks only in `.tools/`, because the site generator expects Binaryen and terser side by side.
fn find_package(project: &Project, tool: PinnedTool) -> Option<PathBuf> {
    let dir = project.tools_dir().join("node_modules").join(tool.package);
    (dir.is_dir() && tool.is_installed(project)).then_some(dir)
}

/// Like [`find_binaryen`], but first installs Binaryen and terser if they are missing.
pub(crate) fn ensure_binaryen(project: &Project) -> Result<PathBuf> {
    find_or_install(project, TERSER, TERSER.version, || find_package(project, TERSER))?;
    find_or_install(project, BINARYEN, &format!("{}.0.0", BINARYEN.version), || find_binaryen(project))
}

pub(crate) fn ensure_binaryen_or_warn(project: &Project) -> Option<PathBuf> {
    let warn =
        |error: &Error| println!("Could not install Binaryen, so the site's code will be twice as large: {error}");
    ensure_binaryen(project).inspect_err(warn).ok()
}

/// Returns the program's path, after installing it if it is missing. Warns if that fails.
pub(crate) fn ensure_pagefind(project: &Project) -> Option<PathBuf> {
    let find = || project.find_program(PAGEFIND.program).filter(|_| PAGEFIND.is_installed(project));
    let warn = |error: &Error| println!("Could not install Pagefind, so the draft will have no search: {error}");
    find_or_install(project, PAGEFIND, PAGEFIND.version, find).inspect_err(warn).ok()
}

fn find_or_install(
    project: &Project,
    tool: PinnedTool,
    npm_version: &str,
    find: impl Fn() -> Option<PathBuf>,
) -> Result<PathBuf> {
    if let Some(path) = find() {
        return Ok(path);
    }
    let package = format!("{}@{npm_version}", tool.package);
    install(project, &package)?;
    find().ok_or_else(|| Error::new(format!("npm installed {package}, but `{} --version` fails", tool.program)))
}

/// Installs `NAME@VERSION` into `.tools/`.
pub(crate) fn install(project: &Project, package: &str) -> Result<()> {
    let npm = project.find_program("npm").ok_or_else(|| Error::new(format!("{package} needs npm on the PATH")))?;
    let _lock = project.lock("npm")?;
    println!("Installing {package} into .tools/");
    let mut command = project.command(npm);
    command.args(["install", "--no-audit", "--no-fund"]).args(FAIL_FAST_ARGS);
    shell::run_quietly(command.arg("--prefix").arg(project.tools_dir()).arg(package))
}
