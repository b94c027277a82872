//! A small shop served from two regions. It shows the choices left when the link between them is cut, and their cost
//! while it is up (Gilbert and Lynch, "Brewer's Conjecture and the Feasibility of Consistent, Available,
//! Partition-Tolerant Web Services", 2002; Abadi, "Consistency Tradeoffs in Modern Distributed Database System Design",
//! 2012).
//!
//! `stock` is a counter that must not go below zero, `likes` is a counter, and `profile` and all other keys are
//! registers. Each has a [`PartitionPolicy`]: its operations are either ordered by one node, the home, and committed by a
//! majority, or served locally by any node. Writes to `policy/stock`, `policy/likes`, `policy/profile` and
//! `policy/reads` change the settings during a run; they always go through the home.
//!
//! Nodes reach the network and the clock only through [`sim::Context`]. The invariant checker sees every node but is
//! invisible to them. Only `view` and `words` deal with presentation.

mod client;
mod config;
mod disk;
mod entry;
mod invariants;
mod key;
mod message;
mod note;
mod server;
mod settings;
mod store;
mod system;
mod view;
mod words;

use std::sync::Arc;

use model::client::Client;
use model::scenario::ClientConfig;
use sim::{Context, ProcessId, Protocol};

use self::disk::DiskState;
use self::invariants::InvariantChecker;
use self::message::Message;
use self::note::Note;
use self::server::Server;
pub use config::{BrokenRegionsRules, PartitionPolicy, ReadLocation, Region, RegionsConfig, SessionMode};

/// The simulator context for one step of a process.
pub(crate) type Ctx<'a> = Context<'a, RegionsProcess>;

/// The nodes of both regions and their clients. Nodes have the lowest ids.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Regions {
    pub node_count: u8,
    pub clients: Vec<ClientConfig>,
    pub config: Arc<RegionsConfig>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum RegionsProcess {
    /// A node with a replica of the shop.
    Server(Box<Server>),
    Client(Box<Client>),
}

model::named_enum! {
    /// The timers of nodes and clients.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    pub enum Timer {
        /// A node's next heartbeat.
        Heartbeat = "beat",
        /// A client's next generated operation.
        ClientNextOp = "write",
        /// A client's timeout for one node.
        ClientRetry = "retry",
        /// A client's timeout for the whole operation.
        ClientGiveUp = "patience" | "give_up",
    }
}

impl Protocol for Regions {
    type Process = RegionsProcess;
    type Monitor = InvariantChecker;

    const TIMERS: &[(&str, Timer)] = &Timer::NAMED;

    fn process_count(&self) -> u8 {
        self.node_count + model::client::count(&self.clients)
    }

    /// Marks the initial disk as complete, unlike a wiped one.
    fn initial_disk(&self, _id: ProcessId) -> DiskState {
        DiskState { is_intact_or_rebuilt: true, ..DiskState::default() }
    }

    fn boot(&self, id: ProcessId, disk: &DiskState) -> RegionsProcess {
        let Some(nth) = id.0.checked_sub(self.node_count) else {
            return RegionsProcess::Server(Box::new(Server::new(
                id,
                self.node_count,
                Arc::clone(&self.config),
                disk.clone(),
            )));
        };
        let nth = usize::from(nth);
        let mut client = Client::new(nth, self.node_count, &self.clients[nth]);
        client.rotates_servers = self.config.session_mode != SessionMode::Sticky;
        RegionsProcess::Client(Box::new(client))
    }

    fn monitor(&self) -> InvariantChecker {
        InvariantChecker::new(self)
    }

    /// Nodes are fully connected; a client is linked only to its nearby nodes.
    fn are_linked(&self, a: ProcessId, b: ProcessId) -> bool {
        model::client::are_linked(&self.clients, self.node_count, self.node_count, a, b)
    }

    /// The roles `home`, `west` and `east` select among the running nodes, in id order.
    fn find_by_role(&self, role: &str, nth: u8, processes: &[Option<RegionsProcess>]) -> Option<ProcessId> {
        let plays = |server: &&Server| match role {
            "home" => server.is_home(),
            "west" | "east" => server.region().name() == role,
            _ => false,
        };
        let servers = processes.iter().flatten().filter_map(RegionsProcess::as_server);
        servers.filter(plays).nth(usize::from(nth)).map(Server::id)
    }

    fn message_kind(message: &Message) -> &'static str {
        match message {
            Message::Heartbeat { .. } => "beat",
            Message::Entries { .. } => "news",
            Message::EntriesAck { .. } => "stored",
            Message::ForwardRequest { .. } => "forward",
            Message::ForwardResponse { .. } => "answer",
            Message::Request { .. } => "request",
            Message::Reply { .. } => "reply",
        }
    }
}

model::impl_process!(
    RegionsProcess { Server => as_server, Client }:
    Msg = Message, Timer = Timer, Disk = DiskState, Note = Note
);

model::chunks!(Regions);

#[cfg(test)]
mod tests;
