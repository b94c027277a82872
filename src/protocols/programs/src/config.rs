//! The settings of the services, the database and the queue. Programs are text here; `code` parses them.

pub(crate) mod v3;

use serde::{Deserialize, Serialize};
use sim::{ProcessId, Span};

pub(crate) const SERVICES_MAX: usize = 8;
/// A set of rows must fit in one byte.
pub(crate) const ROWS_MAX: usize = 8;

/// The protocol's settings. At least one service is required.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ProgramsConfig {
    /// The node that is the database.
    pub database_node: Option<ProcessId>,
    /// The node that is the queue.
    pub queue_node: Option<ProcessId>,
    /// The node that is the cache.
    pub cache_node: Option<ProcessId>,
    /// The initial rows, each written like `card = 30`, `bookings = 0 rows` or `price = 10 in the cache`.
    pub initial_rows: Vec<String>,
    /// The initial columns of the orders table.
    pub initial_order_columns: Vec<String>,
    /// The figures to show, each written `Label: expr`, or `Label: expr >= expr` to add a constraint.
    pub metric_formulas: Vec<String>,
    /// Named numbers that programs and figures use and readers can adjust.
    pub program_parameters: Vec<ProgramParameter>,
    /// The services. Each may call only those after it.
    pub services: Vec<ServiceConfig>,
    /// The isolation level of all transactions.
    pub isolation_level: Isolation,
    /// Whether a unique index allows at most one row in each set of rows.
    pub has_unique_index: bool,
    /// The time after its latest statement at which an idle transaction is rolled back.
    pub idle_transaction_timeout: Span,
    /// Whether a service receives a message only after acknowledging the previous one.
    pub deliver_in_order: bool,
    /// The time to wait for an acknowledgment before redelivering.
    pub redelivery_timeout: Span,
    /// The pause after each instance in a rolling deployment.
    pub rolling_deploy_pause: Span,
    /// The rules to break on purpose. None by default.
    pub broken_rules: BrokenProgramsRules,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ProgramParameter {
    pub name: String,
    pub value: u32,
}

/// A service's settings.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ServiceConfig {
    /// The name that programs use for it.
    pub name: String,
    /// Its instances.
    pub instance_nodes: Vec<ProcessId>,
    /// The versions of its program.
    pub program_versions: Vec<ProgramVersion>,
    /// The initial version, counted from 1.
    pub initial_version_number: u32,
    /// The mode in which other services `call` it.
    pub incoming_call_mode: CallMode,
    /// The time that each line takes.
    pub time_per_line: Span,
    /// The timeout for its own requests.
    pub outgoing_call_timeout: Span,
    /// The number of times it retries an aborted transaction.
    pub max_transaction_retries: u32,
    /// Whether it deduplicates by order number when handing something out (an idempotent consumer).
    pub deduplicates_orders: bool,
    /// Whether it skips a field that it doesn't expect. Otherwise it fails.
    pub skips_unknown_fields: bool,
    /// Whether its clients order at random times instead of at fixed intervals.
    pub random_order_arrivals: bool,
    /// The style of its card.
    pub card_style: CardStyle,
}

/// One version of a program.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ProgramVersion {
    /// The name shown in the picture.
    pub name: String,
    /// Its lines.
    pub source_lines: Vec<String>,
}

model::named_enum! {
    /// A transaction isolation level (PostgreSQL §13.2).
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum Isolation {
        /// Each statement sees the data committed before it began (§13.2.1).
        #[default]
        ReadCommitted = "read_committed",
        /// All statements share the first one's snapshot, and changing a row that has changed since aborts (§13.2.2).
        RepeatableRead = "repeatable_read",
        /// Like repeatable read, but also aborts a transaction that might not fit a serial order (§13.2.3).
        Serializable = "serializable",
    }
}

model::named_enum! {
    /// The way in which a service is called.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum CallMode {
        /// The caller waits, and fails if the service fails.
        #[default]
        Synchronous = "now",
        /// The caller writes an outbox row, which the database delivers.
        Asynchronous = "later",
        /// The caller waits, but carries on if the service fails.
        SoftDependency = "if_there",
    }
}

model::named_enum! {
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum CardStyle {
        /// Each instance's program, with the running lines highlighted.
        #[default]
        ProgramListing = "program",
        /// A small card for each instance.
        CompactTile = "tile",
        Hidden = "hidden",
    }
}

/// Rules that a lab can break, to show what each is for. All are kept by default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct BrokenProgramsRules {
    /// A transaction may change a row that has changed since its snapshot.
    pub skip_write_conflict_check: bool,
    /// At serializable, the database forgets what transactions have read.
    pub skip_read_set_tracking: bool,
    /// A transaction's outbox rows are written after its commit.
    pub write_outbox_after_commit: bool,
    /// Outbox rows and queue messages are kept in memory only.
    pub messages_in_memory_only: bool,
    /// A service remembers order numbers in memory only.
    pub dedup_in_memory_only: bool,
    /// A service acknowledges a message before it does the work.
    pub ack_before_processing: bool,
    /// A service passes on only the fields that it expects.
    pub strip_fields_on_forward: bool,
}

impl Default for ProgramsConfig {
    fn default() -> Self {
        Self {
            database_node: None,
            queue_node: None,
            cache_node: None,
            initial_rows: Vec::new(),
            initial_order_columns: Vec::new(),
            metric_formulas: Vec::new(),
            program_parameters: Vec::new(),
            services: Vec::new(),
            isolation_level: Isolation::ReadCommitted,
            has_unique_index: false,
            idle_transaction_timeout: Span::from_secs(5),
            deliver_in_order: false,
            redelivery_timeout: Span::from_secs(1),
            rolling_deploy_pause: Span::from_secs(1),
            broken_rules: BrokenProgramsRules::default(),
        }
    }
}

impl Default for ServiceConfig {
    fn default() -> Self {
        Self {
            name: String::new(),
            instance_nodes: Vec::new(),
            program_versions: Vec::new(),
            initial_version_number: 1,
            incoming_call_mode: CallMode::Synchronous,
            time_per_line: Span::ZERO,
            outgoing_call_timeout: Span::from_secs(1),
            max_transaction_retries: 0,
            deduplicates_orders: false,
            skips_unknown_fields: false,
            random_order_arrivals: false,
            card_style: CardStyle::ProgramListing,
        }
    }
}

impl Default for ProgramVersion {
    fn default() -> Self {
        Self { name: "program".to_owned(), source_lines: Vec::new() }
    }
}

impl ServiceConfig {
    pub(crate) fn version_named(&self, name: &str) -> Option<u8> {
        (0..).zip(&self.program_versions).find(|(_, version)| version.name == name).map(|(nth, _)| nth)
    }

    pub(crate) fn initial_version(&self) -> u8 {
        u8::try_from(self.initial_version_number - 1).unwrap_or(0)
    }
}

impl ProgramsConfig {
    /// Returns the index of the service that a node is an instance of.
    pub fn service_index_of_node(&self, node: ProcessId) -> Option<u8> {
        (0..).zip(&self.services).find(|(_, service)| service.instance_nodes.contains(&node)).map(|(nth, _)| nth)
    }

    /// Returns the index of the service with this name.
    pub fn service_index_by_name(&self, name: &str) -> Option<u8> {
        (0..).zip(&self.services).find(|(_, service)| service.name == name).map(|(nth, _)| nth)
    }

    /// Returns the service at this index.
    pub fn service_by_index(&self, nth: u8) -> &ServiceConfig {
        &self.services[usize::from(nth)]
    }
}
