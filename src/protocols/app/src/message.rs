//! Messages between browsers, services, the database and dependencies.

use model::op::{Op, Outcome};
use sim::OpId;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A browser's operation, sent to a service.
    Request {
        id: OpId,
        /// The number of earlier attempts.
        attempt: u32,
        idempotency_key: Option<IdempotencyKey>,
        op: Op,
    },
    /// A service's reply to one attempt.
    Reply {
        id: OpId,
        attempt: u32,
        /// `Refused` means that the attempt had no effect and never will; `Unknown` that the service can't tell.
        outcome: Outcome,
    },
    /// An operation for the database to run as one transaction.
    Statement { request_id: RequestId, connection: u32, id: OpId, idempotency_key: Option<IdempotencyKey>, op: Op },
    /// The database's reply to a statement.
    StatementResult { request_id: RequestId, connection: u32, outcome: Outcome },
    /// A call to a dependency. `request_seq` numbers the request that needs the answer; 0 for a background lookup.
    DependencyLookup { request_seq: u32 },
    /// A dependency's reply to the lookup with the same `request_seq`.
    LookupReply { request_seq: u32 },
}

/// The key, chosen by the browser, with which the database recognizes a retry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct IdempotencyKey {
    pub op_id: OpId,
    /// The attempt number if every attempt gets a new key; otherwise 0.
    pub attempt: u32,
}

/// Identifies a request within a service, even across crashes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RequestId {
    pub boot_count: u64,
    /// The request's number since the service started, from 1.
    pub sequence: u32,
}
