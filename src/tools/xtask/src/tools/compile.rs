//! Compiles a tool, at low priority.

use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::Path;

use super::{Pinned, RustTool};
use crate::problem::Problem;
use crate::project::{Priority, Project};
use crate::shell;

pub(super) fn install(project: &Project, tool: &RustTool) -> Result<(), Problem> {
    let Pinned { package, program, .. } = tool.pinned;
    println!("Compiling {program}, because no binary of it could be had (once; a few minutes)");
    // Its own target folder, whatever the user's is, so that it can't disturb the project's.
    let target = project.tools().join(format!("{package}.build"));
    match tool.substitute {
        Some(ours) => {
            let mut cargo = project.cargo_at(Priority::Low);
            shell::hear(
                cargo.args(["build", "--locked", "--package", ours, "--profile", ours, "--target-dir"]).arg(&target),
            )?;
            project.move_tool(&target.join(ours).join(format!("{ours}{EXE_SUFFIX}")), program)?;
        }
        None => cargo_install(project, tool.pinned, &target)?,
    }
    // Large, and of no use any more. If it stays, nothing is lost but space.
    let _ = fs::remove_dir_all(&target);
    Ok(())
}

/// Compiles it without optimisation, and without TLS, which it needs only to download others.
fn cargo_install(
    project: &Project,
    Pinned { package, program, version }: Pinned,
    target: &Path,
) -> Result<(), Problem> {
    let install = |locked: &[&str]| {
        let mut cargo = project.cargo_at(Priority::Idle);
        cargo.args(["install", "--debug", "--force", "--no-default-features", "--root"]).arg(project.tools());
        cargo.args(["--bin", program]);
        cargo.args(locked).arg(format!("{package}@{version}")).env("CARGO_TARGET_DIR", target);
        cargo.envs([
            ("CARGO_PROFILE_DEV_DEBUG", "0"),
            ("CARGO_PROFILE_DEV_DEBUG_ASSERTIONS", "false"),
            ("CARGO_INCREMENTAL", "0"),
            ("CARGO_NET_RETRY", "1"),
            ("CARGO_HTTP_TIMEOUT", "10"),
        ]);
        shell::hear(&mut cargo)
    };
    // A lock file may name a version that the registry no longer has (wasm-bindgen-cli's does).
    install(&["--locked"]).or_else(|_| install(&[])).map(drop)
}
