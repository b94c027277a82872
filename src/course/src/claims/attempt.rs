//! Trying a challenge: with its solution, by doing nothing, and with what is said to prevent it.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};
use std::thread;

use check::hunt::{Options, stage};
use check::{Goal, Mark, Progress, Stop};
use registry::Scenario;
use sim::{Span, Time};

use crate::course::Prevented;
use labs::Challenge;

/// How often a challenge's goals are looked at. Goals about a length of time are judged from the run's
/// story, so they are exact; a state that lasts for less than this may be missed.
const LOOK_EVERY: Span = Span::from_millis(50);

/// Why a run does not reach a challenge's goals.
pub(super) struct Missed {
    /// What is missing.
    pub(super) why: String,
    /// Whether the run was stopped before its end: it might have reached them yet.
    pub(super) stopped: bool,
}

/// Plays a run to its end or until the goals are reached, and says when; or else what is missing.
pub(super) fn attempt(scenario: &Scenario, challenge: &Challenge) -> Result<Time, Missed> {
    let missed = |why| Missed { why, stopped: false };
    let mut run = scenario.start().map_err(|invalid| missed(invalid.to_string()))?;
    let goals = || challenge.goals.iter().map(|named| &named.goal);
    let mut progress = Progress::new(goals());
    let mut at = Time::ZERO;
    loop {
        at = (at + LOOK_EVERY).min(scenario.until);
        run.seek(at);
        // Time stands still in a run that was stopped, and so would its goals.
        if run.cursor_time() < at {
            let stop = Stop::of(&run).map_or_else(String::new, |stop| format!("{stop}; "));
            return Err(Missed { why: stop + &missing(goals(), &progress), stopped: true });
        }
        progress.update(goals(), &run);
        if progress.passed() {
            return Ok(at);
        }
        if progress.lost() || at == scenario.until {
            return Err(missed(missing(goals(), &progress)));
        }
    }
}

fn missing<'g>(goals: impl Iterator<Item = &'g Goal>, progress: &Progress) -> String {
    let unmet = goals.zip(progress.goals()).filter_map(|(goal, (mark, finding))| {
        let found = finding.as_ref().map_or("nothing", |finding| finding.found.as_str());
        match mark {
            Mark::Open => Some(format!("not reached: {} ({found})", goal.predicate())),
            Mark::Lost(at) => Some(format!("lost at {at}: {} ({found})", goal.predicate())),
            Mark::Kept if finding.as_ref().is_some_and(|finding| !finding.known) => {
                Some(format!("not known to be kept: {} ({found})", goal.predicate()))
            }
            Mark::Reached(_) | Mark::Kept => None,
        }
    });
    let unmet: Vec<String> = unmet.collect();
    if unmet.is_empty() { "no goal is to be reached".to_owned() } else { unmet.join("; ") }
}

/// The solution as it is, then runs with seeds of their own and random faults, every second one with the solution
/// among them. Tells of the first that reaches the goals or breaks a promise.
pub(super) fn first_reached(challenge: &Challenge, prevented: &Prevented) -> Option<String> {
    let solved = challenge.solved(&prevented.scenario);
    let options =
        Options { faults: prevented.faults, mix: prevented.mix.clone(), until: solved.until, ..Options::default() };
    let reached = |scenario: &Scenario, which: &str| {
        match attempt(scenario, challenge) {
            Ok(at) => return Some(format!("{which} reaches the goals at {at}")),
            Err(missed) if missed.stopped => return Some(format!("{which} shows nothing: {}", missed.why)),
            Err(_) => {}
        }
        let broken = options.judge.judge(scenario).ok()?.broken?;
        Some(format!("{which} breaks a promise at {}: {}: {}", broken.at, broken.promise, broken.facts))
    };
    reached(&solved, "its solution").or_else(|| {
        let seeds = u64::from(prevented.seeds);
        let first = AtomicU64::new(seeds);
        let next = AtomicU64::new(0);
        let found = Mutex::new(BTreeMap::new());
        let search = || {
            loop {
                let seed = next.fetch_add(1, Ordering::Relaxed);
                // No seed from here on matters: a smaller one has been found.
                if seed >= first.load(Ordering::Relaxed) {
                    return;
                }
                let base = if seed.is_multiple_of(2) { &solved } else { &prevented.scenario };
                if let Some(what) = reached(&stage(base, seed, &options), &format!("seed {seed}")) {
                    first.fetch_min(seed, Ordering::Relaxed);
                    found.lock().unwrap_or_else(PoisonError::into_inner).insert(seed, what);
                }
            }
        };
        let jobs = thread::available_parallelism().map_or(1, usize::from);
        thread::scope(|scope| (0..jobs).for_each(|_| drop(scope.spawn(search))));
        found.into_inner().unwrap_or_else(PoisonError::into_inner).into_values().next()
    })
}
