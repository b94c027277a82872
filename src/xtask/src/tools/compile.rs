//! Compiles a tool with `cargo install`, at the lowest priority and without TLS, which it needs only to download others.

use std::fs;

use super::{Pinned, RustTool};
use crate::problem::Problem;
use crate::project::{Priority, Project};
use crate::shell;

/// Compiles it without optimisation, which is the shortest way to a first page.
pub(super) fn install(project: &Project, tool: &RustTool) -> Result<(), Problem> {
    println!("Compiling {}, because no binary of it could be had (once; a few minutes)", tool.pinned.package);
    cargo_install(project, tool, "0")?;
    let marker = unoptimised_marker(project, tool);
    fs::write(&marker, "").map_err(Problem::at(&marker))
}

/// Compiles a tool again with optimisation, if [`install`] compiled it without. That pays for one that runs on each edit.
pub(crate) fn optimise(project: &Project, tool: &RustTool) -> Result<(), Problem> {
    let marker = unoptimised_marker(project, tool);
    if !marker.exists() {
        return Ok(());
    }
    let _lock = project.lock(tool.pinned.package)?;
    println!(
        "Compiling a faster {} in the background (once; a few minutes). Edits work meanwhile",
        tool.pinned.program
    );
    cargo_install(project, tool, "2")?;
    fs::remove_file(&marker).map_err(Problem::at(&marker))
}

fn unoptimised_marker(project: &Project, tool: &RustTool) -> std::path::PathBuf {
    project.tools().join(format!("{}-{}.unoptimised", tool.pinned.package, tool.pinned.version))
}

fn cargo_install(project: &Project, tool: &RustTool, opt_level: &str) -> Result<(), Problem> {
    let Pinned { package, version, .. } = tool.pinned;
    // Its own target folder, whatever the user's is, so that it can't disturb the project's.
    let target = project.tools().join(format!("{package}.build"));
    let install = |locked: &[&str]| {
        let mut cargo = project.cargo_at(Priority::Idle);
        cargo.args(["install", "--debug", "--force", "--no-default-features", "--root"]).arg(project.tools());
        cargo.args(tool.programs.iter().flat_map(|program| ["--bin", program]));
        cargo.args(locked).arg(format!("{package}@{version}")).env("CARGO_TARGET_DIR", &target);
        cargo.env("CARGO_PROFILE_DEV_OPT_LEVEL", opt_level).envs([
            ("CARGO_PROFILE_DEV_DEBUG", "0"),
            ("CARGO_PROFILE_DEV_DEBUG_ASSERTIONS", "false"),
            ("CARGO_INCREMENTAL", "0"),
            ("CARGO_NET_RETRY", "1"),
            ("CARGO_HTTP_TIMEOUT", "10"),
        ]);
        shell::hear(&mut cargo)
    };
    // A lock file may name a version that the registry no longer has (wasm-bindgen-cli's does).
    install(&["--locked"]).or_else(|_| install(&[]))?;
    // Large, and of no use any more. If it stays, nothing is lost but space.
    let _ = fs::remove_dir_all(&target);
    Ok(())
}
