//! Compiles a tool from source, at low priority.

use std::fs;
use std::path::Path;

use super::{PinnedTool, RustTool};
use crate::error::Result;
use crate::project::{Priority, Project, executable_name};
use crate::shell;

pub(super) fn install(project: &Project, tool: &RustTool) -> Result<()> {
    let PinnedTool { package, program, .. } = tool.pinned;
    println!("Compiling {program}, because no prebuilt binary is available (once; a few minutes)");
    // A separate target directory keeps this build from blocking the project's.
    let target_dir = project.tools_dir().join(format!("{package}.build"));
    match tool.substitute {
        Some(substitute) => {
            let mut cargo = project.cargo_with_priority(Priority::Low);
            cargo.args(["build", "--locked", "--package", substitute, "--profile", substitute]);
            shell::run_quietly(cargo.arg("--target-dir").arg(&target_dir))?;
            project.move_into_tools(&target_dir.join(substitute).join(executable_name(substitute)), program)?;
        }
        None => cargo_install(project, tool.pinned, &target_dir)?,
    }
    // A failed cleanup only wastes disk space.
    let _ = fs::remove_dir_all(&target_dir);
    Ok(())
}

/// Saves time by building without optimisation, and without TLS, which these tools need only for downloads.
fn cargo_install(project: &Project, tool: PinnedTool, target_dir: &Path) -> Result<()> {
    let PinnedTool { package, program, version } = tool;
    let install = |extra_args: &[&str]| {
        let mut cargo = project.cargo_with_priority(Priority::Idle);
        cargo.args(["install", "--debug", "--force", "--no-default-features", "--root"]).arg(project.tools_dir());
        cargo.args(["--bin", program]).args(extra_args).arg(format!("{package}@{version}"));
        cargo.env("CARGO_TARGET_DIR", target_dir).envs([
            ("CARGO_PROFILE_DEV_DEBUG", "0"),
            ("CARGO_PROFILE_DEV_DEBUG_ASSERTIONS", "false"),
            ("CARGO_INCREMENTAL", "0"),
            ("CARGO_NET_RETRY", "1"),
            ("CARGO_HTTP_TIMEOUT", "10"),
        ]);
        shell::run_quietly(&mut cargo)
    };
    // A lock file may pin a version that the registry no longer has, as wasm-bindgen-cli's does.
    install(&["--locked"]).or_else(|_| install(&[]))
}
