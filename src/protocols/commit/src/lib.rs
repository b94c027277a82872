//! Two-phase commit with presumed abort: a `coordinator` transfers money between two `database`s.
//!
//! The coordinator's log is a [`protocol_raft`] log, with one voter unless it is replicated. The first decision that the
//! log holds for a transfer counts, so a new leader can always propose an abort. For comparison, the coordinator can run
//! each transfer as a saga instead. The nodes are the coordinators, then the two databases.
//!
//! A database behaves as PostgreSQL does with `PREPARE TRANSACTION`, except that the `UPDATE` and the request to prepare
//! arrive in one message, and that it asks for a missing decision by itself.
//!
//! Sources:
//! - Mohan, Lindsay and Obermarck, "Transaction Management in the R* Distributed Database Management System", 1986
//! - Gray and Lamport, "Consensus on Transaction Commit", 2006
//! - PostgreSQL's manual, "PREPARE TRANSACTION"

mod client;
mod command;
mod config;
mod coordinator;
mod current_state;
mod database;
mod disk;
mod invariants;
mod message;
mod note;
mod payment;
mod settings;
mod system;
mod view;
mod words;

use std::sync::Arc;

use model::client::{Client, has_link_to_server};
use model::scenario::ClientConfig;
use protocol_raft::{self as raft, Raft, RaftConfig};
use sim::{Context, ProcessId, Protocol, Span};

use self::coordinator::Coordinator;
use self::database::Database;
use self::disk::{DiskState, DiskWrite, LocalState};
use self::invariants::{Invariant, InvariantMonitor, Violation};
use self::message::Message;
use self::note::{Authority, Note};
use self::payment::{Account, Payment};
pub use config::{BrokenCommitRules, CommitConfig, CrashPoint, InDoubtPolicy, Method};

/// A process's interface to the simulator during one step.
pub(crate) type Ctx<'a> = Context<'a, CommitProcess>;

/// The protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Commit {
    cluster: Arc<Cluster>,
    /// Whether the script's transfers are between more than two accounts, so that the scene is a table.
    has_several_pairs: bool,
}

/// The settings, and the role of each process id.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Cluster {
    config: Arc<CommitConfig>,
    coordinator_count: u8,
    clients: Vec<ClientConfig>,
}

impl Cluster {
    fn coordinators(&self) -> impl Iterator<Item = ProcessId> + use<> {
        (0..self.coordinator_count).map(ProcessId)
    }

    fn databases(&self) -> [ProcessId; 2] {
        [ProcessId(self.coordinator_count), ProcessId(self.coordinator_count + 1)]
    }

    /// Returns 0 for the first database and 1 for the second.
    fn side_of(&self, id: ProcessId) -> Option<usize> {
        self.databases().iter().position(|database| *database == id)
    }

    fn node_count(&self) -> u8 {
        self.coordinator_count + 2
    }

    fn is_replicated(&self) -> bool {
        self.config.is_replicated && self.coordinator_count > 1
    }

    /// Returns the coordinator that a client turns to. If they aren't replicas, no other one serves it.
    fn home_of(&self, client: ProcessId) -> ProcessId {
        let mut near = self.clients[client.index() - usize::from(self.node_count())].linked_servers.iter();
        near.find(|id| id.0 < self.coordinator_count).copied().unwrap_or_default()
    }

    /// Returns the Raft cluster that keeps a coordinator's log.
    fn raft_of(&self, id: ProcessId) -> Raft {
        let config = RaftConfig {
            election_timeout_range: (Span::from_millis(300), Span::from_millis(600)),
            heartbeat_interval: Span::from_millis(100),
            pre_vote: self.is_replicated(),
            check_quorum: self.is_replicated(),
            initial_voters: if self.is_replicated() { Vec::new() } else { vec![id] },
            ..RaftConfig::default()
        };
        Raft { server_count: self.coordinator_count, clients: Vec::new(), config: Arc::new(config) }
    }
}

#[derive(Clone, Debug)]
pub enum CommitProcess {
    /// Decides transfers.
    Coordinator(Box<Coordinator>),
    /// Holds accounts.
    Database(Box<Database>),
    /// Asks for payments.
    Client(Box<Client>),
}

