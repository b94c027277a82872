//! Minimizes a challenge's solution: omits the reader's actions one at a time, reruns the scenario, and checks the same
//! goals. Actions that aren't needed are dropped.

use check::GoalProgress;
use labs::Challenge;
use model::scenario::Scheduled;
use registry::{Run, Scenario};
use sim::{Span, Time};

use super::attempt::{CHECK_INTERVAL_US, goals, without_reader_actions};

/// The extra time that a trial gets beyond what the reader's run took to pass.
const TRIAL_EXTRA_TIME: Span = Span::from_millis(2_000);
/// The maximum number of trial runs.
const TRIES_MAX: u32 = 40;

/// A resumable search for a minimal solution.
pub(crate) struct SolutionMinimizer {
    /// The scenario without the reader's actions.
    base_scenario: Scenario,
    /// All of the reader's actions.
    pub(super) actions: Vec<Scheduled>,
    /// The smallest subset known to pass.
    sufficient_actions: Vec<Scheduled>,
    /// The index of the action that this trial omits; `None` in the first trial, which has all.
    omitted_action: Option<usize>,
    until: Time,
    tries: u32,
    trial: Option<(Run, GoalProgress)>,
}

/// The result of one time slice.
enum SliceResult {
    Unfinished,
    Passed,
    Failed,
}

impl SolutionMinimizer {
    pub(super) fn new(run: &Run, acts: &[Scheduled]) -> Self {
        let bare = without_reader_actions(&run.scenario());
        let until = (run.cursor_time() + TRIAL_EXTRA_TIME).min(run.end_time());
        let acts = acts.to_vec();
        Self {
            base_scenario: bare,
            sufficient_actions: acts.clone(),
            actions: acts,
            omitted_action: None,
            until,
            tries: 0,
            trial: None,
        }
    }

    /// Searches until `is_over` returns true. Once done, returns the actions that suffice; empty if none are known.
    pub(super) fn resume(&mut self, challenge: &Challenge, is_over: impl Fn() -> bool) -> Option<Vec<Scheduled>> {
        loop {
            match self.advance_trial(challenge, &is_over) {
                SliceResult::Unfinished => return None,
                // The full replay fails although the live run passed, so claim nothing.
                SliceResult::Failed if self.omitted_action.is_none() => return Some(Vec::new()),
                SliceResult::Failed => self.omitted_action = self.omitted_action.map(|i| i + 1),
                SliceResult::Passed => match self.omitted_action {
                    None => self.omitted_action = Some(0),
                    // Start over: without this action, earlier ones may be unnecessary too.
                    Some(i) => {
                        self.sufficient_actions.remove(i);
                        self.omitted_action = Some(0);
                    }
                },
            }
            self.trial = None;
            self.tries += 1;
            if self.tries >= TRIES_MAX || self.omitted_action.is_some_and(|i| i >= self.sufficient_actions.len()) {
                return Some(core::mem::take(&mut self.sufficient_actions));
            }
        }
    }

    fn advance_trial(&mut self, challenge: &Challenge, is_over: &impl Fn() -> bool) -> SliceResult {
        if self.trial.is_none() {
            let Ok(run) = self.trial_scenario().start() else { return SliceResult::Failed };
            self.trial = Some((run, GoalProgress::new(goals(challenge))));
        }
        let Some((run, progress)) = &mut self.trial else { return SliceResult::Failed };
        while !is_over() {
            let to = (run.cursor_time() + Span(CHECK_INTERVAL_US)).min(self.until);
            run.seek(to);
            progress.update(goals(challenge), run);
            if progress.is_passed() {
                return SliceResult::Passed;
            }
            // A run that has hit a limit stops short of `to`.
            if progress.is_lost() || run.cursor_time() < to || to >= self.until {
                return SliceResult::Failed;
            }
        }
        SliceResult::Unfinished
    }

    /// Returns the trial's scenario, with all sufficient actions except the omitted one.
    fn trial_scenario(&self) -> Scenario {
        let mut scenario = self.base_scenario.clone();
        for (i, act) in self.sufficient_actions.iter().enumerate() {
            if self.omitted_action != Some(i) {
                let place = scenario.script.partition_point(|other| other.at <= act.at);
                scenario.script.insert(place, act.clone());
            }
        }
        scenario
    }
}
