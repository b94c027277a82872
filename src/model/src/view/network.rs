//! The network at one moment: links, cuts, and messages that are in flight or lost.

use serde::Serialize;
use sim::{EventId, Initiator, LinkOverride, MsgId, ProcessId, Span, Time};

use super::Row;

/// The time for which a lost message stays visible.
pub const LOSS_DISPLAY_TIME: Span = Span::from_millis(30);

/// A link between two processes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct LinkView {
    /// The end with the smaller id.
    pub a: ProcessId,
    /// The other end.
    pub b: ProcessId,
    /// Whether messages from `a` to `b` are cut off.
    #[serde(rename = "ab_cut")]
    pub a_to_b_cut: bool,
    /// Whether messages from `b` to `a` are cut off.
    #[serde(rename = "ba_cut")]
    pub b_to_a_cut: bool,
    /// The quality from `a` to `b`, if it has changed since the start.
    #[serde(rename = "ab_shape")]
    pub a_to_b_override: Option<Box<LinkOverride>>,
    /// The same for the way back.
    #[serde(rename = "ba_shape")]
    pub b_to_a_override: Option<Box<LinkOverride>>,
}

impl LinkView {
    /// Whether it is cut in either direction.
    pub const fn is_cut(&self) -> bool {
        self.a_to_b_cut || self.b_to_a_cut
    }
}

/// The shape of a message: open for a request, solid for a yes, struck out for a no, and cells for data.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum MessageShape {
    /// Open diamond: a request to another server, such as for a vote or an address.
    #[serde(rename = "Ask")]
    PeerRequest,
    /// Solid diamond: granted, or answered.
    #[serde(rename = "Agree")]
    PeerReply,
    /// Open diamond, struck: refused.
    #[serde(rename = "Refuse")]
    PeerRefusal,
    /// Cells with the epochs of the entries that it carries.
    #[serde(rename = "Cells")]
    Entries(Vec<u64>),
    /// A bar across the path: a heartbeat.
    #[serde(rename = "Beat")]
    Heartbeat,
    /// Solid dot: acknowledged.
    Ack,
    /// Open dot, struck: does not match.
    #[serde(rename = "Mismatch")]
    LogMismatch,
    /// Open tag: a client's request.
    Request,
    /// Solid tag: its reply.
    Reply,
    /// Open tag, struck: turned away.
    #[serde(rename = "TurnedAway")]
    Rejection,
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct MessageView {
    pub id: MsgId,
    pub from: ProcessId,
    pub to: ProcessId,
    #[serde(rename = "sent")]
    pub sent_at: Time,
    /// The time it will arrive, barring faults.
    #[serde(rename = "due")]
    pub arrives_at: Time,
    /// The shape that it is drawn in.
    pub shape: MessageShape,
    /// The protocol's name for it, such as `RequestVote`.
    pub kind: &'static str,
    /// The sender's epoch, for the hue; 0 for none.
    pub epoch: u64,
    /// A short label for the client operation that it carries (`x = 7`), or empty.
    pub label: String,
    /// The timestamp of its sending; empty if the protocol has none.
    #[serde(rename = "stamp")]
    pub send_stamp: String,
    pub fields: Vec<Row>,
}

/// All messages of one kind that go one way, as one stream.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct StreamView {
    pub from: ProcessId,
    pub to: ProcessId,
    pub shape: MessageShape,
    /// The protocol's word for them, such as `call`.
    pub kind: &'static str,
    /// The sender's epoch, for the hue; 0 for none.
    pub epoch: u64,
    /// Messages per second, over at most the last [`STREAM_RATE_WINDOW`].
    #[serde(rename = "rate")]
    pub messages_per_second: u32,
}

/// The window over which a stream's rate is measured.
pub const STREAM_RATE_WINDOW: Span = Span::from_millis(250);

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct LostMessageView {
    /// The message as it was. Its `arrives_at` is when it would have arrived.
    pub message: MessageView,
    /// The time it was lost.
    pub at: Time,
}

/// An active cut.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct CutView {
    /// The event that made it.
    pub event: EventId,
    /// The time of the cut.
    pub since: Time,
    #[serde(rename = "by")]
    pub author: Initiator,
    /// The sides. A cut of one link has its two ends as sides.
    pub sides: Vec<Vec<ProcessId>>,
    /// Its links that are not healed yet, as (sender, receiver).
    pub links: Vec<(ProcessId, ProcessId)>,
}
