//! Runs the scripts in `tests/browser/bench`, which measure the optimised site in Chromium.

use std::process::Stdio;

use super::Options;
use super::measure::{MISSED_GOAL_PREFIX, MissedGoals};
use crate::error::Result;
use crate::project::{Priority, Project};
use crate::site::{cutset, release};
use crate::{browser, shell};

pub(super) fn run(project: &Project, script_name: &str, options: &Options) -> Result<MissedGoals> {
    browser::set_up(project, &[])?;
    release::build(project, &release::Options::default())?;
    browser::ensure_node_modules(project)?;

    println!("Measuring in Chromium (up to a quarter of an hour)");
    let mut node = project.command("node");
    node.arg(format!("bench/{script_name}.mjs"))
        .current_dir(project.path("tests/browser"))
        .envs(browser::env_vars(project))
        .env("CUTSET", cutset::build(project, Priority::Normal)?)
        .envs(options.other_page.iter().map(|url| ("BESIDE", url)))
        // The script runs in another folder.
        .envs(options.other_site.iter().filter_map(|site| Some(("AGAINST", std::path::absolute(site).ok()?))))
        .stderr(Stdio::inherit());
    let output = node.output().map_err(|error| shell::launch_error(&node, &error))?;

    let mut missed = MissedGoals::new();
    for line in String::from_utf8_lossy(&output.stdout).lines() {
        match line.strip_prefix(MISSED_GOAL_PREFIX) {
            Some(goal) => missed.push(goal.to_owned()),
            None => println!("{line}"),
        }
    }
    // A script also exits with a failure when it misses a goal, which is not an error here.
    if !output.status.success() && missed.is_empty() {
        return Err(shell::exit_error(&node, output.status));
    }
    Ok(missed)
}
