//! Protocol-specific causes, such as the transaction that conflicted or the fault that lost a response.
//!
//! [`model::simulation`] explains everything else from messages, timers and faults.

use model::headline::{Causes, ExplainCauses, KeyCauses, NarrationContext};
use model::past::PastEvents;
use model::view::CauseLink;
use sim::{DropReason, EventId, EventKind as Kind, ProcessId, Span};

use crate::language::{Name, TableStatement};
use crate::message::{Failure, Response, RowAccess};
use crate::note::{RequestOrigin, RowVersion};
use crate::{Invariant, Note, Programs, Timer};

/// The time to search back for the cause of a timeout.
const RECENT: Span = Span::from_secs(5);

type Event = sim::Event<Programs>;

impl ExplainCauses for Programs {
    fn direct_causes(past: &PastEvents<'_, Programs>, event: &Event) -> Option<Causes> {
        let who = event.process?;
        match &event.kind {
            // The timer may have been reset for another request since this one began to wait.
            Kind::TimerFired {
                timer:
                    timer @ (Timer::RequestTimeout | Timer::OrderTimeout | Timer::Redeliver | Timer::IdleTransactionTimeout),
                ..
            } => {
                let recent = || past.events_before(event.id).take_while(|other| event.at.since(other.at) <= RECENT);
                // No request waits for a machine that only works through a queue.
                let is_awaited = |machine: ProcessId| {
                    let is_asked = |other: &Event| match &other.kind {
                        Kind::Sent { to, message, .. } => *to == machine && message.is_awaited(),
                        _ => false,
                    };
                    !matches!(timer, Timer::RequestTimeout | Timer::OrderTimeout) || recent().any(is_asked)
                };
                let lost = |other: &&Event| match other.kind {
                    Kind::Dropped { from, to, .. } => from == who || to == who,
                    Kind::Crashed { .. } | Kind::Paused { .. } => {
                        other.process.is_some_and(|id| id != who && is_awaited(id))
                    }
                    Kind::Noted(Note::RequestFinished {
                        origin: RequestOrigin::QueuedMessage(store, _),
                        response: Response::Failed(..),
                        ..
                    }) => store == who,
                    _ => false,
                };
                let trace = |lost: &Event| Causes::intermediate_cause(CauseLink::NothingHeardSince(lost.at), lost.id);
                Some(recent().find(lost).map_or_else(Causes::none, trace))
            }
            Kind::TimerFired { timer: Timer::NextCustomerOrder, .. } => Some(Causes::none()),
            _ => None,
        }
    }

