//! Trace notes: the rule that fired and the facts behind it. [`super::words`] turns them into sentences.

use model::op::{Admin, Op};
use sim::{OpId, ProcessId, Span};

/// A rule that fired or a state that changed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// A node started or restarted; `boot_count` is its boot count, including this start.
    Booted { role: super::NodeRole, boot_count: u64 },
    /// A lookup timed out.
    DependencyTimesOut { dependency: ProcessId },
    /// A dependency answered again after a timeout.
    DependencyRecovers { dependency: ProcessId },
    /// A browser retried an operation; `attempt` is the attempt number, 2 for the first retry.
    RetriesRequest { id: OpId, op: Op, attempt: u32, service: ProcessId, reason: RetryReason },
    /// A browser learned that an attempt failed; it has `attempts_left` attempts left.
    ReceivesFailure { op: Op, attempts_left: u32 },
    /// A browser learned that an attempt's outcome is unknown; it has `attempts_left` attempts left.
    ReceivesUnknownOutcome { op: Op, attempts_left: u32 },
    /// A browser can't send an operation because a dependency is unavailable.
    BlockedByDependency { op: Op, dependency: ProcessId },
    /// A browser dropped an operation because its queue was full.
    ClientQueueFull { op: Op },
    /// A service gave a request a connection; `in_use` includes that one.
    AcquiresConnection { id: OpId, op: Op, in_use: u32, pool_size: u32 },
    /// A service queued a request because no connection was free; `queue_len` includes that request.
    QueuesRequest { id: OpId, op: Op, queue_len: u32 },
    /// A service refused a request, which had no effect.
    RefusesRequest { id: OpId, op: Op, why: RefusalReason },
    /// A service retried a statement.
    RetriesStatement { id: OpId, op: Op, waited: Span },
    /// A service gave up on the database. With `reports_failure`, it reported the unknown outcome as a failure.
    GivesUpOnDatabase { id: OpId, op: Op, waited: Span, reports_failure: bool },
    /// A service acknowledged a write before the database committed it.
    AcksBeforeCommit { id: OpId, op: Op },
    /// A service answered operation `id` with another request's result.
    RepliesWithWrongResult { id: OpId },
    /// The database wrote a row; `boot_count` is its boot count.
    WritesRow { index: u64, boot_count: u64, id: OpId, op: Op },
    /// The database committed a row.
    CommitsRow { index: u64, op: Op },
    /// The database recognized an idempotency key and repeated its earlier result.
    DeduplicatesRetry { id: OpId, op: Op },
    /// A node refused an admin operation, which this protocol does not support.
    RefusesAdminOp { admin: Admin },
}

/// The result of the previous attempt, which led to a retry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RetryReason {
    NoReply,
    FailureReply,
    /// The service replied that the outcome is unknown.
    UnknownOutcome,
}

/// The reason a service refuses a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RefusalReason {
    QueueFull {
        queue_len: u32,
    },
    /// No connection became free in time.
    PoolTimeout {
        waited: Span,
    },
    /// There is no valid cached answer from this dependency.
    DependencyUnavailable(ProcessId),
    /// This request's lookup timed out after the given time.
    DependencyTimeout(ProcessId, Span),
}
