//! A web application: browsers call services, and services call one database. Both also rely on dependencies that
//! architecture diagrams usually omit, such as DNS, authentication and configuration.
//!
//! A scenario's nodes are the services, then the database, then the dependencies. Processes reach the network and the
//! clock only through their [`sim::Context`]. The invariant checker sees every process, but no process sees it. Only
//! `view` and `words` deal with presentation.

mod client;
pub mod config;
mod dependency_cache;
mod disk;
mod invariants;
mod message;
mod note;
mod server;
mod settings;
mod system;
mod view;
mod words;

use std::sync::Arc;

use model::scenario::ClientConfig;
use sim::{Context, Effect, EffectOf, ProcessId, Protocol};

use self::client::Browser;
use self::dependency_cache::{CachedDependency, DependencyCache};
use self::disk::DiskState;
use self::invariants::{InvariantMonitor, Violation};
use self::message::Message;
use self::note::Note;
use self::server::database::Database;
use self::server::service::Service;
pub use config::{AppConfig, BrokenAppRules, Dependency, DependencyCaller, LookupSchedule};
use server::dependency::DependencyServer;

/// A process's access to the simulator during one step.
pub(crate) type Ctx<'a> = Context<'a, AppProcess>;

/// An application. Ids go to the services first, then the database, the dependencies and the clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct App {
    /// The number of nodes: at least one service, plus the database and the dependencies.
    pub node_count: u8,
    /// The keys of the dependencies' settings have their names.
    pub node_names: Arc<[String]>,
    pub clients: Vec<ClientConfig>,
    pub config: Arc<AppConfig>,
}

#[derive(Clone, Debug)]
pub enum AppProcess {
    /// Handles requests.
    Service(Box<Service>),
    /// Stores the orders.
    Database(Box<Database>),
    /// Answers lookups.
    Dependency(Box<DependencyServer>),
    /// Sends requests.
    Browser(Box<Browser>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum NodeRole {
    Service,
    Database,
    Dependency,
}

/// The timers of services, the database and browsers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Database: the next commit is due.
    CommitDue,
    /// Service or browser: the earliest pending timeout has expired.
    EarliestTimeout,
    /// Service or browser: time to poll this dependency again.
    PollDependency(ProcessId),
    /// Browser: the next generated operation is due.
    NextOp,
    /// Browser: time to retry the operation.
    Retry,
    /// Browser: the operation has timed out.
    OpTimeout,
}

impl App {
    /// Returns the database's id. All lower ids are services.
    pub fn database_id(&self) -> ProcessId {
        let dependencies = u8::try_from(self.config.dependencies.len()).unwrap_or(u8::MAX);
        ProcessId(self.node_count.saturating_sub(dependencies).saturating_sub(1))
    }

    pub fn role_of(&self, id: ProcessId) -> NodeRole {
        match id.cmp(&self.database_id()) {
            core::cmp::Ordering::Less => NodeRole::Service,
            core::cmp::Ordering::Equal => NodeRole::Database,
            core::cmp::Ordering::Greater => NodeRole::Dependency,
        }
    }

    fn first_dependency(&self) -> ProcessId {
        ProcessId(self.database_id().0 + 1)
    }

    fn dependency_ids(&self) -> impl Iterator<Item = ProcessId> {
        (self.first_dependency().0..self.node_count).map(ProcessId)
    }

    /// Returns the services or the browsers that call a dependency.
    fn callers_of(&self, dependency: ProcessId) -> impl Iterator<Item = ProcessId> {
        (0..self.process_count()).map(ProcessId).filter(move |id| self.are_linked(*id, dependency))
    }

    /// Returns the settings of the dependency with this id.
    pub fn dependency_config(&self, id: ProcessId) -> Option<&Dependency> {
        self.config.dependencies.get(usize::from(id.0.checked_sub(self.first_dependency().0)?))
    }
}

impl AppProcess {
    /// Returns its cache entry for a dependency, if it calls that one.
    fn cached(&self, dependency: ProcessId) -> Option<&CachedDependency> {
        let cache = match self {
            Self::Service(service) => &service.dependency_cache,
            Self::Browser(browser) => &browser.dependency_cache,
            Self::Database(_) | Self::Dependency(_) => return None,
        };
        cache.iter().find(|it| it.node == dependency)
    }
}

impl Protocol for App {
    type Process = AppProcess;
    type Monitor = InvariantMonitor;

    const TIMERS: &[(&str, Timer)] = &[
        ("commit", Timer::CommitDue),
        ("deadline", Timer::EarliestTimeout),
        ("write", Timer::NextOp),
        ("retry", Timer::Retry),
        ("patience", Timer::OpTimeout),
        ("give_up", Timer::OpTimeout),
    ];

