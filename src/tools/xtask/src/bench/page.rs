//! The benches of `tests/browser/bench`: the site as readers get it, in Chromium.

use std::process::Stdio;

use super::MISSES;
use crate::problem::Problem;
use crate::project::{Priority, Project};
use crate::{browser, shell, site};

/// Runs one of them and prints its table. Returns the goals that it misses.
pub(super) fn run(project: &Project, bench: &str) -> Result<Vec<String>, Problem> {
    browser::ready(project, &[])?;
    site::build(project, &site::Options::default())?;
    browser::install_drivers(project)?;
    println!("Measuring in Chromium, a minute or two");
    let mut node = project.command("node");
    node.arg(format!("bench/{bench}.mjs"))
        .current_dir(project.at("tests/browser"))
        .envs(browser::paths(project))
        .env("CUTSET", site::cutset(project, Priority::Normal)?)
        .stderr(Stdio::inherit());
    let ran =
        node.output().map_err(|error| Problem::new(format!("`{}` could not be run: {error}", shell::words(&node))))?;
    let mut missed = Vec::new();
    for line in String::from_utf8_lossy(&ran.stdout).lines() {
        match line.strip_prefix(MISSES) {
            Some(goal) => missed.push(goal.to_owned()),
            None => println!("{line}"),
        }
    }
    // A bench fails when it misses a goal, too.
    if ran.status.success() || !missed.is_empty() {
        return Ok(missed);
    }
    Err(Problem::new(format!("`{}` failed ({})", shell::words(&node), ran.status)))
}
