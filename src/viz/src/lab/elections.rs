//! Decides whose election timer fires first, in place of chance.

use model::view::{NodeView, Role, Status};
use reactive_graph::prelude::*;
use sim::Action;

use super::state::LabState;

/// Whether a server would start an election if its timer fired.
pub fn awaits_leader(server: &NodeView) -> bool {
    server.status == Status::Up && server.role != Role::Leader && server.election_timer.is_some()
}

/// Whether a server leads, even if it is paused.
pub fn is_leader(server: &NodeView) -> bool {
    server.status.is_up_or_paused() && server.role == Role::Leader
}

impl LabState {
    /// Fires the selected server's election timer.
    pub fn force_election(&self) {
        let snapshot = self.snapshot.get();
        match self.selected_server().and_then(|id| snapshot.node(id)) {
            None => self.feedback.notice.set("Select a server first.".to_owned()),
            Some(server @ NodeView { name, epoch, .. }) if is_leader(server) => {
                self.feedback.notice.set(format!("{name} already leads {} {epoch}.", snapshot.view.epoch_word));
            }
            Some(NodeView { name, election_timer: None, .. }) => {
                self.feedback.notice.set(format!("{name} has no timer that could run out. Is it down?"));
            }
            Some(server) => self.fire_election_timers(&[server], &format!("{}'s timer runs out now. ", server.name)),
        }
    }

    /// Fires the timers of all servers that wait for a leader.
    pub fn force_split_vote(&self) {
        let snapshot = self.snapshot.get();
        let waiting: Vec<_> = snapshot.view.nodes.iter().filter(|server| awaits_leader(server)).collect();
        if waiting.len() < 2 {
            self.feedback.notice.set("A split vote needs at least two running followers or candidates.".to_owned());
        } else {
            self.fire_election_timers(&waiting, &format!("{} timers run out at once. ", waiting.len()));
        }
    }

    /// Stops at the first refusal, which the lab then shows in place of the `confirmation`.
    fn fire_election_timers(&self, servers: &[&NodeView], confirmation: &str) {
        let mut timers = servers.iter().filter_map(|server| Some((server.id, server.election_timer?.name)));
        if timers.all(|(id, timer)| self.apply_action(Action::Expire { target: id.into(), timer: timer.to_owned() })) {
            self.feedback.notice.set(confirmation.to_owned());
        }
    }
}
