//! The steps that build a draft: a site that is quick to compile, because its WASM is neither split nor shrunk.
//!
//! `serve`, `serve --watch`, Trunk and the tests all use the same settings, so they share the compiled code.

use std::path::{Path, PathBuf};
use std::process::Command;

use super::wasm::{self, DRAFT_PROFILE};
use super::{cutset, editor, file_reader};
use crate::error::Result;
use crate::project::{Priority, Project};
use crate::tools::{WASM_TARGET, npm, rustup};
use crate::{files, shell};

/// Function names in the WASM make stack traces readable, but the file much larger.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FunctionNames {
    Keep,
    Strip,
}

/// Returns a cargo command for the app, such as `build` or `clippy`. Installs the WASM target if it is missing.
pub(crate) fn cargo_for_app(project: &Project, subcommand: &str, priority: Priority) -> Result<Command> {
    rustup::ensure_target(project, WASM_TARGET)?;
    let mut cargo = project.cargo_with_priority(priority);
    cargo.args([subcommand, "--locked", "--profile", DRAFT_PROFILE, "--target", WASM_TARGET]);
    cargo.args(["--package", "ui", "--features", "ui/csr"]);
    wasm::set_rustflags(&mut cargo, "");
    Ok(cargo)
}

/// Runs wasm-bindgen on the compiled app, and copies the result into a draft.
pub(crate) fn publish_app(project: &Project, names: FunctionNames, site_dir: &Path) -> Result<()> {
    // Tests may run at the same time as `serve --watch`.
    let _lock = project.lock("draft-app")?;
    let artifact_dir = wasm::artifact_dir(project, DRAFT_PROFILE);
    let bindgen_dir = artifact_dir.join("app-bound");
    let mut args = vec!["--target", "web", "--out-name", "app"];
    if names == FunctionNames::Strip {
        args.extend(["--no-demangle", "--remove-name-section"]);
    }
    wasm::run_bindgen(project, &artifact_dir.join(wasm::APP_MODULE), &bindgen_dir, &args)?;
    publish_code(&bindgen_dir, site_dir)
}

/// Returns the directory with the result.
pub(crate) fn build_file_reader(project: &Project) -> Result<PathBuf> {
    let _lock = project.lock("draft-reader")?;
    // Selecting the app too gives their shared dependencies the same features, so those aren't compiled again.
    let mut cargo = cargo_for_app(project, "build", Priority::Normal)?;
    shell::run_quietly(cargo.args(["--package", "file-reader", "--bins"]))?;
    file_reader::run_bindgen(project, DRAFT_PROFILE)
}

/// Copies wasm-bindgen's output to the directory in which `cutset prerender` and `building.js` expect it.
pub(crate) fn publish_code(bindgen_dir: &Path, site_dir: &Path) -> Result<()> {
    files::overlay(bindgen_dir, &site_dir.join("code"))
}

/// Returns the command that writes a draft's pages.
pub(crate) fn prerender_command(project: &Project, cutset: &Path, site_dir: &Path, pagefind: Option<&Path>) -> Command {
    let mut command = cutset::prerender_command(project, cutset, site_dir, pagefind);
    command.args(["--quick", "--early", "."]);
    command
}

/// Returns whether Pagefind and the editor are installed. A draft without them shouldn't be reused, because the network
/// may be back next time.
pub(crate) fn has_npm_tools(project: &Project) -> bool {
    project.find_program(npm::PAGEFIND.program).is_some() && editor::find_bundle(project).is_some()
}
