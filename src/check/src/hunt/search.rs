//! The hunt's main loop, which checks seeds in parallel and shrinks the first failure.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc;
use std::thread;

use model::scenario::ValidationError;
use registry::Scenario;

use super::checker::{BrokenPromise, RunVerdict};
use super::inject::with_random_faults;
use super::options::HuntOptions;
use super::outcome::{FailingRun, HuntOutcome, HuntStats};
use super::shrink::{shrink, shrink_actions};

/// Tries seeds until one breaks a promise, and shrinks that run. Calls `on_progress` after each seed.
///
/// # Errors
/// Fails if the scenario is invalid.
pub fn hunt(
    scenario: &Scenario,
    options: &HuntOptions,
    mut on_progress: impl FnMut(&HuntStats),
) -> Result<HuntOutcome, ValidationError> {
    let next_seed = AtomicU64::new(options.seeds.start);
    // Lowered to each failing seed. Lower seeds still finish, so the result doesn't depend on thread timing.
    let seed_end = AtomicU64::new(options.seeds.end);
    let mut stats = HuntStats::default();
    let mut first_failure: Option<(u64, Result<BrokenPromise, ValidationError>)> = None;
    thread::scope(|scope| {
        let (sender, receiver) = mpsc::channel();
        for _ in 0..options.jobs.max(1) {
            let (sender, next_seed, seed_end) = (sender.clone(), &next_seed, &seed_end);
            scope.spawn(move || {
                loop {
                    let seed = next_seed.fetch_add(1, Ordering::Relaxed);
                    if seed >= seed_end.load(Ordering::Relaxed) {
                        return;
                    }
                    let result = options.checker.check(&with_random_faults(scenario, seed, options));
                    if !matches!(&result, Ok(RunVerdict { broken: None, .. })) {
                        seed_end.fetch_min(seed, Ordering::Relaxed);
                    }
                    if sender.send((seed, result)).is_err() {
                        return;
                    }
                }
            });
        }
        drop(sender);
        for (seed, result) in receiver {
            let failure = match result {
                Ok(verdict) => {
                    stats.add(seed, &verdict);
                    verdict.broken.map(Ok)
                }
                Err(error) => Some(Err(error)),
            };
            if let Some(failure) = failure
                && first_failure.as_ref().is_none_or(|(lowest_seed, _)| seed < *lowest_seed)
            {
                first_failure = Some((seed, failure));
            }
            on_progress(&stats);
        }
    });
    let Some((seed, failure)) = first_failure else { return Ok(HuntOutcome::Clean(stats)) };
    let broken = failure?;
    Ok(HuntOutcome::Found(Box::new(shrink_failure(
        with_random_faults(scenario, seed, options),
        broken,
        options,
        stats,
    ))))
}

/// Checks a scenario without adding faults or changing its seed, and shrinks it if it breaks a promise.
///
/// # Errors
/// Fails if the scenario is invalid.
pub fn check_and_shrink(scenario: &Scenario, options: &HuntOptions) -> Result<Option<FailingRun>, ValidationError> {
    let verdict = options.checker.check(scenario)?;
    let mut stats = HuntStats::default();
    stats.add(scenario.seed, &verdict);
    Ok(verdict.broken.map(|broken| shrink_failure(scenario.clone(), broken, options, stats)))
}

fn shrink_failure(original: Scenario, broken: BrokenPromise, options: &HuntOptions, stats: HuntStats) -> FailingRun {
    let reproduce = |scenario: &Scenario| {
        let verdict = options.checker.check(scenario).ok()?;
        let failure = verdict.broken.filter(|failure| failure.promise == broken.promise)?;
        Some((failure, verdict.replay_scenario))
    };
    // A lab's promise refers to its nodes, so none of them may be removed.
    let shrink = if options.checker.lab.is_some() { shrink_actions } else { shrink };
    let shrunk = shrink(&original, options.shrink_runs_max, &mut |candidate| {
        reproduce(candidate).map(|(failure, _)| failure.at)
    });
    let (shrunk_broken, replay_scenario) = reproduce(&shrunk.scenario).unwrap_or_else(|| (broken.clone(), None));
    FailingRun {
        seed: original.seed,
        broken,
        shrunk: replay_scenario.unwrap_or(shrunk.scenario),
        shrunk_broken,
        shrink_run_count: shrunk.run_count,
        original,
        stats,
    }
}
