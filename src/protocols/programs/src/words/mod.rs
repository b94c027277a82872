//! Describes notes, messages, timers and violations in English, for [`model::words`].

mod headline;

use model::op::Op;
use model::words::{Describe, Names, count_with_noun, join_with_and};
use sim::{ProcessId, Protocol as _, Span};

use crate::command::Command;
use crate::language::{Name, TableStatement};
use crate::message::{Failure, Request, Response, RowAccess, Statement};
use crate::{Invariant, Message, Note, Programs, Timer, Violation};

impl Describe for Programs {
    fn describe_note(names: &Names, who: ProcessId, note: &Note) -> String {
        let me = names.of(who);
        let name = |id: &ProcessId| names.of(*id);
        let reason = |failure| describe_failure(names, failure);
        match note {
            Note::RowAccessed(by, row, access, value, is_empty_set) => match access {
                RowAccess::ReadForUpdate if is_empty_set.0 => {
                    format!("{} finds no row in {row}, so it locks nothing", name(by))
                }
                RowAccess::Read => format!("{} reads {row} and gets {value}", name(by)),
                RowAccess::ReadForUpdate => format!("{} reads and locks {row}, and gets {value}", name(by)),
                RowAccess::Insert => format!("{} inserts a row into {row}", name(by)),
                _ => format!("{} sets {row} to {value}", name(by)),
            },
            Note::RowValueTooLow(by, row, value) => {
                format!("{} can't take enough from {row}, which is at {value}", name(by))
            }
            Note::BlockedOnLock(by, row, holder) if by == holder => {
                format!("{} waits for another request's lock on {row}", name(by))
            }
            Note::BlockedOnLock(by, row, holder) => format!("{} waits for {}'s lock on {row}", name(by), name(holder)),
            Note::Committed { client, writes, .. } if writes.is_empty() => format!("{} commits", name(client)),
            Note::Committed { client, writes, .. } => {
                let rows: Vec<String> = writes.iter().map(|it| format!("{} is now {}", it.row, it.value)).collect();
                format!("{} commits: {}", name(client), join_with_and(&rows))
            }
            Note::StatementRejected(by, Failure::TransactionNotOpen) => {
                format!("{me} aborts {}'s transaction: it was already rolled back", name(by))
            }
            Note::StatementRejected(by, failure) if failure.is_retryable() => {
                format!("{me} aborts {}'s transaction: {}", name(by), reason(failure))
            }
            Note::StatementRejected(by, failure) => {
                format!("{me} rejects {}'s statement: {}", name(by), reason(failure))
            }
            Note::RolledBack(by, false) => format!("{} rolls back", name(by)),
            Note::RolledBack(by, true) => format!("{me} rolls back {}'s idle transaction", name(by)),
            Note::TableStatementRan(by, what, order) => {
                format!("{} has {me} {}", name(by), describe_change(what, *order))
            }
            Note::MessageEnqueued { service_name: name, order_number, .. } => {
                format!("{me} stores order {order_number} for {name}")
            }
            Note::Redelivered(order, to) => format!("{me} redelivers order {order} to {}", name(to)),
            Note::MessageAcked(order) => format!("{me} marks order {order} as sent"),
            Note::RequestAttemptStarted(order, false) => format!("{me} starts on order {order}"),
            Note::RequestAttemptStarted(order, true) => format!("{me} retries order {order}"),
            Note::SideEffectPerformed(order, item) => format!("{me} sends the {item} for order {order}"),
            Note::DuplicateSkipped(order, item) => {
                format!("{me} has seen order {order} before, so it sends no second {item}")
            }
            Note::UnknownFieldSkipped(order, field) => format!("{me} skips the field {field} of order {order}"),
            Note::OrderForwarded(order, _, fields) => {
                format!("{me} passes order {order} on, with {}", describe_fields(fields))
            }
            Note::SoftDependencyFailed(failure) => format!("{me} carries on although {}", reason(failure)),
            Note::Compensating(order, line) => {
                format!("{me} compensates a step of order {order}: {}", line.trim_start_matches("undo: "))
            }
            Note::RequestFinished { order_number, response: Response::DeclinedByBusinessRule, .. } => {
                format!("{me} declines order {order_number}")
            }
            Note::RequestFinished {
                order_number,
                response: Response::Failed(failure @ Failure::Timeout(_), true),
                ..
            } => {
                format!("{me} gives up on order {order_number}, whose outcome is unknown: {}", reason(failure))
            }
            Note::RequestFinished { order_number, response: Response::Failed(failure, _), .. } => {
                format!("Order {order_number} fails at {me}: {}", reason(failure))
            }
            Note::RequestFinished { order_number, .. } => format!("{me} finishes order {order_number}"),
            Note::VersionDeployed(version) => format!("{me} now runs version “{version}”"),
            Note::ClientOrderFinished(order, _, Response::DeclinedByBusinessRule) => {
                format!("Order {order} from {me} is declined")
            }
            Note::ClientOrderFinished(order, _, Response::Failed(failure @ Failure::Timeout(_), true)) => {
                format!("Order {order} from {me} may or may not have gone through: {}", reason(failure))
            }
            Note::ClientOrderFinished(order, _, Response::Failed(failure, true)) => {
                format!("Order {order} from {me} fails partway: {}", reason(failure))
            }
            Note::ClientOrderFinished(order, _, Response::Failed(failure, false)) => {
                format!("Order {order} from {me} fails: {}", reason(failure))
            }
            Note::ClientOrderFinished(order, ..) => format!("Order {order} from {me} is accepted"),
        }
    }

