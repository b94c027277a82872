//! Builds the code that reads the playground's files: the crate `dropped`, whose README says why Trunk can't.

use std::path::PathBuf;
use std::process::Command;

use crate::code::{set_wasm_flags, without_local_paths};
use crate::problem::Problem;
use crate::project::{Priority, Project};
use crate::{bindgen, shell, tools};

const PROFILE: &str = "wasm-file-reader";
const PROGRAMS: [&str; 2] = ["history_reader", "scenario_reader"];

/// Builds it for a release, and returns its folder. That runs in parallel with the app, so it prints only if it fails.
pub(crate) fn release(project: &Project) -> Result<PathBuf, Problem> {
    shell::hear(select(project.cargo_at(Priority::Low).arg("build")))?;
    bind(project, PROFILE)
}

/// Adds the crate to a cargo command, with its profile and flags. Other packages of that command then share its build of
/// the protocols, which takes minutes.
pub(crate) fn select(cargo: &mut Command) -> &mut Command {
    cargo.args(["--locked", "--package", "file-reader", "--target", tools::WASM, "--profile", PROFILE]);
    set_wasm_flags(cargo, &without_local_paths())
}

/// Has wasm-bindgen make a worker's script and WASM of each program. Returns their folder.
pub(crate) fn bind(project: &Project, profile: &str) -> Result<PathBuf, Problem> {
    let linked = bindgen::linked(project, profile);
    let out = linked.join("reader-bound");
    for program in PROGRAMS {
        // Firefox runs modules in workers only since version 114.
        let args = [
            "--target",
            "no-modules",
            "--no-modules-global",
            program,
            "--no-demangle",
            "--remove-name-section",
            "--remove-producers-section",
        ];
        bindgen::bind(project, &linked.join(format!("{program}.wasm")), &out, &args)?;
    }
    Ok(out)
}
