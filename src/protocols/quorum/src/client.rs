//! The client, which remembers the versions it has seen of each key and sends them as the context (Dynamo §4.4).

use model::client::{ClientContext, ClientProtocol, PendingOp, ServerReply};
use model::collections::vector::VersionVector;
use model::op::Op;
use sim::{OpId, ProcessId};

use super::{Message, Note, QuorumProcess, Timer};

impl ClientProtocol for QuorumProcess {
    const NEXT_OP_TIMER: Timer = Timer::ClientNextOp;
    const RETRY_TIMER: Timer = Timer::ClientRetry;
    const GIVE_UP_TIMER: Timer = Timer::ClientGiveUp;

    fn build_request(pending: &PendingOp, carried: &ClientContext<'_>) -> Message {
        let context = carried.causal_context.cloned().unwrap_or_default();
        Message::Request {
            id: pending.id,
            op: pending.op.clone(),
            causal_context: context,
            wall_clock_us: pending.wall_clock_start_us,
        }
    }

    fn causal_context(message: &Message, op: OpId) -> Option<&VersionVector> {
        let Message::Reply { id, causal_context: context, .. } = message else { return None };
        (*id == op && context.iter().next().is_some()).then_some(context)
    }

    fn decode_reply(message: Message) -> Option<(OpId, ServerReply)> {
        match message {
            Message::Reply { id, outcome, .. } => Some((id, ServerReply::Completed(outcome))),
            _ => None,
        }
    }

    fn switch_server_note(id: OpId, server: ProcessId, _after_silence: bool) -> Note {
        Note::ClientSwitchedServer { id, server }
    }

    fn queue_full_note(op: Op) -> Note {
        Note::ClientQueueFull { op }
    }
}
