//! The settings of the service and its users, and the assignment of roles to nodes.

pub(crate) mod v3;

use model::scenario::SPAN_MAX;
use model::settings::RULES_HEADING;
use serde::{Deserialize, Serialize};
use sim::{ProcessId, Span};

type IndexInRole = u8;

pub(crate) const CASHIERS_MAX: u32 = 4;
pub(crate) const SHOPS_MAX: u32 = 24;

pub(crate) const LOCK: &str = "The lock";
pub(crate) const PRICE: &str = "The price";

model::settings_table! {
    /// The settings. By default all nodes are servers.
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct CoordinationConfig {
        pub session_timeout: Span = Span::from_secs(10) => {
            key: "session", kind: Period, in_file: Always,
            heading: "Sessions", label: "Session timeout",
            help: "How long the leader hears nothing from a client before it proposes to end that client's session.",
        }
        pub ping_interval: Span = Span::from_secs(1) => {
            key: "ping", kind: Period,
            heading: "Sessions", label: "Ping every",
            help: "How often a client with nothing to ask shows that it is alive.",
        }
        /// A cashier waits just as long for the book.
        pub request_timeout: Span = Span::from_millis(500) => {
            key: "patience", kind: Period,
            heading: "Sessions", label: "Try the next server after",
            help: "How long a client waits for its server before it moves to another.",
        }
        /// The number of cashiers. They follow the servers, and if there are any, the next node is the book.
        pub cashier_count: u32 = 0 => {
            key: "cashiers", kind: Number(0, CASHIERS_MAX),
        }
        pub cashier_step_delay: Span = Span::from_millis(200) => {
            key: "step", kind: Period,
            heading: LOCK, label: "From line to line",
            help: "How long a cashier takes to get to the next line of its program.",
        }
        pub read_to_write_delay: Span = Span::from_millis(500) => {
            key: "work", kind: Period,
            heading: LOCK, label: "Counting out the coins",
            help: "How long a cashier takes between reading the balance and writing it.",
        }
        pub fencing_enabled: bool = true => {
            key: "fencing", kind: Switch,
            heading: LOCK, label: "Fencing",
            help: "The book rejects a cashier whose fencing token is lower than one that it has seen.",
        }
        pub checks_lock_before_write: bool = false => {
            key: "check_first", kind: Switch,
            heading: LOCK, label: "Check the lock before writing",
            help: "A cashier asks the lock service whether it still holds the lock, and writes on its next line.",
        }
        /// The number of shops. They are the last nodes.
        pub shop_count: u32 = 0 => {
            key: "shops", kind: Number(0, SHOPS_MAX),
        }
        pub price_delivery: PriceDelivery = PriceDelivery::Watch => {
            key: "follow", kind: choice(&PriceDelivery::NAMED),
            heading: PRICE, label: "How shops learn the price",
            help: "Each watches the key, each polls it, or a script tells each of them once.",
        }
        pub price_poll_interval: Span = Span::from_secs(10) => {
            key: "poll", kind: Period,
            heading: PRICE, label: "Poll every",
            help: "How often a shop that polls reads the price.",
        }
        pub initial_price: u32 = 10 => {
            key: "price", kind: Number(1, 1_000),
        }
        pub sale_interval: Option<Span> = None => {
            key: "sell_every", kind: OptionalPeriod,
            heading: PRICE, label: "A shop sells a lamp every",
            help: "At a price of 0, each of these is given away.",
        }
        pub price_rollback_delay: Option<Span> = None => {
            key: "alarm", kind: OptionalPeriod,
            heading: PRICE, label: "The alarm takes",
            help: "How long after the first lamp is given away the operator rolls the price back.",
        }
        pub canary_shop_count: u32 = SHOPS_MAX => {
            key: "canaries", kind: Number(1, SHOPS_MAX),
            heading: PRICE, label: "Shops in the first stage",
            help: "How many shops get a new price first. Each further stage reaches three times as many.",
        }
        pub rollout_bake_time: Span = Span::ZERO => {
            key: "bake", kind: Duration(SPAN_MAX),
            heading: PRICE, label: "Wait between stages",
            help: "How long the operator waits between two stages, and a script between two shops. With 0, all \
                   get it at once.",
        }
        /// The number of shops, counted from the last, whose price is in a file that only a release changes.
        pub static_price_shop_count: u32 = 0 => {
            key: "files", kind: Number(0, SHOPS_MAX),
        }
        pub shop_redeploy_duration: Span = Span::from_secs(10) => {
            key: "release", kind: Period,
            heading: PRICE, label: "A release takes",
            help: "How long a new price takes to reach a shop that has it in a file.",
        }
        pub broken_rules: BrokenCoordinationRules = BrokenCoordinationRules::default() => {
            key: "rules", kind: Table,
            heading: RULES_HEADING,
        }
    }
}

