//! The spread of the news of one crash.

use model::collections::members::Members;
use model::view::scene::Belief;
use sim::{ProcessId, Time};

use crate::{GossipProcess, Node};

/// The crash of a node that is still down.
#[derive(Clone, Debug)]
pub(crate) struct Crash {
    pub node: ProcessId,
    pub at: Time,
    /// The time since which no healthy node has yet to learn of it.
    pub known_at: Option<Time>,
    /// The healthy nodes whose own probes of it have failed.
    pub witnesses: Members,
    /// The result of [`Self::suspecting_and_knowing`] at the end of each interval since the crash.
    pub(super) samples: Vec<(u8, u8)>,
    /// The nodes that list it as alive.
    unsuspecting: Members,
    /// The nodes that don't list it as dead.
    pub(super) unaware: Members,
    /// The nodes whose ignorance keeps the clock running: all but those that restarted once the crash was known.
    awaited: Members,
}

impl Crash {
    pub(super) fn new(node: ProcessId, at: Time, processes: &[Option<GossipProcess>]) -> Self {
        let (known_at, witnesses, samples, unsuspecting, unaware, awaited) = Default::default();
        let mut crash = Self { node, at, known_at, witnesses, samples, unsuspecting, unaware, awaited };
        processes.iter().flatten().filter_map(GossipProcess::node).for_each(|observer| crash.add_observer(observer));
        crash
    }

    pub(super) fn add_observer(&mut self, observer: &Node) {
        self.awaited = toggled(self.awaited, observer.id, self.known_at.is_none());
        self.note_belief_of(observer);
    }

    pub(super) fn note_belief_of(&mut self, observer: &Node) {
        let belief = observer.status_of(self.node).belief;
        self.unsuspecting = toggled(self.unsuspecting, observer.id, belief == Belief::Alive);
        self.unaware = toggled(self.unaware, observer.id, belief != Belief::Dead);
    }

    pub(super) fn update_clock(&mut self, now: Time, healthy: Members) {
        let is_known = self.unaware.intersection(self.awaited).intersection(healthy).is_empty();
        self.known_at = is_known.then_some(self.known_at.unwrap_or(now));
    }

    /// Counts the healthy nodes that at least suspect it, and those that list it as dead.
    pub(super) fn suspecting_and_knowing(&self, healthy: Members) -> (u8, u8) {
        let all_but = |nodes: Members| healthy.len() - nodes.intersection(healthy).len();
        (all_but(self.unsuspecting), all_but(self.unaware))
    }
}

fn toggled(set: Members, id: ProcessId, is_in: bool) -> Members {
    if is_in { set.with(id) } else { set.without(id) }
}
