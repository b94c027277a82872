//! Reconnects a machine that is cut off.

use model::View;
use model::view::LinkView;
use reactive_graph::prelude::*;
use sim::{Action, ProcessId};

use super::state::LabState;

fn links_of(view: &View, id: ProcessId) -> impl Iterator<Item = &LinkView> {
    view.links.iter().filter(move |link| link.a == id || link.b == id)
}

fn is_cut_off(view: &View, id: ProcessId) -> bool {
    links_of(view, id).next().is_some() && links_of(view, id).all(|link| link.a_to_b_cut && link.b_to_a_cut)
}

impl LabState {
    /// Whether all of a process's links are cut in both directions.
    pub fn is_cut_off(&self, id: ProcessId) -> bool {
        self.snapshot.with(|snapshot| is_cut_off(&snapshot.view, id))
    }

    /// Heals a process's links. Other servers that are cut off stay so, unless it has no other peers.
    pub(crate) fn reconnect(&self, id: ProcessId) {
        let snapshot = self.snapshot.get_untracked();
        let view = &snapshot.view;
        let cut_links = || view.cuts.iter().flat_map(|cut| &cut.links);
        // One action makes one sentence, and is undone in one step.
        if cut_links().all(|&(from, to)| from == id || to == id) {
            self.apply_action(Action::HealAll);
            return;
        }
        let peers = cut_links().filter(|(from, _)| *from == id).map(|&(_, to)| to);
        let (isolated, others): (Vec<_>, Vec<_>) = peers.partition(|&peer| {
            snapshot.node(peer).is_some() && is_cut_off(view, peer) && links_of(view, peer).count() > 1
        });
        for peer in if others.is_empty() { isolated } else { others } {
            self.apply_action(Action::Heal { from: id.into(), to: peer.into(), both_ways: true });
        }
    }
}
