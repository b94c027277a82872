//! The events that a process reports to the trace and the monitor.

use core::hash::{Hash, Hasher};

use sim::{ProcessId, Span};

use crate::language::{Name, TableStatement};
use crate::message::{Failure, ItemName, MessageId, OrderNumber, RequestSeq, Response, RowAccess, RowName, RowValue};

type Caller = ProcessId;
type LockHolder = ProcessId;
type ServiceInstance = ProcessId;
type IsRetry = bool;
type WasIdleTooLong = bool;
type ReceivedFields = Vec<Name>;
type ForwardedFields = Vec<Name>;
type UndoLineText = Name;

/// The source of a request, to which the response goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RequestOrigin {
    /// The calling client or service, and the request's sequence number.
    DirectCall(Caller, RequestSeq),
    /// The delivering store, and the message's number.
    QueuedMessage(ProcessId, MessageId),
}

/// A row version that a committed transaction read or wrote.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RowVersion {
    pub row: Name,
    /// The number of commits that had written the row.
    pub version: u32,
    pub value: i64,
}

/// Whether a statement found a set without rows. It follows from the settings and the value, so it adds nothing to a
/// trace's hash.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct IsEmptySet(pub bool);

impl Hash for IsEmptySet {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// A protocol event.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// The value is the row's as the caller sees it afterwards.
    RowAccessed(Caller, RowName, RowAccess, RowValue, IsEmptySet),
    /// A `take` asked for more than the row's value, which is the last field.
    RowValueTooLow(Caller, RowName, RowValue),
    BlockedOnLock(Caller, RowName, LockHolder),
    Committed {
        client: ProcessId,
        /// Excludes reads of its own writes.
        reads: Vec<RowVersion>,
        writes: Vec<RowVersion>,
    },
    /// A store rejected a statement and ended its transaction.
    StatementRejected(Caller, Failure),
    RolledBack(Caller, WasIdleTooLong),
    TableStatementRan(Caller, TableStatement, OrderNumber),
    MessageEnqueued {
        message_id: u32,
        service_index: u8,
        service_name: Name,
        order_number: u32,
    },
    Redelivered(OrderNumber, ServiceInstance),
    MessageAcked(OrderNumber),
    /// The flag is set for the retry of an aborted transaction.
    RequestAttemptStarted(OrderNumber, IsRetry),
    SideEffectPerformed(OrderNumber, ItemName),
    DuplicateSkipped(OrderNumber, ItemName),
    UnknownFieldSkipped(OrderNumber, Name),
    OrderForwarded(OrderNumber, ReceivedFields, ForwardedFields),
    SoftDependencyFailed(Failure),
    Compensating(OrderNumber, UndoLineText),
    RequestFinished {
        order_number: u32,
        origin: RequestOrigin,
        response: Response,
        /// The time spent waiting for a lane.
        queue_time: Span,
    },
    VersionDeployed(Name),
    /// A client received this node's response, or timed out.
    ClientOrderFinished(OrderNumber, ServiceInstance, Response),
}
