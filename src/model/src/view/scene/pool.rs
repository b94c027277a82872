//! The queue scene of an application: a few customers, and their requests in one service's connection pool.

use sim::{ProcessId, Span};

use super::dependencies::{CompletedRequest, DependencyFault};
use super::queue::Request;

/// The most customers that fit the smallest picture.
pub const POOL_CUSTOMERS_MAX: usize = 7;
/// The most dependencies that fit it.
pub const POOL_DEPENDENCIES_MAX: usize = 3;

/// An application at one moment.
#[derive(Clone, Debug, PartialEq)]
pub struct PoolView {
    /// The clients.
    pub customers: Vec<Customer>,
    pub service: ProcessId,
    pub database: ProcessId,
    /// The number of orders in the database.
    pub stored_orders: u64,
    /// The dependencies, whether or not they are hidden.
    pub dependencies: Vec<DependencyState>,
    /// The number of connections.
    pub pool_size: u32,
    /// The number of requests that may wait for a connection.
    pub queue_limit: u32,
    /// The requests that hold a connection.
    pub active: Vec<PooledRequest>,
    /// The requests that wait for one, the next to be served first.
    pub queued: Vec<PooledRequest>,
}

/// A client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Customer {
    pub process: ProcessId,
    /// Whether all the requests that it generates are reads.
    pub only_reads: bool,
    /// Its last completed request, if that is recent.
    pub last_request: Option<CompletedRequest>,
    pub was_refused_by_service: bool,
}

/// A dependency at one moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DependencyState {
    /// Its server.
    pub process: ProcessId,
    /// Its fault, if it can't answer.
    pub fault: Option<DependencyFault>,
    /// The usual time of a call, if a fault has made that longer.
    pub slow_call: Option<Span>,
    /// Whether reads can do without it.
    pub is_only_for_writes: bool,
    /// Whether all its callers have a valid cached answer.
    pub is_cached: bool,
}

/// A request in the service.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PooledRequest {
    pub client: ProcessId,
    /// Whether it only reads.
    pub is_read: bool,
    /// Its mark, whose patience is that of its current wait.
    pub mark: Request,
    /// The number of its connection, from 0. Meaningless while it is queued.
    pub connection: u32,
    /// The dependency or the database that it waits for; `None` while it is queued.
    pub waits_for: Option<ProcessId>,
}
