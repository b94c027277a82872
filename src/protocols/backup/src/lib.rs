//! Primary–backup replication: the primary accepts all operations and ships its log to the backups, and a monitor
//! promotes a backup when the primary falls silent. (Alsberg and Day, "A Principle for Resilient Sharing of Distributed
//! Resources", 1976; Budhiraja, Marzullo, Schneider and Toueg, "The Primary-Backup Approach", 1993.) The settings
//! ([`PrimaryBackupConfig`]) decide which writes survive a failover.
//!
//! A scenario's last node is the monitor and the others are servers; the first one starts as primary. Servers reach the
//! network and the clock only through their [`sim::Context`]. The invariant checker sees every process, but no process
//! sees it. Only `view` and `words` deal with presentation.

mod client;
mod config;
mod disk;
mod invariants;
mod log;
mod message;
mod monitor;
mod note;
mod server;
mod settings;
mod system;
mod view;
mod words;

use std::sync::Arc;

use model::collections::members::Members;
use model::scenario::ClientConfig;
use sim::{Context, Effect, EffectOf, ProcessId, Protocol};

use self::client::Client;
use self::disk::{DiskState, EpochRecord};
use self::invariants::{InvariantChecker, Violation};
use self::message::Message;
use self::monitor::{Failover, FailoverMonitor};
use self::note::Note;
use self::server::{BackupProgress, PrimaryState, Server};
pub use config::{AckPolicy, BrokenBackupRules, PrimaryBackupConfig, PromotionPolicy, RejoinPolicy};

/// A process's access to the simulator during one step.
pub(crate) type Ctx<'a> = Context<'a, BackupProcess>;

/// The epoch that every run starts in.
const FIRST_EPOCH: u64 = 1;

/// A cluster and its clients. Ids go to the servers first, then the monitor, then the clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Backup {
    /// The number of nodes: at least one server, plus the monitor.
    pub node_count: u8,
    pub clients: Vec<ClientConfig>,
    pub config: Arc<PrimaryBackupConfig>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum BackupProcess {
    /// Holds the log, as primary or as backup.
    Server(Box<Server>),
    /// Decides which server is primary.
    Monitor(Box<FailoverMonitor>),
    /// Sends operations.
    Client(Box<Client>),
}

model::named_enum! {
    /// The timers of servers, the monitor and clients.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    pub enum Timer {
        /// Primary: the next heartbeat is due.
        Heartbeat = "heartbeat",
        /// Primary: the next batch is due, if it ships periodically.
        ShipEntries = "ship",
        /// Semi-synchronous primary: no backup has acknowledged in time.
        SemiSyncTimeout = "degrade",
        /// Monitor: the primary has been silent for too long.
        FailoverTimeout = "failover",
        /// Monitor: time to promote a server or to ask again for log positions.
        LogPositionQueryTimeout = "inquiry",
        /// Client: the next generated operation is due.
        NextClientOp = "write",
        /// Client: the current server has not answered in time.
        ClientRetry = "retry",
        /// Client: the operation has timed out.
        ClientOpTimeout = "patience" | "give_up",
    }
}

impl Backup {
    /// Returns the number of servers, which excludes the monitor.
    pub fn server_count(&self) -> u8 {
        self.node_count - 1
    }
}

impl Protocol for Backup {
    type Process = BackupProcess;
    type Monitor = InvariantChecker;

    const TIMERS: &[(&str, Timer)] = &Timer::NAMED;

    fn process_count(&self) -> u8 {
        self.node_count + model::client::count(&self.clients)
    }

    /// Every node starts out knowing the first primary, with all servers in sync.
    fn initial_disk(&self, id: ProcessId) -> DiskState {
        if id.0 >= self.node_count {
            return DiskState::default();
        }
        let in_sync_servers = Members::first_n(self.server_count());
        let epoch = EpochRecord { number: FIRST_EPOCH, primary: Some(ProcessId(0)), in_sync_servers };
        DiskState { epoch, ..DiskState::default() }
    }

    fn boot(&self, id: ProcessId, disk: &DiskState) -> BackupProcess {
        let (servers, config) = (self.server_count(), Arc::clone(&self.config));
        match id.0.checked_sub(servers) {
            None => BackupProcess::Server(Box::new(Server::new(id, servers, config, disk.clone()))),
            Some(0) => BackupProcess::Monitor(Box::new(FailoverMonitor::new(servers, config, disk.clone()))),
            Some(nth) => {
                let nth = usize::from(nth - 1);
                let inner = model::client::Client::new(nth, servers, &self.clients[nth]);
                BackupProcess::Client(Box::new(Client { base_client: inner, latest_epoch: 0 }))
            }
        }
    }

    fn monitor(&self) -> InvariantChecker {
        InvariantChecker::new(self.node_count, self.clients.len(), self.config.ack_policy)
    }

    fn payload_bytes(effect: &EffectOf<BackupProcess>) -> usize {
        match effect {
            Effect::Send { msg: Message::ClientRequest { op, .. }, .. }
            | Effect::Note(Note::AppendsOperation { op, .. }) => op.payload_bytes(),
            Effect::Send { msg: Message::ClientReply { outcome, .. }, .. } => outcome.payload_bytes(),
            other => model::op::payload_bytes(other),
        }
    }

    /// Nodes are fully connected; a client is linked only to its nearby servers.
    fn are_linked(&self, a: ProcessId, b: ProcessId) -> bool {
        model::client::are_linked(&self.clients, self.node_count, self.server_count(), a, b)
    }

    /// `primary` is the running primary with the highest epoch, even if stale ones exist; `backup` counts in id order.
    fn find_by_role(&self, role: &str, nth: u8, processes: &[Option<BackupProcess>]) -> Option<ProcessId> {
        let servers = processes.iter().flatten().filter_map(BackupProcess::as_server);
        let nth = usize::from(nth);
        match role {
            "primary" => {
                let primaries = servers.filter(|server| server.is_primary());
                let epochs: Vec<_> = primaries.map(|server| (server.id(), server.persistent.epoch.number)).collect();
                model::process::find_by_rank(&epochs, nth)
            }
            "backup" => servers.filter(|server| !server.is_primary()).nth(nth).map(Server::id),
            "monitor" => {
                let monitor = processes.get(usize::from(self.server_count())).and_then(Option::as_ref);
                monitor.filter(|_| nth == 0).map(|_| ProcessId(self.server_count()))
            }
            _ => None,
        }
    }

    fn message_kind(message: &Message) -> &'static str {
        match message {
            Message::ShipEntries { entries, .. } if entries.is_empty() => "heartbeat",
            Message::ShipEntries { .. } => "entries",
            Message::EntriesStored { .. } => "acknowledgement",
            Message::LogMismatch { .. } => "mismatch",
            Message::StaleEpoch { .. } => "refusal",
            Message::HeartbeatToMonitor { .. } => "heartbeat",
            Message::QueryLogPosition { .. } => "inquiry",
            Message::ReportLogPosition { .. } => "report",
            Message::AppointPrimary { .. } => "appointment",
            Message::ClientRequest { .. } => "request",
            Message::ClientReply { .. } => "reply",
            Message::NotPrimary { .. } => "redirect",
        }
    }
}

model::impl_process!(
    BackupProcess { Server => as_server, Monitor, Client }:
    Msg = Message, Timer = Timer, Disk = DiskState, Note = Note
);

model::chunks!(Backup);

#[cfg(test)]
mod tests;
