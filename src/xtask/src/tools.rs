//! The tools that building needs, each in the version that this project is known to work with.
//!
//! They go into the project's own `.tools/` and nowhere else. What is there already, or on the path, is used
//! if its version is the same.

use std::path::PathBuf;
use std::time::Instant;

use crate::problem::Problem;
use crate::project::Project;
use crate::shell;

/// The target of the page's code.
pub(crate) const WASM: &str = "wasm32-unknown-unknown";

/// Builds the site. The newest that works with this project's Rust.
pub(crate) const TRUNK: Pinned = Pinned { package: "trunk", program: "trunk", version: "0.21.14" };
/// Makes the WASM's glue, and runs its tests. Must be the version of the library in `Cargo.toml`.
pub(crate) const WASM_BINDGEN: Pinned =
    Pinned { package: "wasm-bindgen-cli", program: "wasm-bindgen", version: "0.2.130" };
/// Makes the WASM smaller. Good to have, not needed to serve. Used as a library, so only npm's package will do.
pub(crate) const BINARYEN: Pinned = Pinned { package: "binaryen", program: "wasm-opt", version: "132" };

/// Makes the scripts smaller, where Binaryen does so with the WASM.
pub(crate) const TERSER: Pinned = Pinned { package: "terser", program: "terser", version: "5.51.4" };

/// Makes the index of the search. Without it a site has no search.
pub(crate) const PAGEFIND: Pinned = Pinned { package: "pagefind", program: "pagefind", version: "1.6.0" };

/// A tool in its version.
pub(crate) struct Pinned {
    /// What it is called where it comes from.
    pub(crate) package: &'static str,
    /// The program that it brings.
    pub(crate) program: &'static str,
    /// The one version that is used.
    pub(crate) version: &'static str,
}

impl Pinned {
    /// Whether the program that would be started is there in the right version.
    pub(crate) fn is_ready(&self, project: &Project) -> bool {
        project.find(self.program).is_some_and(|program| {
            shell::version(&mut project.command(program))
                .is_some_and(|said| said.split_whitespace().any(|word| word == self.version))
        })
    }
}

/// Sees to it that the site can be built: the WASM target, trunk and wasm-bindgen.
pub(crate) fn ready(project: &Project) -> Result<(), Problem> {
    ready_target(project, WASM)?;
    let missing: Vec<_> = [&TRUNK, &WASM_BINDGEN].into_iter().filter(|tool| !tool.is_ready(project)).collect();
    for tool in &missing {
        install(project, tool)?;
    }
    if !missing.is_empty() {
        // Large, and of no use any more. If it stays, nothing is lost but space.
        let _ = std::fs::remove_dir_all(build_dir(project));
    }
    Ok(())
}

/// The folder of npm's package of Binaryen, if it is installed in the right version.
pub(crate) fn binaryen(project: &Project) -> Option<PathBuf> {
    let folder = project.tools().join("node_modules").join(BINARYEN.package);
    (folder.is_dir() && BINARYEN.is_ready(project)).then_some(folder)
}

/// What makes the page's code smaller, after installing it if it is missing and npm is there to bring it.
pub(crate) fn install_binaryen(project: &Project) -> Option<PathBuf> {
    let package = format!("{}@{}.0.0", BINARYEN.package, BINARYEN.version);
    let terser = install_from_npm(project, &TERSER, &format!("{}@{}", TERSER.package, TERSER.version));
    binaryen(project)
        .or_else(|| npm_install(project, &package).ok().and_then(|()| binaryen(project)))
        .filter(|_| terser)
}

/// Whether `pagefind` can be used, after installing it if it is missing and npm is there to bring it.
pub(crate) fn install_pagefind(project: &Project) -> bool {
    install_from_npm(project, &PAGEFIND, &format!("{}@{}", PAGEFIND.package, PAGEFIND.version))
}

