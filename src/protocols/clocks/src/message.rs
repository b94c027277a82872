//! Messages between replicas and clients.

use std::sync::Arc;

use model::op::{Op, Outcome};
use sim::OpId;

use crate::causal_history::CausalHistory;
use crate::disk::{LastReplies, ReceivedWrites};
use crate::stamp::Stamp;
use crate::store::Version;

type WriteSeq = u32;

/// A message, stamped when it is sent.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    /// The sender's stamp, or `None` until the end of the sending step.
    pub stamp: Option<Stamp>,
    /// The true causal history, for the monitor only.
    pub causal_history: CausalHistory,
    pub body: MessageBody,
}

/// A message's payload.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum MessageBody {
    /// Replicates the sender's writes.
    ReplicateWrites(Arc<[Arc<Version>]>),
    /// Acknowledges writes by sequence number.
    AckWrites(Vec<WriteSeq>),
    Request {
        /// Identifies retries of the same operation.
        id: OpId,
        op: Op,
    },
    Reply {
        id: OpId,
        outcome: Outcome,
    },
    /// A recovering replica's request for a peer's state, or the reply. Both carry the sender's state.
    StateTransfer(Arc<RecoveryState>),
}

/// A replica's full state, exchanged during recovery.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RecoveryState {
    /// Whether the receiver should reply with its own state.
    pub wants_reply: bool,
    /// Whether this belongs to the second round of recovery.
    pub is_second_recovery_round: bool,
    pub received_seqs: ReceivedWrites,
    pub last_reply_by_client: LastReplies,
    pub versions: Vec<Arc<Version>>,
}

impl From<MessageBody> for Message {
    fn from(body: MessageBody) -> Self {
        Self { stamp: None, causal_history: CausalHistory::default(), body }
    }
}
