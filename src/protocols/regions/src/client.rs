//! The client, whose generated operations match the data type of each key.

use model::client::{ClientContext, ClientProtocol, PendingOp, ServerReply};
use model::op::{Op, OpKind, Outcome};
use sim::{OpId, ProcessId};

use crate::key::{LIKES, PROFILE, STOCK};
use crate::{Message, Note, RegionsProcess, Timer};

/// Generates a client's `nth` operation: a purchase, a like, an edit, or a read of the previous operation's key.
/// Written values begin with `own`, so no two clients write the same value.
fn generate_op(kind: OpKind, previous: Option<OpKind>, own: &str, nth: u32) -> Op {
    let key = key_of(kind).to_owned();
    match kind {
        OpKind::Take => Op::Take { key, count: 1 },
        OpKind::Append => Op::Append { key, value: "1".to_owned() },
        OpKind::Put | OpKind::Cas => Op::Put { key, value: [own, &nth.to_string()].concat() },
        OpKind::Delete => Op::Delete { key },
        OpKind::Get => Op::Get { key: previous.map_or(STOCK, key_of).to_owned() },
    }
}

/// Returns the key that a kind of operation targets.
fn key_of(kind: OpKind) -> &'static str {
    match kind {
        OpKind::Take | OpKind::Get => STOCK,
        OpKind::Append => LIKES,
        OpKind::Put | OpKind::Cas | OpKind::Delete => PROFILE,
    }
}

impl ClientProtocol for RegionsProcess {
    const NEXT_OP_TIMER: Timer = Timer::ClientNextOp;
    const RETRY_TIMER: Timer = Timer::ClientRetry;
    const GIVE_UP_TIMER: Timer = Timer::ClientGiveUp;

    fn build_request(pending: &PendingOp, carried: &ClientContext<'_>) -> Message {
        Message::Request { id: pending.id, op: pending.op.clone(), session_token: carried.session_token.to_vec() }
    }

    fn session_token(message: &Message) -> &[u64] {
        if let Message::Reply { session_token: token, .. } = message { token } else { &[] }
    }

    fn decode_reply(message: Message) -> Option<(OpId, ServerReply)> {
        match message {
            Message::Reply { id, outcome: Outcome::Refused, .. } => Some((id, ServerReply::Refused)),
            Message::Reply { id, outcome, .. } => Some((id, ServerReply::Completed(outcome))),
            _ => None,
        }
    }

    fn override_generated_op(kind: OpKind, previous: Option<OpKind>, own: &str, nth: u32) -> Option<Op> {
        Some(generate_op(kind, previous, own, nth))
    }

    fn switch_server_note(id: OpId, server: ProcessId, _after_silence: bool) -> Note {
        Note::ClientSwitchedServer { id, server }
    }

    fn queue_full_note(op: Op) -> Note {
        Note::ClientQueueFull { op }
    }
}
