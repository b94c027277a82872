//! The settings of the service and its users, and the assignment of roles to nodes.

pub(crate) mod v3;

use serde::{Deserialize, Serialize};
use sim::{ProcessId, Span};

type IndexInRole = u8;

pub(crate) const CASHIERS_MAX: u32 = 4;
pub(crate) const SHOPS_MAX: u32 = 24;

/// The settings. By default all nodes are servers.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct CoordinationConfig {
    /// The session timeout: the silence after which the leader proposes to expire a session.
    pub session_timeout: Span,
    /// The interval between an idle client's pings.
    pub ping_interval: Span,
    /// The time that a client waits for a server before it tries the next, and that a cashier waits for the book.
    pub request_timeout: Span,
    /// The number of cashiers. They follow the servers, and if there are any, the next node is the book.
    pub cashier_count: u32,
    /// The delay between two steps of a cashier's program.
    pub cashier_step_delay: Span,
    /// The delay between reading the balance and writing it.
    pub read_to_write_delay: Span,
    /// Whether the book rejects a fencing token lower than one that it has seen.
    pub fencing_enabled: bool,
    /// Whether a cashier asks the service if it still holds the lock before it writes.
    pub checks_lock_before_write: bool,
    /// The number of shops. They are the last nodes.
    pub shop_count: u32,
    /// The way that shops learn the price.
    pub price_delivery: PriceDelivery,
    /// The interval at which a polling shop reads the price.
    pub price_poll_interval: Span,
    /// The initial price.
    pub initial_price: u32,
    /// The interval between a shop's sales.
    pub sale_interval: Option<Span>,
    /// The delay from the first lamp given away to the operator's rollback.
    pub price_rollback_delay: Option<Span>,
    /// The number of shops in the first stage of a rollout through the store. Each later stage triples it.
    pub canary_shop_count: u32,
    /// The bake time between two stages, or between two shops for a script.
    pub rollout_bake_time: Span,
    /// The number of shops, counted from the last, whose price is in a file that only a release changes.
    pub static_price_shop_count: u32,
    /// The duration of a release.
    pub shop_redeploy_duration: Span,
    /// The rules that are broken on purpose. None by default.
    pub broken_rules: BrokenCoordinationRules,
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

/// Rules that a lab can break, to show what each is for. All are kept by default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct BrokenCoordinationRules {
    /// Each server expires a session without the log, at a deadline based on the client's clock.
    pub expire_by_client_clock: bool,
    /// A client that switches servers doesn't register its watches again.
    pub lose_watches_on_reconnect: bool,
    /// The book checks the fencing token on writes but not on reads.
    pub fence_writes_only: bool,
    /// A server sends watch events after the result, newest first.
    pub reorder_watch_events: bool,
    /// A server answers a client that has seen more of the log than it has itself.
    pub skip_last_seen_check: bool,
}

impl Default for CoordinationConfig {
    fn default() -> Self {
        Self {
            session_timeout: Span::from_secs(10),
            ping_interval: Span::from_secs(1),
            request_timeout: Span::from_millis(500),
            cashier_count: 0,
            cashier_step_delay: Span::from_millis(200),
            read_to_write_delay: Span::from_millis(500),
            fencing_enabled: true,
            checks_lock_before_write: false,
            shop_count: 0,
            price_delivery: PriceDelivery::Watch,
            price_poll_interval: Span::from_secs(10),
            initial_price: 10,
            sale_interval: None,
            price_rollback_delay: None,
            canary_shop_count: SHOPS_MAX,
            rollout_bake_time: Span::ZERO,
            static_price_shop_count: 0,
            shop_redeploy_duration: Span::from_secs(10),
            broken_rules: BrokenCoordinationRules::default(),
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
    /// The number of servers.
    pub server_count: u8,
    /// The number of cashiers.
    pub cashier_count: u8,
    /// The number of shops.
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

    /// Returns the id of the `nth` shop.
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

    /// Returns the role of a process.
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