model::named_enum! {
    /// The way that shops learn the price.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum PriceDelivery {
        /// Each shop watches the key and rereads it on a watch event.
        #[default]
        Watch = "watch",
        /// Each shop reads the key periodically.
        Poll = "poll",
        /// A script sends the price to each shop once, in turn, bypassing the store.
        PushByScript = "script",
    }
}

model::settings_table! {
    /// Rules that a lab can break, to show what each is for. All are kept by default.
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct BrokenCoordinationRules {
        pub expire_by_client_clock: bool = false => {
            key: "end_by_clock", kind: Switch,
            label: "End sessions by the holder's clock",
            help: "Each server ends a session by itself, at the time that its client named: the log still has the \
                   lock as taken.",
        }
        pub lose_watches_on_reconnect: bool = false => {
            key: "lose_watches", kind: Switch,
            label: "Lose watches on a new server",
            help: "A client that moves does not tell its new server what it watches: it never hears of \
                   the next change.",
        }
        pub fence_writes_only: bool = false => {
            kind: Switch,
            label: "Check tokens on writes only",
            help: "The book does not store the fencing token of a read: an old holder can still write after the \
                   new one has read.",
        }
        pub reorder_watch_events: bool = false => {
            key: "notices_out_of_order", kind: Switch,
            label: "Send watch events out of order",
            help: "Watch events come after the answer, the latest first: a client sees a change before it \
                   is told of it.",
        }
        pub skip_last_seen_check: bool = false => {
            key: "answer_from_behind", kind: Switch,
            label: "Answer from behind",
            help: "A server answers a client that has seen more than it has: the client goes back in time.",
        }
    }
}

impl CoordinationConfig {
    /// Returns the number of nodes that aren't servers.
    pub fn non_server_node_count(&self) -> u32 {
        self.cashier_count + u32::from(self.cashier_count > 0) + self.shop_count
    }
}

/// The assignment of process ids, in order: servers, cashiers, the book, shops, clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProcessIdLayout {
    pub server_count: u8,
    pub cashier_count: u8,
    pub shop_count: u8,
    /// The number of shops, counted from the first, whose price isn't in a file.
    pub dynamic_price_shop_count: u8,
}

/// A process's role, with its zero-based index within that role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Server,
    Cashier(IndexInRole),
    Ledger,
    Shop(IndexInRole),
    Client(IndexInRole),
}

impl ProcessIdLayout {
    /// Lays out `nodes` nodes. The settings must be valid.
    pub fn new(nodes: u8, config: &CoordinationConfig) -> Self {
        let few = |count: u32| u8::try_from(count).expect("valid settings have few nodes");
        let server_count = nodes - few(config.non_server_node_count());
        let (cashier_count, shop_count) = (few(config.cashier_count), few(config.shop_count));
        let dynamic_price_shop_count = shop_count - few(config.static_price_shop_count);
        Self { server_count, cashier_count, shop_count, dynamic_price_shop_count }
    }

    /// Returns the book's id, which is meaningful only if there are cashiers.
    pub fn ledger_id(self) -> ProcessId {
        ProcessId(self.server_count + self.cashier_count)
    }

    pub fn shop_id(self, nth: u8) -> ProcessId {
        ProcessId(self.ledger_id().0 + u8::from(self.cashier_count > 0) + nth)
    }

    /// Returns the number of processes that aren't clients.
    pub fn non_client_count(self) -> u8 {
        self.shop_id(self.shop_count).0
    }

    /// Returns the id of the first client, which sets the price.
    pub fn operator_id(self) -> ProcessId {
        self.shop_id(self.shop_count)
    }

    pub fn role_of(self, id: ProcessId) -> Role {
        match id.0 {
            id if id < self.server_count => Role::Server,
            id if id < self.ledger_id().0 => Role::Cashier(id - self.server_count),
            id if id < self.shop_id(0).0 => Role::Ledger,
            id if id < self.non_client_count() => Role::Shop(id - self.shop_id(0).0),
            id => Role::Client(id - self.non_client_count()),
        }
    }
}
