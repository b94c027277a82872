//! Raft (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", extended version, 2014; section
//! numbers here are that paper's) with the extensions in Ongaro's thesis ("Consensus: Bridging Theory and Practice",
//! 2014), the key-value store it replicates, and its clients.
//!
//! Servers reach the network and the clock only through their [`sim::Context`]. The monitor observes them without their
//! knowledge. All presentation is in `view` and `words`.

mod client;
pub mod config;
mod disk;
mod invariants;
mod log;
pub mod membership;
mod message;
mod note;
mod server;
mod settings;
mod snapshot;
mod system;
mod view;
mod words;

use std::sync::Arc;

use model::client::Client;
use model::op::{Admin, Op};
use model::scenario::ClientConfig;
use model::state_machine::SnapshotItem;
use sim::{ActionError, Context, Effect, EffectOf, ProcessId, Protocol, Target};

use self::invariants::InvariantChecker;
use self::note::VoteRefusalReason;
pub use config::{BrokenRaftRules, InitialDisk, RaftConfig};
pub use disk::{DiskWrite, PersistentState};
pub use invariants::{Invariant, ObservedServer, SafetyChecker, Violation};
pub use log::{Command, Entry, Log, LogPosition};
pub use membership::Membership;
pub use message::{AppendResult, Message};
pub use note::Note;
pub use server::{Role, Server};
pub use view::{cells, election_causes};

/// The context of a process's step.
pub type Ctx<'a> = Context<'a, RaftProcess>;

/// A Raft cluster with its clients: servers have the first ids, clients those after them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Raft {
    pub server_count: u8,
    pub clients: Vec<ClientConfig>,
    /// The servers' settings.
    pub config: Arc<RaftConfig>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum RaftProcess {
    Server(Box<Server>),
    /// A client of the key-value store.
    Client(Box<Client>),
}

model::named_enum! {
    /// The timers of servers and clients.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    pub enum Timer {
        /// Server: the timeout for hearing from a leader or winning an election (§5.2).
        Election = "election",
        /// Leader: the next heartbeat (§5.2).
        Heartbeat = "heartbeat",
        /// Leader: the timeout of a leadership transfer (thesis §3.10).
        LeaderTransferTimeout = "transfer",
        /// Server with `ack_before_fsync`: the next fsync.
        DelayedFsync = "flush",
        /// Client: the next generated operation.
        NextClientOp = "write",
        /// Client: the timeout for one server.
        ClientRetry = "retry",
        /// Client: the timeout for the whole operation.
        ClientOpTimeout = "patience" | "give_up",
    }
}

impl Protocol for Raft {
    type Process = RaftProcess;
    type Monitor = InvariantChecker;

    const TIMERS: &[(&str, Timer)] = &Timer::NAMED;

    fn process_count(&self) -> u8 {
        self.server_count + model::client::count(&self.clients)
    }

    /// The initial disk from the scenario: a term, a vote and no-op entries.
    fn initial_disk(&self, id: ProcessId) -> PersistentState {
        let Some(given) = self.config.initial_disks.iter().find(|given| given.server == id) else {
            return PersistentState::default();
        };
        let log = given.log_entry_terms.iter().copied().map(Entry::no_op).collect();
        PersistentState { term: given.term, voted_for: given.voted_for, log, ..PersistentState::default() }
    }

    fn boot(&self, id: ProcessId, disk: &PersistentState) -> RaftProcess {
        if id.0 < self.server_count {
            RaftProcess::Server(Box::new(Server::new(id, self.server_count, Arc::clone(&self.config), disk.clone())))
        } else {
            let nth = usize::from(id.0 - self.server_count);
            RaftProcess::Client(Box::new(Client::new(nth, self.server_count, &self.clients[nth])))
        }
    }

    fn monitor(&self) -> InvariantChecker {
        InvariantChecker::new(self.server_count, self.clients.len())
    }

