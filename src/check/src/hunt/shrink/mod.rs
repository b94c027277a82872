//! Shrinks a failing scenario to a small one that fails in the same way.
//!
//! Each pass ends the run earlier, removes actions by delta debugging (Zeller and Hildebrandt, TSE 2002), removes
//! processes, simplifies actions and rounds their times. Passes repeat until nothing changes. Every candidate is tested
//! by running it.

#[cfg(not(split))]
mod remove_process;
mod round;
mod simplify;

use model::scenario::Scheduled;
use registry::Scenario;
use sim::{Span, Time};

pub use round::round_amounts;
use simplify::simpler_actions;

/// The multiples that times are rounded to, in order of preference.
const TIME_GRIDS_US: [u64; 3] = [100_000, 10_000, 1_000];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShrinkResult {
    /// The smallest failing scenario found.
    pub scenario: Scenario,
    /// The number of candidates that were run.
    pub run_count: u32,
}

/// Shrinks a scenario, running at most `runs_max` candidates.
///
/// `find_failure` runs a candidate and returns the time at which it fails, if it does. A scenario that doesn't fail in
/// the first place is returned unchanged.
pub fn shrink(
    scenario: &Scenario,
    runs_max: u32,
    find_failure: &mut dyn FnMut(&Scenario) -> Option<Time>,
) -> ShrinkResult {
    #[cfg(not(split))]
    return shrink_with(scenario, runs_max, find_failure, Shrinker::remove_processes);
    #[cfg(split)]
    shrink_actions(scenario, runs_max, find_failure)
}

/// Like [`shrink`], but keeps every node and client, so that the result is still a run of the same lab.
pub fn shrink_actions(
    scenario: &Scenario,
    runs_max: u32,
    find_failure: &mut dyn FnMut(&Scenario) -> Option<Time>,
) -> ShrinkResult {
    shrink_with(scenario, runs_max, find_failure, |_| {})
}

fn shrink_with<'a>(
    scenario: &Scenario,
    runs_max: u32,
    find_failure: &'a mut dyn FnMut(&Scenario) -> Option<Time>,
    remove_processes: fn(&mut Shrinker<'a>),
) -> ShrinkResult {
    let Some(fails_at) = find_failure(scenario) else {
        return ShrinkResult { scenario: scenario.clone(), run_count: 1 };
    };
    let mut shrinker = Shrinker { best: scenario.clone(), fails_at, run_count: 1, runs_max, find_failure };
    loop {
        let before = shrinker.best.clone();
        shrinker.truncate_after_failure();
        shrinker.remove_actions();
        remove_processes(&mut shrinker);
        shrinker.simplify_actions();
        if scenario.protocol.fault_search_profile(scenario.nodes.len()).workload.is_some() {
            shrinker.shorten_waits();
        }
        shrinker.round_times();
        if shrinker.best == before || shrinker.run_count >= runs_max {
            return ShrinkResult { scenario: shrinker.best, run_count: shrinker.run_count };
        }
    }
}

struct Shrinker<'a> {
    best: Scenario,
    /// The time at which `best` fails.
    fails_at: Time,
    run_count: u32,
    runs_max: u32,
    find_failure: &'a mut dyn FnMut(&Scenario) -> Option<Time>,
}

