//! What a lab offers: only what it would accept.

use model::Op;
use reactive_graph::prelude::*;
use sim::{Action, ClockChange, ProcessId, Time};

use super::state::LabState;

const RUN_IS_OVER: &str = "This run is over. Rewind to change it, or start again.";

impl LabState {
    /// Returns why an action would be refused now, if it would.
    pub fn refusal_for(&self, action: &Action<Op>) -> Option<String> {
        self.with_run(|run| {
            if run.cursor_time() >= run.end_time() {
                return Some(RUN_IS_OVER.to_owned());
            }
            let attempt = &self.challenge.attempt;
            let by_challenge = attempt.with_untracked(|attempt| attempt.refusal_for(action, self.challenge(), run));
            by_challenge.or_else(|| run.check_action(action).err().map(|refusal| refusal.0))
        })
    }

    /// Returns why no fault at all would be accepted now, if that is so.
    pub fn refusal_of_faults(&self) -> Option<String> {
        // Any machine's clock can jump at any time, so only the state of the lab can stand in the way.
        self.refusal_for(&Action::SetClock { target: ProcessId(0).into(), change: ClockChange::Step(1) })
    }

    /// Applies the action of a control in the text, which is offered at every moment. If the run is over, the action goes
    /// into its last quarter, after all earlier ones, and the rest is played again. Returns whether it was accepted.
    pub(crate) fn apply_control(&self, action: Action<Op>) -> bool {
        let end = self.with_run(|run| run.end_time());
        if self.now() < end {
            return self.apply_action(action);
        }
        let last_action = self.with_script(|script| script.iter().map(|it| it.at).filter(|at| *at < end).max());
        self.seek(last_action.unwrap_or_default().max(Time(end.0 - end.0 / 4)));
        let is_accepted = self.apply_action(action);
        if is_accepted {
            self.play_to(None);
        } else {
            self.seek(end);
        }
        is_accepted
    }

    /// Returns the entries of a server's short menu.
    pub(crate) fn offers_for_server(&self, id: ProcessId) -> Vec<Offer> {
        // Runs with a calendar model only machine failures, not links.
        let has_links = self.snapshot.with_untracked(|snapshot| snapshot.view.calendar.is_none());
        let network = if self.is_cut_off(id) {
            (Offer::Reconnect, Action::HealAll)
        } else {
            (Offer::CutOff, Action::Isolate(id.into()))
        };
        let machine = [
            (Offer::Crash, Action::Crash(id.into())),
            (Offer::Restart, Action::Restart(id.into())),
            (Offer::Pause, Action::Pause(id.into())),
            (Offer::Resume, Action::Resume(id.into())),
        ];
        let all = machine.into_iter().chain(has_links.then_some(network));
        all.filter(|(_, action)| self.refusal_for(action).is_none()).map(|(offer, _)| offer).collect()
    }
}

/// Something that a server's short menu can do to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Offer {
    Crash,
    Restart,
    Pause,
    Resume,
    CutOff,
    Reconnect,
}
