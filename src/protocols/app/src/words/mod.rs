//! Sentences for notes, messages, timers and violations; see [`model::words`].

mod headline;

use model::choice::choice_name;
use model::client::QUEUED_REQUESTS_MAX;
use model::op::Op;
use model::words::{Describe, Names, count_with_noun, describe_admin, format_span_rounded, pluralize, request_noun};
use sim::{ProcessId, Protocol as _, Span};

use super::invariants::Violation;
use super::message::Message;
use super::note::{Note, RefusalReason, RetryReason};
use super::{App, NodeRole, Timer};

impl Describe for App {
    fn describe_note(names: &Names, who: ProcessId, note: &Note) -> String {
        let me = names.of(who);
        let name = |id: &ProcessId| names.of(*id);
        let request = |client, op| describe_request(names, client, op);
        match note {
            Note::Booted { role: NodeRole::Database, boot_count: 1 } => format!("{me} opens an empty database"),
            Note::Booted { role: NodeRole::Database, boot_count } => {
                format!("{me} starts for the {} time, and recovers from its disk", ordinal(*boot_count))
            }
            Note::Booted { role: NodeRole::Dependency, .. } => format!("{me} is ready for requests"),
            Note::Booted { boot_count: 1, .. } => format!("{me} takes requests from now on"),
            Note::Booted { boot_count, .. } => {
                format!("{me} starts for the {} time, and has forgotten its unfinished requests", ordinal(*boot_count))
            }
            Note::DependencyTimesOut { dependency } => format!("{me} has no answer from {}", name(dependency)),
            Note::DependencyRecovers { dependency } => format!("{me} hears from {} again", name(dependency)),
            Note::RetriesRequest { op, attempt, service, reason, .. } => {
                let why = match reason {
                    RetryReason::NoReply => "no answer came",
                    RetryReason::FailureReply => "the last try failed",
                    RetryReason::UnknownOutcome => "the last try's outcome is unknown",
                };
                format!("{me} sends {op} to {} for the {} time: {why}", name(service), ordinal(u64::from(*attempt)))
            }
            Note::ReceivesFailure { op, attempts_left: left } => {
                format!("{me} hears that {op} failed{}", tries_left(*left))
            }
            Note::ReceivesUnknownOutcome { op, attempts_left } => {
                format!("{me} hears that nobody knows whether {op} was done{}", tries_left(*attempts_left))
            }
            Note::BlockedByDependency { op, dependency } => {
                format!("{me} can't send {op}: there is no answer from {}", name(dependency))
            }
            Note::ClientQueueFull { op } => {
                format!("{me} drops {op}: {QUEUED_REQUESTS_MAX} operations are already waiting")
            }
            Note::AcquiresConnection { id, op, in_use, pool_size } => {
                let pool_size = count_with_noun(u64::from(*pool_size), "connection");
                format!("{me} takes {}: {in_use} of {pool_size} in use", request(id.client, op))
            }
            Note::QueuesRequest { id, op, queue_len } => {
                format!(
                    "{me} queues {}: no connection is free, and {}",
                    request(id.client, op),
                    requests_waiting(*queue_len)
                )
            }
            Note::RefusesRequest { id, op, why } => {
                let why = match why {
                    RefusalReason::QueueFull { queue_len: 0 } => "no connection is free".to_owned(),
                    RefusalReason::QueueFull { queue_len } => {
                        format!("no connection is free, and {} already", requests_waiting(*queue_len))
                    }
                    RefusalReason::PoolTimeout { waited } => {
                        format!("no connection became free for {}", format_span_rounded(*waited))
                    }
                    RefusalReason::DependencyUnavailable(node) => format!("it has no answer from {}", name(node)),
                    RefusalReason::DependencyTimeout(node, waited) => {
                        format!("{} has not answered for {}", name(node), format_span_rounded(*waited))
                    }
                };
                format!("{me} refuses {}: {why}", request(id.client, op))
            }
            Note::RetriesStatement { id, op, waited } => {
                let (request, waited) = (request(id.client, op), format_span_rounded(*waited));
                format!("{me} sends {request} again: the database has not answered for {waited}")
            }
            Note::GivesUpOnDatabase { id, op, waited, reports_failure: false } => format!(
                "{me} gives up on {}: the database has not answered for {}, so the outcome is unknown",
                request(id.client, op),
                format_span_rounded(*waited)
            ),
            Note::GivesUpOnDatabase { id, op, waited, reports_failure: true } => format!(
                "{me} reports {} as failed: the database has not answered for {}",
                request(id.client, op),
                format_span_rounded(*waited)
            ),
            Note::AcksBeforeCommit { id, op } => {
                format!("{me} tells {} that {op} is done, before the database has committed it", name(&id.client))
            }
            Note::RepliesWithWrongResult { id } => {
                format!("{me} mistakes another request's answer for {}'s", name(&id.client))
            }
            Note::WritesRow { index, op, id, .. } => format!("{me} stores {} in row {index}", request(id.client, op)),
            Note::CommitsRow { index, .. } => format!("{me} commits row {index}"),
            Note::DeduplicatesRetry { id, op } => {
                format!(
                    "{me} recognises the idempotency key of {}, so it only repeats its first answer",
                    request(id.client, op)
                )
            }
            Note::RefusesAdminOp { admin } => {
                format!("{me} does not {}: this system doesn't support that", describe_admin(names, admin))
            }
        }
    }

