//! The tools that npm brings. A site can be built without them: it is larger then, and its draft has no search.

use std::path::PathBuf;

use super::Pinned;
use crate::problem::Problem;
use crate::project::Project;
use crate::shell;

/// Makes the WASM smaller. Used as a library, so only npm's package will do.
pub(crate) const BINARYEN: Pinned = Pinned { package: "binaryen", program: "wasm-opt", version: "132" };
/// Makes the scripts smaller, where Binaryen does so with the WASM.
pub(crate) const TERSER: Pinned = Pinned { package: "terser", program: "terser", version: "5.51.4" };
/// Makes the index of a draft's search. A release is indexed by the same version as a library.
pub(crate) const PAGEFIND: Pinned = Pinned { package: "pagefind", program: "pagefind", version: "1.6.0" };

/// By default npm retries for over a minute when there is no network.
pub(crate) const IMPATIENT: &str = "--fetch-retries=1 --fetch-retry-mintimeout=500 --fetch-timeout=10000";

/// Returns the folder of Binaryen's package, if it is installed in the right version.
pub(crate) fn binaryen(project: &Project) -> Option<PathBuf> {
    let folder = project.tools().join("node_modules").join(BINARYEN.package);
    (folder.is_dir() && BINARYEN.is_ready(project)).then_some(folder)
}

/// Like [`binaryen`], but first installs it and terser if they are missing. Says so if that fails.
pub(crate) fn install_binaryen(project: &Project) -> Option<PathBuf> {
    let package = format!("{}@{}.0.0", BINARYEN.package, BINARYEN.version);
    let installed = || install(project, &package).ok().and_then(|()| binaryen(project));
    let folder = ready(project, &TERSER).then(|| binaryen(project).or_else(installed)).flatten();
    if folder.is_none() {
        println!("There is no Binaryen (npm would bring it): the page's code stays twice as large");
    }
    folder
}

/// Returns `pagefind`, after installing it if it is missing. Says so if that fails.
pub(crate) fn install_pagefind(project: &Project) -> Option<PathBuf> {
    let program = ready(project, &PAGEFIND).then(|| project.find(PAGEFIND.program)).flatten();
    if program.is_none() {
        println!("There is no pagefind (npm would bring it): the draft has no search");
    }
    program
}

fn ready(project: &Project, tool: &Pinned) -> bool {
    let package = format!("{}@{}", tool.package, tool.version);
    tool.is_ready(project) || install(project, &package).is_ok() && tool.is_ready(project)
}

/// Installs a package into `.tools/`.
pub(crate) fn install(project: &Project, package: &str) -> Result<(), Problem> {
    let npm = project.find("npm").ok_or_else(|| Problem::new(format!("{package} needs npm on the PATH")))?;
    let _lock = project.lock("npm")?;
    println!("Installing {package} into .tools/");
    let mut npm = project.command(npm);
    npm.args(["install", "--no-audit", "--no-fund"]).args(IMPATIENT.split(' '));
    shell::hear(npm.arg("--prefix").arg(project.tools()).arg(package)).map(drop)
}
