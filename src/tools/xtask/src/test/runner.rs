//! Runs test steps and reports on them. A failed step shows all of its output; one that passes shows only its
//! `measured:` lines.

use std::io::{self, Write as _};
use std::process::ExitCode;
use std::thread;
use std::time::{Duration, Instant};

use super::tally::Tally;
use crate::error::Result;
use crate::project::Project;
use crate::shell;
use crate::timing::{Ticker, format_duration};

/// Runs a step and returns its captured output.
type StepFn<'a> = &'a (dyn Fn(&Project) -> Result<String> + Sync);

#[derive(Clone, Copy)]
pub(super) struct Step<'a> {
    /// The name that `--only` takes.
    pub(super) name: &'static str,
    pub(super) description: &'a str,
    run: StepFn<'a>,
    is_in_background: bool,
}

impl<'a> Step<'a> {
    pub(super) const fn new(name: &'static str, description: &'a str, run: StepFn<'a>) -> Self {
        Self { name, description, run, is_in_background: false }
    }

    /// Makes the step start right away, in parallel with the others. Use it for steps that leave a core idle. The step
    /// is still reported in order, with only the time spent waiting for it.
    pub(super) const fn in_background(self) -> Self {
        Self { is_in_background: true, ..self }
    }
}

struct StepReport {
    name: &'static str,
    has_passed: bool,
    duration: Duration,
    tally: Tally,
}

/// Runs all steps, even after a failure, and prints a summary.
pub(super) fn run(project: &Project, steps: &[Step<'_>], skipped_note: &str) -> ExitCode {
    let mut reports = Vec::new();
    thread::scope(|scope| {
        let background_jobs: Vec<_> =
            steps.iter().map(|step| step.is_in_background.then(|| scope.spawn(|| (step.run)(project)))).collect();
        for (step, background_job) in steps.iter().zip(background_jobs) {
            reports.push(match background_job {
                Some(job) => run_with_progress(step, || shell::join(job)),
                None => run_with_progress(step, || (step.run)(project)),
            });
        }
    });
    print_summary(&reports, skipped_note);
    if reports.iter().all(|report| report.has_passed) { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn run_with_progress(step: &Step<'_>, run: impl FnOnce() -> Result<String>) -> StepReport {
    print_and_flush(&format!("{}: {} ... ", step.name, step.description));
    let started = Instant::now();
    let ticker = Ticker::start(|minutes| print_and_flush(&format!("{minutes} min ... ")));
    let result = run();
    drop(ticker);
    let duration = started.elapsed();

    let has_passed = result.is_ok();
    let output = result.unwrap_or_else(|error| error.to_string());
    if has_passed {
        println!("ok in {}", format_duration(duration));
        for line in output.lines().filter(|line| line.starts_with("measured: ")) {
            println!("  {line}");
        }
    } else {
        println!("FAILED in {}\n{}\n", format_duration(duration), output.trim_end());
    }
    StepReport { name: step.name, has_passed, duration, tally: Tally::for_step(&output, has_passed) }
}

fn print_summary(reports: &[StepReport], skipped_note: &str) {
    println!();
    let mut total = Tally::default();
    for &StepReport { name, has_passed, duration, tally } in reports {
        let verdict = if has_passed { "ok" } else { "FAILED" };
        let Tally { passed, failed } = tally;
        println!("{name:<14} {verdict:<7} {passed:>6} passed {failed:>4} failed  {:>12}", format_duration(duration));
        total += tally;
    }
    println!("{:<14} {:>48}", "all", format_duration(reports.iter().map(|report| report.duration).sum()));
    println!("\n{skipped_note}\n\n{} passed, {} failed", total.passed, total.failed);
}

fn print_and_flush(text: &str) {
    print!("{text}");
    // Failing to show progress is no reason to stop the tests.
    let _ = io::stdout().flush();
}

#[cfg(test)]
mod tests {
    use std::sync::Barrier;
    use std::sync::atomic::{AtomicU32, Ordering};

    use super::*;
    use crate::error::Error;

    fn run_steps(steps: &[Step<'_>]) -> ExitCode {
        run(&Project::current(), steps, "")
    }

    #[test]
    fn a_background_step_runs_once_in_parallel_and_its_failure_counts() {
        let both_running = Barrier::new(2);
        let run_count = AtomicU32::new(0);
        let pass = |_: &Project| {
            both_running.wait();
            Ok(String::new())
        };
        let fail = |_: &Project| {
            if run_count.fetch_add(1, Ordering::Relaxed) == 0 {
                both_running.wait();
            }
            Err(Error::new("failed"))
        };
        let steps = [Step::new("foreground", "", &pass), Step::new("background", "", &fail).in_background()];
        assert_eq!(run_steps(&steps), ExitCode::FAILURE);
        assert_eq!(run_count.load(Ordering::Relaxed), 1);
    }

    #[test]
    fn a_single_step_decides_the_exit_code() {
        let passing = Step::new("", "", &|_| Ok(String::new()));
        let failing = Step::new("", "", &|_| Err(Error::new("failed")));
        for (step, expected) in [(passing, ExitCode::SUCCESS), (failing, ExitCode::FAILURE)] {
            assert_eq!(run_steps(&[step]), expected);
            assert_eq!(run_steps(&[step.in_background()]), expected);
        }
    }
}