    fn payload_bytes(effect: &EffectOf<RaftProcess>) -> usize {
        match effect {
            Effect::Send { msg: Message::ClientRequest { op, .. }, .. } => op.payload_bytes(),
            Effect::Send { msg: Message::ClientReply { outcome, .. }, .. } => outcome.payload_bytes(),
            Effect::Send { msg: Message::InstallSnapshot { chunk, .. }, .. } => {
                chunk.items.iter().map(SnapshotItem::payload_bytes).sum()
            }
            Effect::Write(DiskWrite::Snapshot(snapshot)) => snapshot.state_machine.payload_bytes(),
            other => model::op::payload_bytes(other),
        }
    }

    /// Servers are linked to each other; a client is linked only to its nearby servers.
    fn are_linked(&self, a: ProcessId, b: ProcessId) -> bool {
        model::client::are_linked(&self.clients, self.server_count, self.server_count, a, b)
    }

    /// `leader` is the running leader of the highest term, whatever older leaders believe; `follower` and `candidate`
    /// count in id order.
    fn find_by_role(&self, role: &str, nth: u8, processes: &[Option<RaftProcess>]) -> Option<ProcessId> {
        let servers = processes.iter().flatten().filter_map(RaftProcess::server);
        let nth = usize::from(nth);
        match role {
            "leader" => {
                let leaders = servers.filter(|server| server.is_leader());
                let terms: Vec<_> = leaders.map(|server| (server.id(), server.persistent.term)).collect();
                model::process::find_by_rank(&terms, nth)
            }
            "follower" => servers.filter(|server| matches!(server.role, Role::Follower)).nth(nth).map(Server::id),
            "candidate" => {
                let asks = |role: &Role| matches!(role, Role::PreCandidate { .. } | Role::Candidate { .. });
                servers.filter(|server| asks(&server.role)).nth(nth).map(Server::id)
            }
            _ => None,
        }
    }

    fn resolve_roles(
        op: &Op,
        find: &dyn Fn(&Target) -> Result<ProcessId, ActionError>,
    ) -> Result<Option<Op>, ActionError> {
        let Op::Admin(Admin::TargetedByRole(about, whom)) = op else { return Ok(None) };
        let servers = whom.iter().map(find).collect::<Result<_, _>>()?;
        Ok(about.to_command(servers).map(Op::Admin))
    }

    fn message_kind(message: &Message) -> &'static str {
        match message {
            Message::RequestPreVote { .. } => "RequestPreVote",
            Message::PreVoteResponse { granted: true, .. } => "pre-vote",
            Message::PreVoteResponse { granted: false, .. } => "pre-vote refusal",
            Message::InstallSnapshot { .. } => "InstallSnapshot",
            Message::TimeoutNow { .. } => "TimeoutNow",
            Message::RequestVote { .. } => "RequestVote",
            Message::VoteResponse { granted: true, .. } => "vote",
            Message::VoteResponse { granted: false, .. } => "refusal",
            Message::AppendEntries { entries, .. } if entries.is_empty() => "heartbeat",
            Message::AppendEntries { .. } => "AppendEntries",
            Message::AppendResponse { result, .. } => match result {
                AppendResult::LogMatches { .. } | AppendResult::SnapshotProgress { .. } => "acknowledgement",
                AppendResult::LogMismatch { .. } => "mismatch",
                AppendResult::StaleTerm => "refusal",
            },
            Message::ClientRequest { .. } => "request",
            Message::ClientReply { .. } => "reply",
            Message::NotLeader { .. } => "redirect",
        }
    }
}

model::impl_process!(
    RaftProcess { Server => server, Client => client }:
    Msg = Message, Timer = Timer, Disk = PersistentState, Note = Note
);

impl RaftProcess {
    /// See [`Server::propose`].
    pub fn propose(&mut self, command: Command, ctx: &mut Ctx<'_>) {
        if let Self::Server(server) = self {
            server.propose(command, ctx);
        }
    }
}

model::chunks!(Raft);

#[cfg(test)]
mod tests;