    fn key_causes<'a>(scene: &NarrationContext<'a, Programs>, event: &Event) -> Option<KeyCauses<'a, Programs>> {
        let (past, who) = (&scene.past, event.process?);
        let noted = |is: &dyn Fn(ProcessId, &Note) -> bool| past.latest_note(event.id, is);
        let crash = || past.actions_before(event.id).find(|act| matches!(act.kind, Kind::Crashed { .. }));
        let deployment = |before: &Event, instance: &dyn Fn(ProcessId) -> bool| {
            past.latest_note(before.id, &|by, note| instance(by) && matches!(note, Note::VersionDeployed(_)))
        };
        let enqueued = |of: u32| {
            noted(&|_, note| matches!(note, Note::MessageEnqueued { order_number, .. } if *order_number == of))
        };
        Some(match &event.kind {
            Kind::Noted(
                Note::StatementRejected(_, Failure::ConcurrentUpdate(row) | Failure::UniqueViolation(row))
                | Note::RowValueTooLow(_, row, _),
            ) => {
                vec![last_write(past, event.id, row)]
            }
            Kind::Noted(Note::StatementRejected(_, Failure::NotSerializable)) => {
                vec![noted(&|_, note| matches!(note, Note::Committed { writes, .. } if !writes.is_empty()))]
            }
            Kind::Noted(Note::BlockedOnLock(_, row, holder)) => {
                vec![noted(
                    &|_, note| matches!(note, Note::RowAccessed(by, of, access, ..) if (by, of) == (holder, row) && *access != RowAccess::Read),
                )]
            }
            Kind::Noted(
                Note::RequestFinished { order_number, response: Response::DeclinedByBusinessRule, .. }
                | Note::Compensating(order_number, _),
            ) => read_and_retry(past, event, who, *order_number)?,
            Kind::Noted(Note::ClientOrderFinished(order, instance, Response::DeclinedByBusinessRule)) => {
                read_and_retry(past, event, *instance, *order)?
            }
            // The order got its lane when another one left it.
            Kind::Noted(Note::RequestFinished { order_number, response: Response::Success, queue_time, .. })
                if *queue_time > Span::ZERO =>
            {
                let start = noted(&|by, note| by == who && *note == Note::RequestAttemptStarted(*order_number, false))?;
                let frees_lane = |other: &&Event| {
                    (other.process, other.at) == (Some(who), start.at + *queue_time)
                        && matches!(other.kind, Kind::Noted(Note::RequestFinished { .. }))
                };
                vec![Some(start), past.events_between(event.id, start.id).find(frees_lane)]
            }
            // A step of a migration runs because somebody chose it.
            Kind::Noted(Note::TableStatementRan(by, statement, _))
                if !matches!(statement, TableStatement::Insert(_) | TableStatement::Select(_)) =>
            {
                let config = &scene.protocol.code.config;
                let service = &config.service_by_index(config.service_index_of_node(*by)?).name;
                let chooses =
                    |act: &&Event| matches!(&act.kind, Kind::Requested { op, .. } if op.key() == Some(service));
                vec![past.events_before(event.id).find(chooses)]
            }
            Kind::Noted(Note::Redelivered(_, consumer)) => blocked_consumer(scene, event, *consumer)?,
            Kind::Noted(Note::DuplicateSkipped(order, item)) => {
                let again = noted(&|_, note| matches!(note, Note::Redelivered(of, _) if of == order));
                let first = Note::SideEffectPerformed(*order, item.clone());
                vec![again, noted(&|_, note| *note == first)]
            }
            Kind::Noted(
                Note::ClientOrderFinished(
                    _,
                    instance,
                    Response::Failed(Failure::UnknownColumn(column) | Failure::NullInColumn(column), _),
                )
                | Note::StatementRejected(instance, Failure::UnknownColumn(column) | Failure::NullInColumn(column)),
            ) => vec![last_schema_change(past, event, column), deployment(event, &|by| by == *instance)],
            Kind::Noted(Note::RequestFinished {
                order_number,
                response: Response::Failed(Failure::UnknownField(_), _),
                ..
            }) => {
                let sender = enqueued(*order_number).and_then(|enqueued| deployment(enqueued, &|by| by != who));
                vec![deployment(event, &|by| by == who), enqueued(*order_number), sender]
            }
            Kind::Violated(violation) => match violation.invariant {
                Invariant::MetricEquationsHoldWhenIdle | Invariant::MetricsWithinLimits | Invariant::NoLostMessage
                    if let Some(crash) = crash() =>
                {
                    // The crash's consequences, and the last work that completed before it.
                    let before = |is: fn(&Note) -> bool| past.latest_note(crash.id, &|_, note| is(note));
                    let followed = noted(&|_, note| matches!(note, Note::RolledBack(..) | Note::Redelivered(..)));
                    let followed = followed.filter(|followed| followed.id > crash.id);
                    let sent =
                        before(|note| matches!(note, Note::MessageEnqueued { .. } | Note::SideEffectPerformed(..)));
                    let committed = before(|note| matches!(note, Note::Committed { .. }));
                    let fault = past.latest_wipe_or_crash(crash.process?, EventId(crash.id.0 - 1), event.id);
                    vec![fault, followed.or(committed), sent]
                }
                Invariant::MetricEquationsHoldWhenIdle
                | Invariant::MetricsWithinLimits
                | Invariant::NoLostUpdate
                | Invariant::Serializable => stale_read(past, event).or_else(|| last_writes(past, event))?,
                Invariant::AtMostOnceSideEffect => {
                    let order = u32::try_from(violation.offending_number).ok()?;
                    let again = noted(&|_, note| matches!(note, Note::Redelivered(of, _) if *of == order))?;
                    let first = Note::SideEffectPerformed(order, violation.affected_object_name.clone());
                    vec![Some(again), past.latest_note(again.id, &|_, note| *note == first)]
                }
                Invariant::ForwardingPreservesFields => {
                    vec![noted(&|by, note| by == who && matches!(note, Note::UnknownFieldSkipped(..)))]
                }
                Invariant::Durability => vec![past.latest_wipe_or_crash(who, EventId(0), event.id)],
                Invariant::NoLostMessage | Invariant::NoOrderRowAllNull => return None,
            },
            _ => return None,
        })
    }
}

/// Returns the message to or from a consumer that didn't arrive since the previous delivery, and the consumer's crash
/// since then. Returns `None` unless that message was held up by something other than the consumer's own outage.
fn blocked_consumer<'a>(
    scene: &NarrationContext<'a, Programs>,
    redelivery: &Event,
    consumer: ProcessId,
) -> Option<KeyCauses<'a, Programs>> {
    let since = redelivery.at - scene.protocol.code.config.redelivery_timeout;
    let recent = || scene.past.events_since(since, redelivery);
    let undelivered = recent().find(|event| match event.kind {
        Kind::Dropped { from, to, reason, .. } => {
            from == consumer || (to == consumer && matches!(reason, DropReason::SentIntoCut | DropReason::CutInFlight))
        }
        Kind::Queued { from, .. } => from == consumer,
        _ => false,
    })?;
    let crash = recent().find(|event| event.process == Some(consumer) && matches!(event.kind, Kind::Crashed { .. }));
    Some(vec![Some(undelivered), crash])
}

