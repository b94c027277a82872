//! How fast the packaged program hunts, on one core.

use std::time::Instant;

use super::{Options, peer_ms};
use crate::problem::Problem;
use crate::project::Project;
use crate::{package, shell};

/// Five servers, and a write each 100 ms.
const LAB: &str = "tests/browser/bench/hunted.toml";
const RUNS: u32 = 300;
/// How many times as fast as another simulator a hunted minute is to be.
const TIMES_AS_FAST: f64 = 25.0;

/// Measures, in turn with the other simulator if there is one. Returns the goals that are missed.
pub(super) fn run(project: &Project, options: &Options) -> Result<Vec<String>, Problem> {
    let program = package::build_program(project)?;
    let (mut own, mut ratios) = (Vec::new(), Vec::new());
    for _ in 0..5 {
        let started = Instant::now();
        let mut hunt = project.command(&program);
        shell::hear(hunt.args(["hunt", LAB, "--for", "60s", "--jobs", "1", "--seeds", &format!("0..{RUNS}")]))?;
        let ms = started.elapsed().as_secs_f64() * 1e3 / f64::from(RUNS);
        own.push(ms);
        ratios
            .extend(options.beside.as_deref().map(|command| peer_ms(project, command)).transpose()?.map(|it| it / ms));
    }
    println!("A hunted minute of five servers: {:.1} ms", median(own).unwrap_or(f64::NAN));
    let times = median(ratios).inspect(|times| println!("That is {times:.1} times as fast as the other simulator"));
    let missed =
        |times| format!("a hunt is {times:.1} times as fast as the other simulator, and the goal is {TIMES_AS_FAST}");
    Ok(times.filter(|times| *times < TIMES_AS_FAST).map(missed).into_iter().collect())
}

fn median(mut all: Vec<f64>) -> Option<f64> {
    all.sort_by(f64::total_cmp);
    all.get(all.len() / 2).copied()
}
