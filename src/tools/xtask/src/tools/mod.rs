//! Installs the build's tools, each pinned to a version that is known to work.
//!
//! They go into the project's `.tools/` and nowhere else. A tool on the `PATH` is used if it has the pinned version.

mod compile;
mod conda;
mod download;
pub(crate) mod npm;
mod pins;
pub(crate) mod rustup;
mod tool;

use std::process::Command;

use crate::project::Project;
pub(crate) use pins::{ACTIONLINT, TRUNK, WASM_BINDGEN, WASM_TEST_RUNNER};

pub(crate) const WASM_TARGET: &str = "wasm32-unknown-unknown";

pub(crate) fn trunk_command(project: &Project) -> Command {
    let mut trunk = project.command(TRUNK.pinned.program);
    // Trunk rejects the usual `NO_COLOR=1`.
    trunk.env_remove("NO_COLOR");
    trunk
}

#[cfg(test)]
#[cfg(unix)]
mod tests;
