//! A joint run: one run that a whole room acts on.
//!
//! The projector's lab is its only author. A participant's lab shows a copy, and proposes its actions instead of applying them.

use std::rc::Rc;

use labs::turn;
use model::Op;
use model::scenario::{RUN_END_MAX, SCRIPT_ACTIONS_MAX, Scheduled};
use reactive_graph::prelude::*;
use registry::Scenario;
use sim::{Action, Initiator, Span, Target, Time};

use super::attempt::{ChallengeAttempt, count_reader_faults};
use super::state::{JointRole, LabState};

// These three are in real time.
/// How long a run lasts at least, once the room has it.
const DURATION: Span = Span::from_secs(600);
/// How far one press of *Rewind* goes back.
const REWIND: Span = Span::from_secs(10);
/// How far a participant's lab may drift from the author's before it jumps.
const DRIFT_MAX: Span = Span::from_millis(400);

const NOT_OFFERED: &str = "The room can cut and heal this lab’s links, and stop and start its machines.";

/// A way back for the presenter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString)]
#[strum(serialize_all = "lowercase")]
pub enum Revert {
    /// Goes back some seconds. The later turns play again, unless somebody acts before them.
    Rewind,
    /// Removes the last turn, and goes back to its moment.
    Undo,
    /// Removes all turns, and goes back to when the room was given the run.
    Restart,
}

impl LabState {
    /// Whether the lab is a joint run's author or one of its participants.
    pub(crate) fn is_in_joint_run(&self) -> bool {
        self.joint_role.borrow().is_some()
    }

    /// Whether the lab shows another lab's run.
    pub(crate) fn follows_joint_run(&self) -> bool {
        matches!(*self.joint_role.borrow(), Some(JointRole::Participant(_)))
    }

    /// Makes the run the room's from now on, and plays it: the lesson injects no more faults, and the run lasts long enough
    /// for a game. A game first skips to the lesson's last fault or repair. A challenge keeps its own script and end.
    pub fn start_joint_run(&self, is_game: bool) {
        let is_request = |it: &Scheduled| matches!(it.action, Action::Request { .. });
        let mut scenario = self.scenario.scenario();
        let skipped = scenario.script.iter().filter(|it| is_game && it.by == Initiator::Lesson && !is_request(it));
        let now = skipped.map(|it| it.at).fold(self.now(), Time::max);
        self.lead_joint_run(now, None);
        self.clear_scheduled_stop();
        if self.challenge().is_none() {
            scenario.script.retain(|it| it.at <= now || is_request(it));
            // With a calendar, the run's length is a setting that its figures depend on.
            if self.snapshot.with_untracked(|snapshot| snapshot.view.calendar.is_none()) {
                scenario.until = scenario.until.max((now + self.simulated_span(DURATION)).min(RUN_END_MAX));
            }
            self.restart_scenario_at(&scenario, now);
        }
        self.play_to(None);
    }

    /// Makes the lab the author of a joint run that began at `since`.
    pub fn lead_joint_run(&self, since: Time, faults_max: Option<u32>) {
        self.joint_role.replace(Some(JointRole::Author { since, faults_max }));
    }

    /// Makes the lab an ordinary one again, which keeps the run.
    pub fn leave_joint_run(&self) {
        self.joint_role.take();
        self.pause();
    }

    /// Returns how many more turns may have a fault, if a challenge or else the presenter has set a limit.
    pub fn joint_faults_left(&self) -> Option<u32> {
        let Some(JointRole::Author { since, faults_max }) = *self.joint_role.borrow() else { return None };
        if let Some(challenge) = self.challenge()
            && self.challenge.attempt.with_untracked(ChallengeAttempt::is_checking_goals)
        {
            return Some(challenge.fault_budget.saturating_sub(self.with_run(|run| count_reader_faults(run))));
        }
        let mut times = self.reader_action_times(|it| it.action.is_fault() && since < it.at && it.at <= self.now());
        times.dedup();
        Some(faults_max?.saturating_sub(times.len() as u32))
    }

    /// Returns the time of the last turn, even if that is ahead of the cursor.
    pub fn last_turn_time(&self) -> Option<Time> {
        self.reader_action_times(|_| true).pop()
    }

    /// Checks whether a participant's turn would be accepted now.
    ///
    /// # Errors
    /// A sentence for the participant.
    pub fn check_turn(&self, actions: &[Action<Op>]) -> Result<(), String> {
        if self.joint_faults_left() == Some(0) && actions.iter().any(Action::is_fault) {
            return Err("No faults were left for your turn.".to_owned());
        }
        if self.with_script(<[_]>::len) + actions.len() > SCRIPT_ACTIONS_MAX {
            return Err("This run can’t hold any more actions.".to_owned());
        }
        let mut refusals: Vec<_> = actions.iter().filter_map(|action| self.refusal_for_participant(action)).collect();
        if refusals.len() == actions.len() {
            return Err(refusals.pop().unwrap_or_default());
        }
        Ok(())
    }

