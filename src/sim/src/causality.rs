//! The happens-before relation (Lamport 1978, "Time, Clocks, and the Ordering of Events in a Distributed System").
//!
//! One event happens before another if a chain of these edges leads from the first to the second:
//!
//! - **Process order.** The events of a process are ordered. They include its steps, their effects, and faults such as
//!   a crash or a pause. They exclude anything that the process can't observe: messages being dropped, duplicated or
//!   queued, and invariant violations.
//! - **Message order.** A message is sent, possibly delayed or queued, and then delivered or dropped. A duplicate comes
//!   after the sending of its original.
//! - **Cause.** An event comes after its [`Event::cause`]. For example, a drop comes after the cut that caused it.
//!
//! An action comes only after the earlier events of the process or message that it affects. Healing a link has no edge
//! to the messages that then get through, because not being dropped isn't an event.

use crate::event::{Event, EventKind};
use crate::id::{EventId, MsgId};
use crate::process::Protocol;
use crate::trace::Trace;

/// A set of events, stored as one bit per event of the trace.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EventSet {
    bits: BitSet,
}

impl EventSet {
    pub fn contains(&self, id: EventId) -> bool {
        self.bits.contains(id.0)
    }

    pub fn len(&self) -> usize {
        self.bits.words.iter().map(|word| word.count_ones() as usize).sum()
    }

    pub fn is_empty(&self) -> bool {
        self.bits.words.iter().all(|&word| word == 0)
    }

    /// Iterates in trace order.
    pub fn iter(&self) -> impl Iterator<Item = EventId> {
        self.bits.iter().map(EventId)
    }
}

impl<P: Protocol> Trace<P> {
    /// Returns all events that happen before `id`, in one backward scan of the trace.
    pub fn causal_past(&self, id: EventId) -> EventSet {
        let mut past = EventSet::default();
        let Some(last) = self.get(id) else { return past };
        let mut reached = Reached::default();
        reached.insert(last);
        for event in self.first(id.0 as usize).rev() {
            if reached.includes(event) || reached.predecessors.contains(event.id.0) {
                past.bits.insert(event.id.0);
                reached.insert(event);
            }
        }
        past
    }

    /// Returns all events that `id` happens before, in one forward scan of the trace.
    pub fn causal_future(&self, id: EventId) -> EventSet {
        let mut future = EventSet::default();
        let Some(first) = self.get(id) else { return future };
        let mut reached = Reached::default();
        reached.insert(first);
        for event in self.after(id) {
            let is_in_future = |other: EventId| other == id || future.contains(other);
            if reached.includes(event) || predecessors(event).into_iter().flatten().any(is_in_future) {
                future.bits.insert(event.id.0);
                reached.insert(event);
            }
        }
        future
    }
}

/// The processes and messages that a scan has reached. The scan includes all their remaining events.
#[derive(Default)]
struct Reached {
    processes: BitSet,
    messages: BitSet,
    /// The direct predecessors of the events reached so far.
    predecessors: BitSet,
}

impl Reached {
    fn includes<P: Protocol>(&self, event: &Event<P>) -> bool {
        observing_process(event).is_some_and(|process| self.processes.contains(process))
            || message_id(event).is_some_and(|message| self.messages.contains(message.0))
    }

    fn insert<P: Protocol>(&mut self, event: &Event<P>) {
        if let Some(process) = observing_process(event) {
            self.processes.insert(process);
        }
        if let Some(message) = message_id(event) {
            self.messages.insert(message.0);
        }
        for predecessor in predecessors(event).into_iter().flatten() {
            self.predecessors.insert(predecessor.0);
        }
    }
}

/// Returns the process whose order includes this event, if any.
fn observing_process<P: Protocol>(event: &Event<P>) -> Option<u32> {
    let is_unobservable = matches!(
        event.kind,
        EventKind::Dropped { .. } | EventKind::Duplicated { .. } | EventKind::Queued { .. } | EventKind::Violated(_)
    );
    event.process.filter(|_| !is_unobservable).map(|process| u32::from(process.0))
}

fn message_id<P: Protocol>(event: &Event<P>) -> Option<MsgId> {
    match event.kind {
        EventKind::Sent { id, .. }
        | EventKind::Duplicated { copy: id, .. }
        | EventKind::Delayed { id, .. }
        | EventKind::Queued { id, .. }
        | EventKind::Delivered { id, .. }
        | EventKind::Dropped { id, .. } => Some(id),
        _ => None,
    }
}

/// Returns the event's cause, and the `Sent` event of its message.
fn predecessors<P: Protocol>(event: &Event<P>) -> [Option<EventId>; 2] {
    let sent = match event.kind {
        EventKind::Duplicated { sent, .. }
        | EventKind::Delayed { sent, .. }
        | EventKind::Queued { sent, .. }
        | EventKind::Delivered { sent, .. }
        | EventKind::Dropped { sent, .. } => Some(sent),
        _ => None,
    };
    [event.cause, sent]
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct BitSet {
    words: Vec<u64>,
}

impl BitSet {
    fn contains(&self, number: u32) -> bool {
        let (word_index, mask) = Self::locate(number);
        self.words.get(word_index).is_some_and(|word| word & mask != 0)
    }

    fn insert(&mut self, number: u32) {
        let (word_index, mask) = Self::locate(number);
        if word_index >= self.words.len() {
            self.words.resize(word_index + 1, 0);
        }
        self.words[word_index] |= mask;
    }

    fn iter(&self) -> impl Iterator<Item = u32> {
        let capacity = self.words.len() * u64::BITS as usize;
        (0..).take(capacity).filter(|&number| self.contains(number))
    }

    /// Returns the index of the word that holds `number`, and the mask of its bit in that word.
    fn locate(number: u32) -> (usize, u64) {
        ((number / u64::BITS) as usize, 1 << (number % u64::BITS))
    }
}
