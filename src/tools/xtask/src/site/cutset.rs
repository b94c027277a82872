//! Builds the native `cutset` program, whose `prerender` command writes the pages.

use std::path::{Path, PathBuf};
use std::process::Command;

use super::editor;
use crate::error::Result;
use crate::project::{Priority, Project, executable_name};
use crate::shell;

/// Builds `cutset` with its default features, and returns its path.
pub(crate) fn build(project: &Project, priority: Priority) -> Result<PathBuf> {
    shell::run_quietly(project.cargo_with_priority(priority).args(["build", "--locked", "--package", "cutset"]))?;
    Ok(debug_binary_path(&project.target_dir()))
}

/// Builds `cutset` without the features that only a release needs, and returns its path. `run_cargo` decides whether
/// the compiler's output is shown.
pub(crate) fn build_minimal(project: &Project, run_cargo: fn(&mut Command) -> Result<()>) -> Result<PathBuf> {
    run_cargo(cargo_for_minimal(project, "build").args(["--package", "cutset"]))?;
    Ok(minimal_path(project))
}

/// Returns a cargo command, such as `test`, that shares its build with [`build_minimal`].
pub(crate) fn cargo_for_minimal(project: &Project, subcommand: &str) -> Command {
    let mut cargo = project.cargo_with_output_dir(&minimal_output_dir(project));
    cargo.args([subcommand, "--locked", "--no-default-features"]);
    cargo
}

/// Returns the path that [`build_minimal`] writes to, without building anything.
pub(crate) fn minimal_path(project: &Project) -> PathBuf {
    debug_binary_path(&minimal_output_dir(project))
}

fn minimal_output_dir(project: &Project) -> PathBuf {
    project.target_dir().join("native")
}

fn debug_binary_path(output_dir: &Path) -> PathBuf {
    output_dir.join("debug").join(executable_name("cutset"))
}

/// Returns `cutset prerender` with the arguments that drafts and releases share.
pub(super) fn prerender_command(project: &Project, cutset: &Path, site_dir: &Path, pagefind: Option<&Path>) -> Command {
    let mut command = project.command(cutset);
    command.args(["prerender", "--out"]).arg(site_dir);
    command.arg("--cache").arg(project.target_dir().join("site-cache"));
    if let Some(pagefind) = pagefind {
        command.arg("--pagefind").arg(pagefind);
    }
    if let Some(editor) = editor::find_bundle(project) {
        command.arg("--editor").arg(editor);
    }
    command
}
