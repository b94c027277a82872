//! The settings of the services, the database and the queue. Programs are text here; `code` parses them.

pub(crate) mod v3;

use model::settings::{ListKind, RULES_HEADING};
use serde::{Deserialize, Serialize};
use sim::{ProcessId, Span};

pub(crate) const SERVICES_MAX: usize = 8;
/// A set of rows must fit in one byte.
pub(crate) const ROWS_MAX: usize = 8;

const VERSIONS_MAX: u32 = 8;
const LINES_MAX: usize = 16;

model::settings_table! {
    /// The protocol's settings. At least one service is required.
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct ProgramsConfig {
        pub database_node: Option<ProcessId> = None => {
            key: "database", kind: OptionalNode,
        }
        pub queue_node: Option<ProcessId> = None => {
            key: "queue", kind: OptionalNode,
        }
        pub cache_node: Option<ProcessId> = None => {
            key: "cache", kind: OptionalNode,
        }
        /// The initial rows, each written like `card = 30`, `bookings = 0 rows` or `price = 10 in the cache`.
        pub initial_rows: Vec<String> = Vec::new() => {
            key: "rows", kind: Lines(ROWS_MAX),
        }
        /// The initial columns of the orders table.
        pub initial_order_columns: Vec<String> = Vec::new() => {
            key: "columns", kind: Lines(4),
        }
        /// The figures to show, each written `Label: expr`, or `Label: expr >= expr` to add a constraint.
        pub metric_formulas: Vec<String> = Vec::new() => {
            key: "figures", kind: Lines(4),
        }
        /// Named numbers that programs and figures use and readers can adjust.
        pub program_parameters: Vec<ProgramParameter> = Vec::new() => {
            key: "number", kind: List(ListKind::UpTo(8)),
            heading: "Numbers",
        }
        /// The services. Each may call only those after it.
        pub services: Vec<ServiceConfig> = Vec::new() => {
            key: "service", kind: List(ListKind::UpTo(SERVICES_MAX)),
            heading: "Services",
        }
        pub isolation_level: Isolation = Isolation::ReadCommitted => {
            key: "isolation", kind: choice(&Isolation::NAMED),
            heading: "Database", label: "Isolation level",
            help: "What a transaction sees of others, and when the database aborts it.",
        }
        pub has_unique_index: bool = false => {
            key: "unique", kind: Switch,
            heading: "Database", label: "Unique index",
            help: "The database rejects a second row in a set of rows.",
        }
        pub idle_transaction_timeout: Span = Span::from_secs(5) => {
            key: "idle", kind: Period,
            heading: "Database", label: "Roll back an idle transaction after",
            help: "How long a transaction keeps its locks when its service has gone silent.",
        }
        pub deliver_in_order: bool = false => {
            key: "in_order", kind: Switch,
            heading: "Messages", label: "Deliver in order",
            help: "A service gets a message only once it has acknowledged the one before.",
        }
        pub redelivery_timeout: Span = Span::from_secs(1) => {
            key: "redeliver", kind: Period,
            heading: "Messages", label: "Redeliver after",
            help: "How long a message waits for its acknowledgment.",
        }
        pub rolling_deploy_pause: Span = Span::from_secs(1) => {
            key: "roll", kind: Duration(Span::from_secs(60)),
            heading: "Deployments", label: "Wait after each instance",
            help: "How fast a rolling deployment replaces the instances.",
        }
        pub broken_rules: BrokenProgramsRules = BrokenProgramsRules::default() => {
            key: "rules", kind: Table,
            heading: RULES_HEADING,
        }
    }
}

model::settings_table! {
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct ProgramParameter {
        pub name: String = String::new() => {
            kind: Name, in_file: Required,
        }
        pub value: u32 = 0 => {
            kind: Number(0, 1_000_000), in_file: Required,
            label: "value",
            help: "A number that this lab's programs or figures use.",
        }
    }
}

