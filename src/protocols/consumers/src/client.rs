//! Adapts the shared client to this protocol, where it is a producer.

use model::client::{ClientContext, ClientProtocol, PendingOp, ServerReply};
use model::op::{Op, OpKind};
use sim::{OpId, ProcessId};

use crate::{ConsumersProcess, Message, Note, Timer, command};

impl ClientProtocol for ConsumersProcess {
    const NEXT_OP_TIMER: Timer = Timer::NextOp;
    const RETRY_TIMER: Timer = Timer::ClientRetry;
    const GIVE_UP_TIMER: Timer = Timer::OpTimeout;

    fn build_request(pending: &PendingOp, _context: &ClientContext<'_>) -> Message {
        Message::Produce { id: pending.id, op: pending.op.clone() }
    }

    fn override_generated_op(_kind: OpKind, _previous: Option<OpKind>, _key: &str, nth: u32) -> Option<Op> {
        Some(command::generate_order(nth))
    }

    fn decode_reply(message: Message) -> Option<(OpId, ServerReply)> {
        let Message::Produced { id, outcome } = message else { return None };
        Some((id, ServerReply::Completed(outcome)))
    }

    fn switch_server_note(_id: OpId, _server: ProcessId, _after_silence: bool) -> Note {
        Note::ProducerRetries
    }

    fn queue_full_note(_op: Op) -> Note {
        Note::ProducerQueueFull
    }
}
