//! Services that run short programs (see `language`) against a database, a queue, a cache and each other.
//!
//! The queue and the database's outbox redeliver a message until it is acknowledged. Each instance of a service runs
//! one version of its program, and a rolling deployment replaces the instances one at a time.
//!
//! Sources:
//!
//! - The PostgreSQL manual, chapter 13, "Concurrency Control", cited as "PostgreSQL §13.2".
//! - Ports and Grittner, "Serializable Snapshot Isolation in PostgreSQL", 2012.
//! - Richardson's patterns "Transactional outbox", "Idempotent Consumer" and "Saga", at microservices.io.

mod bit_set;
mod client;
mod code;
mod command;
mod config;
mod disk;
mod invariants;
mod io;
mod journal;
mod language;
mod message;
mod note;
mod server;
mod settings;
mod system;
mod table;
mod view;
mod words;

use std::sync::Arc;

use model::op::Op;
use model::scenario::ClientConfig;
use sim::{Context, Process, ProcessId, Protocol};

use self::disk::{DiskWrite, DurableState};
use self::invariants::{Invariant, InvariantMonitor, Violation};
use self::message::Message;
use self::note::Note;
use crate::message::{Request, Statement};
use client::Client;
use code::Code;
pub use config::{BrokenProgramsRules, CallMode, Isolation, ProgramVersion, ProgramsConfig, ServiceConfig};
use io::Io;
use journal::ExecutedLine;
use server::{Service, Store};

/// The protocol: services, stores and clients. Clients have the highest ids.
#[derive(Clone, Debug)]
pub struct Programs {
    nodes: u8,
    clients: Vec<ClientConfig>,
    code: Arc<Code>,
}

/// A service instance, a store or a client.
#[derive(Clone, Debug)]
pub struct ProgramsProcess {
    role: Role,
    disk: DurableState,
    /// The notes from its latest step, for the monitor.
    notes: Vec<Note>,
    /// The lines that it ran in its latest step, for the monitor's journal.
    executed: Vec<ExecutedLine>,
    deadlines: io::deadlines::Deadlines,
    code: Arc<Code>,
}

#[derive(Clone, Debug)]
enum Role {
    Service(Service),
    Store(Store),
    Client(Client),
}

model::named_enum! {
    /// The timers. Each covers all deadlines of its kind (see `io::deadlines`).
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    pub enum Timer {
        /// Service: a request runs its current line.
        RunProgramLine = "line",
        /// Service: a request's wait is over, and it moves to the next line.
        SleepFinished = "wait",
        /// Service: a call times out.
        RequestTimeout = "patience",
        /// Database: a transaction has been idle for too long.
        IdleTransactionTimeout = "idle",
        /// Store: an unacknowledged message is due for redelivery.
        Redeliver = "redeliver",
        /// Client: the next order is due.
        NextCustomerOrder = "write",
        /// Client: an order times out.
        OrderTimeout = "give_up",
    }
}

impl Programs {
    /// Returns the nodes that a client calls round-robin: by default, the instances of the first service.
    fn near(&self, nth: usize) -> &[ProcessId] {
        let named = &self.clients[nth].linked_servers;
        if named.is_empty() { &self.code.config.services[0].instance_nodes } else { named }
    }
}

impl Protocol for Programs {
    type Process = ProgramsProcess;
    type Monitor = InvariantMonitor;

    const TIMERS: &[(&str, Timer)] = &Timer::NAMED;

    fn process_count(&self) -> u8 {
        self.nodes + model::client::count(&self.clients)
    }

    fn initial_disk(&self, id: ProcessId) -> DurableState {
        let mut disk = DurableState::default();
        for (row, spec) in disk.rows.iter_mut().zip(&self.code.rows) {
            row.value = if self.code.store_of(spec) == Some(id) { spec.value } else { 0 };
        }
        if self.code.config.database_node == Some(id) {
            disk.table = table::Table::new(&self.code.config.initial_order_columns);
        }
        disk
    }

    fn boot(&self, id: ProcessId, disk: &DurableState) -> ProgramsProcess {
        let (code, mut disk) = (Arc::clone(&self.code), disk.clone());
        if code.config.broken_rules.messages_in_memory_only {
            disk.outbox.clear();
        }
        if code.config.broken_rules.dedup_in_memory_only {
            disk.handled_orders.clear();
        }
        let role = match (id.0.checked_sub(self.nodes), code.config.service_index_of_node(id)) {
            (Some(nth), _) => Role::Client(Client::new(self, nth)),
            (None, Some(service)) => Role::Service(Service::new(service)),
            (None, None) => Role::Store(Store::default()),
        };
        ProgramsProcess { role, disk, notes: Vec::new(), executed: Vec::new(), deadlines: Vec::new(), code }
    }

