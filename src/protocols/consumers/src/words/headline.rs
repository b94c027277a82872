//! Headlines for [`model::headline`].

use model::headline::{CompletedOp, Headline, Narrate, Narration, NarrationContext, narrate_completion};
use model::op::Outcome;
use model::words::{Describe as _, count_with_noun};
use sim::{Event, EventKind, ProcessId, Time, World};

use super::describe_reason;
use crate::note::RebalanceReason;
use crate::progress::{broker_disk, committed_offsets, lost_orders, reassignment};
use crate::{Consumers, Note, Violation};

type Context<'a> = NarrationContext<'a, Consumers>;

impl Narrate for Consumers {
    fn narrate_note(context: &Context<'_>, event: &Event<Self>, note: &Note) -> Option<Narration> {
        let me = context.name(event.process?);
        match *note {
            Note::RebalanceBegins(RebalanceReason::SessionExpired(id))
                if context.past.active_crash_or_pause(id, event.id).is_none() =>
            {
                Narration::turning_point(format!(
                    "{me} has missed {}'s heartbeats, so the group rebalances.",
                    context.name(id)
                ))
            }
            Note::RebalanceBegins(RebalanceReason::Restarted(id)) => Narration::turning_point(format!(
                "{} is a new member now, so the group waits for its old session to expire.",
                context.name(id)
            )),
            Note::MemberDropped(id) => Narration::turning_point(format!(
                "{} hasn't rejoined in time, so the rebalance ends without it.",
                context.name(id)
            )),
            Note::RebalanceBegins(
                reason @ (RebalanceReason::SessionExpired(_) | RebalanceReason::OldSessionExpired(_)),
            ) => Narration::turning_point(format!(
                "{}, so the group rebalances.",
                describe_reason(context.names, reason)
            )),
            Note::RebalanceEnds { member_count, idle_count, .. } if member_count > 0 => {
                let members = count_with_noun(member_count.into(), "consumer");
                Narration::turning_point(match idle_count {
                    0 => format!("The partitions go to {members}, at their committed offsets."),
                    _ => format!("There are too few partitions for {members}, so some get nothing to do."),
                })
            }
            Note::MissedPollDeadline { .. } => {
                Narration::turning_point(format!("{me}'s batch outlasts the poll deadline, so it leaves the group."))
            }
            Note::CommitRejected { by, .. } => Narration::turning_point(format!(
                "{} has lost its partitions, so its commit is rejected.",
                context.name(by)
            )),
            Note::Shipped { by, partition, offset, record, is_repeat: true } => {
                Narration::client_impact(explain_repeat(context, event, by, (partition, offset), record.order))
            }
            Note::SkippedRepeat { record, .. } => {
                Narration::client_impact(format!("Order {} comes again, but {me} recognises it.", record.order))
            }
            Note::TopicGrown { partitions } => {
                Narration::turning_point(format!("The topic grows to {partitions} partitions, so many keys move."))
            }
            Note::Appended { partition, record, .. } => {
                Narration::routine(format!("Customer {}'s order goes to P{partition}.", record.customer))
            }
            _ => None,
        }
    }

    fn narrate_violation(context: &Context<'_>, _at: Time, violation: &Violation) -> String {
        Self::describe_violation(context.names, violation) + "."
    }

    /// The broker's note has already told of a success.
    fn narrate_completion(context: &Context<'_>, event: &Event<Self>, end: &CompletedOp<'_>) -> Option<Narration> {
        if *end.outcome == Outcome::Written { None } else { narrate_completion(context, event, end) }
    }

    fn summarize(context: &Context<'_>, world: &World<Self>, headline: &Headline, is_stale: bool) -> Option<String> {
        let system = context.protocol;
        if !is_stale || headline.violated_invariant.is_some() || world.process(system.layout.broker()).is_none() {
            return None;
        }
        let topic = broker_disk(system, world);
        let (all, lag) = (topic.record_count(), topic.lag(committed_offsets(system, world)));
        Some(match (lost_orders(system, world).len(), lag) {
            (0, 0) if all == 0 => "The topic is empty, so the group's lag is 0.".to_owned(),
            (0, 0) => "The group has committed every record, so its lag is 0.".to_owned(),
            (0, _) => format!(
                "The group has committed {} of {}, so its lag is {lag}.",
                all - lag,
                count_with_noun(all.into(), "record")
            ),
            (1, _) => format!("The group's lag is {lag}, but one order is lost."),
            (lost, _) => format!("The group's lag is {lag}, but {lost} orders are lost."),
        })
    }
}

/// Says why a consumer has had an order shipped again.
fn explain_repeat(
    context: &Context<'_>,
    event: &Event<Consumers>,
    by: ProcessId,
    (partition, offset): (u8, u32),
    order: u32,
) -> String {
    let name = context.name(by);
    if reassignment(&context.past, event.id, partition, by).is_some() {
        return format!("P{partition} has a new owner, but {name}'s stale batch ships order {order} again.");
    }
    let mut was_shipped_since_append = false;
    for earlier in context.past.events_before(event.id) {
        let EventKind::Noted(note) = &earlier.kind else { continue };
        match note {
            Note::OffsetsCommitted { offsets, .. } if offsets.iter().any(|it| it.0 == partition && it.1 > offset) => {
                return format!("{name} has order {order} shipped again, although it had been committed.");
            }
            Note::Shipped { record, .. } if record.order == order => was_shipped_since_append = true,
            Note::Appended { record, .. } if record.order == order => {
                if was_shipped_since_append {
                    break;
                }
                return format!("Order {order} was appended twice, so {name} has it shipped again.");
            }
            _ => {}
        }
    }
    format!("Order {order} wasn't committed, so {name} has it shipped again.")
}
