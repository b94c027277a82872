//! Compiles the programs of a draft, without optimisation: `cutset`, the app, and the playground's file reader.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::problem::Problem;
use crate::project::{Priority, Project};
use crate::{bindgen, publish, reader, shell, tools};

/// The cargo profile, which `src/index.html` also names for Trunk.
pub(crate) const PROFILE: &str = "draft";

/// The wait that a draft is compiled for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tuning {
    /// Without incremental compilation or function names, which only pay off later, and without the
    /// interpreter, which no lab waits for.
    FirstBuild,
    /// The profile as it is, to share the result with Trunk's own build.
    Trunk,
    /// The WASM's simulator is optimised for size. That takes a minute once, and each edit then links and binds much less code.
    Edits,
}

impl Tuning {
    fn cargo_build(self, project: &Project, priority: Priority) -> Command {
        let mut cargo = project.cargo_at(priority);
        cargo.args(["build", "--locked", "--profile", PROFILE]);
        cargo.envs((self == Self::FirstBuild).then_some(("CARGO_INCREMENTAL", "0")));
        cargo
    }
}

/// Builds `cutset` without what only a release needs, and returns its path.
pub(crate) fn cutset(project: &Project, tuning: Tuning) -> Result<PathBuf, Problem> {
    let mut cargo = tuning.cargo_build(project, Priority::Normal);
    cargo.args(["--package", "cutset", "--no-default-features"]);
    cargo.args((tuning != Tuning::FirstBuild).then_some("--features=interpreter"));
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
    shell::run(&mut cargo_for_wasm(project, tuning, priority))
}

/// Puts the compiled app into a draft.
pub(crate) fn publish_app(project: &Project, tuning: Tuning, site: &Path) -> Result<(), Problem> {
    let linked = bindgen::linked(project, PROFILE);
    let (mut args, out) = (vec!["--target", "web"], linked.join("app-bound"));
    if tuning == Tuning::FirstBuild {
        args.extend(["--no-demangle", "--remove-name-section"]);
    }
    bindgen::bind(project, &linked.join("app.wasm"), &out, &args)?;
    publish(&out, site)
}

/// Builds the file reader, and returns its folder.
pub(crate) fn reader(project: &Project, tuning: Tuning) -> Result<PathBuf, Problem> {
    // With the app selected too, the crates that both use have the same features, and are not compiled again.
    shell::hear(cargo_for_wasm(project, tuning, Priority::Normal).args(["--package", "dropped", "--bins"]))?;
    reader::bind(project, PROFILE)
}

/// Copies the output of wasm-bindgen to the folder in which `cutset prerender` and `building.js` expect it.
pub(crate) fn publish(bound: &Path, site: &Path) -> Result<(), Problem> {
    publish::overlay(bound, &site.join("code"))
}

fn cargo_for_wasm(project: &Project, tuning: Tuning, priority: Priority) -> Command {
    let mut cargo = tuning.cargo_build(project, priority);
    cargo.args(["--package", "app", "--features", "app/csr", "--target", tools::WASM]);
    cargo.args((tuning == Tuning::FirstBuild).then_some("--no-default-features"));
    if tuning == Tuning::Edits {
        // `Cargo.toml` exempts `app`, `viz` and all dependencies, which leaves the model, the protocols and `check`.
        cargo.arg("--config").arg(format!("profile.{PROFILE}.opt-level='z'"));
    }
    cargo
}