    fn monitor(&self) -> InvariantMonitor {
        InvariantMonitor::new(Arc::clone(&self.code))
    }

    /// Links clients to the nodes they call, and services to the stores and to the services they name.
    fn are_linked(&self, a: ProcessId, b: ProcessId) -> bool {
        let (code, node, other) = (&self.code, a.min(b), a.max(b));
        let service_of = |id| code.config.service_index_of_node(id);
        match (other.0.checked_sub(self.nodes), service_of(node), service_of(other)) {
            (Some(nth), ..) => self.near(nth.into()).contains(&node),
            (None, Some(one), Some(another)) => code.may_call(one, another) || code.may_call(another, one),
            (None, one, another) => one.is_some() != another.is_some(),
        }
    }

    /// The role `service` selects among the running instances, in id order.
    fn find_by_role(&self, role: &str, nth: u8, processes: &[Option<ProgramsProcess>]) -> Option<ProcessId> {
        let config = &self.code.config;
        let plays = |id: &ProcessId| match role {
            "service" => config.service_index_of_node(*id).is_some(),
            "database" => config.database_node == Some(*id),
            "queue" => config.queue_node == Some(*id),
            _ => false,
        };
        (0..self.nodes).map(ProcessId).filter(|id| processes[id.index()].is_some() && plays(id)).nth(nth.into())
    }

    fn message_kind(message: &Message) -> &'static str {
        match message {
            Message::Request { request: Request::RunProgram(..), .. } => "request",
            Message::Request { request: Request::Statement(_, Statement::Enqueue(..)), .. } => "message",
            Message::Request { request: Request::Statement(..), .. } => "statement",
            Message::Request { request: Request::SwitchVersion(_), .. } => "release",
            Message::Response { .. } => "reply",
            Message::DeliverQueued(..) => "delivery",
            Message::Ack(_) => "confirmation",
        }
    }
}

impl ProgramsProcess {
    /// Starts a step by clearing the previous step's notes.
    fn step<'a, 'c>(&'a mut self, ctx: &'a mut Context<'c, Self>) -> (&'a mut Role, Io<'a, 'c>) {
        self.notes.clear();
        self.executed.clear();
        let Self { role, disk, notes, executed, deadlines, code } = self;
        (role, Io { ctx, code, disk, notes, executed, deadlines })
    }

    fn service(&self) -> Option<&Service> {
        if let Role::Service(service) = &self.role { Some(service) } else { None }
    }

    fn is_busy(&self) -> bool {
        match &self.role {
            Role::Service(service) => !service.requests.is_empty(),
            Role::Store(store) => !store.database.open.is_empty() || !self.disk.outbox.is_empty(),
            Role::Client(client) => client.is_waiting(),
        }
    }
}

impl Process for ProgramsProcess {
    type Msg = Message;
    type Timer = Timer;
    type Disk = DurableState;
    type Note = Note;
    type Op = Op;
    type Outcome = model::op::Outcome;

    fn bytes(&self) -> usize {
        sim::Disk::bytes(&self.disk)
            + size_of_val(&self.deadlines[..])
            + self.service().map_or(0, |service| size_of_val(&service.requests[..]))
    }

    fn start(&mut self, ctx: &mut Context<'_, Self>) {
        match self.step(ctx) {
            (Role::Store(store), mut io) => store.relay.deliver(&mut io),
            (Role::Client(client), mut io) => client.schedule_order(&mut io),
            (Role::Service(_), _) => {}
        }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Context<'_, Self>) {
        let (role, mut io) = self.step(ctx);
        if let Message::Request { seq, .. } = message
            && !io.is_new(from, seq)
        {
            return;
        }
        match role {
            Role::Service(service) => service.on_message(from, message, &mut io),
            Role::Store(store) => store.on_message(from, message, &mut io),
            Role::Client(client) => client.on_message(message, &mut io),
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Context<'_, Self>) {
        let (role, mut io) = self.step(ctx);
        let Some(key) = io.pop_deadline(timer) else { return };
        match role {
            Role::Service(service) => service.on_timer(timer, key, &mut io),
            Role::Store(store) => store.on_timer(timer, key, &mut io),
            Role::Client(client) => client.on_timer(timer, key, &mut io),
        }
    }

    /// Only clients accept operations.
    fn on_request(&mut self, op: Op, ctx: &mut Context<'_, Self>) {
        if let (Role::Client(client), mut io) = self.step(ctx) {
            client.on_request(op, &mut io);
        }
    }
}

model::chunks!(Programs);

#[cfg(test)]
mod tests;
