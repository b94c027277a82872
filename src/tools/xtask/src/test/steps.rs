//! Steps done one after the other: each is announced, timed and counted, and heard in full if it fails; if it holds,
//! only in what it measured.

use std::io::{Write, stdout};
use std::thread;
use std::time::{Duration, Instant};

use super::tally::Tally;
use crate::problem::Problem;
use crate::project::Project;
use crate::shell;
use crate::ticker::Ticker;

/// Does a step's work, and returns what was printed.
type Work<'a> = &'a (dyn Fn(&Project) -> Result<String, Problem> + Sync);

/// Something that has to hold.
#[derive(Clone, Copy)]
pub(super) struct Step<'a> {
    /// Its name for `--only`, one word.
    pub(super) name: &'static str,
    /// What it does, for the person who waits for it.
    pub(super) what: &'a str,
    run: Work<'a>,
    is_in_background: bool,
}

impl<'a> Step<'a> {
    pub(super) const fn new(name: &'static str, what: &'a str, run: Work<'a>) -> Self {
        Self { name, what, run, is_in_background: false }
    }

    /// Starts the step with the first one, because it leaves a processor idle. It is still reported in its turn, with the
    /// time that it was then waited for.
    pub(super) const fn in_background(self) -> Self {
        Self { is_in_background: true, ..self }
    }
}

struct Done {
    name: &'static str,
    held: bool,
    time: Duration,
    tally: Tally,
}

/// Runs all steps, whichever fail, and ends with `skipped` and `N passed, N failed`. Says whether all held.
pub(super) fn run(project: &Project, steps: &[Step<'_>], skipped: &str) -> bool {
    let done: Vec<Done> = thread::scope(|scope| {
        let started: Vec<_> =
            steps.iter().map(|step| step.is_in_background.then(|| scope.spawn(|| (step.run)(project)))).collect();
        let steps = steps.iter().zip(started);
        steps
            .map(|(step, started)| run_one(step, || started.map_or_else(|| (step.run)(project), shell::join)))
            .collect()
    });
    println!();
    let mut sum = Tally::default();
    for Done { name, held, time, tally } in &done {
        let verdict = if *held { "ok" } else { "FAILED" };
        println!(
            "{name:<14} {verdict:<7} {:>6} passed {:>4} failed  {:>12}",
            tally.passed,
            tally.failed,
            shell::spoken(*time)
        );
        sum += *tally;
    }
    println!("{:<14} {:>48}", "all", shell::spoken(done.iter().map(|step| step.time).sum()));
    println!("\n{skipped}\n\n{} passed, {} failed", sum.passed, sum.failed);
    done.iter().all(|step| step.held)
}

fn run_one(step: &Step<'_>, run: impl FnOnce() -> Result<String, Problem>) -> Done {
    announce(&format!("{}: {} ... ", step.name, step.what));
    let (started, ticker) = (Instant::now(), Ticker::start(|minutes| announce(&format!("{minutes} min ... "))));
    let result = run();
    drop(ticker);
    let time = started.elapsed();
    let held = result.is_ok();
    let said = result.unwrap_or_else(|problem| problem.to_string());
    println!("{} in {}", if held { "ok" } else { "FAILED" }, shell::spoken(time));
    if held {
        for measured in said.lines().filter(|line| line.starts_with("measured: ")) {
            println!("  {measured}");
        }
    } else {
        println!("{}\n", said.trim_end());
    }
    Done { name: step.name, held, time, tally: Tally::of_step(&said, held) }
}

fn announce(text: &str) {
    print!("{text}");
    // The announcement is for a person: if nobody reads it, the step is run all the same.
    let _ = stdout().flush();
}

#[cfg(test)]
mod tests {
    use std::sync::Barrier;
    use std::sync::atomic::{AtomicU32, Ordering};

    use super::*;

    #[test]
    fn a_background_step_runs_once_beside_the_other_and_its_failure_counts() {
        static BOTH: Barrier = Barrier::new(2);
        static RUNS: AtomicU32 = AtomicU32::new(0);
        let first = Step::new("first", "", &|_| Ok(BOTH.wait().is_leader().to_string()));
        let fails = |_: &Project| {
            if RUNS.fetch_add(1, Ordering::Relaxed) == 0 {
                BOTH.wait();
            }
            Err(Problem::new("it fails"))
        };
        assert!(!run(&Project::here(), &[first, Step::new("late", "", &fails).in_background()], ""));
        assert_eq!(RUNS.load(Ordering::Relaxed), 1);
    }

    #[test]
    fn either_of_the_two_runs_by_itself() {
        for kind in [std::convert::identity, Step::in_background] {
            assert!(run(&Project::here(), &[kind(Step::new("", "", &|_| Ok(String::new())))], ""));
            assert!(!run(&Project::here(), &[kind(Step::new("", "", &|_| Err(Problem::new("no"))))], ""));
        }
    }
}
