//! A coordination service modelled on ZooKeeper and etcd, built on [`protocol_raft`], and the processes that use it.
//!
//! The service (`server`, `store`) has versioned keys, sequence numbers, sessions, ephemeral nodes and watches. Its
//! users connect through a `session`: a `cashier` takes a lock before it updates the `book`, which is outside the
//! cluster; a `shop` follows a price; and a `client` runs the operations that it is given.
//!
//! `docs/protocols/coordination.md` compares its guarantees with theirs.
//!
//! Sources:
//! - Hunt et al., "ZooKeeper: Wait-free coordination for Internet-scale systems", 2010 (the ZooKeeper paper)
//! - ZooKeeper's Programmer's Guide and its recipes; "etcd API guarantees"
//! - Burrows, "The Chubby lock service for loosely-coupled distributed systems", 2006
//! - Kleppmann, "How to do distributed locking", 2016

mod cashier;
mod client;
mod command;
mod config;
mod disk;
mod invariants;
mod key;
mod ledger;
mod message;
mod note;
mod rollout;
mod server;
mod session;
mod settings;
mod shop;
mod store;
mod system;
mod view;
mod words;

use std::sync::Arc;

use model::client::has_link_to_server;
use model::scenario::ClientConfig;
use protocol_raft::{self as raft, Raft};
use sim::{Context, ProcessId, Protocol};

use self::cashier::Cashier;
use self::client::Client;
use self::disk::{DiskState, DiskWrite};
use self::invariants::{Invariant, InvariantMonitor, Violation};
use self::ledger::Ledger;
use self::message::Message;
use self::note::Note;
use self::server::Server;
use self::session::Session;
use self::shop::Shop;
pub use config::{BrokenCoordinationRules, CoordinationConfig, PriceDelivery, ProcessIdLayout, Role};

/// A process's interface to the simulator during one step.
pub(crate) type Ctx<'a> = Context<'a, CoordinationProcess>;

/// The service and its users.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Coordination {
    /// The role of each process id.
    pub layout: ProcessIdLayout,
    pub clients: Vec<ClientConfig>,
    pub config: Arc<CoordinationConfig>,
    /// The Raft cluster that replicates the log.
    raft: Raft,
}

#[derive(Clone, Debug)]
pub enum CoordinationProcess {
    /// A server of the service.
    Server(Box<Server>),
    /// A cashier, which takes the lock and updates the book.
    Cashier(Box<Cashier>),
    /// The cash book: the resource that the lock protects.
    Ledger(Box<Ledger>),
    /// A shop, which shows the price.
    Shop(Box<Shop>),
    /// A client, which runs the operations that it is given.
    Client(Box<Client>),
}

/// The timers of all processes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Server: one of Raft's timers.
    Raft(raft::Timer),
    /// Server: the earliest session deadline.
    SessionExpiry,
    /// Session: the next ping.
    SessionPing,
    /// Session: the timeout for the current server.
    ServerReplyTimeout,
    /// Cashier: the next program step, or a retry of its request to the book.
    NextCashierStep,
    /// Shop: the next poll of the price.
    PollPrice,
    /// Shop: the next sale.
    NextSale,
    /// Shop: the end of a release.
    ShopRedeployDone,
    /// Operator: the next stage of a rollout.
    NextRolloutStage,
    /// Operator: the delay until it notices that lamps are being given away.
    PriceRollbackDue,
    /// Client: the next generated operation.
    NextOp,
    /// Client: the timeout for the whole operation.
    OpTimeout,
}

impl Protocol for Coordination {
    type Process = CoordinationProcess;
    type Monitor = InvariantMonitor;

    const TIMERS: &[(&str, Timer)] = &[
        ("election", Timer::Raft(raft::Timer::Election)),
        ("heartbeat", Timer::Raft(raft::Timer::Heartbeat)),
        ("sessions", Timer::SessionExpiry),
        ("ping", Timer::SessionPing),
        ("patience", Timer::ServerReplyTimeout),
        ("line", Timer::NextCashierStep),
        ("poll", Timer::PollPrice),
        ("sale", Timer::NextSale),
        ("release", Timer::ShopRedeployDone),
        ("stage", Timer::NextRolloutStage),
        ("alarm", Timer::PriceRollbackDue),
        ("write", Timer::NextOp),
        ("give_up", Timer::OpTimeout),
    ];

    fn process_count(&self) -> u8 {
        self.layout.non_client_count() + model::client::count(&self.clients)
    }

