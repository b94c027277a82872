//! Compiles the programs of a draft, without optimisation: `cutset`, the app, and the playground's file reader.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::problem::Problem;
use crate::project::{Priority, Project};
use crate::{bindgen, publish, reader, shell, tools};

/// The cargo profile, which `src/index.html` also names for Trunk.
pub(crate) const PROFILE: &str = "draft";

/// The wait that a draft's WASM is compiled for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tuning {
    /// Nothing is optimised. `trunk build` does the same, so they share the result.
    FirstBuild,
    /// The simulator is optimised for size. That takes a minute once, and each edit then links and binds much less code.
    Edits,
}

/// Builds `cutset` without what only a release needs, and returns its path.
pub(crate) fn cutset(project: &Project) -> Result<PathBuf, Problem> {
    let mut cargo = project.cargo();
    cargo.args(["build", "--locked", "--package", "cutset", "--no-default-features", "--profile", PROFILE]);
    shell::run(cargo.arg("--target-dir").arg(native_target(project)))?;
    Ok(cutset_program(project))
}

/// Returns the path that [`cutset`] builds.
pub(crate) fn cutset_program(project: &Project) -> PathBuf {
    native_target(project).join(PROFILE).join(format!("cutset{}", std::env::consts::EXE_SUFFIX))
}

/// A target folder of its own, so that cargo builds the program in parallel with the WASM.
fn native_target(project: &Project) -> PathBuf {
    project.target().join("native")
}

/// Compiles the app.
pub(crate) fn compile_app(project: &Project, tuning: Tuning, priority: Priority) -> Result<(), Problem> {
    tools::rustup::ready_target(project, tools::WASM)?;
    shell::run(&mut wasm_build(project, tuning, priority))
}

/// Puts the compiled app into a draft.
pub(crate) fn publish_app(project: &Project, site: &Path) -> Result<(), Problem> {
    publish(&bindgen::bind(project, PROFILE, "app", &["--target", "web"])?, site)
}

/// Builds the file reader, and returns its folder.
pub(crate) fn reader(project: &Project, tuning: Tuning) -> Result<PathBuf, Problem> {
    // With the app selected too, the crates that both use have the same features, and are not compiled again.
    shell::hear(wasm_build(project, tuning, Priority::Normal).args(["--package", "dropped", "--bins"]))?;
    reader::bind(project, PROFILE)
}

/// Copies the output of wasm-bindgen to the folder in which `cutset prerender` and `building.js` expect it.
pub(crate) fn publish(bound: &Path, site: &Path) -> Result<(), Problem> {
    publish::overlay(bound, &site.join("code"))
}

fn wasm_build(project: &Project, tuning: Tuning, priority: Priority) -> Command {
    let mut cargo = project.cargo_at(priority);
    cargo.args(["build", "--locked", "--package", "app", "--features", "app/csr"]);
    cargo.args(["--target", tools::WASM, "--profile", PROFILE]);
    if tuning == Tuning::Edits {
        for package in ["protocols", "check"] {
            cargo.arg("--config").arg(format!("profile.{PROFILE}.package.{package}.opt-level='z'"));
        }
    }
    cargo
}
