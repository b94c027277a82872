//! The steps that run native code: cargo's tests, the lessons' claims, and hunts.

use std::path::PathBuf;
use std::process::Command;
use std::{env, fs};

use super::tally::Tally;
use crate::problem::Problem;
use crate::project::{Priority, Project};
use crate::shell::hear;
use crate::{browser, site};

/// The share of its seeds that a test tries. `.cargo/config.toml` has the default.
const SEEDS_PERCENT: &str = "CUTSET_SEEDS_PERCENT";
/// Begins the line on which a lab of `tests/hunt` gives its number of seeds, and then its other flags.
const HUNT_LINE: &str = "# hunt: --seeds 0..";

pub(super) fn quick_tests(project: &Project) -> Result<String, Problem> {
    hear(&mut cargo_test(project))
}

pub(super) fn full_tests(project: &Project) -> Result<String, Problem> {
    hear(cargo_test(project).env(SEEDS_PERCENT, "100"))
}

pub(super) fn model_checking(project: &Project) -> Result<String, Problem> {
    hear(cargo_test(project).args(["--package", "model-checking"]))
}

pub(super) fn downloads(project: &Project) -> Result<String, Problem> {
    hear(cargo_test(project).args(["--package", "xtask", "--bins", "--", "--ignored"]))
}

fn cargo_test(project: &Project) -> Command {
    let mut cargo = project.cargo();
    cargo.args(["test", "--locked", "--no-fail-fast"]);
    cargo
}

fn cutset(project: &Project) -> Result<PathBuf, Problem> {
    site::cutset(project, Priority::Normal)
}

pub(super) fn claims(project: &Project) -> Result<String, Problem> {
    let output = replay_claims(project, &[])?;
    if Tally::read(&output).passed > 10 { Ok(output) } else { Err(Problem::new(output + "too few claims were found")) }
}

pub(super) fn claims_of(project: &Project, lesson: &str) -> Result<String, Problem> {
    replay_claims(project, &["--lesson", lesson])
}

fn replay_claims(project: &Project, flags: &[&str]) -> Result<String, Problem> {
    hear(project.command(cutset(project)?).args(["claims", "--strict"]).args(flags))
}

pub(super) fn luck(project: &Project) -> Result<String, Problem> {
    hear(project.command(cutset(project)?).args(["claims", "--seeds", "0..30"]))
}

pub(super) fn real(project: &Project) -> Result<String, Problem> {
    browser::ready(project, &browser::REAL)?;
    let cutset = cutset(project)?;
    hear(project.command("npm").args(["ci", "--no-audit", "--no-fund"]).current_dir(project.at("tests/real")))?;
    // Its files run one after the other: the coordination service's histories are played in real time.
    hear(project.command("npm").arg("test").current_dir(project.at("tests/real")).env("CUTSET", cutset))
}

pub(super) fn short_hunts(project: &Project) -> Result<String, Problem> {
    let percent = env::var(SEEDS_PERCENT).ok().and_then(|text| text.parse().ok()).filter(|&percent| percent > 0);
    let percent = percent.ok_or_else(|| Problem::new(format!("{SEEDS_PERCENT} has to be a whole number above 0")))?;
    hunts(project, percent)
}

pub(super) fn full_hunts(project: &Project) -> Result<String, Problem> {
    hunts(project, 100)
}

fn hunts(project: &Project, percent: u64) -> Result<String, Problem> {
    let (cutset, folder) = (cutset(project)?, project.at("tests/hunt"));
    let files = fs::read_dir(&folder).map_err(Problem::at(&folder))?;
    let mut labs: Vec<PathBuf> = files.flatten().map(|file| file.path()).collect();
    labs.retain(|lab| lab.extension().is_some_and(|ending| ending == "toml"));
    labs.sort();
    let hunt = |lab: &PathBuf| {
        let Some(flags) = hunt_flags(&fs::read_to_string(lab).map_err(Problem::at(lab))?, percent) else {
            return Err(Problem::new(format!("{} needs a line such as `{HUNT_LINE}200`", lab.display())));
        };
        let output = hear(project.command(&cutset).arg("hunt").arg(lab).args(flags.split_whitespace()))?;
        // Nothing is known of the rest of such a run, and these have no reason to flood.
        if output.contains("A limit of the simulator stopped") { Err(Problem::new(output)) } else { Ok(output) }
    };
    labs.iter().map(hunt).collect()
}

/// Returns the flags that a lab gives for its hunt, with a share of its seeds.
fn hunt_flags(lab: &str, percent: u64) -> Option<String> {
    let line = lab.lines().find_map(|line| line.strip_prefix(HUNT_LINE))?;
    let (seeds, others) = line.split_at(line.find(' ').unwrap_or(line.len()));
    Some(format!("--seeds 0..{}{others}", (seeds.parse::<u64>().ok()? * percent).div_ceil(100)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_short_hunt_has_fewer_seeds_and_the_same_other_flags() {
        let lab = "id = 1\n# hunt: --seeds 0..50 --live 5s\n";
        assert_eq!(hunt_flags(lab, 100).unwrap(), "--seeds 0..50 --live 5s");
        assert_eq!(hunt_flags(lab, 1).unwrap(), "--seeds 0..1 --live 5s");
        assert_eq!(hunt_flags("# hunt: --seeds 0..200", 5).unwrap(), "--seeds 0..10");
        assert_eq!(hunt_flags("# hunt: --live 5s", 5), None);
    }
}
