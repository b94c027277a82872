//! Checks a lab's challenge during playback, and minimizes the reader's solution once they pass.

use check::GoalState;
use labs::Challenge;
use model::Op;
use model::scenario::Scheduled;
use reactive_graph::prelude::*;
use sim::{Action, Initiator, Span, Time};

use super::attempt::{ChallengeAttempt, PASSED_NOTICE, ReaderSolution, count_reader_faults};
use super::minimize::SolutionMinimizer;
use super::state::LabState;

impl LabState {
    /// Starts the lab's challenge, if it has one. The first chunk never calls this.
    pub(crate) fn start_challenge(&self, challenge: Option<Challenge>) {
        let _ = self.challenge.decoded.set(challenge);
        self.challenge.attempt.set(ChallengeAttempt::new(self.challenge()));
    }

    /// Returns the lab's challenge, if it has one and it has started.
    pub(crate) fn challenge(&self) -> Option<&Challenge> {
        self.challenge.decoded.get().and_then(Option::as_ref)
    }

    /// Whether the lab has a challenge, even if the page hasn't decoded it yet.
    pub(crate) fn has_challenge(&self) -> bool {
        self.lab().challenge.is_some()
            || self.challenge.encoded.as_ref().is_some_and(labs::EncodedChallenge::has_challenge)
    }

    /// Returns the text of the goal that was reached last.
    pub(crate) fn last_reached_goal_text(&self) -> Option<&str> {
        let nth = self.challenge.attempt.with_untracked(|trial| {
            let marks = trial.progress.as_ref()?.goals().iter().enumerate();
            marks
                .filter_map(|(nth, (mark, _))| if let GoalState::Reached(at) = mark { Some((*at, nth)) } else { None })
                .max()
        });
        Some(&self.challenge()?.goals.get(nth?.1)?.text)
    }

    /// Returns the texts of the goals that a finished run missed.
    pub(crate) fn missed_goal_texts(&self) -> Vec<&str> {
        let goals = self.challenge().map_or(&[][..], |challenge| &challenge.goals);
        self.challenge
            .attempt
            .with(ChallengeAttempt::missed_goal_indices)
            .into_iter()
            .filter_map(|nth| Some(&*goals.get(nth)?.text))
            .collect()
    }

    /// Applies a switch's action. If the challenge's solution makes all its settings at one moment, a later change is
    /// backdated to that moment, and the run is replayed.
    pub(crate) fn apply_switch(&self, action: Action<Op>) -> bool {
        let solution = self.challenge().map_or(&[][..], |challenge| &challenge.solution);
        let Some(start) = solution.first().map(|act| act.at) else { return self.apply_control(action) };
        let is_design = solution.iter().all(|act| act.at == start && written_key(&act.action).is_some());
        let is_tried =
            self.challenge.attempt.with_untracked(|trial| trial.is_checking_goals() && !trial.shows_solution);
        let is_late = self.now() > start && !self.is_in_joint_run();
        let Some(key) = written_key(&action).filter(|_| is_design && is_tried && is_late) else {
            return self.apply_control(action);
        };
        let mut scenario = self.scenario.scenario();
        scenario.script.retain(|act| act.by != Initiator::Reader || written_key(&act.action) != Some(key));
        let place = scenario.script.partition_point(|act| act.at <= start);
        scenario.script.insert(place, Scheduled { at: start, by: Initiator::Reader, action });
        self.replay_with(&scenario);
        self.check_challenge();
        true
    }

    /// Whether a stroke that partitions nothing would waste the fault budget: it cuts more `links` than there are
    /// faults left, or spends the last fault on one of several links that it `met`.
    pub(crate) fn would_waste_faults(&self, links: usize, met: usize) -> bool {
        let left = self
            .challenge()
            .filter(|_| self.challenge.attempt.with_untracked(ChallengeAttempt::is_checking_goals))
            .map_or(0, |challenge| self.with_run(|run| challenge.fault_budget.saturating_sub(count_reader_faults(run))))
            as usize;
        left > 0 && (links > left || (left == 1 && met > 1))
    }

    /// Checks the goals at intervals during playback, even if nothing happens.
    pub(crate) fn check_challenge_if_due(&self) {
        let now = self.now();
        if self.challenge.attempt.with_untracked(|t| t.is_check_due(now)) {
            self.check_challenge();
        }
    }

    /// Checks the goals at a few moments between the cursor and `to`, since a goal may hold only for a while.
    pub(super) fn check_challenge_until(&self, to: Time) {
        const CHECK_COUNT: u64 = 8;
        let (from, is_open) =
            (self.now(), |trial: &ChallengeAttempt| trial.is_checking_goals() && trial.solution.is_none());
        for nth in 1..CHECK_COUNT {
            if !self.challenge.attempt.with_untracked(is_open) {
                return;
            }
            self.with_run(|run| run.seek(from + Span(to.since(from).0 * nth / CHECK_COUNT)));
            self.check_challenge();
        }
    }

    /// Checks the goals at the run's cursor.
    pub(crate) fn check_challenge(&self) {
        let old = self.challenge.attempt.get_untracked();
        let Some(challenge) = self.challenge().filter(|_| old.is_checking_goals()) else { return };
        let new = self.with_run(|run| old.clone().evaluate_goals(challenge, run));
        // The event that passes the challenge may also stop playback, which is reported first.
        if new.solution.is_some() && old.solution.is_none() && self.playback.playing.get_untracked() {
            self.refresh();
            if !self.playback.playing.get_untracked() {
                return;
            }
        }
        let passes = new.solution.is_some() && old.solution.is_none();
        if self.playback.playing.get_untracked() && new.has_same_standing(&old) {
            // A change of the signal would redraw every part at once. Those that show findings follow the snapshot.
            self.challenge.attempt.update_untracked(|attempt| *attempt = new);
        } else if new != old {
            self.challenge.attempt.set(new);
        }
        // The challenge may be off screen, so show a notice. It names the goal, so `attempt` is updated first.
        if passes {
            self.feedback.notice.set(PASSED_NOTICE.to_owned());
        }
    }

    /// Minimizes the reader's solution, if any, until `is_over` returns true. Returns whether work remains.
    pub(crate) fn continue_minimizing(&self, is_over: impl Fn() -> bool) -> bool {
        let acts = self.challenge.attempt.with_untracked(|t| match &t.solution {
            Some(ReaderSolution { actions: acts, minimal_actions: None }) => Some(acts.clone()),
            _ => None,
        });
        let (Some(acts), Some(challenge)) = (acts, self.challenge()) else {
            self.challenge.minimizer.take();
            return false;
        };
        let known = self.challenge.minimizer.take().filter(|search| search.actions == acts);
        let mut search = known.unwrap_or_else(|| self.with_run(|run| SolutionMinimizer::new(run, &acts)));
        match search.resume(challenge, is_over) {
            Some(enough) => {
                self.challenge
                    .attempt
                    .update(|t| t.solution = Some(ReaderSolution { actions: acts, minimal_actions: Some(enough) }));
                false
            }
            None => {
                self.challenge.minimizer.replace(Some(search));
                true
            }
        }
    }
}

fn written_key(action: &Action<Op>) -> Option<&str> {
    match action {
        Action::Request { op: Op::Put { key, .. }, .. } => Some(key),
        _ => None,
    }
}
