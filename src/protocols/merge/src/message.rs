//! Messages between replicas and clients.

use std::sync::Arc;

use model::op::{Op, Outcome};
use sim::OpId;

use crate::state::CrdtState;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// The sender's full state and own visitor count. Only `non_idempotent_increments` uses `visitor_increment`.
    FullState { state: Arc<CrdtState>, own_visitor_count: i64, visitor_increment: Option<i64> },
    /// Acknowledges a merged state, with the numbers of its sender's own updates and visitors in that state.
    StateAck { acked_updates: i64, acked_visitors: i64 },
    /// A client's operation. Retries have the same `id`.
    Request { id: OpId, op: Op },
    /// A replica's answer to a request.
    Reply { id: OpId, outcome: Outcome },
    /// A push-pull exchange of full states, including updates from other replicas.
    AntiEntropy { state: Arc<CrdtState>, is_reply: bool },
}