    fn describe_message(_names: &Names, message: &Message) -> String {
        let kind = Self::message_kind(message);
        match message {
            Message::Request { op, attempt: 0, .. } | Message::Statement { op, .. } => format!("{kind} {op}"),
            Message::Request { op, attempt, .. } => format!("{kind} {op}, try {}", attempt + 1),
            Message::Reply { .. }
            | Message::StatementResult { .. }
            | Message::DependencyLookup { .. }
            | Message::LookupReply { .. } => kind.to_owned(),
        }
    }

    /// An action can't name `refresh`, because there is one for each dependency.
    fn timer_name(timer: Timer) -> &'static str {
        if matches!(timer, Timer::PollDependency(_)) { "refresh" } else { choice_name(Self::TIMERS, timer) }
    }

    fn describe_timer(names: &Names, who: ProcessId, timer: Timer, after: Span) -> String {
        let (me, after) = (names.of(who), format_span_rounded(after));
        match timer {
            Timer::CommitDue => format!("{me} has worked on a statement for {after}"),
            Timer::EarliestTimeout => format!("{me}'s earliest timeout expires"),
            Timer::PollDependency(node) => format!("{me} asks {} again, {after} after the last time", names.of(node)),
            Timer::NextOp => format!("{me}'s next operation is due"),
            Timer::Retry => format!("{me} has waited {after} for an answer"),
            Timer::OpTimeout => format!("{me}'s request times out after {after}"),
        }
    }

    fn describe_violation(names: &Names, violation: &Violation) -> String {
        let name = |id: &ProcessId| names.of(*id);
        match violation {
            Violation::OrderLost { client, op } => {
                format!("{} was told that {op} is done, but the database does not have it", name(client))
            }
            Violation::DuplicateOrder { client, op, .. } => {
                format!("the database has applied {} twice", describe_request(names, *client, op))
            }
            Violation::FailedOrderCommitted { service, client, op, .. } => {
                let request = describe_request(names, *client, op);
                format!("{} said that {request} failed, but the database has applied it", name(service))
            }
            Violation::PhantomOrder { client, op, row_index } => {
                format!("row {row_index} says that {} asked for {op}, but there was no such request", name(client))
            }
            Violation::PoolExceeded { service, in_use, pool_size } => {
                format!(
                    "{} uses {}, but may use only {pool_size}",
                    name(service),
                    count_with_noun(u64::from(*in_use), "connection")
                )
            }
        }
    }
}

/// `c1's write of x = 7`.
fn describe_request(names: &Names, client: ProcessId, op: &Op) -> String {
    format!("{}'s {}", names.of(client), request_noun(op))
}

/// `, and has no try left` or `, and has 2 tries left`.
fn tries_left(left: u32) -> String {
    match left {
        0 => ", and has no try left".to_owned(),
        1 => ", and has 1 try left".to_owned(),
        more => format!(", and has {more} tries left"),
    }
}

fn requests_waiting(waiting: u32) -> String {
    pluralize(waiting.into(), "request is waiting", "requests are waiting")
}

/// `first`, `second`, `11th`.
fn ordinal(number: u64) -> String {
    match number {
        1 => "first".to_owned(),
        2 => "second".to_owned(),
        3 => "third".to_owned(),
        4 => "fourth".to_owned(),
        5 => "fifth".to_owned(),
        more => format!("{more}{}", ordinal_suffix(more)),
    }
}

fn ordinal_suffix(number: u64) -> &'static str {
    match (number % 10, number % 100) {
        (_, 11..=13) => "th",
        (1, _) => "st",
        (2, _) => "nd",
        (3, _) => "rd",
        _ => "th",
    }
}
