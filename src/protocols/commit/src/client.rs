//! Adapts the shared client to this protocol.

use model::client::{ClientContext, ClientProtocol, PendingOp, ServerReply};
use model::op::{Op, OpKind};
use sim::{OpId, ProcessId};

use crate::{CommitProcess, Message, Note, Timer, command};

impl ClientProtocol for CommitProcess {
    const NEXT_OP_TIMER: Timer = Timer::NextOp;
    const RETRY_TIMER: Timer = Timer::ClientRetry;
    const GIVE_UP_TIMER: Timer = Timer::OpTimeout;

    fn build_request(pending: &PendingOp, _context: &ClientContext<'_>) -> Message {
        Message::Request { id: pending.id, op: pending.op.clone() }
    }

    fn override_generated_op(kind: OpKind, _previous: Option<OpKind>, _key: &str, nth: u32) -> Option<Op> {
        Some(command::generate_op(kind, nth))
    }

    fn decode_reply(message: Message) -> Option<(OpId, ServerReply)> {
        match message {
            Message::Reply { id, outcome } => Some((id, ServerReply::Completed(outcome))),
            Message::Redirect { id, to } => Some((id, ServerReply::Redirect(to))),
            _ => None,
        }
    }

    fn switch_server_note(_id: OpId, server: ProcessId, after_silence: bool) -> Note {
        Note::ClientAsks { server, after_silence }
    }

    fn queue_full_note(_op: Op) -> Note {
        Note::ClientQueueFull
    }
}
