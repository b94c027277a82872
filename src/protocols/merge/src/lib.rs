//! State-based CRDTs: counters, a set, registers, and a bounded counter of places allocated in advance.
//!
//! As in [`protocol_clocks`], whose stamps the registers use, any replica answers at once and resends its state until
//! the others acknowledge it. Here, though, duplicate and late messages are not filtered, so the merge must tolerate
//! them. Anti-entropy relays other replicas' updates, so connected replicas converge even without an update's author.
//!
//! Sources:
//! - Shapiro, Preguiça, Baquero and Zawirski, "A comprehensive study of Convergent and Commutative Replicated Data
//!   Types", 2011: G-Counter, PN-Counter, OR-Set and LWW-Register.
//! - Balegas et al., "Extending Eventually Consistent Cloud Databases for Enforcing Numeric Invariants", 2015: the
//!   bounded counter, which builds on O'Neil, "The Escrow Transactional Method", 1986.
//! - Demers et al., "Epidemic Algorithms for Replicated Database Maintenance", 1987: anti-entropy.

mod client;
mod command;
mod config;
mod disk;
mod invariants;
mod message;
mod note;
mod server;
mod settings;
mod state;
mod system;
mod view;
mod words;

use std::sync::Arc;

use model::client::Client;
use model::scenario::ClientConfig;
use sim::{Context, Effect, EffectOf, ProcessId, Protocol};

use self::disk::{ReplicaDisk, ReplicaDiskWrite};
use self::invariants::{Invariant, InvariantMonitor, Violation};
use self::message::Message;
use self::note::Note;
use self::server::{HandledUpdate, Replica};
use self::state::Update;
pub use config::{BrokenMergeRules, CapacityCheck, ListMerge, MergeConfig};

/// A process's interface to the simulator during one step.
pub(crate) type Ctx<'a> = Context<'a, MergeProcess>;

pub const REPLICAS_MAX: usize = 9;

/// The protocol. Process ids go to replicas first, then clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Merge {
    /// The replicas' names, which clients use to transfer places.
    pub replica_names: Arc<Vec<String>>,
    pub clients: Vec<ClientConfig>,
    pub config: Arc<MergeConfig>,
    /// The key that the scene and the figures are about.
    subject: String,
}

#[derive(Clone, Debug)]
pub enum MergeProcess {
    /// Holds the values.
    Replica(Box<Replica>),
    /// Sends operations.
    Client(Box<Client>),
}

model::named_enum! {
    /// The timers of replicas and clients.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    pub enum Timer {
        /// A replica resends its unacknowledged state.
        ResendState = "resend",
        /// A client starts its next automatic operation.
        NextOp = "write",
        /// A client stops waiting for one replica and tries again.
        ClientRetry = "retry",
        /// A client abandons the operation.
        OpTimeout = "give_up",
        /// A replica starts a round of anti-entropy.
        AntiEntropy = "anti_entropy",
    }
}

impl Merge {
    pub fn replica_count(&self) -> u8 {
        u8::try_from(self.replica_names.len()).expect("a valid scenario has few replicas")
    }
}

impl Protocol for Merge {
    type Process = MergeProcess;
    type Monitor = InvariantMonitor;

    const TIMERS: &[(&str, Timer)] = &Timer::NAMED;

    fn process_count(&self) -> u8 {
        self.replica_count() + model::client::count(&self.clients)
    }

    fn boot(&self, id: ProcessId, disk: &ReplicaDisk) -> MergeProcess {
        match id.index().checked_sub(self.replica_names.len()) {
            None => {
                let (names, config) = (Arc::clone(&self.replica_names), Arc::clone(&self.config));
                MergeProcess::Replica(Box::new(Replica::new(id, names, config, disk.clone())))
            }
            Some(nth) => MergeProcess::Client(Box::new(Client::new(nth, self.replica_count(), &self.clients[nth]))),
        }
    }

    fn monitor(&self) -> InvariantMonitor {
        InvariantMonitor::new(Arc::clone(&self.config))
    }

    fn payload_bytes(effect: &EffectOf<MergeProcess>) -> usize {
        match effect {
            Effect::Send { msg: Message::FullState { state, .. } | Message::AntiEntropy { state, .. }, .. }
            | Effect::Write(ReplicaDiskWrite { state, .. }) => state.payload_bytes(),
            Effect::Send { msg: Message::Reply { outcome, .. }, .. } => outcome.payload_bytes(),
            Effect::Note(Note::StateMerged { first_changed_key: Some((_, Some(value))), .. }) => value.len(),
            other => model::op::payload_bytes(other),
        }
    }

    /// Replicas are linked to each other, and a client only to the replicas near it.
    fn are_linked(&self, a: ProcessId, b: ProcessId) -> bool {
        model::client::are_linked(&self.clients, self.replica_count(), self.replica_count(), a, b)
    }

    /// The role `replica` selects among the running replicas, in id order.
    fn find_by_role(&self, role: &str, nth: u8, processes: &[Option<MergeProcess>]) -> Option<ProcessId> {
        let replicas = processes.iter().flatten().filter_map(MergeProcess::replica);
        replicas.map(Replica::id).nth(usize::from(nth)).filter(|_| role == "replica")
    }

    fn message_kind(message: &Message) -> &'static str {
        match message {
            Message::FullState { .. } => "copy",
            Message::AntiEntropy { .. } => "anti-entropy",
            Message::StateAck { .. } => "confirmation",
            Message::Request { .. } => "request",
            Message::Reply { .. } => "reply",
        }
    }
}

model::impl_process!(
    MergeProcess { Replica => replica, Client }:
    Msg = Message, Timer = Timer, Disk = ReplicaDisk, Note = Note
);

model::chunks!(Merge);

#[cfg(test)]
mod tests;
