//! Adapts the shared client to Raft's requests and replies (§8).

use model::client::{ClientContext, ClientProtocol, PendingOp, ServerReply};
use model::op::Op;
use sim::{OpId, ProcessId};

use crate::{Message, Note, RaftProcess, Timer};

/// Redirects name the leader but carry no term.
impl ClientProtocol for RaftProcess {
    const NEXT_OP_TIMER: Timer = Timer::NextClientOp;
    const RETRY_TIMER: Timer = Timer::ClientRetry;
    const GIVE_UP_TIMER: Timer = Timer::ClientOpTimeout;

    fn build_request(pending: &PendingOp, _context: &ClientContext<'_>) -> Message {
        Message::ClientRequest { id: pending.id, op: pending.op.clone().into() }
    }

    fn decode_reply(message: Message) -> Option<(OpId, ServerReply)> {
        match message {
            Message::ClientReply { id, outcome } => Some((id, ServerReply::Completed(outcome))),
            Message::NotLeader { id, leader } => Some((id, ServerReply::Redirect(leader))),
            _ => None,
        }
    }

    fn switch_server_note(id: OpId, server: ProcessId, after_silence: bool) -> Note {
        Note::ClientSwitchesServer { id, server, after_timeout: after_silence }
    }

    fn queue_full_note(op: Op) -> Note {
        Note::ClientQueueFull { op }
    }
}
