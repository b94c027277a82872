//! Describes notes, timers and violations for [`model::words`].

mod headline;

use model::client::QUEUED_REQUESTS_MAX;
use model::headline::format_span;
use model::op::Op;
use model::words::{Describe, Names, count_with_noun, join_with_and};
use sim::{ProcessId, Span};

use crate::command::Command;
use crate::note::RebalanceReason;
use crate::{Consumers, Note, Timer, Violation};

impl Describe for Consumers {
    fn describe_note(names: &Names, who: ProcessId, note: &Note) -> String {
        let does = match note {
            Note::Appended { partition, offset, record } => format!(
                "appends order {}, from customer {}, to P{partition} at offset {offset}",
                record.order, record.customer
            ),
            Note::TopicGrown { partitions } => format!("grows the topic to {partitions} partitions"),
            Note::RebalanceBegins(reason) => format!("rebalances the group: {}", describe_reason(names, *reason)),
            Note::RebalanceEnds { generation, member_count, .. } => {
                format!("starts generation {generation} with {}", count_with_noun((*member_count).into(), "consumer"))
            }
            Note::OffsetsCommitted { by, offsets } => {
                format!("commits {} for {}", describe_positions(offsets), names.of(*by))
            }
            Note::CommitRejected { by, generation } => {
                format!("rejects a commit: {} is no longer a member in generation {generation}", names.of(*by))
            }
            Note::Assigned(offsets) if offsets.is_empty() => "gets no partition".to_owned(),
            Note::Assigned(offsets) => format!("starts reading {}", describe_positions(offsets)),
            Note::Polled { partition, first, count } => {
                format!(
                    "polls {} from P{partition}, starting at offset {first}",
                    count_with_noun((*count).into(), "record")
                )
            }
            Note::MissedPollDeadline { unprocessed } => format!(
                "misses its poll deadline with {} to go, and leaves the group",
                count_with_noun((*unprocessed).into(), "record")
            ),
            Note::Shipped { by, record, is_repeat, .. } => {
                format!("ships order {}{} for {}", record.order, if *is_repeat { " again" } else { "" }, names.of(*by))
            }
            Note::SkippedRepeat { by, record } => {
                format!("skips order {} from {}: it has been shipped", record.order, names.of(*by))
            }
            Note::SkippedBelowOffset { record } => {
                format!("skips order {}: its offset is below the stored one", record.order)
            }
            Note::MemberDropped(id) => format!("drops {} from the group: it didn't rejoin in time", names.of(*id)),
            Note::ProducerRetries => "has no answer, and sends its request again".to_owned(),
            Note::ProducerQueueFull => format!("drops an order: {QUEUED_REQUESTS_MAX} are already waiting"),
        };
        [names.of(who), " ", &does].concat()
    }

    fn describe_custom_op(op: &Op) -> Option<String> {
        Some(match Command::decode(op)? {
            Command::Order { customer } => format!("place an order for customer {customer}"),
            Command::GrowTopic { partitions } => {
                format!("grow the topic to {}", count_with_noun(partitions.into(), "partition"))
            }
        })
    }

    fn describe_timer(names: &Names, who: ProcessId, timer: Timer, after: Span) -> String {
        let (me, after) = (names.of(who), format_span(after));
        match timer {
            Timer::Work => format!("{me} has worked on a record for {after}"),
            Timer::Poll => format!("{me}'s next poll is due"),
            Timer::PollDeadline => format!("{me} hasn't polled for {after}"),
            Timer::Heartbeat => format!("{me}'s heartbeat is due"),
            Timer::Resend | Timer::ClientRetry => format!("{me} has waited {after} for an answer"),
            Timer::Session => format!("{me} checks its members' sessions"),
            Timer::Rebalance => format!("{me} has waited {after} for consumers to join"),
            Timer::NextOp => format!("{me}'s next order is due"),
            Timer::OpTimeout => format!("{me} gives up after {after}"),
        }
    }

    fn describe_violation(names: &Names, violation: &Violation) -> String {
        match *violation {
            Violation::TwoOwners { partition, generation, owners } => {
                format!("{} both own P{partition} in generation {generation}", names.join_with_and(&owners))
            }
            Violation::OffsetWentBack { partition, from, to } => {
                format!("The committed offset of P{partition} goes back from {from} to {to}")
            }
            Violation::Skipped { partition, offset } => {
                format!("P{partition} is committed past offset {offset}, which nobody has processed or will")
            }
            Violation::Overtaken { record, by_order } => {
                format!("Customer {} gets order {} after the later order {by_order}", record.customer, record.order)
            }
            Violation::ShippedTwice { record } => format!("Order {} is shipped twice", record.order),
        }
    }
}

/// Describes partitions with their offsets: `P0 at 10 and P2 at 4`.
pub(crate) fn describe_offsets(offsets: &[(u8, u32)]) -> String {
    join_with_and(&offsets.iter().map(|(partition, offset)| format!("P{partition} at {offset}")).collect::<Vec<_>>())
}

/// Like [`describe_offsets`], for a sentence: `P0 at offset 10`.
fn describe_positions(offsets: &[(u8, u32)]) -> String {
    describe_offsets(offsets).replace(" at ", " at offset ")
}

fn describe_reason(names: &Names, reason: RebalanceReason) -> String {
    match reason {
        RebalanceReason::Joined(id) => format!("{} has joined", names.of(id)),
        RebalanceReason::Left(id) => format!("{} has left", names.of(id)),
        RebalanceReason::SessionExpired(id) => format!("{}'s heartbeats have stopped", names.of(id)),
        RebalanceReason::Restarted(id) => format!("{} has joined as a new member", names.of(id)),
        RebalanceReason::OldSessionExpired(id) => format!("{}'s old session has expired", names.of(id)),
        RebalanceReason::TopicGrew => "there are new partitions".to_owned(),
    }
}
