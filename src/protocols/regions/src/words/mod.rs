//! Sentences for this protocol's notes, messages, timers and violations; see [`model::words`].

mod headline;

use model::client::QUEUED_REQUESTS_MAX;
use model::words::{Describe, Names, count_with_noun, describe_admin, format_span_rounded, request_noun};
use sim::{OpId, ProcessId, Protocol as _, Span};

use crate::invariants::Violation;
use crate::note::RefusalReason;
use crate::{Message, Note, Regions, Timer};

impl Describe for Regions {
    fn describe_note(names: &Names, who: ProcessId, note: &Note) -> String {
        let me = names.of(who);
        let name = |id: &ProcessId| names.of(*id);
        let request = |id: &OpId, op| format!("{}'s {}", name(&id.client), request_noun(op));
        match note {
            Note::RecoveryStarted => {
                format!("{me}'s disk is empty: it serves nobody before it has caught up with all others")
            }
            Note::BootedOrRecovered { region, is_home: true } => {
                format!("{me} is the home node, in the {}", region.name())
            }
            Note::BootedOrRecovered { region, is_home: false } => format!("{me} serves in the {}", region.name()),
            Note::PeersUnreachable { peers, home } => {
                let others = names.join_with_and(&peers.iter().collect::<Vec<_>>());
                let home = home.map_or_else(String::new, |home| format!("; {} is the home node", name(&home)));
                format!("{me} does not hear from {others} any more{home}")
            }
            Note::PeerBecameReachable { peer, is_home } => {
                format!("{me} hears from {}{} again", the_home(*is_home), name(peer))
            }
            Note::ServedLocally { id, op, .. } => format!("{me} serves {} locally, without agreement", request(id, op)),
            Note::SequencedByHomeNode { entry_id, id, op, .. } => {
                format!("{me} sequences {} as operation {}", request(id, op), entry_id.seq)
            }
            Note::EntriesReceived { from, only_op: Some(op), .. } => format!("{me} learns of {op} from {}", name(from)),
            Note::EntriesReceived { from, first_index, last_index: last, only_op: None } => {
                format!("{me} learns of {} from {}", count_with_noun(last + 1 - first_index, "operation"), name(from))
            }
            Note::CommittedByMajority { first_index, last_index: last, copies, node_count } => {
                let verb = if *copies == 1 { "has" } else { "have" };
                format!("{me} commits {}: {copies} of {node_count} {verb} it", operations(*first_index, *last))
            }
            Note::CommittedEntriesApplied { first_index, last_index } => {
                format!("{me} applies {}", operations(*first_index, *last_index))
            }
            Note::EntriesReplicatedOrCommitted { first_index: first, last_index: last } => {
                let (what, verb) = if first == last { ("entry", "is") } else { ("entries", "are") };
                format!(
                    "{me} knows that {what} {} of its log {verb} committed or known everywhere",
                    span(*first, *last)
                )
            }
            Note::OpForwarded { id, op, to, home } if to == home => {
                format!("{me} forwards {} to the home node {}", request(id, op), name(to))
            }
            Note::OpForwarded { id, op, to, .. } => {
                format!("{me} forwards {} through {}, which can reach the home node", request(id, op), name(to))
            }
            Note::OpRefused { id, op, why } => {
                format!("{me} refuses {}: {}", request(id, op), describe_refusal(names, *why))
            }
            Note::PreconditionFailed { id, op, actual_value } => {
                format!("{me} declines {}: it finds {}", request(id, op), value(actual_value.as_deref()))
            }
            Note::WaitingForSessionToken { id, op } => {
                format!("{me} makes {} wait: it is behind what {} has already seen", request(id, op), name(&id.client))
            }
            Note::ReadServed { id, key, value: found } => {
                let (client, found) = (name(&id.client), value(found.as_deref()));
                format!("{me} answers {client}'s read of {key} from its own copy: {found}")
            }
            Note::RetryDeduplicated { id } => {
                format!("{me} recognises {}'s retry as a duplicate, and repeats its answer", name(&id.client))
            }
            Note::WriteConflict { key, kept, lost } => {
                let (kept, lost) = (value(kept.as_deref()), lost.as_deref().unwrap_or("deletion"));
                format!("{me} finds a conflict on {key}: {kept} wins over the concurrent {lost}")
            }
            Note::StockOversold { quantity } => {
                format!("{me} finds that the stock is oversold by {}", count_with_noun(*quantity, "item"))
            }
            Note::AdminCommandRefused { admin } => {
                format!("{me} does not {}: this system doesn't support that", describe_admin(names, admin))
            }
            Note::ClientSwitchedServer { server, .. } => format!("{me} gets no answer, and tries {}", name(server)),
            Note::ClientQueueFull { op } => {
                format!("{me} drops {op}: {QUEUED_REQUESTS_MAX} operations are already waiting")
            }
        }
    }

