//! Describes notes, messages, timers and violations for [`model::words`].

mod headline;

use model::client::QUEUED_REQUESTS_MAX;
use model::op::Op;
use model::words::{Describe, Names, count_with_noun, format_span_rounded, pluralize};
use sim::{ProcessId, Protocol as _, Span};

use crate::command::Command;
use crate::state::{GCounterId, LIST, PLACES, VISITORS};
use crate::{Invariant, Merge, Message, Note, Timer, Update, Violation};

impl Describe for Merge {
    fn describe_note(names: &Names, who: ProcessId, note: &Note) -> String {
        let does = match note {
            Note::UpdateApplied(update) => describe_update(names, update),
            Note::InsufficientCapacity { requested, available } => {
                format!("is asked for {}, but has {available}", count_with_noun((*requested).into(), "place"))
            }
            Note::StateMerged { from, first_changed_key: None } => {
                format!("merges {}'s copy, and no value changes", names.of(*from))
            }
            Note::StateMerged { from, first_changed_key: Some((key, now)) } => {
                let (from, now) = (names.of(*from), now.as_deref().unwrap_or("empty"));
                match key.as_str() {
                    VISITORS | PLACES => format!("hears from {from}: its count is now {now}"),
                    LIST => format!("merges {from}'s copy: the list is now {now}"),
                    _ => format!("merges {from}'s copy: {key} is now {now}"),
                }
            }
            Note::SwitchedServer(server) => format!("gets no answer, and tries {}", names.of(*server)),
            Note::ClientQueueFull => format!("drops an operation: {QUEUED_REQUESTS_MAX} are already waiting"),
        };
        [names.of(who), " ", &does].concat()
    }

    fn describe_custom_op(op: &Op) -> Option<String> {
        Some(match Command::decode(op)? {
            Command::CountVisitors(amount) => format!("count {}", count_with_noun(amount, "visitor")),
            Command::AddStock(amount) => format!("add {amount} to the stock"),
            Command::TakeStock(amount) => format!("take {amount} from the stock"),
            Command::Admit(amount) => format!("let {} in", pluralize(amount.into(), "person", "people")),
            Command::TransferPlaces { to, places } if !to.is_empty() => {
                format!("hand {} to {to}", count_with_noun(places, "place"))
            }
            Command::AddItem(item) => format!("add {item} to the list"),
            Command::RemoveItem(item) if !item.is_empty() => format!("remove {item} from the list"),
            _ => return None,
        })
    }

    fn describe_message(_names: &Names, message: &Message) -> String {
        match message {
            Message::FullState { visitor_increment: Some(more), .. } => format!("the news of {more} more"),
            Message::Request { op, .. } => Self::describe_custom_op(op)
                .map_or_else(|| format!("request {op}"), |task| format!("a request to {task}")),
            _ => Self::message_kind(message).to_owned(),
        }
    }

    fn describe_timer(names: &Names, who: ProcessId, timer: Timer, after: Span) -> String {
        let (me, after) = (names.of(who), format_span_rounded(after));
        match timer {
            Timer::ResendState => format!("{me} has waited {after} for confirmation, and sends again"),
            Timer::AntiEntropy => format!("{me}'s round of anti-entropy is due"),
            Timer::NextOp => format!("{me}'s next write is due"),
            Timer::ClientRetry => format!("{me} has waited {after} for an answer"),
            Timer::OpTimeout => format!("{me}'s request times out after {after}"),
        }
    }

    fn describe_violation(names: &Names, violation: &Violation) -> String {
        let (at, Violation { item_or_key, actual_count, expected_count, .. }) =
            (names.of(violation.replica), violation);
        match violation.invariant {
            Invariant::NoLostItems => format!("{at}'s list lacks {item_or_key}, which nobody has removed"),
            Invariant::NoResurrectedItems => format!("{at}'s list has {item_or_key}, although it knows of the removal"),
            Invariant::CounterMatchesUpdates => {
                format!("{at} counts {actual_count}, but the updates that have reached it come to {expected_count}")
            }
            Invariant::WithinEscrowShare => {
                format!(
                    "{at} has let in {actual_count}, but it had only {}",
                    count_with_noun(expected_count.max(&0).unsigned_abs(), "place")
                )
            }
            Invariant::Durability => {
                format!(
                    "{at} has lost {} that it had confirmed",
                    count_with_noun(expected_count.abs_diff(*actual_count), "update")
                )
            }
            Invariant::WithinCapacity if *actual_count == 1 => "1 person is inside, but there is no room".to_owned(),
            Invariant::WithinCapacity => {
                format!("{actual_count} people are inside, but there is room for {expected_count}")
            }
            Invariant::Convergence => {
                let other = names.of(ProcessId(u8::try_from(*expected_count).unwrap_or(u8::MAX)));
                format!("{at} and {other} know of the same updates, but disagree on the value of “{item_or_key}”")
            }
        }
    }
}

fn describe_update(names: &Names, update: &Update) -> String {
    match update {
        Update::IncrementCounter(GCounterId::Visitors, more) => {
            format!("counts {}", count_with_noun((*more).into(), "visitor"))
        }
        Update::IncrementCounter(GCounterId::StockAdded, more) => format!("adds {more} to the stock"),
        Update::IncrementCounter(GCounterId::StockTaken, more) => format!("takes {more} from the stock"),
        Update::IncrementCounter(GCounterId::PeopleAdmitted, more) => {
            format!("lets {} in", pluralize((*more).into(), "person", "people"))
        }
        Update::IncrementCounter(GCounterId::EscrowTransferredTo(to), more) => {
            format!("hands {} to {}", count_with_noun((*more).into(), "place"), names.of(*to))
        }
        Update::AddListItem(item) => format!("adds {item} to its list"),
        Update::RemoveListItem(item) => format!("removes {item} from its list"),
        Update::SetRegister(key, Some(value)) => format!("sets {key} to {value}"),
        Update::SetRegister(key, None) => format!("deletes {key}"),
    }
}

/// Labels a state with its sender's visitors, if there are any: `2 more`, `total 5`.
pub(super) fn visitors_label(visitors: i64, more: Option<i64>) -> String {
    match more {
        _ if visitors == 0 => String::new(),
        Some(more) => format!("{more} more"),
        None => format!("total {visitors}"),
    }
}