    fn boot(&self, id: ProcessId, disk: &DiskState) -> CoordinationProcess {
        let (layout, config) = (self.layout, Arc::clone(&self.config));
        match layout.role_of(id) {
            Role::Server => {
                CoordinationProcess::Server(Box::new(Server::new(self.raft.boot(id, &disk.raft), layout, config)))
            }
            Role::Cashier(nth) => CoordinationProcess::Cashier(Box::new(Cashier::new(nth, layout, config))),
            Role::Ledger => CoordinationProcess::Ledger(Box::new(Ledger::new(disk.ledger.clone(), config))),
            Role::Shop(nth) => CoordinationProcess::Shop(Box::new(Shop::new(nth, layout, config, disk.shop_price))),
            Role::Client(nth) => {
                CoordinationProcess::Client(Box::new(Client::new(nth, layout, config, &self.clients[usize::from(nth)])))
            }
        }
    }

    fn monitor(&self) -> InvariantMonitor {
        InvariantMonitor::new(self.process_count(), self.layout, Arc::clone(&self.config))
    }

    /// Links the servers to everyone but the book and the customers, the cashiers to the book, and the first client
    /// (the operator) to every shop.
    fn are_linked(&self, a: ProcessId, b: ProcessId) -> bool {
        let (first, second) = (a.min(b), a.max(b));
        match (self.layout.role_of(first), self.layout.role_of(second)) {
            (Role::Server, Role::Server) => a != b,
            (Role::Server, Role::Cashier(_) | Role::Shop(_)) | (Role::Cashier(_), Role::Ledger) => true,
            (Role::Server, Role::Client(nth)) => has_link_to_server(&self.clients[usize::from(nth)], first),
            (Role::Shop(_), Role::Client(nth)) => {
                nth == 0 || self.clients[usize::from(nth)].linked_servers.contains(&first)
            }
            _ => false,
        }
    }

    /// `leader` is the running leader of the highest term, and `holder` a cashier that thinks it holds the lock.
    fn find_by_role(&self, role: &str, nth: u8, processes: &[Option<CoordinationProcess>]) -> Option<ProcessId> {
        let all = (0..=u8::MAX).map(ProcessId).zip(processes).filter_map(|(id, process)| Some((id, process.as_ref()?)));
        let leads = |process: &CoordinationProcess| process.server().map(|server| server.raft().is_leader());
        let term = |process: &CoordinationProcess| process.server().map(|server| server.raft().persistent.term);
        let newest = all.clone().filter(|(_, process)| leads(process) == Some(true)).map(|(_, one)| term(one)).max();
        let has_role = |(_, process): &(ProcessId, &CoordinationProcess)| match role {
            "leader" => leads(process) == Some(true) && Some(term(process)) == newest,
            "follower" => leads(process) == Some(false),
            "holder" => {
                matches!(process, CoordinationProcess::Cashier(cashier) if cashier.held_fencing_token().is_some())
            }
            _ => false,
        };
        all.filter(has_role).nth(usize::from(nth)).map(|(id, _)| id)
    }

    fn message_kind(message: &Message) -> &'static str {
        match message {
            Message::Raft(message) => Raft::message_kind(message),
            Message::Request(request) if request.pending_call.is_none() => "ping",
            Message::Request(_) => "request",
            Message::Response(response) if response.call_result.is_none() && !response.watch_events.is_empty() => {
                "notice"
            }
            Message::Response(_) => "reply",
            Message::ForwardToLeader(_) => "forward",
            Message::SessionKeepAlive { .. } => "keep-alive",
            Message::LedgerRequest { balance: None, .. } => "read",
            Message::LedgerRequest { .. } => "write",
            Message::LedgerResponse { balance: None, .. } => "rejection",
            Message::LedgerResponse { .. } => "balance",
            Message::NewPrice(_) => "price",
            Message::ShopPageRequest(_) => "visit",
            Message::ShopPageResponse(..) => "page",
            Message::ZeroPriceSale => "alarm",
        }
    }
}

model::impl_process!(
    CoordinationProcess { Server => server, Cashier, Ledger, Shop, Client }:
    Msg = Message, Timer = Timer, Disk = DiskState, Note = Note
);

impl CoordinationProcess {
    /// Returns the client-side session, if this process uses the service.
    pub fn session(&self) -> Option<&Session> {
        match self {
            Self::Cashier(cashier) => Some(&cashier.session),
            Self::Shop(shop) => Some(&shop.session),
            Self::Client(client) => Some(&client.session),
            Self::Server(_) | Self::Ledger(_) => None,
        }
    }
}

model::chunks!(Coordination);

#[cfg(test)]
mod tests;
