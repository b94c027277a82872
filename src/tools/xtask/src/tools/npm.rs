//! The tools from npm. They are optional: without them the site is larger, and a draft has no search.

use std::path::PathBuf;

use super::PinnedTool;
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

/// Like [`find_binaryen`], but first installs Binaryen and terser if they are missing. Warns if that fails.
pub(crate) fn ensure_binaryen(project: &Project) -> Option<PathBuf> {
    let dir = try_ensure_binaryen(project);
    if dir.is_none() {
        println!("Could not install Binaryen with npm, so the site's code will be twice as large");
    }
    dir
}

fn try_ensure_binaryen(project: &Project) -> Option<PathBuf> {
    if find_package(project, TERSER).is_none() {
        install(project, &format!("{}@{}", TERSER.package, TERSER.version)).ok()?;
    }
    find_binaryen(project).or_else(|| {
        install(project, &format!("{}@{}.0.0", BINARYEN.package, BINARYEN.version)).ok()?;
        find_binaryen(project)
    })
}

/// Returns the program's path, after installing it if it is missing. Warns if that fails.
pub(crate) fn ensure_pagefind(project: &Project) -> Option<PathBuf> {
    let program = ensure_program(project, PAGEFIND);
    if program.is_none() {
        println!("Could not install Pagefind with npm, so the draft will have no search");
    }
    program
}

fn ensure_program(project: &Project, tool: PinnedTool) -> Option<PathBuf> {
    let find = || project.find_program(tool.program).filter(|_| tool.is_installed(project));
    find().or_else(|| {
        install(project, &format!("{}@{}", tool.package, tool.version)).ok()?;
        find()
    })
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