model::settings_table! {
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct ServiceConfig {
        /// The name that programs use for it.
        pub name: String = String::new() => {
            kind: Name, in_file: Required,
        }
        pub instance_nodes: Vec<ProcessId> = Vec::new() => {
            key: "nodes", kind: Nodes, in_file: Required,
        }
        pub program_versions: Vec<ProgramVersion> = Vec::new() => {
            key: "version", kind: List(ListKind::UpTo(VERSIONS_MAX as usize)),
        }
        /// Counted from 1.
        pub initial_version_number: u32 = 1 => {
            key: "runs", kind: Number(1, VERSIONS_MAX),
            label: "version",
            help: "Which version of its program it runs at first.",
        }
        pub incoming_call_mode: CallMode = CallMode::Synchronous => {
            key: "asked", kind: choice(&CallMode::NAMED),
            label: "is called",
            help: "Synchronously (now), asynchronously through the outbox (later), or as a soft dependency (if there).",
        }
        pub time_per_line: Span = Span::ZERO => {
            key: "step", kind: Duration(Span::from_secs(10)),
            label: "time for each line",
            help: "How long each line of its program takes.",
        }
        pub outgoing_call_timeout: Span = Span::from_secs(1) => {
            key: "patience", kind: Period,
            label: "timeout",
            help: "How long it waits for the database, the queue or another service.",
        }
        pub max_transaction_retries: u32 = 0 => {
            key: "retries", kind: Number(0, 1_000),
            label: "retries",
            help: "How often it retries an aborted transaction.",
        }
        /// Makes it an idempotent consumer.
        pub deduplicates_orders: bool = false => {
            key: "remembers", kind: Switch,
            label: "deduplicates by order number",
            help: "It hands out nothing twice for the same order.",
        }
        pub skips_unknown_fields: bool = false => {
            key: "skips_unknown", kind: Switch,
            label: "skips unknown fields",
            help: "Otherwise it fails on a field that it doesn't expect.",
        }
        /// Whether its clients order at random times instead of at fixed intervals.
        pub random_order_arrivals: bool = false => {
            key: "random_arrivals", kind: Switch,
        }
        pub card_style: CardStyle = CardStyle::ProgramListing => {
            key: "card", kind: choice(&CardStyle::NAMED),
        }
    }

    display_order: [
        name, instance_nodes, initial_version_number, incoming_call_mode, time_per_line, outgoing_call_timeout,
        max_transaction_retries, deduplicates_orders, skips_unknown_fields, random_order_arrivals, card_style,
        program_versions,
    ]
}

model::settings_table! {
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct ProgramVersion {
        /// The name shown in the picture.
        pub name: String = "program".to_owned() => {
            kind: Name,
        }
        pub source_lines: Vec<String> = Vec::new() => {
            key: "steps", kind: Lines(LINES_MAX), in_file: Required,
        }
    }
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

model::settings_table! {
    /// Rules that a lab can break, to show what each is for. All are kept by default.
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct BrokenProgramsRules {
        pub skip_write_conflict_check: bool = false => {
            key: "skip_snapshot_check", kind: Switch,
            label: "Overwrite what has changed",
            help: "A transaction may change a row that has changed since its snapshot, so updates are lost.",
        }
        pub skip_read_set_tracking: bool = false => {
            key: "forget_reads", kind: Switch,
            label: "Forget what was read",
            help: "Serializable no longer notices write skew.",
        }
        pub write_outbox_after_commit: bool = false => {
            key: "note_after_commit", kind: Switch,
            label: "Write the outbox row after the commit",
            help: "A crash between the two loses the message.",
        }
        pub messages_in_memory_only: bool = false => {
            key: "forget_notes", kind: Switch,
            label: "Keep messages in memory",
            help: "A restart of the database or the queue loses what is owed.",
        }
        pub dedup_in_memory_only: bool = false => {
            key: "forget_numbers", kind: Switch,
            label: "Keep order numbers in memory",
            help: "After a restart, a repeated message counts as new.",
        }
        pub ack_before_processing: bool = false => {
            key: "confirm_first", kind: Switch,
            label: "Acknowledge before processing",
            help: "A crash after the acknowledgment loses the work.",
        }
        pub strip_fields_on_forward: bool = false => {
            key: "drop_unknown_fields", kind: Switch,
            label: "Drop unknown fields",
            help: "A service passes on only the fields that it expects.",
        }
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

    pub fn service_index_by_name(&self, name: &str) -> Option<u8> {
        (0..).zip(&self.services).find(|(_, service)| service.name == name).map(|(nth, _)| nth)
    }

    pub fn service_by_index(&self, nth: u8) -> &ServiceConfig {
        &self.services[usize::from(nth)]
    }
}
