//! Compiles a tool from source, at low priority.

use std::fs;
use std::path::Path;
use std::process::Command;

use super::tool::{PinnedTool, Source};
use crate::error::Result;
use crate::project::{Priority, Project, executable_name};
use crate::shell;

/// The tool's own package.
pub(super) struct CratesIo;

/// `src/tools/bindgen`, which compiles faster than the official wasm-bindgen command.
pub(super) struct OurBindgen;

impl Source for CratesIo {
    fn name(&self) -> &'static str {
        "source"
    }

    /// Saves time by building without optimisation, and without TLS, which these tools need only for downloads.
    fn install(&self, project: &Project, tool: PinnedTool) -> Result<()> {
        let PinnedTool { package, program, version } = tool;
        in_own_target_dir(project, tool, |target_dir| {
            let install = |extra_args: &[&str]| {
                let mut cargo = cargo_in(project, target_dir, Priority::Idle);
                cargo
                    .args(["install", "--debug", "--force", "--no-default-features", "--root"])
                    .arg(project.tools_dir());
                cargo.args(["--bin", program]).args(extra_args).arg(format!("{package}@{version}"));
                cargo.envs([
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
        })
    }
}

impl Source for OurBindgen {
    fn name(&self) -> &'static str {
        "source"
    }

    fn install(&self, project: &Project, tool: PinnedTool) -> Result<()> {
        in_own_target_dir(project, tool, |target_dir| {
            let mut cargo = cargo_in(project, target_dir, Priority::Low);
            shell::run_quietly(cargo.args(["build", "--locked", "--package", "bindgen", "--profile", "bindgen"]))?;
            project.move_into_tools(&target_dir.join("bindgen").join(executable_name("bindgen")), tool.program)
        })
    }
}

/// Gives the build a directory that doesn't block the project's. It is kept after a failure, so the next try resumes.
fn in_own_target_dir(project: &Project, tool: PinnedTool, build: impl Fn(&Path) -> Result<()>) -> Result<()> {
    let target_dir = project.tools_dir().join(format!("{}.build", tool.package));
    println!("Compiling {} takes a few minutes, once", tool.program);
    build(&target_dir)?;
    // A failed cleanup only wastes disk space.
    let _ = fs::remove_dir_all(&target_dir);
    Ok(())
}

fn cargo_in(project: &Project, target_dir: &Path, priority: Priority) -> Command {
    let mut cargo = project.cargo_with_priority(priority);
    cargo.env("CARGO_TARGET_DIR", target_dir).env("CARGO_BUILD_BUILD_DIR", target_dir);
    cargo
}
