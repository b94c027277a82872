//! The messages between clients, services and stores.

use sim::ProcessId;

use crate::CallMode;
use crate::config::SERVICES_MAX;
use crate::language::{Name, TableStatement};

pub(crate) type ItemName = Name;
pub(crate) type MessageId = u32;
pub(crate) type OrderNumber = u32;
pub(crate) type ProgramVersionIndex = u8;
pub(crate) type RequestSeq = u32;
pub(crate) type RowName = Name;
pub(crate) type RowValue = i64;
pub(crate) type ServiceIndex = u8;
type ExpectedRowVersion = u32;
type MayHaveTakenEffect = bool;
type RowIndex = u8;
type RowVersionNumber = u32;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Handled at most once, as over a connection: the receiver drops a sequence number that it has already seen.
    Request { seq: u32, request: Request },
    /// Carries the sequence number of its request.
    Response { seq: u32, response: Response },
    /// A store delivers the message with this number, possibly not for the first time.
    DeliverQueued(MessageId, CustomerOrder),
    /// A service acknowledges the message with this number.
    Ack(MessageId),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Request {
    /// Asks a service to run its program, or the given version of it.
    RunProgram(CustomerOrder, Option<ProgramVersionIndex>),
    Statement(TransactionScope, Statement),
    /// Switches an instance to this version, or back to its previous one.
    SwitchVersion(Option<ProgramVersionIndex>),
}

impl Message {
    /// Whether a request may be waiting for it. What is in an outbox or a queue is delivered in the background.
    pub(crate) const fn is_awaited(&self) -> bool {
        !matches!(self, Self::DeliverQueued(..))
    }
}

/// The data that travels with an order from service to service.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct CustomerOrder {
    pub number: u32,
    pub field_names: Vec<Name>,
    /// The client's overrides of the call mode, by service.
    pub call_mode_overrides: [Option<CallMode>; SERVICES_MAX],
}

/// The transaction that a statement belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TransactionScope {
    Autocommit,
    /// Starts a transaction, identified by this statement's sequence number.
    Begin,
    /// Continues the transaction that started with this sequence number.
    InOpenTransaction(RequestSeq),
}

/// A statement for a store. Rows and services are identified by their index in the settings.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Statement {
    AccessRow(RowIndex, RowAccess),
    TableOperation(TableStatement, OrderNumber),
    /// Adds a message for this service to the outbox or the queue.
    Enqueue(ServiceIndex, CustomerOrder),
    Commit,
    /// Gets no response.
    Rollback,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RowAccess {
    Read,
    ReadForUpdate,
    /// Sets the value. If a version is given, the row must still have that version.
    Write(RowValue, Option<ExpectedRowVersion>),
    Add(RowValue),
    /// Subtracts the amount, unless the row holds less.
    SubtractIfEnough(RowValue),
    /// Adds a row to a set of rows.
    Insert,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Response {
    Success,
    RowValue(RowValue, RowVersionNumber),
    /// The program ran `stop`, or the row holds too little.
    DeclinedByBusinessRule,
    /// The flag is set if the request may have taken effect, in whole or in part.
    Failed(Failure, MayHaveTakenEffect),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Failure {
    /// The row changed after the snapshot (SQLSTATE 40001, PostgreSQL §13.2.2), or failed an `if unchanged` check.
    ConcurrentUpdate(RowName),
    /// Committing might leave no valid serial order (SQLSTATE 40001, PostgreSQL §13.2.3).
    NotSerializable,
    /// Waiting for the lock would close a cycle (PostgreSQL §13.3.4).
    Deadlock,
    /// The database rolled the transaction back, or restarted.
    TransactionNotOpen,
    /// This process did not respond in time.
    Timeout(ProcessId),
    UnknownColumn(Name),
    NullInColumn(Name),
    UnknownField(Name),
    Overloaded,
    /// The unique index already has a row of this set (SQLSTATE 23505).
    UniqueViolation(RowName),
}

impl Failure {
    /// Returns whether the database aborted the transaction, so that it can be retried (see PostgreSQL §13.5).
    pub(super) const fn is_retryable(&self) -> bool {
        matches!(self, Self::ConcurrentUpdate(_) | Self::NotSerializable | Self::Deadlock | Self::TransactionNotOpen)
    }
}
