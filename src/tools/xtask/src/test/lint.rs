//! Runs rustfmt, Clippy, ShellCheck and actionlint, and checks the licence notices.

use std::fs;

use crate::error::Result;
use crate::project::{Priority, Project};
use crate::shell::{run_captured, run_quietly};
use crate::site::draft;
use crate::snapshot::Snapshot;
use crate::system::{self, programs};
use crate::tools::ACTIONLINT;
use crate::{browser, licences};

const DENY_WARNINGS: [&str; 4] = ["--keep-going", "--", "-D", "warnings"];

pub(super) fn check_formatting(project: &Project) -> Result<String> {
    run_captured(project.cargo().args(["fmt", "--all", "--check", "--", "--color", "never"]))
}

/// Lints every configuration that we compile.
pub(super) fn run_clippy(project: &Project) -> Result<String> {
    let lint_native =
        |args: &[&str]| run_quietly(project.cargo().args(["clippy", "--locked"]).args(args).args(DENY_WARNINGS));
    lint_native(&["--workspace", "--all-targets"])?;
    // Selecting the whole workspace keeps the dependencies' features, so only two crates are checked again.
    lint_native(&["--workspace", "--no-default-features", "--bin", "cutset", "--test", "program"])?;

    let mut unsplit_app = draft::cargo_for_app(project, "clippy", Priority::Normal)?;
    run_quietly(unsplit_app.args(DENY_WARNINGS))?;

    let mut split_app = draft::cargo_for_app(project, "clippy", Priority::Normal)?;
    // Clippy passes `--cfg` only to our crates. Changing their profile too makes cargo cache the two runs separately.
    split_app.env("CARGO_PROFILE_DRAFT_OVERFLOW_CHECKS", "false");
    run_captured(split_app.args(DENY_WARNINGS).args(["--cfg", "split"]))
}

pub(super) fn check_licences(project: &Project) -> Result<String> {
    // This installs npm, which brings the editor's packages and their licences.
    browser::set_up(project, &[])?;
    licences::check(project)?;
    Ok(String::new())
}

/// Lints `.ci/`, our own workflows, and those that we give to hosts.
pub(super) fn check_workflows(project: &Project) -> Result<String> {
    // actionlint also uses ShellCheck, for the scripts in workflows.
    system::ensure_installed(project, &[programs::SHELLCHECK])?;
    run_quietly(project.command("shellcheck").args(["--external-sources", "--check-sourced", ".ci/run"]))?;

    ACTIONLINT.ensure_installed(project)?;
    let mut workflows = Snapshot::of_paths(&project.root, &[".github/workflows", "public/hosting"]);
    workflows.retain(|path| fs::read_to_string(project.root.join(path)).is_ok_and(|text| text.contains("\njobs:")));
    run_captured(project.command(ACTIONLINT.pinned.program).args(workflows.files()))
}