fn install_from_npm(project: &Project, tool: &Pinned, package: &str) -> bool {
    tool.is_ready(project) || npm_install(project, package).is_ok() && tool.is_ready(project)
}

/// Whether the standard library's source is there, after asking rustup for it if it is missing.
pub(crate) fn install_std_source(project: &Project) -> bool {
    let has = || {
        let printed = project.command("rustc").args(["--print", "sysroot"]).output();
        printed.is_ok_and(|output| {
            let sysroot = PathBuf::from(String::from_utf8_lossy(&output.stdout).trim());
            sysroot.join("lib/rustlib/src/rust/library/std").is_dir()
        })
    };
    let there = has() || {
        println!("Adding the standard library's source");
        shell::run(project.command("rustup").args(["component", "add", "rust-src"])).is_ok() && has()
    };
    if !there {
        println!("There is no source of the standard library (rustup would bring it): the page's code stays larger");
    }
    there
}

/// Installs a package of npm's into `.tools/`.
pub(crate) fn npm_install(project: &Project, package: &str) -> Result<(), Problem> {
    println!("Installing {package} into .tools/");
    shell::hear(
        project
            .command("npm")
            .args(["install", "--no-audit", "--no-fund", "--prefix"])
            .arg(project.tools())
            .arg(package),
    )
    .map(drop)
}

/// Whether the WASM target's library is installed for this toolchain.
pub(crate) fn has_wasm_target(project: &Project) -> bool {
    has_target(project, WASM)
}

/// Sees to it that Rust can build for a target.
pub(crate) fn ready_target(project: &Project, target: &str) -> Result<(), Problem> {
    if has_target(project, target) {
        return Ok(());
    }
    println!("Adding the target {target}");
    shell::run(project.command("rustup").args(["target", "add", target])).map_err(|problem| {
        Problem::new(format!("{problem}\nThis needs Rust's target {target}: `rustup target add {target}`"))
    })
}

fn has_target(project: &Project, target: &str) -> bool {
    let printed = project.command("rustc").args(["--print", "target-libdir", "--target", target]).output();
    printed.is_ok_and(|output| std::path::Path::new(String::from_utf8_lossy(&output.stdout).trim()).is_dir())
}

/// Without optimisation and without TLS, which they need to download tools only: that is the shortest way to a first page.
fn install(project: &Project, tool: &Pinned) -> Result<(), Problem> {
    let package = format!("{}@{}", tool.package, tool.version);
    println!("Installing {package} into .tools/ (once; some minutes, beside other work)");
    let started = Instant::now();
    let install = |locked: &[&str]| {
        shell::hear(
            project
                .cargo_aside()
                .args(["install", "--debug", "--force", "--no-default-features", "--root"])
                .arg(project.tools())
                .args(locked)
                .arg(&package)
                // Its own target folder, whatever the user's is, so that it can't disturb the project's.
                .env("CARGO_TARGET_DIR", build_dir(project))
                .env("CARGO_PROFILE_DEV_DEBUG", "0")
                .env("CARGO_PROFILE_DEV_OPT_LEVEL", "0")
                .env("CARGO_PROFILE_DEV_DEBUG_ASSERTIONS", "false")
                .env("CARGO_INCREMENTAL", "0"),
        )
    };
    // A lock file may name a version that the registry no longer has (wasm-bindgen-cli's does).
    install(&["--locked"]).or_else(|_| install(&[]))?;
    println!("Installed {package} in {}", shell::spoken(started.elapsed()));
    Ok(())
}

fn build_dir(project: &Project) -> PathBuf {
    project.tools().join("build")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_glue_is_made_by_the_version_that_the_library_has() {
        let manifest = std::fs::read_to_string(Project::here().at("Cargo.toml")).expect("the workspace has a manifest");
        let line = format!("wasm-bindgen = \"={}\"", WASM_BINDGEN.version);
        assert!(manifest.contains(&line), "Cargo.toml and tools.rs name different versions of wasm-bindgen");
    }
}
