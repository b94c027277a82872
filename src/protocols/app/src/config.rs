//! The settings of an application with its database.

use serde::{Deserialize, Serialize};
use sim::Span;

/// An application's settings. With the defaults, no acknowledged order is lost and none is applied twice.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct AppConfig {
    /// The number of times a browser retries an unanswered operation.
    pub max_browser_retries: u32,
    /// The time a browser waits for a reply before it retries.
    pub browser_retry_timeout: Span,
    /// Whether retries carry the same key, so the database can deduplicate them. Otherwise every request counts as new.
    pub use_idempotency_keys: bool,
    /// The size of each service's database connection pool. A request holds a connection from start to finish.
    pub connection_pool_size: u32,
    /// The number of requests that may queue for a connection. Any more are refused.
    pub pool_queue_capacity: u32,
    /// The time a service waits for the database before it retries or gives up.
    pub database_timeout: Span,
    /// The number of times a service retries an unanswered statement.
    pub max_database_retries: u32,
    /// The time the database takes to execute and commit a statement.
    pub statement_duration: Span,
    /// The dependencies, which are the scenario's last nodes, in this order.
    pub dependencies: Vec<Dependency>,
    /// Deliberately broken rules. None by default.
    #[serde(rename = "rules")]
    pub broken_rules: BrokenAppRules,
}

/// The maximum number of dependencies.
pub const DEPENDENCIES_MAX: usize = 8;
/// The maximum number of retries by a browser or a service.
pub const RETRIES_MAX: u32 = 20;
/// The maximum size of a connection pool, and of its queue.
pub const POOL_SIZE_MAX: u32 = 1_000;

/// A supporting system that the application relies on, such as DNS.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Dependency {
    /// The kind of process that calls the dependency.
    pub called_by: DependencyCaller,
    /// The occasions on which it is called.
    #[serde(rename = "used")]
    pub lookup_schedule: LookupSchedule,
    /// The lifetime of a cached answer. `None` means forever if it is polled or called at startup, else one request.
    pub cache_ttl: Option<Span>,
    /// The time a caller waits for its answer.
    pub timeout: Span,
}

/// The kind of process that calls the dependency.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum DependencyCaller {
    /// Each service.
    #[default]
    Service,
    /// Each browser.
    Browser,
}

/// The occasions on which a dependency is called.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum LookupSchedule {
    /// On every request, unless a cached answer is still valid.
    EachRequest,
    /// Periodically, regardless of requests.
    Periodic(Span),
    /// Once at startup, with retries until it answers.
    AtStartup,
    /// On every write, unless a cached answer is still valid. Reads don't need it.
    EachWrite,
}

impl LookupSchedule {
    /// Whether requests trigger the lookups.
    pub const fn is_request_driven(self) -> bool {
        matches!(self, Self::EachRequest | Self::EachWrite)
    }
}

/// Rules that a lab can break to show why they exist. All are followed by default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct BrokenAppRules {
    /// A service answers as soon as it has sent a write to the database.
    pub ack_before_commit: bool,
    /// The database keeps idempotency keys in memory only.
    pub volatile_dedup_keys: bool,
    /// A browser generates a new idempotency key for every attempt.
    pub new_dedup_key_per_try: bool,
    /// A service reports a database timeout as a failure.
    pub report_timeout_as_failure: bool,
    /// A service treats any result on a connection as belonging to the request that currently holds it.
    pub accept_mismatched_results: bool,
    /// A service's requests share a variable, so each sends the most recent request's operation to the database.
    pub requests_share_state: bool,
    /// A service opens as many connections as there are requests.
    pub no_pool_limit: bool,
}

impl Default for AppConfig {
    fn default() -> Self {
        Self {
            max_browser_retries: 2,
            browser_retry_timeout: Span::from_millis(300),
            use_idempotency_keys: true,
            connection_pool_size: 4,
            pool_queue_capacity: 8,
            database_timeout: Span::from_millis(200),
            max_database_retries: 0,
            statement_duration: Span::from_millis(5),
            dependencies: Vec::new(),
            broken_rules: BrokenAppRules::default(),
        }
    }
}

impl Default for Dependency {
    fn default() -> Self {
        Self::with_schedule(LookupSchedule::EachRequest)
    }
}

impl Dependency {
    /// Creates an uncached dependency of the services.
    pub const fn with_schedule(lookup_schedule: LookupSchedule) -> Self {
        Self { called_by: DependencyCaller::Service, lookup_schedule, cache_ttl: None, timeout: Self::DEFAULT_TIMEOUT }
    }

    /// The default timeout of a lookup.
    pub const DEFAULT_TIMEOUT: Span = Span::from_millis(500);
}