    /// Applies a participant's turn now, in place of any turns that were rewound.
    ///
    /// # Errors
    /// As for [`Self::check_turn`]. The run is then unchanged.
    pub fn take_turn(&self, actions: &[Action<Op>]) -> Result<(), String> {
        self.check_turn(actions)?;
        // Acting in the past would start a branch, and a run has only so many.
        let now = self.now();
        if self.with_run(|run| now < run.simulated_until()) {
            self.replay_without_turns(|at| at > now, now);
        }
        for action in actions {
            if self.refusal_for_participant(action).is_none() {
                self.apply_action(action.clone());
            }
        }
        Ok(())
    }

    /// Goes back, and pauses.
    pub fn revert_joint_run(&self, how: Revert) {
        let Some(JointRole::Author { since, .. }) = *self.joint_role.borrow() else { return };
        self.pause();
        match (how, self.last_turn_time()) {
            (Revert::Rewind, _) => self.seek(self.now() - self.simulated_span(REWIND)),
            (Revert::Undo, Some(last)) => self.replay_without_turns(|at| at >= last, last),
            (Revert::Undo, None) => {}
            (Revert::Restart, _) => self.replay_without_turns(|at| at > since, since),
        }
    }

    /// Makes the lab a participant, whose acceptable actions go to `send`.
    pub fn join_joint_run(&self, send: impl Fn(&Action<Op>) + 'static) {
        let propose = move |state: &Self, action: &Action<Op>| match state.refusal_for_participant(action) {
            Some(refusal) => {
                state.feedback.notice.set(refusal);
                false
            }
            None => {
                send(action);
                true
            }
        };
        self.joint_role.replace(Some(JointRole::Participant(Rc::new(propose))));
        // What the room achieves is not this reader's pass.
        self.challenge.attempt.set(self.challenge.attempt.get_untracked().without_goal_checks());
    }

    /// Catches up with the author's run.
    pub fn follow_joint_run(&self, scenario: &Scenario, at: Time, is_playing: bool, slowdown: u32) {
        self.set_slowdown(slowdown);
        // Playback would stop at a broken promise that the author has already gone past.
        self.playback.playing.set(false);
        if self.scenario.with(|own| own != scenario) {
            self.restart_scenario_at(scenario, at);
        } else if !is_playing || self.now().0.abs_diff(at.0) > self.simulated_span(DRIFT_MAX).0 {
            self.seek(at);
        }
        self.playback.playing.set(is_playing);
    }

    fn refusal_for_participant(&self, action: &Action<Op>) -> Option<String> {
        let snapshot = self.snapshot.get_untracked();
        let is_offered = match action {
            Action::Crash(target)
            | Action::Restart(target)
            | Action::Pause(target)
            | Action::Resume(target)
            | Action::Isolate(target)
                if !matches!(target, Target::Process(id) if snapshot.node(*id).is_some()) =>
            {
                false
            }
            Action::Isolate(_) | Action::Heal { .. } | Action::HealAll => snapshot.view.calendar.is_none(),
            _ if turn::changes_links(action) => self.allows_cuts(),
            _ => turn::is_offered(action),
        };
        if is_offered { self.refusal_for(action) } else { Some(NOT_OFFERED.to_owned()) }
    }

    fn reader_action_times(&self, is_wanted: impl Fn(&Scheduled) -> bool) -> Vec<Time> {
        self.with_script(|script| {
            script.iter().filter(|it| it.by == Initiator::Reader && is_wanted(it)).map(|it| it.at).collect()
        })
    }

    fn replay_without_turns(&self, is_removed: impl Fn(Time) -> bool, to: Time) {
        let mut scenario = self.scenario.scenario();
        scenario.script.retain(|it| it.by != Initiator::Reader || !is_removed(it.at));
        if self.challenge.attempt.with_untracked(ChallengeAttempt::is_checking_goals) {
            self.challenge.attempt.set(ChallengeAttempt::new(self.challenge()));
        }
        self.restart_scenario_at(&scenario, to);
    }

    /// Returns how much of the run plays in some real time, at the current speed.
    fn simulated_span(&self, real: Span) -> Span {
        Span(real.0 / u64::from(self.playback.slowdown.get_untracked().max(1)))
    }
}
