//! Measures `cutset hunt` on one core, with the binary that hosts get.

use std::path::Path;
use std::time::Instant;

use super::measure::{MissedGoals, measure_baseline_ms, median};
use crate::error::Result;
use crate::project::Project;
use crate::{package, shell};

/// Five servers, and a write every 100 ms.
const LAB_FILE: &str = "tests/browser/bench/hunted.toml";
const SEED_COUNT: u32 = 300;
const SAMPLE_COUNT: usize = 5;
/// The goal, relative to the baseline simulator.
const MIN_SPEEDUP: f64 = 25.0;

pub(super) fn run(project: &Project, baseline_command: Option<&str>) -> Result<MissedGoals> {
    let cutset = package::build_binary(project)?;
    let mut samples_ms = Vec::new();
    let mut speedups = Vec::new();
    // The two simulators take turns, so a change in the machine's load affects both.
    for _ in 0..SAMPLE_COUNT {
        let ms = measure_ms_per_seed(project, &cutset)?;
        samples_ms.push(ms);
        if let Some(command) = baseline_command {
            speedups.push(measure_baseline_ms(project, command)? / ms);
        }
    }
    println!("Hunting through one simulated minute of five servers: {:.1} ms", median(samples_ms));

    let mut missed = MissedGoals::new();
    if !speedups.is_empty() {
        let speedup = median(speedups);
        println!("That is {speedup:.1} times as fast as the other simulator");
        if speedup < MIN_SPEEDUP {
            missed.push(format!(
                "a hunt is {speedup:.1} times as fast as the other simulator, but the goal is {MIN_SPEEDUP}"
            ));
        }
    }
    Ok(missed)
}

fn measure_ms_per_seed(project: &Project, cutset: &Path) -> Result<f64> {
    let mut hunt = project.command(cutset);
    hunt.args(["hunt", LAB_FILE, "--for", "60s", "--jobs", "1", "--seeds", &format!("0..{SEED_COUNT}")]);
    let started = Instant::now();
    shell::run_quietly(&mut hunt)?;
    Ok(started.elapsed().as_secs_f64() * 1e3 / f64::from(SEED_COUNT))
}