/// The timers of all processes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Coordinator: one of Raft's timers.
    Raft(raft::Timer),
    /// Coordinator: the next look at its open transfers.
    Resend,
    /// Database: the next question about a transaction in doubt.
    Inquire,
    /// Client: the next generated operation.
    NextOp,
    /// Client: the timeout for the current server.
    ClientRetry,
    /// Client: the timeout for the whole operation.
    OpTimeout,
}

impl Protocol for Commit {
    type Process = CommitProcess;
    type Monitor = InvariantMonitor;

    const TIMERS: &[(&str, Timer)] = &[
        ("election", Timer::Raft(raft::Timer::Election)),
        ("heartbeat", Timer::Raft(raft::Timer::Heartbeat)),
        ("resend", Timer::Resend),
        ("inquire", Timer::Inquire),
        ("write", Timer::NextOp),
        ("retry", Timer::ClientRetry),
        ("give_up", Timer::OpTimeout),
    ];

    fn process_count(&self) -> u8 {
        self.cluster.node_count() + model::client::count(&self.cluster.clients)
    }

    fn boot(&self, id: ProcessId, disk: &DiskState) -> CommitProcess {
        let cluster = Arc::clone(&self.cluster);
        match (cluster.side_of(id), id.index().checked_sub(cluster.node_count().into())) {
            (Some(side), _) => CommitProcess::Database(Box::new(Database::new(side, disk.ledger.clone(), cluster))),
            (_, Some(nth)) => {
                let mut client = Client::new(nth, cluster.node_count(), &cluster.clients[nth]);
                client.target_server = cluster.clients[nth].linked_servers.first().copied().unwrap_or_default();
                CommitProcess::Client(Box::new(client))
            }
            _ => CommitProcess::Coordinator(Box::new(Coordinator::new(
                cluster.raft_of(id).boot(id, &disk.raft),
                cluster,
            ))),
        }
    }

    fn monitor(&self) -> InvariantMonitor {
        InvariantMonitor::new(Arc::clone(&self.cluster))
    }

    /// All nodes are linked, and a client to those that it is near.
    fn are_linked(&self, a: ProcessId, b: ProcessId) -> bool {
        let (node, other, nodes) = (a.min(b), a.max(b), self.cluster.node_count());
        match other.0.checked_sub(nodes) {
            None => a != b,
            Some(nth) => node.0 < nodes && has_link_to_server(&self.cluster.clients[usize::from(nth)], node),
        }
    }

    /// `leader` is the running coordinator that leads the highest term.
    fn find_by_role(&self, role: &str, nth: u8, processes: &[Option<CommitProcess>]) -> Option<ProcessId> {
        let running = || processes.iter().flatten().filter_map(CommitProcess::coordinator).map(Coordinator::raft);
        let newest = running().filter(|raft| raft.is_leader()).map(|raft| raft.persistent.term).max();
        let has_role = |raft: &&raft::Server| match role {
            "leader" => raft.is_leader() && Some(raft.persistent.term) == newest,
            "follower" => !raft.is_leader(),
            _ => false,
        };
        running().filter(has_role).nth(usize::from(nth)).map(raft::Server::id)
    }

    fn message_kind(message: &Message) -> &'static str {
        match message {
            Message::Raft(message) => Raft::message_kind(message),
            Message::Request { .. } => "request",
            Message::Reply { .. } => "reply",
            Message::Redirect { .. } => "redirect",
            Message::Prepare(_) => "prepare",
            Message::SagaStep(_) => "step",
            Message::Vote { is_yes: true, .. } => "yes",
            Message::Vote { is_yes: false, .. } => "no",
            Message::Decision { commits: true, .. } => "commit",
            Message::Decision { commits: false, .. } => "abort",
            Message::Inquiry(_) => "inquiry",
        }
    }
}

model::impl_process!(
    CommitProcess { Coordinator => coordinator, Database => database, Client }:
    Msg = Message, Timer = Timer, Disk = DiskState, Note = Note
);

model::chunks!(Commit);

#[cfg(test)]
mod tests;
