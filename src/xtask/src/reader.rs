//! Builds the code that reads the playground's files: the crate `dropped`, whose README says why Trunk can't.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::code::{FLAGS, without_local_paths};
use crate::problem::Problem;
use crate::project::Project;
use crate::{shell, tools};

const PROFILE: &str = "wasm-dropped";
const PROGRAMS: [&str; 2] = ["history_reader", "scenario_reader"];

/// Compiles it. That is done beside the app, which leaves a processor idle, so it speaks only if it fails.
pub(crate) fn compile(project: &Project) -> Result<(), Problem> {
    shell::hear(select(project.cargo_aside().arg("build"))).map(drop)
}

/// Adds the crate to a cargo command, with its profile and flags. Other packages of that command then share its build of
/// the protocols, which takes minutes.
pub(crate) fn select(cargo: &mut Command) -> &mut Command {
    cargo.args(["--locked", "--package", "dropped", "--target", tools::WASM, "--profile", PROFILE]);
    cargo.env(FLAGS, without_local_paths())
}

/// Has wasm-bindgen make a worker's script and WASM of each program that has changed. Returns their folder.
pub(crate) fn bind(project: &Project) -> Result<PathBuf, Problem> {
    let built = project.target().join(tools::WASM).join(PROFILE);
    let folder = built.join("bound");
    let modified = |file: &Path| fs::metadata(file).and_then(|about| about.modified()).ok();
    for program in PROGRAMS {
        let linked = built.join(format!("{program}.wasm"));
        if modified(&folder.join(format!("{program}.js"))) > modified(&linked) {
            continue;
        }
        let mut bind = project.command(tools::WASM_BINDGEN.program);
        // Firefox runs modules in workers only since version 114.
        bind.args(["--target", "no-modules", "--no-modules-global", program, "--no-typescript"]);
        bind.args(["--remove-name-section", "--remove-producers-section", "--out-dir"]);
        shell::run(bind.arg(&folder).arg(&linked))?;
    }
    Ok(folder)
}