impl Shrinker<'_> {
    /// Makes the candidate the new best if it still fails, and returns whether it did.
    fn try_candidate(&mut self, candidate: Scenario) -> bool {
        if candidate == self.best || self.run_count >= self.runs_max {
            return false;
        }
        self.run_count += 1;
        let Some(fails_at) = (self.find_failure)(&candidate) else { return false };
        self.best = candidate;
        self.fails_at = fails_at;
        true
    }

    fn try_script(&mut self, script: Vec<Scheduled>) -> bool {
        self.try_candidate(Scenario { script, ..self.best.clone() })
    }

    /// Ends the run just after the failure, at a round time if possible.
    fn truncate_after_failure(&mut self) {
        for grid in TIME_GRIDS_US.into_iter().chain([1]) {
            let until = Time(self.fails_at.0.max(1).next_multiple_of(grid)).min(self.best.until);
            let script = self.best.script.iter().filter(|scheduled| scheduled.at <= until).cloned().collect();
            if until == self.best.until || self.try_candidate(Scenario { script, until, ..self.best.clone() }) {
                return;
            }
        }
    }

    /// Removes ever smaller chunks of the script, until every remaining action is needed.
    fn remove_actions(&mut self) {
        let mut chunk_len = self.best.script.len().div_ceil(2);
        while chunk_len > 0 {
            let mut start = 0;
            let mut has_removed = false;
            while start < self.best.script.len() {
                let end = (start + chunk_len).min(self.best.script.len());
                let mut script = self.best.script.clone();
                script.drain(start..end);
                if self.try_script(script) {
                    has_removed = true;
                } else {
                    start = end;
                }
            }
            // Repeat the pass over single actions until it removes nothing.
            if chunk_len > 1 || !has_removed {
                chunk_len /= 2;
            }
        }
    }

    #[cfg(not(split))]
    fn remove_processes(&mut self) {
        let process_count = self.best.nodes.len() + self.best.clients.len();
        for id in (0..process_count).rev().filter_map(|id| u8::try_from(id).ok()) {
            if let Some(candidate) = remove_process::without_process(&self.best, sim::ProcessId(id)) {
                self.try_candidate(candidate);
            }
        }
    }

    fn simplify_actions(&mut self) {
        let mut index = 0;
        while let Some(scheduled) = self.best.script.get(index) {
            let candidates = simpler_actions(&scheduled.action, self.best.nodes.len());
            let is_simplified = candidates.into_iter().any(|action| {
                let mut script = self.best.script.clone();
                script[index].action = action;
                self.try_script(script)
            });
            if !is_simplified {
                index += 1;
            }
        }
    }

    /// Moves each action, with all that follow, closer to the one before it. That works where nodes are idle meanwhile.
    fn shorten_waits(&mut self) {
        const GAP_MIN: Span = Span::from_millis(100);
        const SECOND_US: u64 = 1_000_000;
        for index in 0..self.best.script.len() {
            let previous_at = index.checked_sub(1).map_or(Time::ZERO, |earlier| self.best.script[earlier].at);
            let slack_us = self.best.script[index].at.since(previous_at + GAP_MIN).0;
            // Try to remove all of the slack. Failing that, keep more and more of it, and shift by whole seconds so
            // that the actions stay in step with the clients' retries.
            let slack_secs = slack_us / SECOND_US;
            let shifts_us = [0, 1, 2, 5, 10].map(|kept_secs| slack_secs.saturating_sub(kept_secs) * SECOND_US);
            for shift_us in [slack_us].into_iter().chain(shifts_us).filter(|shift_us| *shift_us > 0) {
                let mut script = self.best.script.clone();
                script[index..].iter_mut().for_each(|scheduled| scheduled.at = scheduled.at - Span(shift_us));
                if self.try_script(script) {
                    break;
                }
            }
        }
    }

    fn round_times(&mut self) {
        for index in 0..self.best.script.len() {
            let at = self.best.script[index].at.0;
            for grid in TIME_GRIDS_US.into_iter().take_while(|grid| !at.is_multiple_of(*grid)) {
                let rounded_down = at - at % grid;
                if self.try_move_action(index, Time(rounded_down))
                    || self.try_move_action(index, Time(rounded_down + grid))
                {
                    break;
                }
            }
        }
    }

    fn try_move_action(&mut self, index: usize, at: Time) -> bool {
        let mut script = self.best.script.clone();
        script[index].at = at;
        script.sort_by_key(|scheduled| scheduled.at);
        at <= self.best.until && self.try_script(script)
    }
}
