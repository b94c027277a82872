//! The happened-before relation among recent events, from their messages rather than their stamps.

use model::view::scene::trace::TRACE_ROWS_MAX;
use sim::{EventId, EventKind, MsgId, ProcessId, Trace};

use super::Event;
use crate::{Clocks, Message, Note};

/// For each process, its event at the edge of a write's past or future.
pub(super) type Frontier = [Option<EventId>; TRACE_ROWS_MAX];

/// A message that reached its receiver.
pub(super) struct Delivery<'a> {
    pub id: MsgId,
    pub message: &'a Message,
    from: ProcessId,
    to: ProcessId,
    pub sent: EventId,
    delivered: EventId,
}

/// Returns the delivery that caused an event, if one did.
pub(super) fn delivery_behind<'a>(trace: &'a Trace<Clocks>, event: &Event) -> Option<Delivery<'a>> {
    let root = trace.get(event.cause?)?;
    let EventKind::Delivered { id, from, sent } = root.kind else { return None };
    let EventKind::Sent { message, to, .. } = &trace.get(sent)?.kind else { return None };
    Some(Delivery { id, message, from, to: *to, sent, delivered: root.id })
}

/// Returns the deliveries that weren't ignored, in order.
pub(super) fn handled_deliveries<'a>(trace: &'a Trace<Clocks>, events: &[&Event]) -> Vec<Delivery<'a>> {
    let handled = events.iter().filter(|event| matches!(event.kind, EventKind::Noted(Note::ClockAdvancedOnReceive(_))));
    handled.filter_map(|event| delivery_behind(trace, event)).collect()
}

fn frontier_at(write: &Event) -> Frontier {
    let mut frontier = Frontier::default();
    frontier[write.process.unwrap_or_default().index()] = Some(write.id);
    frontier
}

/// Returns each process's last event that happened before a write.
pub(super) fn past(deliveries: &[Delivery<'_>], write: &Event) -> Frontier {
    let mut last = frontier_at(write);
    for delivery in deliveries.iter().rev() {
        if Some(delivery.delivered) <= last[delivery.to.index()] {
            last[delivery.from.index()] = last[delivery.from.index()].max(Some(delivery.sent));
        }
    }
    last
}

/// Returns each process's first event that happened after a write.
pub(super) fn future(deliveries: &[Delivery<'_>], write: &Event) -> Frontier {
    let mut first = frontier_at(write);
    for delivery in deliveries {
        if first[delivery.from.index()].is_some_and(|first| first <= delivery.sent) {
            first[delivery.to.index()].get_or_insert(delivery.delivered);
        }
    }
    first
}