/// Returns the causes of a declined order: what the instance last read, and why it had to try again.
fn read_and_retry<'a>(
    past: &PastEvents<'a, Programs>,
    event: &Event,
    instance: ProcessId,
    order: u32,
) -> Option<KeyCauses<'a, Programs>> {
    let mut causes = last_read(past, event, instance)?;
    causes.extend(retry(past, event, instance, order));
    Some(causes)
}

/// Returns an instance's latest read, and the commit that wrote the value it saw.
fn last_read<'a>(
    past: &PastEvents<'a, Programs>,
    event: &Event,
    instance: ProcessId,
) -> Option<KeyCauses<'a, Programs>> {
    let is_read = |note: &Note| match note {
        Note::RowAccessed(by, _, RowAccess::Read | RowAccess::ReadForUpdate, ..) | Note::RowValueTooLow(by, ..) => {
            *by == instance
        }
        _ => false,
    };
    let saw = past.latest_note(event.id, &|_, note| is_read(note))?;
    let Kind::Noted(Note::RowAccessed(_, row, ..) | Note::RowValueTooLow(_, row, _)) = &saw.kind else {
        return None;
    };
    Some(vec![Some(saw), last_write(past, saw.id, row)])
}

/// Returns an instance's latest retry of an order and the abort that forced it, or nothing if this is the first attempt.
fn retry<'a>(
    past: &PastEvents<'a, Programs>,
    event: &Event,
    instance: ProcessId,
    order: u32,
) -> KeyCauses<'a, Programs> {
    let is_attempt =
        |by, note: &Note| by == instance && matches!(note, Note::RequestAttemptStarted(of, _) if *of == order);
    let is_retry = |attempt: &&Event| matches!(attempt.kind, Kind::Noted(Note::RequestAttemptStarted(_, true)));
    let Some(retry) = past.latest_note(event.id, &is_attempt).filter(is_retry) else { return Vec::new() };
    let is_abort = |_, note: &Note| matches!(note, Note::StatementRejected(by, _) if *by == instance);
    vec![Some(retry), past.latest_note(retry.id, &is_abort)]
}

/// Returns the latest commit to a row before an event.
fn last_write<'a>(past: &PastEvents<'a, Programs>, before: EventId, row: &Name) -> Option<&'a Event> {
    let is_row = |write: &RowVersion| write.row == *row;
    past.latest_note(before, &|_, note| matches!(note, Note::Committed { writes, .. } if writes.iter().any(is_row)))
}

/// Returns the latest schema change to a column.
fn last_schema_change<'a>(past: &PastEvents<'a, Programs>, event: &Event, column: &Name) -> Option<&'a Event> {
    past.latest_note(event.id, &|_, note| match note {
        Note::TableStatementRan(_, TableStatement::AddColumn(name) | TableStatement::DropColumn(name), _) => {
            name == column
        }
        Note::TableStatementRan(_, TableStatement::RenameColumn(from, to), _) => from == column || to == column,
        _ => false,
    })
}

/// Finds the latest commit with a stale read. Returns that read, the commit that made it stale, and the commit itself.
fn stale_read<'a>(past: &PastEvents<'a, Programs>, event: &Event) -> Option<KeyCauses<'a, Programs>> {
    past.events_before(event.id).find_map(|commit| {
        let Kind::Noted(Note::Committed { client: by, reads, .. }) = &commit.kind else { return None };
        reads.iter().find_map(|read| {
            let latest = last_write(past, commit.id, &read.row)?;
            let Kind::Noted(Note::Committed { writes, .. }) = &latest.kind else { return None };
            writes.iter().find(|write| write.row == read.row && write.version > read.version)?;
            let is_it = |note: &Note| matches!(note, Note::RowAccessed(reader, row, RowAccess::Read | RowAccess::ReadForUpdate, value, _) if (reader, row, *value) == (by, &read.row, read.value));
            Some(vec![past.latest_note(commit.id, &|_, note| is_it(note)), Some(latest), Some(commit)])
        })
    })
}

/// Returns the latest commits that wrote something: where nobody read anything, their order decides the outcome.
fn last_writes<'a>(past: &PastEvents<'a, Programs>, event: &Event) -> Option<KeyCauses<'a, Programs>> {
    const WRITES_MAX: usize = 4;
    let writes = |it: &&Event| matches!(&it.kind, Kind::Noted(Note::Committed { writes, .. }) if !writes.is_empty());
    let latest: Vec<_> = past.events_before(event.id).filter(writes).take(WRITES_MAX).map(Some).collect();
    (latest.len() > 1).then_some(latest)
}
