//! The steps that need Node or a browser. A spec is a test file in `tests/browser/specs`.

use std::path::Path;
use std::process::Command;

use super::sites::{self, Site};
use super::tally::Tally;
use crate::browser;
use crate::error::{Error, Result};
use crate::project::Project;
use crate::shell::run_captured;
use crate::site::{editor, file_reader};
use crate::system::programs;

/// These need neither a site nor a browser.
const SCRIPT_SPECS: &[&str] = &["format", "lint", "progress-store", "types"];
const QUICK_TIER_SPECS: &[&str] = &[
    "controls",
    "dropped",
    "each-protocol",
    "first-repair",
    "first-visit",
    "lesson-endings",
    "partition-by-mouse",
    "predict",
    "progress-model",
    "reading-place",
    "room",
    "search",
    "share",
    "text-widths",
    "worksheet",
];
/// These need the app, the search index and the file reader, each of which Trunk's hooks have to add.
const TRUNK_SPECS: &[&str] = &["dropped", "partition-by-mouse", "search"];
/// These visit every lesson, or only the one in `CUTSET_LESSON`. The release tier runs them too.
const LESSON_SPECS: &[&str] = &["lessons-on-a-laptop", "lessons-on-a-phone"];
const RELEASE_TIER_SPECS: &[&str] = &[
    "attack",
    "budgets",
    "cut-sets",
    "drawings",
    "dropped",
    "effects",
    "first-chunks",
    "first-repair",
    "in-sight",
    "lab-mounts",
    "looks",
    "motion",
    "offline",
    "offline-updates",
    "own-raft",
    "playground",
    "projector",
    "request-scenes",
    "scenes",
];

pub(super) fn check_scripts(project: &Project) -> Result<String> {
    let mut npm = npm_script_command(project, "specs")?;
    // This installs CodeMirror, whose types the editor is checked against.
    editor::bundle(project)?;
    run_captured(npm.args(spec_paths(SCRIPT_SPECS)))
}

pub(super) fn run_wasm_tests(project: &Project) -> Result<String> {
    let mut cargo = project.cargo();
    cargo.args(["test", "--package", "wasm-tests", "--test", "*"]);
    file_reader::add_release_args(&mut cargo);
    browser::set_wasm_runner(project, &mut cargo)?;
    run_captured(&mut cargo)
}

pub(super) fn run_quick_tier(project: &Project) -> Result<String> {
    run_captured(&mut specs_command(project, Site::Draft, QUICK_TIER_SPECS)?)
}

pub(super) fn run_release_tier(project: &Project) -> Result<String> {
    run_captured(&mut specs_command(project, Site::Release, &[LESSON_SPECS, RELEASE_TIER_SPECS].concat())?)
}

pub(super) fn run_on_trunk_build(project: &Project) -> Result<String> {
    let site_dir = sites::build_with_trunk(project)?;
    run_captured(&mut specs_command_for_dir(project, &site_dir, &Site::Draft.build_cutset(project)?, TRUNK_SPECS)?)
}

pub(super) fn run_for_lesson(project: &Project, site: Site, lesson_id: &str) -> Result<String> {
    run_captured(specs_command(project, site, LESSON_SPECS)?.env("CUTSET_LESSON", lesson_id))
}

pub(super) fn run_single(project: &Project, site: Site, spec: &str) -> Result<String> {
    let output = run_captured(&mut specs_command(project, site, &[spec])?)?;
    if Tally::parse(&output).passed > 0 { Ok(output) } else { Err(Error::new(output + "no test was run")) }
}

pub(super) fn run_all_but_long(project: &Project) -> Result<String> {
    run_with_all_browsers(project, "test")
}

pub(super) fn run_long(project: &Project) -> Result<String> {
    run_with_all_browsers(project, "long")
}

fn run_with_all_browsers(project: &Project, npm_script: &str) -> Result<String> {
    Site::Release.prepare(project)?;
    browser::set_up(project, &[programs::FIREFOX])?;
    browser::set_up_webkit_or_warn(project);
    let mut npm = npm_script_command(project, npm_script)?;
    run_captured(npm.env("CUTSET", Site::Release.build_cutset(project)?))
}

/// Prepares the site, and returns a command that runs the specs against it in Chromium.
fn specs_command(project: &Project, site: Site, specs: &[&str]) -> Result<Command> {
    specs_command_for_dir(project, &site.prepare(project)?, &site.build_cutset(project)?, specs)
}

fn specs_command_for_dir(project: &Project, site_dir: &Path, cutset: &Path, specs: &[&str]) -> Result<Command> {
    let mut npm = npm_script_command(project, "specs")?;
    npm.args(spec_paths(specs)).env("CUTSET_DIST", site_dir).env("CUTSET", cutset);
    Ok(npm)
}

/// Installs the tests' dependencies, and returns a command that runs a script from `tests/browser/package.json`.
fn npm_script_command(project: &Project, script: &str) -> Result<Command> {
    browser::set_up(project, &[])?;
    browser::ensure_node_modules(project)?;
    let mut npm = project.command("npm");
    npm.args(["run", "--silent", script, "--"]).current_dir(project.path("tests/browser"));
    npm.envs(browser::env_vars(project));
    npm.env("CHROMIUM_SHELL", browser::ensure_headless_shell(project).unwrap_or_default());
    Ok(npm)
}

fn spec_paths(specs: &[&str]) -> impl Iterator<Item = String> {
    specs.iter().map(|name| format!("specs/{name}.test.js"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test::lookup::find_spec;

    #[test]
    fn every_listed_spec_exists() {
        for name in [SCRIPT_SPECS, QUICK_TIER_SPECS, TRUNK_SPECS, LESSON_SPECS, RELEASE_TIER_SPECS].concat() {
            assert_eq!(find_spec(&Project::current(), name).unwrap(), name);
        }
    }
}
