//! Builds the `file-reader` crate, which opens files in the playground. Its README explains why Trunk can't build it.

use std::path::PathBuf;
use std::process::Command;

use super::wasm;
use crate::error::Result;
use crate::project::{Priority, Project};
use crate::{shell, tools};

const RELEASE_PROFILE: &str = "wasm-file-reader";
const BINARIES: [&str; 2] = ["history_reader", "scenario_reader"];

/// Returns the directory with the result. Prints nothing, because it runs in parallel with the app's build.
pub(super) fn build_release(project: &Project) -> Result<PathBuf> {
    let mut cargo = project.cargo_with_priority(Priority::Low);
    cargo.arg("build");
    add_release_args(&mut cargo);
    shell::run_quietly(&mut cargo)?;
    run_bindgen(project, RELEASE_PROFILE)
}

/// Adds the crate, its profile and its flags to a cargo command. Other packages in that command then share its build
/// of the protocols, which saves minutes.
pub(crate) fn add_release_args(cargo: &mut Command) {
    cargo.args(["--locked", "--package", "file-reader", "--target", tools::WASM_TARGET, "--profile", RELEASE_PROFILE]);
    wasm::set_rustflags(cargo, &wasm::path_remapping_flags());
}

/// Turns each binary into a worker script and its WASM, and returns their directory.
pub(super) fn run_bindgen(project: &Project, profile: &str) -> Result<PathBuf> {
    let artifact_dir = wasm::artifact_dir(project, profile);
    let out_dir = artifact_dir.join("reader-bound");
    for binary in BINARIES {
        // Firefox before version 114 can't run modules in workers.
        let mut args = vec!["--target", "no-modules", "--no-modules-global", binary];
        args.extend(["--no-demangle", "--remove-name-section", "--remove-producers-section"]);
        wasm::run_bindgen(project, &artifact_dir.join(format!("{binary}.wasm")), &out_dir, &args)?;
    }
    Ok(out_dir)
}
