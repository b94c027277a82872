//! Adapts the shared client to this protocol.

use model::client::{ClientContext, ClientProtocol, PendingOp, ServerReply};
use model::op::{Op, OpKind};
use sim::{OpId, ProcessId};

use crate::{MergeProcess, Message, Note, Timer, command};

impl ClientProtocol for MergeProcess {
    const NEXT_OP_TIMER: Timer = Timer::NextOp;
    const RETRY_TIMER: Timer = Timer::ClientRetry;
    const GIVE_UP_TIMER: Timer = Timer::OpTimeout;

    fn build_request(pending: &PendingOp, _context: &ClientContext<'_>) -> Message {
        Message::Request { id: pending.id, op: pending.op.clone() }
    }

    fn override_generated_op(kind: OpKind, _before: Option<OpKind>, _own: &str, nth: u32) -> Option<Op> {
        Some(command::generate_op(kind, nth))
    }

    fn decode_reply(message: Message) -> Option<(OpId, ServerReply)> {
        let Message::Reply { id, outcome } = message else { return None };
        Some((id, ServerReply::Completed(outcome)))
    }

    fn switch_server_note(_id: OpId, server: ProcessId, _after_silence: bool) -> Note {
        Note::SwitchedServer(server)
    }

    fn queue_full_note(_op: Op) -> Note {
        Note::ClientQueueFull
    }
}
