//! An index of when each message was in flight, so that drawing a space-time diagram needn't scan the trace.
//!
//! It stores neither contents nor senders.

use litemap::LiteMap;

use sim::{Event, EventId, EventKind, MsgId, Protocol, Time, Trace};

/// The number of consecutive messages that a search can skip at once.
const BLOCK: usize = 256;

/// All messages of a branch, indexed by their consecutive ids.
#[derive(Clone, Debug, Default)]
pub(crate) struct Flights {
    /// The number of trace events processed.
    events: usize,
    flights: Vec<Flight>,
    /// One for each [`BLOCK`] messages.
    blocks: Vec<Block>,
    /// The due times of duplicated and delayed messages in flight, which their `Sent` events don't give.
    due: LiteMap<MsgId, Time>,
}

#[derive(Clone, Copy, Debug)]
struct Flight {
    /// Its `Sent` event, or the original's if it is a duplicate.
    sent: EventId,
    /// The event that delivered it, dropped it or queued it at its receiver.
    end: Option<EventId>,
}

/// A summary of consecutive messages.
#[derive(Clone, Copy, Debug)]
struct Block {
    first_sent: Time,
    last_end: Time,
    /// The number still in flight.
    open: u32,
}

impl Flights {
    /// Processes the events since the last call.
    pub(crate) fn follow<P: Protocol>(&mut self, trace: &Trace<P>) {
        for event in trace.since(self.events) {
            self.process_event(event, trace);
        }
        self.events = trace.len();
    }

    fn process_event<P: Protocol>(&mut self, event: &Event<P>, trace: &Trace<P>) {
        match event.kind {
            EventKind::Sent { id, .. } => self.begin(id, event.id, event.at),
            EventKind::Duplicated { copy, sent, due, .. } => {
                self.begin(copy, sent, trace.get(sent).map_or(event.at, |sent| sent.at));
                self.due.insert(copy, due);
            }
            EventKind::Delayed { id, due, .. } => {
                self.due.insert(id, due);
            }
            EventKind::Delivered { id, .. } | EventKind::Dropped { id, .. } | EventKind::Queued { id, .. } => {
                self.end(id, event.id, event.at);
            }
            _ => {}
        }
    }

    fn begin(&mut self, id: MsgId, sent: EventId, at: Time) {
        debug_assert_eq!(id.0 as usize, self.flights.len(), "messages are numbered in order");
        if self.flights.len().is_multiple_of(BLOCK) {
            self.blocks.push(Block { first_sent: at, last_end: at, open: 0 });
        }
        self.flights.push(Flight { sent, end: None });
        if let Some(block) = self.blocks.last_mut() {
            block.first_sent = block.first_sent.min(at);
            block.open += 1;
        }
    }

    /// A message that waited at its receiver ends a second time.
    fn end(&mut self, id: MsgId, event: EventId, at: Time) {
        let index = id.0 as usize;
        let (Some(flight), Some(block)) = (self.flights.get_mut(index), self.blocks.get_mut(index / BLOCK)) else {
            return;
        };
        if flight.end.replace(event).is_none() {
            block.open -= 1;
            self.due.remove(&id);
        }
        block.last_end = at;
    }

    /// Returns the messages in flight during a time range, in order of sending, each with its `Sent` event.
    pub(crate) fn between<P: Protocol>(&self, from: Time, to: Time, trace: &Trace<P>) -> Vec<(EventId, MsgId)> {
        let mut found: Vec<(EventId, MsgId)> = Vec::new();
        for (nth, block) in self.blocks.iter().enumerate() {
            if block.first_sent > to || (block.open == 0 && block.last_end < from) {
                continue;
            }
            let first = nth * BLOCK;
            for index in first..self.flights.len().min(first + BLOCK) {
                let sent = self.flights[index].sent;
                let id = MsgId(u32::try_from(index).expect("messages are numbered by a u32"));
                if trace.get(sent).is_some_and(|sent| sent.at <= to) && self.end_of(id, trace).1 >= from {
                    // Only copies that somebody made on the way come out of order.
                    let out_of_order = found.last().is_some_and(|last| *last > (sent, id));
                    let index =
                        if out_of_order { found.partition_point(|other| *other < (sent, id)) } else { found.len() };
                    found.insert(index, (sent, id));
                }
            }
        }
        found
    }

    /// Returns the event that ended a message's flight and its time, or only the due time if it is still in flight.
    pub(crate) fn end_of<P: Protocol>(&self, id: MsgId, trace: &Trace<P>) -> (Option<EventId>, Time) {
        let Some(flight) = self.flights.get(id.0 as usize) else { return (None, Time::ZERO) };
        if let Some(end) = flight.end {
            return (Some(end), trace.get(end).map_or(Time::ZERO, |end| end.at));
        }
        let due = self.due.get(&id).copied().or_else(|| match trace.get(flight.sent)?.kind {
            EventKind::Sent { due, .. } => Some(due),
            _ => None,
        });
        (None, due.unwrap_or_default())
    }
}