    fn describe_message(names: &Names, message: &Message) -> String {
        let kind = Self::message_kind(message);
        match message {
            Message::Entries { entries, .. } => match &**entries {
                [one] => format!("{kind} of {one}"),
                many => format!("{kind} of {}", count_with_noun(many.len() as u64, "operation")),
            },
            Message::EntriesAck { stored_index } => format!("reply “{kind} up to operation {stored_index}”"),
            Message::ForwardRequest { id, op, .. } => format!("{kind} of {}'s {op}", names.of(id.client)),
            Message::ForwardResponse { id, .. } => format!("{kind} for {}", names.of(id.client)),
            Message::Request { op, .. } => format!("{kind} {op}"),
            Message::Heartbeat { .. } | Message::Reply { .. } => kind.to_owned(),
        }
    }

    fn describe_timer(names: &Names, who: ProcessId, timer: Timer, after: Span) -> String {
        let (me, after) = (names.of(who), format_span_rounded(after));
        match timer {
            Timer::Heartbeat => format!("{me}'s next heartbeat is due, {after} after the last"),
            Timer::ClientNextOp => format!("{me}'s next request is due"),
            Timer::ClientRetry => format!("{me} has waited {after} for an answer"),
            Timer::ClientGiveUp => format!("{me}'s request times out after {after}"),
        }
    }

    fn describe_violation(names: &Names, violation: &Violation) -> String {
        let name = |id: &ProcessId| names.of(*id);
        match violation {
            Violation::NegativeStock { node, oversold } => {
                format!(
                    "{} shows {} below zero, though stock is agreed on",
                    name(node),
                    count_with_noun(*oversold, "piece")
                )
            }
            Violation::TotalOrderDiverged { index, node } => {
                format!("{}'s operation {index} differs from the one that was agreed on", name(node))
            }
            Violation::CommittedWithoutMajority { index, copies, majority } => {
                format!("operation {index} is committed with {copies} of the {majority} copies that it needs")
            }
            Violation::LikesLost { node, counted, expected } => {
                format!("{} has heard of {expected} likes, but counts {counted}", name(node))
            }
            Violation::ReplicasDiverged { first, second, key, first_value, second_value } => {
                let (first_value, second_value) = (value(first_value.as_deref()), value(second_value.as_deref()));
                format!(
                    "{} and {} know the same, and {key} is {first_value} for the one and {second_value} for the other",
                    name(first),
                    name(second)
                )
            }
            Violation::TooFewWriteConflictsCounted { node, key, counted, expected } => {
                let conflicts = count_with_noun(*expected, "conflict");
                format!("{} has heard of {conflicts} on {key} and counts {counted}", name(node))
            }
            Violation::ReadMissedOwnWrite { client, node } => {
                format!("{} reads at {}, but an earlier write of the same client is missing", name(client), name(node))
            }
            Violation::RefusedButExecuted { client, node } => {
                format!("{} was told that the request was refused, but {} has applied it", name(client), name(node))
            }
        }
    }
}

fn value(value: Option<&str>) -> &str {
    value.unwrap_or("nothing")
}

/// `operation 3` or `operations 3 to 5`.
fn operations(first: u64, last: u64) -> String {
    [if first == last { "operation " } else { "operations " }, &span(first, last)].concat()
}

/// `3` or `3 to 5`.
fn span(first: u64, last: u64) -> String {
    if first == last { first.to_string() } else { format!("{first} to {last}") }
}

fn the_home(home: bool) -> &'static str {
    if home { "the home node " } else { "" }
}

fn describe_refusal(names: &Names, why: RefusalReason) -> String {
    match why {
        RefusalReason::HomeUnreachable { home } => format!("it can't reach the home node {}", names.of(home)),
        RefusalReason::NoMajority => "a majority is out of reach".to_owned(),
        RefusalReason::UnsupportedOpForKey => "that can't be done to this key".to_owned(),
        RefusalReason::ForwardTimedOut => "it has no answer to what it passed on".to_owned(),
    }
}