    fn describe_custom_op(op: &Op) -> Option<String> {
        // Only the settings know the services' names, so assume that a capitalized key is one.
        Some(match Command::decode(op, |name| name.starts_with(|first: char| first.is_ascii_uppercase())) {
            Command::NumberedOrder(number) => format!("place order {number}"),
            Command::PlaceOrders(0) | Command::Read | Command::Admin => return None,
            Command::PlaceOrders(1) => "place an order".to_owned(),
            Command::PlaceOrders(orders) => format!("place {orders} orders"),
            Command::SetCallMode { service, mode } => match mode {
                "now" => format!("call {service} synchronously"),
                "later" => format!("call {service} asynchronously"),
                "if_there" => format!("make {service} a soft dependency"),
                _ => format!("call {service} {mode}"),
            },
            Command::Deploy { service, version } => format!("have {service} run “{version}”"),
        })
    }

    fn describe_message(_names: &Names, message: &Message) -> String {
        match message {
            Message::Request {
                request: Request::RunProgram(order, _) | Request::Statement(_, Statement::Enqueue(_, order)),
                ..
            }
            | Message::DeliverQueued(_, order) => format!("{} for order {}", Self::message_kind(message), order.number),
            _ => Self::message_kind(message).to_owned(),
        }
    }

    fn describe_timer(names: &Names, who: ProcessId, timer: Timer, _after: Span) -> String {
        let does = match timer {
            Timer::RunProgramLine => " runs its next line",
            Timer::SleepFinished => "'s wait is over",
            Timer::RequestTimeout | Timer::OrderTimeout => " stops waiting for an answer",
            Timer::IdleTransactionTimeout => " finds that a transaction has been idle for too long",
            Timer::Redeliver => " still has no acknowledgment",
            Timer::NextCustomerOrder => return format!("The next order from {} is due", names.of(who)),
        };
        [names.of(who), does].concat()
    }

    fn describe_violation(names: &Names, violation: &Violation) -> String {
        let (by, Violation { affected_object_name: subject_name, offending_number, .. }) =
            (names.of(violation.process), violation);
        match violation.invariant {
            Invariant::MetricEquationsHoldWhenIdle | Invariant::MetricsWithinLimits => describe_figure(violation, "is"),
            Invariant::NoLostUpdate => format!("{by} overwrites a change to {subject_name} that it never saw"),
            Invariant::Serializable => {
                format!("{by}'s commit fits no serial order: it closes a dependency cycle at {subject_name}")
            }
            Invariant::NoLostMessage => {
                format!("{subject_name} will never get order {offending_number}: every copy of it is gone")
            }
            Invariant::AtMostOnceSideEffect => {
                format!("{by} sends a second {subject_name} for order {offending_number}")
            }
            Invariant::Durability => format!("{by} has lost data that it had committed"),
            Invariant::NoOrderRowAllNull if subject_name.is_empty() => {
                format!("{by} has lost {}", count_with_noun(offending_number.unsigned_abs(), "order"))
            }
            Invariant::NoOrderRowAllNull => {
                format!("dropping {subject_name} loses {}", count_with_noun(offending_number.unsigned_abs(), "order"))
            }
            Invariant::ForwardingPreservesFields => {
                format!("{by} passes order {offending_number} on without its field {subject_name}")
            }
        }
    }
}

/// Describes a figure that violates its constraint. `verb` is "is" or "was".
fn describe_figure(violation: &Violation, verb: &str) -> String {
    let Violation { invariant, affected_object_name: subject_name, offending_number, metric_bound, .. } = violation;
    let problem = match invariant {
        Invariant::MetricEquationsHoldWhenIdle => format!("but should be {metric_bound}"),
        _ if offending_number == metric_bound => "which reaches its limit".to_owned(),
        _ => format!("{} its limit of {metric_bound}", if offending_number < metric_bound { "below" } else { "above" }),
    };
    format!("“{subject_name}” {verb} {offending_number}, {problem}")
}

/// Describes a failure as a clause.
fn describe_failure(names: &Names, failure: &Failure) -> String {
    match failure {
        Failure::ConcurrentUpdate(row) => format!("another transaction has changed {row}"),
        Failure::NotSerializable => "it and another one missed each other's writes".to_owned(),
        Failure::Deadlock => "there is a deadlock".to_owned(),
        Failure::TransactionNotOpen => "its transaction was rolled back".to_owned(),
        Failure::Timeout(who) => format!("{} didn't answer", names.of(*who)),
        Failure::UnknownColumn(column) => format!("there is no column “{column}”"),
        Failure::NullInColumn(column) => format!("some orders have no “{column}”"),
        Failure::UnknownField(field) => format!("it doesn't know the field {field}"),
        Failure::Overloaded => "the service is overloaded".to_owned(),
        Failure::UniqueViolation(set) => format!("the unique index on {set} already has a row"),
    }
}

/// Describes a table statement in the imperative: `add the column full_name`.
pub(super) fn describe_change(change: &TableStatement, order: u32) -> String {
    match change {
        TableStatement::Insert(columns) => format!("store order {order} with {}", fields_of(columns)),
        TableStatement::Select(column) => format!("read {column} of all orders"),
        TableStatement::AddColumn(column) => format!("add the column {column}"),
        TableStatement::DropColumn(column) => format!("drop the column {column}"),
        TableStatement::RenameColumn(from, to) => format!("rename {from} to {to}"),
        TableStatement::CopyColumn(from, to) => format!("backfill {to} from {from}"),
    }
}

/// `the field item`, `the fields item and gift`.
fn describe_fields(fields: &[Name]) -> String {
    match fields.len() {
        0 => fields_of(fields),
        1 => ["the field ", &fields_of(fields)].concat(),
        _ => ["the fields ", &fields_of(fields)].concat(),
    }
}

fn fields_of(fields: &[Name]) -> String {
    if fields.is_empty() { "no fields".to_owned() } else { join_with_and(fields) }
}
