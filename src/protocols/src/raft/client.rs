//! What the shared client sends to Raft and understands of its replies (§8).

use sim::{OpId, ProcessId};

use crate::client::{Carried, ClientProtocol, Pending, ServerReply};
use crate::op::Op;
use crate::raft::{Member, Message, Note, Timer};

/// Clients are told who leads, and no term.
impl ClientProtocol for Member {
    const WRITE: Timer = Timer::Write;
    const RETRY: Timer = Timer::Retry;
    const GIVE_UP: Timer = Timer::GiveUp;

    fn request(pending: &Pending, _carried: &Carried<'_>) -> Message {
        Message::Request { id: pending.id, op: pending.op.clone().into() }
    }

    fn reply(message: Message) -> Option<(OpId, ServerReply)> {
        match message {
            Message::Reply { id, outcome } => Some((id, ServerReply::Done(outcome))),
            Message::NotLeader { id, leader } => Some((id, ServerReply::Redirect(leader))),
            _ => None,
        }
    }

    fn asks_elsewhere(id: OpId, server: ProcessId, after_silence: bool) -> Note {
        Note::AsksElsewhere { id, server, after_silence }
    }

    fn too_busy(op: Op) -> Note {
        Note::TooBusy { op }
    }
}
