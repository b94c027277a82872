//! A script's messages, and the part that each plays in Raft.
//!
//! Their format is the script's own, so that part is inferred from the sender's fields and from what it is answering.

use model::view::Role;
use protocol_scripts::{self as scripts, Value};
use sim::ProcessId;

use crate::fields::{Fields, term_of};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    pub(crate) body: scripts::Message,
    pub(crate) kind: Kind,
    /// The sender's term; 0 for a client.
    pub(crate) term: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Kind {
    RequestVote,
    Vote,
    /// The answer to a candidate that doesn't get the vote, or to a leader of an earlier term.
    Refusal,
    Heartbeat,
    AppendEntries,
    /// The answer to a heartbeat or to entries, whether it accepts them or not.
    AppendResponse,
    Request,
    Reply,
    Other,
}

/// The message that a handler is called for.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Received {
    pub(crate) from: ProcessId,
    pub(crate) kind: Kind,
    pub(crate) term: u64,
}

impl Kind {
    /// In the order of the variants.
    pub(crate) const NAMES: [&str; 9] =
        ["RequestVote", "vote", "refusal", "heartbeat", "AppendEntries", "answer", "request", "reply", "message"];

    pub(crate) const fn name(self) -> &'static str {
        Self::NAMES[self as usize]
    }
}

impl Received {
    /// Whether it asks for a vote that a server with these fields hasn't granted.
    pub(crate) fn is_refused_by(self, voter: &Fields) -> bool {
        self.kind == Kind::RequestVote && (voter.term, voter.vote) != (self.term, Some(self.from))
    }
}

impl Message {
    /// `sender` has the server's fields after the handler.
    pub(crate) fn from_server(
        body: scripts::Message,
        to: ProcessId,
        sender: &Fields,
        received: Option<Received>,
    ) -> Self {
        let kind = match &body {
            scripts::Message::Peer(value) => infer_kind(value, to, sender, received),
            scripts::Message::Request(_) | scripts::Message::Reply(..) => Kind::Reply,
        };
        Self { body, kind, term: sender.term }
    }
}

fn infer_kind(value: &Value, to: ProcessId, sender: &Fields, received: Option<Received>) -> Kind {
    match received.filter(|received| received.from == to) {
        Some(asked @ Received { kind: Kind::RequestVote, .. }) => {
            if asked.is_refused_by(sender) {
                Kind::Refusal
            } else {
                Kind::Vote
            }
        }
        Some(Received { kind: Kind::Heartbeat | Kind::AppendEntries, term, .. }) => {
            if term < sender.term {
                Kind::Refusal
            } else {
                Kind::AppendResponse
            }
        }
        _ => match sender.role {
            Role::Leader if entry_terms(value).next().is_some() => Kind::AppendEntries,
            Role::Leader => Kind::Heartbeat,
            Role::Candidate if received.is_none_or(|received| received.kind != Kind::Request) => Kind::RequestVote,
            _ => Kind::Other,
        },
    }
}

/// Returns the terms of the entries in a message: those in an array, or a single one that holds a request.
pub(crate) fn entry_terms(message: &Value) -> impl Iterator<Item = u64> {
    let parts = message.entries().iter().map(|(_, part)| part).chain(message.items());
    parts.flat_map(|part| part.items().iter().chain(part.get("req").map(|_| part))).filter_map(term_of)
}
