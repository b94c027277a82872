//! Whether a cluster can still do its work: the thesis's argument that a change of members leaves it available (§4.2.4).
//!
//! From a state on nothing fails any more, but for servers that stay down: every packet arrives, and the others
//! campaign and send heartbeats in turn. What was on its way before is lost.

use std::collections::VecDeque;

use model::collections::members::Members;
use protocol_raft::membership::QuorumSizeRule;
use protocol_raft::{Server, Timer};
use sim::ProcessId;

use crate::cluster::{Cluster, Hashed, Node, Packet, State, Step};

/// The most campaigns per server: one to learn the others' terms, one to win and step down, and one to win.
const TURNS: usize = 3;

/// Whether somebody can be elected and commit a write, whichever server stays down, if any. "We assume, among other
/// things, that a majority of the old configuration is available" and "that a majority of the new configuration is
/// available" (§4.2.4): where that is not so, nothing is asked.
pub(crate) fn is_possible(cluster: &Cluster, state: &State) -> bool {
    let all = Members::first_n(u8::try_from(state.nodes.len()).expect("a model has few servers"));
    let one_down = all.iter().map(|down| all.without(down));
    one_down.chain([all]).all(|up| {
        let enough = |server: &Server| {
            let mut in_force = server.volatile.membership_history.in_effect_since(server.volatile.commit_index);
            in_force.all(|one| one.membership.is_quorum(up, QuorumSizeRule::Majority))
        };
        !state.servers().all(enough) || Recovery::of(cluster, state, up).succeeds()
    })
}

/// A cluster in which nothing fails any more.
struct Recovery<'a> {
    cluster: &'a Cluster,
    nodes: Vec<Hashed<Node>>,
    up: Members,
    packets: VecDeque<Hashed<Packet>>,
    /// The latest write that a new leader was asked for. Each is another one: what is known needs no entry.
    write: u8,
}

impl<'a> Recovery<'a> {
    fn of(cluster: &'a Cluster, state: &State, up: Members) -> Self {
        Self { cluster, nodes: state.nodes.clone(), up, packets: VecDeque::new(), write: cluster.bounds.writes }
    }

    fn succeeds(mut self) -> bool {
        (0..TURNS).any(|_| self.up.iter().any(|id| self.leads_and_commits(id)))
    }

    fn leads_and_commits(&mut self, id: ProcessId) -> bool {
        self.fire(id, Timer::Election);
        self.beat(id);
        if self.server(id).is_leader() {
            self.write += 1;
            self.act(Step::Ask(id, self.write));
            self.beat(id);
        }
        let server = self.server(id);
        server.is_leader() && server.volatile.commit_index == server.persistent.log.last_index()
    }

    /// Fires enough heartbeats to resend unacknowledged entries, which go out with the second one.
    fn beat(&mut self, id: ProcessId) {
        for _ in 0..3 {
            self.fire(id, Timer::Heartbeat);
        }
    }

    fn fire(&mut self, id: ProcessId, timer: Timer) {
        if self.nodes[id.index()].runs(timer) {
            self.act(Step::Fire(id, timer));
        }
    }

    /// Takes a step and all that follow from it.
    fn act(&mut self, step: Step) {
        let mut next = Some(step);
        while let Some(step) = next {
            let place = step.who().index();
            let taken = self.cluster.take(&self.nodes[place], step);
            self.nodes[place] = taken.node.clone();
            self.packets.extend(taken.packets.iter().filter(|packet| self.up.contains(packet.to)).cloned());
            next = self.packets.pop_front().map(Step::Arrive);
        }
    }

    fn server(&self, id: ProcessId) -> &Server {
        self.nodes[id.index()].server()
    }
}
