//! Cluster membership by gossip: SWIM with suspicion and Lifeguard, as HashiCorp's memberlist runs it on a LAN.
//!
//! Each node probes one other per interval (`node::probe`), keeps a list of who is alive (`node::membership`), and
//! passes changes on (`broadcast`). It differs from memberlist in four ways:
//! - Dead members stay in the list. memberlist forgets them after 30 s, and Serf keeps a list of its own to reconnect.
//! - A push-pull is answered after merging it, so that one exchange tells both sides, as it does once they have forgotten.
//! - A helper sends its nack after 80 % of the probe timeout, so that it arrives in time. memberlist waits for all of it.
//! - There is no fallback probe over TCP.
//!
//! Sources:
//! - Das, Gupta and Motivala, "SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol", 2002
//! - Dadgar, Phillips and Currey, "Lifeguard: Local Health Awareness for More Accurate Failure Detection", 2018
//! - memberlist (`state.go`, `suspicion.go`, `config.go`) at commit 1b4c746, and Serf's `reconnect`

mod broadcast;
mod config;
mod invariants;
mod message;
mod node;
mod note;
mod settings;
mod stats;
mod system;
mod update;
mod view;
mod words;

use std::sync::Arc;

use model::process::RoleHandler;
use model::{Op, Outcome};
use sim::{Context, Disk, OpId, ProcessId, Protocol};

use self::invariants::{Invariant, InvariantMonitor, Violation};
use self::message::{Body, Packet};
use self::node::Node;
use self::note::Note;
pub use config::{BrokenGossipRules, GossipConfig};

/// A process's interface to the simulator during one step.
pub(crate) type Ctx<'a> = Context<'a, GossipProcess>;

/// The protocol. Process ids go to nodes first, then clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gossip {
    node_count: u8,
    client_count: u8,
    config: Arc<GossipConfig>,
    /// Whether the script crashes a node, which decides the figures.
    has_scripted_crash: bool,
}

#[derive(Clone, Debug)]
pub enum GossipProcess {
    /// A member of the cluster.
    Node(Box<Node>),
    /// A client. The cluster stores nothing, so it has nothing to ask for.
    Client(Box<IdleClient>),
}

/// A client that refuses every operation.
#[derive(Clone, Debug, Default)]
pub struct IdleClient {
    refused_ops: u32,
}

impl RoleHandler<GossipProcess> for IdleClient {
    fn on_request(&mut self, op: Op, ctx: &mut Ctx<'_>) {
        self.refused_ops += 1;
        let id = OpId { client: ctx.id(), seq: self.refused_ops };
        ctx.invoke(id, op);
        ctx.complete(id, Outcome::Refused);
    }
}

/// A node's disk. It stores nothing, not even its incarnation number.
#[derive(Clone, Debug, Default)]
pub struct NoDisk;

impl Disk for NoDisk {
    type Write = ();

    fn apply(&mut self, (): &()) {}
}

model::named_enum! {
    /// A node's timers.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    pub enum Timer {
        /// One probe ends, and the next begins.
        Probe = "probe",
        /// The acknowledgment of a direct probe is overdue.
        ProbeTimeout = "probe_timeout",
        /// The acknowledgment of a probe on another node's behalf is overdue.
        RelayTimeout = "relay_timeout",
        /// The earliest suspicion runs out.
        Suspicion = "suspicion",
        /// The next round of gossip is due.
        Gossip = "gossip",
        /// The next exchange of whole lists is due.
        PushPull = "push_pull",
        /// The next attempt to reach a dead member is due.
        Reconnect = "reconnect",
        /// The busy node's stall begins or ends.
        Stall = "stall",
    }
}

impl Gossip {
    fn node_ids(&self) -> impl DoubleEndedIterator<Item = ProcessId> + use<> {
        (0..self.node_count).map(ProcessId)
    }
}

impl Protocol for Gossip {
    type Process = GossipProcess;
    type Monitor = InvariantMonitor;

    const TIMERS: &[(&str, Timer)] = &Timer::NAMED;

    fn process_count(&self) -> u8 {
        self.node_count + self.client_count
    }

    fn boot(&self, id: ProcessId, _disk: &NoDisk) -> GossipProcess {
        if id.0 < self.node_count {
            GossipProcess::Node(Box::new(Node::new(id, self.node_count, Arc::clone(&self.config))))
        } else {
            GossipProcess::Client(Box::default())
        }
    }

    fn monitor(&self) -> InvariantMonitor {
        InvariantMonitor::new(self.node_count, &self.config)
    }

    fn are_linked(&self, a: ProcessId, b: ProcessId) -> bool {
        a != b && a.max(b).0 < self.node_count
    }

    /// The role `member` selects among the running nodes, in id order.
    fn find_by_role(&self, role: &str, nth: u8, processes: &[Option<GossipProcess>]) -> Option<ProcessId> {
        let running = self.node_ids().filter(|id| processes[id.index()].is_some());
        running.filter(|_| role == "member").nth(usize::from(nth))
    }

    fn message_kind(packet: &Packet) -> &'static str {
        match packet.body {
            Body::Ping { .. } => "ping",
            Body::PingRequest { .. } => "ping-req",
            Body::Ack { .. } => "ack",
            Body::Nack { .. } => "nack",
            Body::Gossip => "gossip",
            Body::PushPull { .. } => "push-pull",
        }
    }
}

model::impl_process!(
    GossipProcess { Node => node, Client }:
    Msg = Packet, Timer = Timer, Disk = NoDisk, Note = Note
);

model::chunks!(Gossip);

#[cfg(test)]
mod tests;
