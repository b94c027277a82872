//! The steps that run native code: cargo's tests, the lessons' claims, and hunts.

use std::path::Path;
use std::process::Command;
use std::{env, fs};

use super::tally::Tally;
use crate::browser;
use crate::error::{Error, Result};
use crate::project::Project;
use crate::shell::{run_captured, run_quietly};
use crate::site::cutset;
use crate::system::programs;

/// Sets the percentage of its seeds that a test tries. The default is in `.cargo/config.toml`.
const SEEDS_PERCENT_VAR: &str = "CUTSET_SEEDS_PERCENT";
/// Each lab in `tests/hunt` has a line with this prefix, followed by its seed count and any other flags.
const HUNT_LINE_PREFIX: &str = "# hunt: --seeds 0..";
/// `cutset hunt` prints this when it had to cut runs short.
const LIMIT_WARNING: &str = "hit a limit of the simulator";

/// The packages whose tests take longer to optimise than that saves in running them. None may depend on another, or
/// that one's library would be compiled again.
const UNOPTIMISED_TESTS: &[&str] = &[
    "protocol-backup",
    "protocol-commit",
    "protocol-consumers",
    "protocol-coordination",
    "protocol-gossip",
    "protocol-merge",
    "protocol-ownraft",
    "protocol-programs",
    "protocol-quorum",
    "protocol-regions",
];

/// Runs the tests of `cargo test`, except those that need the feature `finish`.
pub(super) fn run_quick_tests(project: &Project) -> Result<String> {
    let mut optimised = cutset::cargo_for_minimal(project, "test");
    let mut unoptimised = cutset::cargo_for_minimal(project, "test");
    for package in list_packages(project, &["--depth", "0"])? {
        if UNOPTIMISED_TESTS.contains(&package.as_str()) {
            let level = format!("profile.test.package.{package}.opt-level=0");
            unoptimised.args(["--package", &package, "--config", &level]);
        } else {
            optimised.args(["--package", &package]);
        }
    }
    match [optimised, unoptimised].map(|mut cargo| run_captured(cargo.arg("--no-fail-fast"))) {
        [Ok(first), Ok(second)] => Ok(first + &second),
        results => Err(Error::new(results.map(|result| result.unwrap_or_else(|error| error.to_string())).join("\n"))),
    }
}

/// Returns the names in a `cargo tree`, whose roots are by default the packages that `cargo test` tests.
fn list_packages(project: &Project, tree_args: &[&str]) -> Result<Vec<String>> {
    let tree = run_captured(project.cargo().args(["tree", "--quiet", "--locked", "--prefix", "none"]).args(tree_args))?;
    Ok(tree.lines().filter_map(|line| Some(line.split_once(" v")?.0.to_owned())).collect())
}

pub(super) fn run_finish_tests(project: &Project) -> Result<String> {
    run_captured(cargo_test(project).args(["--package", "cutset", "--package", "site-generator"]))
}

pub(super) fn run_full_tests(project: &Project) -> Result<String> {
    run_captured(cargo_test(project).env(SEEDS_PERCENT_VAR, "100"))
}

pub(super) fn run_model_checker(project: &Project) -> Result<String> {
    run_captured(cargo_test(project).args(["--package", "model-checking"]))
}

pub(super) fn run_download_tests(project: &Project) -> Result<String> {
    run_captured(cargo_test(project).args(["--package", "xtask", "--bins", "--", "--ignored"]))
}

fn cargo_test(project: &Project) -> Command {
    let mut cargo = project.cargo();
    cargo.args(["test", "--locked", "--no-fail-fast"]);
    cargo
}

pub(super) fn check_all_claims(project: &Project) -> Result<String> {
    let output = check_claims(project, &["--strict"])?;
    // Guard against passing because the lessons weren't found.
    if Tally::parse(&output).passed > 10 { Ok(output) } else { Err(Error::new(output + "too few claims were found")) }
}

pub(super) fn check_lesson_claims(project: &Project, lesson_id: &str) -> Result<String> {
    check_claims(project, &["--strict", "--lesson", lesson_id])
}

pub(super) fn check_claims_with_other_seeds(project: &Project) -> Result<String> {
    check_claims(project, &["--seeds", "0..30"])
}

fn check_claims(project: &Project, flags: &[&str]) -> Result<String> {
    let cutset = cutset::build_minimal(project, run_quietly)?;
    run_captured(project.command(cutset).arg("claims").args(flags))
}

