//! Compiles the programs of a draft: `cutset`, the app, and the playground's file reader. `serve`, `serve --watch`, Trunk
//! and the tests all use the same settings, so they share the results.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::problem::Problem;
use crate::project::{Priority, Project};
use crate::{bindgen, code, editor, publish, reader, shell, site, tools};

/// The cargo profile of the WASM, which `src/index.html` also names for Trunk.
pub(crate) const PROFILE: &str = "draft";

/// Whether the WASM keeps its functions' names. They make stack traces readable, and the file much larger.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FunctionNames {
    Keep,
    Strip,
}

/// Builds `cutset` without what only a release needs, and returns its path.
pub(crate) fn cutset(project: &Project) -> Result<PathBuf, Problem> {
    let mut cargo = project.cargo_into(&native_target(project));
    shell::run(cargo.args(["build", "--locked", "--package", "cutset", "--no-default-features"]))?;
    Ok(cutset_program(project))
}

/// Returns the path that [`cutset`] builds.
pub(crate) fn cutset_program(project: &Project) -> PathBuf {
    site::cutset_in(&native_target(project).join("debug"))
}

fn native_target(project: &Project) -> PathBuf {
    project.target().join("native")
}

/// Returns the command that compiles the app.
pub(crate) fn compile_app(project: &Project, priority: Priority) -> Result<Command, Problem> {
    cargo_for_wasm(project, "build", priority)
}

/// Puts the compiled app into a draft.
pub(crate) fn publish_app(project: &Project, names: FunctionNames, site: &Path) -> Result<(), Problem> {
    // Tests may run beside `serve --watch`.
    let _lock = project.lock("draft-app")?;
    let linked = bindgen::linked(project, PROFILE);
    let (mut args, out) = (vec!["--target", "web", "--out-name", "app"], linked.join("app-bound"));
    if names == FunctionNames::Strip {
        args.extend(["--no-demangle", "--remove-name-section"]);
    }
    bindgen::bind(project, &linked.join("ui.wasm"), &out, &args)?;
    publish(&out, site)
}

/// Builds the file reader, and returns its folder.
pub(crate) fn reader(project: &Project) -> Result<PathBuf, Problem> {
    let _lock = project.lock("draft-reader")?;
    // With the app selected too, the crates that both use have the same features, and are not compiled again.
    shell::hear(compile_app(project, Priority::Normal)?.args(["--package", "file-reader", "--bins"]))?;
    reader::bind(project, PROFILE)
}

/// Copies the output of wasm-bindgen to the folder in which `cutset prerender` and `building.js` expect it.
pub(crate) fn publish(bound: &Path, site: &Path) -> Result<(), Problem> {
    publish::overlay(bound, &site.join("code"))
}

/// Returns the command that writes a draft's pages.
pub(crate) fn prerender(project: &Project, cutset: &Path, site: &Path, pagefind: Option<&Path>) -> Command {
    let mut command = site::prerender(project, cutset, site, pagefind);
    command.args(["--quick", "--early", "."]);
    command
}

/// Whether npm has brought the search and the editor. A draft without them isn't kept, because the network may come back.
pub(crate) fn has_npm_tools(project: &Project) -> bool {
    project.find(tools::npm::PAGEFIND.program).is_some() && editor::bundled(project).is_some()
}

/// Returns a cargo command for the app, such as `build` or `clippy`.
pub(crate) fn cargo_for_wasm(project: &Project, subcommand: &str, priority: Priority) -> Result<Command, Problem> {
    tools::rustup::ready_target(project, tools::WASM)?;
    let mut cargo = project.cargo_at(priority);
    cargo.args([subcommand, "--locked", "--profile", PROFILE, "--target", tools::WASM]);
    code::set_wasm_flags(&mut cargo, "").args(["--package", "ui", "--features", "ui/csr"]);
    Ok(cargo)
}