    fn process_count(&self) -> u8 {
        self.node_count + model::client::count(&self.clients)
    }

    fn boot(&self, id: ProcessId, disk: &DiskState) -> AppProcess {
        let (config, database) = (Arc::clone(&self.config), self.database_id());
        let cache = |caller| DependencyCache::for_caller(caller, self.first_dependency(), &self.config);
        if let Some(nth) = id.0.checked_sub(self.node_count).map(usize::from) {
            let cache = cache(DependencyCaller::Browser);
            return AppProcess::Browser(Box::new(Browser::new(nth, database.0, &self.clients[nth], cache, config)));
        }
        match self.role_of(id) {
            NodeRole::Service => {
                let cache = cache(DependencyCaller::Service);
                AppProcess::Service(Box::new(Service::new(database, cache, config, disk.clone())))
            }
            NodeRole::Database => AppProcess::Database(Box::new(Database::new(config, disk.clone()))),
            NodeRole::Dependency => AppProcess::Dependency(Box::new(DependencyServer)),
        }
    }

    fn with_settings(&self, values: &[(String, String)]) -> Option<Self> {
        model::system::with_settings(self, values)
    }

    fn has_same_settings(&self, other: &Self) -> bool {
        self == other
    }

    fn reconfigure(&self, process: &mut AppProcess, ctx: &mut Ctx<'_>) {
        match process {
            AppProcess::Service(service) => {
                service.dependency_cache.reconfigure(self.first_dependency(), &self.config);
                service.reconfigure(Arc::clone(&self.config), ctx);
            }
            AppProcess::Browser(browser) => {
                browser.dependency_cache.reconfigure(self.first_dependency(), &self.config);
                let client = &self.clients[usize::from(ctx.id().0 - self.node_count)];
                browser.reconfigure(client, Arc::clone(&self.config), ctx);
            }
            AppProcess::Database(database) => database.config = Arc::clone(&self.config),
            AppProcess::Dependency(_) => {}
        }
    }

    fn monitor(&self) -> InvariantMonitor {
        InvariantMonitor::new(self.node_count, self.database_id())
    }

    fn payload_bytes(effect: &EffectOf<AppProcess>) -> usize {
        match effect {
            Effect::Send { msg: Message::Request { op, .. } | Message::Statement { op, .. }, .. } => op.payload_bytes(),
            Effect::Send { msg: Message::Reply { outcome, .. }, .. } => outcome.payload_bytes(),
            // The database keeps the outcome for a retry, in memory and in both copies of its disk.
            Effect::Send { msg: Message::StatementResult { outcome, .. }, .. } => 4 * outcome.payload_bytes(),
            other => model::op::payload_bytes(other),
        }
    }

    /// A service is linked to the database and its dependencies, a client to its nearby services and its dependencies.
    fn are_linked(&self, a: ProcessId, b: ProcessId) -> bool {
        let (low, high) = (a.min(b), a.max(b));
        let needed = |node, caller| self.dependency_config(node).is_some_and(|it| it.called_by == caller);
        if high.0 < self.node_count {
            let by_service = high == self.database_id() || needed(high, DependencyCaller::Service);
            return a != b && self.role_of(low) == NodeRole::Service && by_service;
        }
        if low.0 >= self.node_count {
            return false;
        }
        let client = &self.clients[usize::from(high.0 - self.node_count)];
        match self.role_of(low) {
            NodeRole::Service => model::client::has_link_to_server(client, low),
            NodeRole::Database => false,
            NodeRole::Dependency => needed(low, DependencyCaller::Browser),
        }
    }

    /// `service` and `dependency` count the running nodes in id order.
    fn find_by_role(&self, role: &str, nth: u8, processes: &[Option<AppProcess>]) -> Option<ProcessId> {
        let role = match role {
            "service" => NodeRole::Service,
            "database" => NodeRole::Database,
            "dependency" => NodeRole::Dependency,
            _ => return None,
        };
        let runs = |id: &ProcessId| processes.get(id.index()).is_some_and(Option::is_some);
        (0..self.node_count).map(ProcessId).filter(|id| self.role_of(*id) == role).filter(runs).nth(usize::from(nth))
    }

    fn message_kind(message: &Message) -> &'static str {
        match message {
            Message::Request { .. } => "request",
            Message::Reply { .. } => "reply",
            Message::Statement { .. } => "statement",
            Message::StatementResult { .. } => "result",
            Message::DependencyLookup { .. } => "lookup",
            Message::LookupReply { .. } => "answer",
        }
    }
}

model::impl_process!(
    AppProcess { Service, Database, Dependency, Browser }:
    Msg = Message, Timer = Timer, Disk = DiskState, Note = Note
);

model::chunks!(App);

#[cfg(test)]
mod tests;