pub(super) fn compare_with_real_systems(project: &Project) -> Result<String> {
    browser::set_up(project, programs::REAL_SYSTEMS)?;
    let cutset = cutset::build_minimal(project, run_quietly)?;
    let dir = project.path("tests/real");
    run_quietly(project.command("npm").args(["ci", "--no-audit", "--no-fund"]).current_dir(&dir))?;
    // `npm test` runs one file at a time, because the coordination tests depend on real time.
    run_captured(project.command("npm").arg("test").current_dir(&dir).env("CUTSET", cutset))
}

pub(super) fn run_short_hunts(project: &Project) -> Result<String> {
    match env::var(SEEDS_PERCENT_VAR).unwrap_or_default().parse() {
        Ok(seeds_percent) if seeds_percent > 0 => run_hunts(project, seeds_percent),
        _ => Err(Error::new(format!("{SEEDS_PERCENT_VAR} must be a positive integer"))),
    }
}

pub(super) fn run_full_hunts(project: &Project) -> Result<String> {
    run_hunts(project, 100)
}

fn run_hunts(project: &Project, seeds_percent: u64) -> Result<String> {
    let cutset = cutset::build_minimal(project, run_quietly)?;
    let dir = project.path("tests/hunt");
    let entries = fs::read_dir(&dir).map_err(Error::io(&dir))?;
    let mut lab_files: Vec<_> = entries.flatten().map(|entry| entry.path()).collect();
    lab_files.retain(|file| file.extension().is_some_and(|extension| extension == "toml"));
    lab_files.sort();

    let mut output = String::new();
    for lab_file in lab_files {
        output += &run_hunt(project, &cutset, &lab_file, seeds_percent)?;
    }
    Ok(output)
}

fn run_hunt(project: &Project, cutset: &Path, lab_file: &Path, seeds_percent: u64) -> Result<String> {
    let lab_text = fs::read_to_string(lab_file).map_err(Error::io(lab_file))?;
    let Some(flags) = parse_hunt_flags(&lab_text, seeds_percent) else {
        return Err(Error::new(format!("{} needs a line such as `{HUNT_LINE_PREFIX}200`", lab_file.display())));
    };
    let output = run_captured(project.command(cutset).arg("hunt").arg(lab_file).args(flags.split_whitespace()))?;
    // A run that was cut short is only partly checked, and none of these labs should reach a limit.
    if output.contains(LIMIT_WARNING) { Err(Error::new(output)) } else { Ok(output) }
}

/// Returns the flags on a lab's `# hunt:` line, with the seed count scaled and rounded up.
fn parse_hunt_flags(lab_text: &str, seeds_percent: u64) -> Option<String> {
    let line = lab_text.lines().find_map(|line| line.strip_prefix(HUNT_LINE_PREFIX))?;
    let (full_count, other_flags) = line.split_at(line.find(' ').unwrap_or(line.len()));
    let seed_count = (full_count.parse::<u64>().ok()? * seeds_percent).div_ceil(100);
    Some(format!("--seeds 0..{seed_count}{other_flags}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::snapshot::Snapshot;

    #[test]
    fn unoptimised_packages_are_tested_and_do_not_depend_on_each_other() {
        let project = Project::current();
        let tested = list_packages(&project, &["--depth", "0"]).unwrap();
        assert!(tested.iter().any(|name| name == "cutset") && !tested.iter().any(|name| name == "ui"), "{tested:?}");
        for &package in UNOPTIMISED_TESTS {
            assert!(tested.iter().any(|name| name == package), "`cargo test` doesn't test {package}");
            let mut needed = list_packages(&project, &["--package", package]).unwrap();
            needed.retain(|name| UNOPTIMISED_TESTS.contains(&name.as_str()));
            assert_eq!(needed, [package]);
        }
    }

    #[test]
    fn a_short_hunt_has_fewer_seeds_and_keeps_its_other_flags() {
        let lab = "id = 1\n# hunt: --seeds 0..50 --live 5s\n";
        assert_eq!(parse_hunt_flags(lab, 100).unwrap(), "--seeds 0..50 --live 5s");
        assert_eq!(parse_hunt_flags(lab, 1).unwrap(), "--seeds 0..1 --live 5s");
        assert_eq!(parse_hunt_flags("# hunt: --seeds 0..200", 5).unwrap(), "--seeds 0..10");
        assert_eq!(parse_hunt_flags("# hunt: --live 5s", 5), None);
    }

    #[test]
    fn the_limit_warning_matches_cutsets_wording() {
        let dir = Project::current().path("src/cli/src");
        let has_warning =
            |file: &Path| fs::read_to_string(dir.join(file)).is_ok_and(|text| text.contains(LIMIT_WARNING));
        assert!(Snapshot::of_dir(&dir).files().any(has_warning), "`cutset hunt` no longer prints `{LIMIT_WARNING}`");
    }
}
