//! A joint run: one run that a whole room acts on.
//!
//! The projector's lab is its only author. A participant's lab shows a copy, and proposes its actions instead of applying them.

use core::cell::RefCell;
use std::rc::Rc;

use labs::turn;
use model::Op;
use model::scenario::{RUN_END_MAX, SCRIPT_ACTIONS_MAX, Scheduled};
use reactive_graph::prelude::*;
use registry::Scenario;
use sim::{Action, Initiator, Span, Target, Time};

use super::attempt::{ChallengeAttempt, count_reader_faults};
use super::state::{JointAuthor, JointRole, LabState};

// These three are in real time.
/// How long a run lasts at least, once the room has it.
const DURATION: Span = Span::from_secs(600);
/// How far one press of *Rewind* goes back.
const REWIND: Span = Span::from_secs(10);
/// How far a participant's lab may drift from the author's before it jumps.
const DRIFT_MAX: Span = Span::from_millis(400);

/// How long a cluster gets to recover from the lesson's last fault before a game, in simulated time.
const RECOVERY: Span = Span::from_secs(1);

const NOT_OFFERED: &str = "The room can cut and heal this lab’s links, and stop and start its machines.";

/// A way back for the presenter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString)]
#[strum(serialize_all = "lowercase")]
pub enum Revert {
    /// Goes back some seconds, at most to the start. The later turns play again, unless somebody acts before them.
    Rewind,
    /// Removes the last turn, and goes back to its moment.
    Undo,
    /// Removes all turns, and goes back to when the room was given the run.
    Restart,
}

/// The scenario of the last participant's run that the lab has shown.
#[derive(Default)]
struct ParticipantsRun(RefCell<Option<Scenario>>);

const fn is_request(scheduled: &Scheduled) -> bool {
    matches!(scheduled.action, Action::Request { .. })
}

