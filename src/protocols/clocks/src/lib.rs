//! Replicated registers: any replica accepts reads and writes. The replica that accepts a write stamps it, and the
//! stamps decide which of two writes to a key survives.
//!
//! [`ClocksConfig`] selects the kind of stamp, which determines whether causality is preserved: wall-clock time ("last
//! writer wins"), a counter (Lamport 1978), a vector (Fidge 1988, Mattern 1989), or a hybrid of counter and time
//! (Kulkarni et al. 2014).
//!
//! Every process stamps its events and merges the stamps it receives. That includes clients, so causality through a
//! client counts. Messages also carry the true causal history (`past`), and the monitor uses only that to decide what
//! happened first. Presentation is confined to `view` and `words`.

mod causal_history;
mod client;
mod config;
mod disk;
mod invariants;
mod message;
mod note;
mod server;
mod settings;
mod stamp;
mod step_record;
mod store;
mod system;
mod view;
mod words;

use std::sync::Arc;

use model::scenario::ClientConfig;
use sim::{Context, Effect, EffectOf, ProcessId, Protocol};

use self::client::Client;
use self::disk::ReplicaDisk;
use self::invariants::{InvariantChecker, Violation};
use self::message::{Message, MessageBody};
use self::note::Note;
use self::server::Replica;
use self::step_record::StepRecord;
use self::store::Version;
pub use config::{BrokenClocksRules, ClocksConfig, ConcurrentWritePolicy, StampKind};
pub use stamp::{Clock, Stamp};

/// A process's interface to the simulator during one step.
pub(crate) type Ctx<'a> = Context<'a, ClocksProcess>;

pub const REPLICAS_MAX: usize = 9;

/// The protocol. Process ids go to replicas first, then clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Clocks {
    pub replica_count: u8,
    pub clients: Vec<ClientConfig>,
    pub config: Arc<ClocksConfig>,
}

#[derive(Clone, Debug)]
pub enum ClocksProcess {
    /// Holds the registers.
    Replica(Box<Replica>),
    /// Sends operations.
    Client(Box<Client>),
}

model::named_enum! {
    /// The timers of replicas and clients.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    pub enum Timer {
        /// A replica resends its unacknowledged writes.
        ResendWrites = "resend",
        /// A client starts its next automatic operation.
        ClientNextOp = "write",
        /// A client stops waiting for one replica and tries again.
        ClientRetry = "retry",
        /// A client abandons the operation.
        ClientGiveUp = "patience" | "give_up",
    }
}

/// Returns a process's slot in vector stamps.
fn vector_slot(id: ProcessId, config: &ClocksConfig) -> ProcessId {
    if config.broken_rules.share_one_vector_slot { ProcessId(0) } else { id }
}

impl Protocol for Clocks {
    type Process = ClocksProcess;
    type Monitor = InvariantChecker;

    const TIMERS: &[(&str, Timer)] = &Timer::NAMED;

    fn process_count(&self) -> u8 {
        self.replica_count + model::client::count(&self.clients)
    }

    fn initial_disk(&self, _id: ProcessId) -> ReplicaDisk {
        ReplicaDisk::new_intact()
    }

    fn boot(&self, id: ProcessId, disk: &ReplicaDisk) -> ClocksProcess {
        let (process_count, config) = (self.process_count(), Arc::clone(&self.config));
        match id.0.checked_sub(self.replica_count) {
            None => ClocksProcess::Replica(Box::new(Replica::new(
                id,
                self.replica_count,
                process_count,
                config,
                disk.clone(),
            ))),
            Some(nth) => {
                let nth = usize::from(nth);
                let asking = model::client::Client::new(nth, self.replica_count, &self.clients[nth]);
                ClocksProcess::Client(Box::new(Client::new(id, process_count, config, asking)))
            }
        }
    }

    fn monitor(&self) -> InvariantChecker {
        InvariantChecker::new(self.process_count(), &self.config)
    }

    fn payload_bytes(effect: &EffectOf<ClocksProcess>) -> usize {
        match effect {
            Effect::Send { msg: Message { body: MessageBody::Request { op, .. }, .. }, .. } => op.payload_bytes(),
            Effect::Send { msg: Message { body: MessageBody::Reply { outcome, .. }, .. }, .. } => {
                outcome.payload_bytes()
            }
            // All later events share the version. An append leaves it with twice the capacity that it needs.
            Effect::Note(Note::WriteAccepted { version, .. }) => 2 * version.value.as_ref().map_or(0, String::len),
            other => model::op::payload_bytes(other),
        }
    }

    /// Replicas are linked to each other, and a client only to the replicas near it.
    fn are_linked(&self, a: ProcessId, b: ProcessId) -> bool {
        model::client::are_linked(&self.clients, self.replica_count, self.replica_count, a, b)
    }

    /// The role `replica` selects among the running replicas, in id order.
    fn find_by_role(&self, role: &str, nth: u8, processes: &[Option<ClocksProcess>]) -> Option<ProcessId> {
        let replicas = processes.iter().flatten().filter_map(ClocksProcess::replica);
        replicas.map(Replica::id).nth(usize::from(nth)).filter(|_| role == "replica")
    }

    fn message_kind(message: &Message) -> &'static str {
        match message.body {
            MessageBody::ReplicateWrites(_) => "write",
            MessageBody::AckWrites(_) => "confirmation",
            MessageBody::StateTransfer(_) => "state",
            MessageBody::Request { .. } => "request",
            MessageBody::Reply { .. } => "reply",
        }
    }
}

model::impl_process!(
    ClocksProcess { Replica => replica, Client }:
    Msg = Message, Timer = Timer, Disk = ReplicaDisk, Note = Note
);

impl ClocksProcess {
    pub fn clock(&self) -> &Clock {
        match self {
            Self::Replica(replica) => &replica.clock,
            Self::Client(client) => &client.clock,
        }
    }

    /// Returns the record of the process's latest step.
    pub fn last_step_record(&self) -> &StepRecord {
        match self {
            Self::Replica(replica) => &replica.last_step_record,
            Self::Client(client) => &client.last_step_record,
        }
    }
}

model::chunks!(Clocks);

#[cfg(test)]
mod tests;
