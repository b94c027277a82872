//! Sentences for this protocol's notes, messages, timers and violations; see [`model::words`].

mod headline;

use model::client::QUEUED_REQUESTS_MAX;
use model::words::{Describe, Names, count_with_noun, describe_admin, format_span_rounded};
use sim::{ProcessId, Protocol as _, Span};

use crate::invariants::Violation;
use crate::note::RefusalReason;
use crate::{Message, Note, Regions, Timer};

impl Describe for Regions {
    fn describe_note(names: &Names, who: ProcessId, note: &Note) -> String {
        let me = names.of(who);
        let name = |id: &ProcessId| names.of(*id);
        match note {
            Note::RecoveryStarted => {
                format!("{me}'s disk is empty: it serves nobody before it has caught up with all others")
            }
            Note::BootedOrRecovered { region, is_home: true } => format!("{me} is the home, in the {}", region.name()),
            Note::BootedOrRecovered { region, is_home: false } => format!("{me} serves in the {}", region.name()),
            Note::PeersUnreachable { peers, home } => {
                let others = names.join_with_and(&peers.iter().collect::<Vec<_>>());
                let home = home.map_or_else(String::new, |home| format!("; {} is the home", name(&home)));
                format!("{me} does not hear from {others} any more{home}")
            }
            Note::PeerBecameReachable { peer, is_home } => {
                format!("{me} hears from {}{} again", the_home(*is_home), name(peer))
            }
            Note::ServedLocally { id, op, .. } => format!("{me} serves {}'s {op} by itself", name(&id.client)),
            Note::SequencedByHomeNode { entry_id, id, op, .. } => {
                format!("{me} puts {}'s {op} in order, as number {}", name(&id.client), entry_id.seq)
            }
            Note::EntriesReceived { from, only_op: Some(op), .. } => format!("{me} learns of {op} from {}", name(from)),
            Note::EntriesReceived { from, first_index, last_index: last, only_op: None } => {
                format!("{me} learns of {} from {}", count_with_noun(last + 1 - first_index, "operation"), name(from))
            }
            Note::CommittedByMajority { first_index, last_index: last, copies, node_count } => {
                let verb = if *copies == 1 { "has" } else { "have" };
                format!(
                    "{me} settles number {} of its order: {copies} of {node_count} {verb} it",
                    span(*first_index, *last)
                )
            }
            Note::CommittedEntriesApplied { first_index, last_index } => {
                format!("{me} lets number {} of the order take effect", span(*first_index, *last_index))
            }
            Note::EntriesReplicatedOrCommitted { first_index: first, last_index: last } => {
                let (what, verb) = if first == last { ("entry", "is") } else { ("entries", "are") };
                format!("{me} knows that {what} {} of its log {verb} settled or known everywhere", span(*first, *last))
            }
            Note::OpForwarded { id, op, to, home } if to == home => {
                format!("{me} passes {}'s {op} on to the home {}", name(&id.client), name(to))
            }
            Note::OpForwarded { id, op, to, .. } => {
                format!("{me} passes {}'s {op} on by way of {}, which reaches the home", name(&id.client), name(to))
            }
            Note::OpRefused { id, op, why } => {
                format!("{me} refuses {}'s {op}: {}", name(&id.client), describe_refusal(names, *why))
            }
            Note::PreconditionFailed { id, op, actual_value } => {
                format!("{me} does not do {}'s {op}: it finds {}", name(&id.client), value(actual_value.as_deref()))
            }
            Note::WaitingForSessionToken { id, op } => {
                let client = name(&id.client);
                format!("{me} lets {client}'s {op} wait: it has not heard of all that {client} has seen")
            }
            Note::ReadServed { id, key, value: found } => {
                let (client, found) = (name(&id.client), value(found.as_deref()));
                format!("{me} answers {client}'s read of {key} with what it knows: {found}")
            }
            Note::RetryDeduplicated { id } => format!("{me} answers {} again: this was done before", name(&id.client)),
            Note::WriteConflict { key, kept, lost } => {
                let (kept, lost) = (value(kept.as_deref()), value(lost.as_deref()));
                format!("{me} finds a conflict on {key}: {kept} wins, and {lost} did not know of it")
            }
            Note::StockOversold { quantity } => {
                format!("{me} finds {} sold too many: a conflict on stock", count_with_noun(*quantity, "piece"))
            }
            Note::AdminCommandRefused { admin } => {
                format!("{me} does not {}: nobody asks for that here", describe_admin(names, admin))
            }
            Note::ClientSwitchedServer { server, .. } => format!("{me} has no answer and asks {}", name(server)),
            Note::ClientQueueFull { op } => format!("{me} drops {op}: {QUEUED_REQUESTS_MAX} operations wait already"),
        }
    }

    fn describe_message(names: &Names, message: &Message) -> String {
        let kind = Self::message_kind(message);
        match message {
            Message::Entries { entries, .. } => match &**entries {
                [one] => format!("{kind} of {one}"),
                many => format!("{kind} of {}", count_with_noun(many.len() as u64, "operation")),
            },
            Message::EntriesAck { stored_index } => format!("{kind} up to number {stored_index} of the order"),
            Message::ForwardRequest { id, op, .. } => format!("{kind} of {}'s {op}", names.of(id.client)),
            Message::ForwardResponse { id, .. } => format!("{kind} for {}", names.of(id.client)),
            Message::Request { op, .. } => format!("{kind} {op}"),
            Message::Heartbeat { .. } | Message::Reply { .. } => kind.to_owned(),
        }
    }

    fn describe_timer(names: &Names, who: ProcessId, timer: Timer, after: Span) -> String {
        let (me, after) = (names.of(who), format_span_rounded(after));
        match timer {
            Timer::Heartbeat => format!("{me}'s next beat is due, {after} after the last"),
            Timer::ClientNextOp => format!("{me}'s next request is due"),
            Timer::ClientRetry => format!("{me} has waited {after} for an answer"),
            Timer::ClientGiveUp => format!("{me}'s patience ends after {after}"),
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
                format!("{} has something else as number {index} of the order than the home had", name(node))
            }
            Violation::CommittedWithoutMajority { index, copies, majority } => {
                format!("number {index} of the order is settled, and {copies} have it, not {majority}")
            }
            Violation::LikesLost { node, counted, expected } => {
                format!("{} has heard of {expected} likes and counts {counted}", name(node))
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
                format!("{} reads at {} and does not see what it wrote before", name(client), name(node))
            }
            Violation::RefusedButExecuted { client, node } => {
                format!("{} was told that its operation is refused, and {} has it", name(client), name(node))
            }
        }
    }
}

fn value(value: Option<&str>) -> &str {
    value.unwrap_or("nothing")
}

/// `3` or `3 to 5`.
fn span(first: u64, last: u64) -> String {
    if first == last { first.to_string() } else { format!("{first} to {last}") }
}

fn the_home(home: bool) -> &'static str {
    if home { "the home " } else { "" }
}

fn describe_refusal(names: &Names, why: RefusalReason) -> String {
    match why {
        RefusalReason::HomeUnreachable { home } => format!("it does not reach the home {}", names.of(home)),
        RefusalReason::NoMajority => "a majority is out of reach".to_owned(),
        RefusalReason::UnsupportedOpForKey => "that can't be done to this key".to_owned(),
        RefusalReason::ForwardTimedOut => "it has no answer to what it passed on".to_owned(),
    }
}
