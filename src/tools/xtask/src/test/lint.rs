//! Runs rustfmt and Clippy.

use crate::error::Result;
use crate::project::{Priority, Project};
use crate::shell::{run_captured, run_quietly};
use crate::site::draft;

const DENY_WARNINGS: [&str; 4] = ["--keep-going", "--", "-D", "warnings"];

pub(super) fn check_formatting(project: &Project) -> Result<String> {
    run_captured(project.cargo().args(["fmt", "--all", "--check", "--", "--color", "never"]))
}

/// Lints every configuration that we compile.
pub(super) fn run_clippy(project: &Project) -> Result<String> {
    let lint_native =
        |args: &[&str]| run_quietly(project.cargo().args(["clippy", "--locked"]).args(args).args(DENY_WARNINGS));
    lint_native(&["--workspace", "--all-targets"])?;
    lint_native(&["--package", "cutset", "--no-default-features"])?;

    let mut unsplit_app = draft::cargo_for_app(project, "clippy", Priority::Normal)?;
    run_quietly(unsplit_app.args(DENY_WARNINGS))?;

    let mut split_app = draft::cargo_for_app(project, "clippy", Priority::Normal)?;
    // Clippy passes `--cfg` only to our crates. Changing their profile too makes cargo cache the two runs separately.
    split_app.env("CARGO_PROFILE_DRAFT_OVERFLOW_CHECKS", "false");
    run_captured(split_app.args(DENY_WARNINGS).args(["--cfg", "split"]))
}
