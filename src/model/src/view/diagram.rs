//! Space-time diagrams.

use sim::{EventId, MsgId, ProcessId, Time};

use super::{EventKind, MessageShape};

/// Messages between two moments, as a space-time diagram draws them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Diagram {
    /// The messages in flight during the span, in order of sending; at most [`ARROWS_MAX`].
    pub arrows: Vec<Arrow>,
    /// The other events in the span, in order; at most [`ARROWS_MAX`].
    pub local_events: Vec<LocalEvent>,
    /// Whether arrows or points were left out.
    pub is_truncated: bool,
}

/// The most messages of a [`Diagram`].
pub const ARROWS_MAX: usize = 2_000;

/// A message from its sending to its end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Arrow {
    pub id: MsgId,
    pub from: ProcessId,
    pub to: ProcessId,
    pub sent_event: EventId,
    pub sent_at: Time,
    /// Its arrival or loss.
    pub delivery: ArrowEnd,
    /// The shape that it is drawn in.
    pub shape: MessageShape,
    /// The protocol's name for it, such as `RequestVote`.
    pub message_kind: &'static str,
    /// The sender's epoch, for the hue; 0 for none.
    pub epoch: u64,
    /// A short label for the client operation that it carries, or empty.
    pub label: String,
    /// The timestamp of its sending; empty if the protocol has none.
    pub send_stamp: String,
    /// The timestamp of its arrival; empty if the protocol has none, or until the receiver handles it.
    pub arrival_stamp: String,
}

/// The fate of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArrowEnd {
    /// It was delivered, or is queued at its receiver.
    Arrived(EventId, Time),
    Lost(EventId, Time),
    /// It is still in flight at the frontier, and due at this time.
    InFlight(Time),
}

/// An event on a process's lane. Sends and arrivals are the ends of arrows instead.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LocalEvent {
    pub event: EventId,
    pub at: Time,
    /// The process whose lane it is on.
    pub process: ProcessId,
    pub kind: EventKind,
    /// The process's epoch after it, if it began a new one.
    pub new_epoch: Option<u64>,
    /// Its timestamp; empty if the protocol has none.
    pub timestamp: String,
}
