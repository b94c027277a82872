//! The checks of the Rust source.

use std::process::Command;

use crate::draft;
use crate::problem::Problem;
use crate::project::{Priority, Project};
use crate::shell::hear;

pub(super) fn format(project: &Project) -> Result<String, Problem> {
    hear(project.cargo().args(["fmt", "--all", "--check", "--", "--color", "never"]))
}

/// Lints each configuration that is compiled, with warnings as errors.
pub(super) fn clippy(project: &Project) -> Result<String, Problem> {
    let lint =
        |cargo: &mut Command, flags: &[&str]| hear(cargo.args(["--keep-going", "--", "-D", "warnings"]).args(flags));
    for packages in ["--workspace --all-targets", "--package cutset --no-default-features"] {
        lint(project.cargo().args(["clippy", "--locked"]).args(packages.split(' ')), &[])?;
    }
    let for_wasm = || draft::cargo_for_wasm(project, "clippy", Priority::Normal);
    lint(&mut for_wasm()?, &[])?;
    // Clippy's flags reach only our crates. With a profile that differs for them too, cargo keeps the results of both runs.
    lint(for_wasm()?.env("CARGO_PROFILE_DRAFT_OVERFLOW_CHECKS", "false"), &["--cfg", "split"])
}
