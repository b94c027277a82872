//! The events that a process reports to the trace and the monitor.

use sim::{ProcessId, Span};

use super::language::Name;
use super::message::{Failure, Response, RowAccess};
use super::table::TableStatement;

/// The source of a request, to which the response goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RequestOrigin {
    /// The calling client or service, and the request's sequence number.
    DirectCall(ProcessId, u32),
    /// The delivering store, and the message's number.
    QueuedMessage(ProcessId, u32),
}

/// A row version that a committed transaction read or wrote.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RowVersion {
    pub row: Name,
    /// The number of commits that had written the row.
    pub version: u32,
    pub value: i64,
}

/// A protocol event. In notes about statements, the first `ProcessId` is the caller. A bare `u32` is an order number.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// The last field is the row's value as the caller sees it afterwards.
    RowAccessed(ProcessId, Name, RowAccess, i64),
    /// A `take` asked for more than the row's value, which is the last field.
    RowValueTooLow(ProcessId, Name, i64),
    /// The last field is the lock's holder.
    BlockedOnLock(ProcessId, Name, ProcessId),
    Committed {
        client: ProcessId,
        /// Excludes reads of its own writes.
        reads: Vec<RowVersion>,
        writes: Vec<RowVersion>,
    },
    /// A store rejected a statement and ended its transaction.
    StatementRejected(ProcessId, Failure),
    /// The flag is set if the transaction was idle for too long.
    RolledBack(ProcessId, bool),
    TableStatementRan(ProcessId, TableStatement, u32),
    MessageEnqueued {
        message_id: u32,
        service_index: u8,
        service_name: Name,
        order_number: u32,
    },
    Redelivered(u32, ProcessId),
    MessageAcked(u32),
    /// The flag is set for the retry of an aborted transaction.
    RequestAttemptStarted(u32, bool),
    SideEffectPerformed(u32, Name),
    DuplicateSkipped(u32, Name),
    UnknownFieldSkipped(u32, Name),
    /// The fields that the order arrived with, then those it leaves with.
    OrderForwarded(u32, Vec<Name>, Vec<Name>),
    SoftDependencyFailed(Failure),
    /// Holds the text of the `undo:` line.
    Compensating(u32, Name),
    RequestFinished {
        order_number: u32,
        origin: RequestOrigin,
        response: Response,
        /// The time spent waiting for a lane.
        queue_time: Span,
    },
    VersionDeployed(Name),
    /// A client received this node's response, or timed out.
    ClientOrderFinished(u32, ProcessId, Response),
}