/// Returns a game's scenario and its first moment. Of the lesson's faults it keeps those up to the last time when all
/// were healed, and it starts once the cluster has recovered from them.
fn healthy_start(lesson: &Scenario) -> (Scenario, Time) {
    let mut script = lesson.script.clone();
    script.sort_by_key(|it| it.at);
    let is_healthy_after = |at: Time| {
        let done = &script[..script.partition_point(|it| it.at <= at)];
        done.iter().enumerate().all(|(nth, it)| it.action.is_healed_by(&done[nth + 1..], lesson.nodes.len() as u8))
    };
    let mut times = script.iter().filter(|it| !is_request(it)).map(|it| it.at);
    let healed_at = times.rfind(|&at| at < lesson.until && is_healthy_after(at));
    let mut scenario = lesson.clone();
    scenario.script.retain(|it| is_request(it) || Some(it.at) <= healed_at);
    let from = healed_at.unwrap_or_default();
    // A short run keeps most of what is left of it.
    (scenario, from + RECOVERY.min(Span(lesson.until.since(from).0 / 10)))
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

    pub(super) fn joint_author(&self) -> Option<JointAuthor> {
        if let Some(JointRole::Author(author)) = *self.joint_role.borrow() { Some(author) } else { None }
    }

    /// Makes the run the room's from now on, and plays it: the lesson injects no more faults, and the run lasts long enough
    /// for a game. A challenge keeps its own script and end.
    ///
    /// A game doesn't depend on what was done to the lab: it starts from the lesson's run, with a healthy cluster.
    pub fn start_joint_run(&self, is_game: bool) {
        self.joint_role.take();
        self.clear_scheduled_stop();
        if is_game {
            self.reset_and_seek(Time::ZERO);
            self.set_slowdown(self.lab().slowdown);
        }
        let (mut scenario, now) = match (is_game, self.challenge()) {
            (true, None) => healthy_start(&self.lab().scenario),
            (true, Some(_)) => (self.scenario.scenario(), self.lab().poster),
            (false, _) => (self.scenario.scenario(), self.now()),
        };
        if self.challenge().is_none() {
            scenario.script.retain(|it| it.at <= now || is_request(it));
            // With a calendar, the run's length is a setting that its figures depend on.
            if self.snapshot.with_untracked(|snapshot| snapshot.view.calendar.is_none()) {
                scenario.until = scenario.until.max((now + self.simulated_span(DURATION)).min(RUN_END_MAX));
            }
        }
        self.resume_joint_run(now);
        self.replay_without_turns(scenario, |at| at > now, now);
        self.play_to(None);
    }

    /// Makes the lab the author of a joint run that began at `since`.
    pub fn resume_joint_run(&self, since: Time) {
        let restart = |state: &Self| state.revert_joint_run(Revert::Restart);
        let author = JointAuthor { since, faults_max: None, stroke_at: None, admit: Self::admit_action, restart };
        self.joint_role.replace(Some(JointRole::Author(author)));
    }

    /// Sets the limit on the room's faults, and ends the latest stroke. Returns whether the lab is a joint run's author.
    pub fn lead_joint_run(&self, faults_max: Option<u32>) -> bool {
        self.update_author(|author| (author.faults_max, author.stroke_at) = (faults_max, None));
        self.joint_author().is_some()
    }

    /// Notes that the current run is a participant's, for as long as nobody changes it.
    pub fn credit_to_participant(&self) {
        self.extensions.get_or_default::<ParticipantsRun>().0.replace(Some(self.scenario.scenario()));
        self.refresh();
    }

    pub(super) fn shows_participants_run(&self) -> bool {
        let credited = self.extensions.get_or_default::<ParticipantsRun>();
        credited.0.borrow().as_ref().is_some_and(|credited| self.scenario.with(|shown| shown == credited))
    }

    /// Makes the lab an ordinary one again, which keeps the run.
    pub fn leave_joint_run(&self) {
        self.joint_role.take();
        self.pause();
    }

    /// Returns how many more turns may have a fault, if a challenge or else the presenter has set a limit.
    pub fn joint_faults_left(&self) -> Option<u32> {
        let faults_max = self.joint_author()?.faults_max;
        if let Some(challenge) = self.challenge()
            && self.challenge.attempt.with_untracked(ChallengeAttempt::is_checking_goals)
        {
            return Some(challenge.fault_budget.saturating_sub(self.with_run(|run| count_reader_faults(run))));
        }
        let mut times = self.turn_times(|it| it.action.is_fault() && it.at <= self.now());
        times.dedup();
        Some(faults_max?.saturating_sub(times.len() as u32))
    }

    /// Returns the time of the last turn, even if that is ahead of the cursor.
    pub fn last_turn_time(&self) -> Option<Time> {
        self.turn_times(|_| true).pop()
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
        self.update_author(|author| author.stroke_at = None);
        for action in actions {
            if self.refusal_for_participant(action).is_none() {
                self.apply_action(action.clone());
            }
        }
        self.update_author(|author| author.stroke_at = None);
        Ok(())
    }

    /// Makes an action on the author's lab a turn, whether it is a participant's or the presenter's.
    ///
    /// Turns are counted and undone by their times, so each gets a moment of its own, after the start.
    fn admit_action(&self, action: &Action<Op>) -> bool {
        // `apply_action` reports a refusal, and the run stays as it is.
        let Some(author) = self.joint_author().filter(|_| self.refusal_for(action).is_none()) else { return true };
        let now = self.now();
        let is_on_one_link = matches!(action, Action::Cut { .. } | Action::Heal { .. });
        let is_same_stroke = author.stroke_at == Some(now) && is_on_one_link;
        let is_counted = is_same_stroke && self.turn_times(|it| it.action.is_fault()).contains(&now);
        if action.is_fault() && !is_counted && self.joint_faults_left() == Some(0) {
            self.feedback.notice.set("No faults are left. Undo one, or start again.".to_owned());
            return false;
        }
        // Acting in the past would start a branch, and a run has only so many.
        if self.last_turn_time() > Some(now) || self.with_run(|run| now < run.simulated_until()) {
            self.replay_without_turns(self.scenario.scenario(), |at| at > now, now);
        }
        if !is_same_stroke && self.last_turn_time().unwrap_or(author.since) == now {
            self.seek(now + Span(1));
        }
        self.update_author(|author| author.stroke_at = is_on_one_link.then(|| self.now()));
        true
    }

    /// Goes back, and pauses.
    pub fn revert_joint_run(&self, how: Revert) {
        let Some(JointAuthor { since, .. }) = self.joint_author() else { return };
        self.clear_scheduled_stop();
        self.pause();
        let scenario = self.scenario.scenario();
        match (how, self.last_turn_time()) {
            (Revert::Rewind, _) => self.seek(self.now() - self.simulated_span(REWIND)),
            (Revert::Undo, Some(last)) => self.replay_without_turns(scenario, |at| at >= last, last),
            (Revert::Undo, None) => {}
            (Revert::Restart, _) => self.replay_without_turns(scenario, |at| at > since, since),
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

    fn update_author(&self, change: impl FnOnce(&mut JointAuthor)) {
        if let Some(JointRole::Author(author)) = &mut *self.joint_role.borrow_mut() {
            change(author);
        }
    }

    /// Returns the times of the turns' actions. It leaves out those from before the handover.
    fn turn_times(&self, is_wanted: impl Fn(&Scheduled) -> bool) -> Vec<Time> {
        let Some(JointAuthor { since, .. }) = self.joint_author() else { return Vec::new() };
        let is_turn = |it: &&Scheduled| it.by == Initiator::Reader && it.at > since && is_wanted(it);
        self.with_script(|script| script.iter().filter(is_turn).map(|it| it.at).collect())
    }

    fn replay_without_turns(&self, mut scenario: Scenario, is_removed: impl Fn(Time) -> bool, to: Time) {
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
