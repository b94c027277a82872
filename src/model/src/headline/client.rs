//! Headlines for the outcomes of client operations.

use sim::{Event, EventId, EventKind, Time};

use super::{CompletedOp, Narrate, Narration, NarrationContext, first_fitting_text, format_span};
use crate::op::{Op, OpRecord, Outcome};
use crate::record::Record;
use crate::words::{describe_setting_change, join_with_and, quote_if_word};

/// The headline while nothing goes wrong.
pub const NO_FAILURES_HEADLINE: &str = "No request has failed so far.";

/// Narrates the end of a client's operation. This is the default for [`Narrate::narrate_completion`].
pub fn narrate_completion<P: Narrate>(
    ctx: &NarrationContext<'_, P>,
    event: &Event<P>,
    completion: &CompletedOp<'_>,
) -> Option<Narration> {
    let (me, op) = (ctx.name(event.process?), &completion.op.op);
    match completion.outcome {
        Outcome::Unknown => {
            let waited = format_span(event.at.since(completion.op.invoked_at));
            let got_reply =
                ctx.past.trace.get(event.cause?).is_some_and(|root| matches!(root.kind, EventKind::Delivered { .. }));
            Narration::client_impact(match got_reply {
                true => format!("{me} can't learn what became of the request, so it gives up."),
                false => format!("{me} has had no answer for {waited}, so it gives up."),
            })
        }
        Outcome::Refused => Narration::client_impact(format!("{me}'s request is refused.")),
        _ if completion.previous_op_failed => {
            let (description, action) =
                latest_heal(ctx, event).filter(|(_, heal)| was_failing_at(ctx.record, completion.op, *heal))?;
            Narration::client_impact(format!("{description}, so {me} gets answers again."))
                .map(|narration| narration.with_explaining_event(Some(action)))
        }
        outcome if ctx.was_user_requested(completion.op) => {
            let Some(write) = missed_write(ctx.record, completion) else {
                return Narration::turning_point(outcome_sentence(me, op, outcome));
            };
            Narration::turning_point(format!("{} was accepted, but {me} reads {}.", write.op, value(outcome)))
        }
        outcome @ Outcome::ConditionFailed(_) => Narration::routine(outcome_sentence(me, op, outcome)),
        _ => Narration::routine(NO_FAILURES_HEADLINE),
    }
}

/// Returns whether the run of failures that `success` ends had begun before an event.
fn was_failing_at(record: &Record, success: &OpRecord, event: EventId) -> bool {
    let earlier = record.invoked_by(success.invoked_at).iter().rev();
    earlier
        .filter(|op| op.id.client == success.id.client && op.invoke_event < success.invoke_event)
        .take_while(|op| matches!(op.completion, Some((_, Outcome::Unknown | Outcome::Refused))))
        .any(|op| op.invoke_event < event)
}

/// Returns a description and the event of the latest action, if that action healed a fault.
pub fn latest_heal<P: Narrate>(ctx: &NarrationContext<'_, P>, event: &Event<P>) -> Option<(String, EventId)> {
    let action = ctx.past.actions_before(event.id).next()?;
    let description = match (&action.kind, action.process) {
        (EventKind::Restarted { .. }, Some(process)) => format!("{} is back", ctx.name(process)),
        (EventKind::Resumed { .. }, Some(process)) => format!("{} runs again", ctx.name(process)),
        (EventKind::Slowed { ms_per_input: 0, .. }, Some(process)) => format!("{} is fast again", ctx.name(process)),
        (EventKind::Shaped { change: None, .. }, _) => "The network works as before".to_owned(),
        (EventKind::Healed { .. }, _) if ctx.is_fully_connected(action) => "The network is whole again".to_owned(),
        (EventKind::Healed { .. }, _) => "A link works again".to_owned(),
        _ => return None,
    };
    Some((description, action.id))
}

/// Returns the latest write of a key that was acknowledged by the time `by`.
pub fn latest_acked_write<'a, P: Narrate>(ctx: &NarrationContext<'a, P>, key: &str, by: Time) -> Option<&'a OpRecord> {
    ctx.record.latest_acked_write(key, by)
}

/// Returns the latest acknowledged write, if a read saw neither it nor a later one.
fn missed_write<'a>(record: &'a Record, read: &CompletedOp<'_>) -> Option<&'a OpRecord> {
    let Outcome::Value(found) = read.outcome else { return None };
    let key = read.op.op.key()?;
    let latest = record.latest_acked_write(key, read.op.invoked_at)?;
    let found: Vec<&str> = found.iter().flat_map(|found| found.split(" | ")).collect();
    // The read may have seen any write that overlaps or follows that one, or that is not a plain put.
    let may_be_source = |write: &OpRecord| {
        let before = write.invoke_event != latest.invoke_event
            && write.completion_event.is_some_and(|completion| completion < latest.invoke_event);
        let wrote = match &write.op {
            Op::Put { value, .. } => found.contains(&value.as_str()),
            op => op.is_write(),
        };
        wrote && !before && write.op.key() == Some(key) && Some(write.invoke_event) < read.op.completion_event
    };
    (!record.history.iter().any(may_be_source)).then_some(latest)
}

fn value(outcome: &Outcome) -> &str {
    match outcome {
        Outcome::Value(Some(value)) => value,
        _ => "nothing",
    }
}

/// Describes the outcome of an operation by the client `me`, as a headline.
pub fn outcome_sentence(me: &str, op: &Op, outcome: &Outcome) -> String {
    let nothing = |value: &Option<String>| value.clone().unwrap_or_else(|| "nothing".to_owned());
    let key = op.key().unwrap_or_default();
    let text = match (outcome, op) {
        (Outcome::Value(Some(number)), Op::Put { .. }) => format!("{me} has created {key}{number}."),
        (Outcome::Value(None), _) => format!("{me} reads {key} and finds nothing."),
        (Outcome::Value(Some(value)), _) => {
            format!("{me} reads {key} and gets {}.", quote_if_word(&value.replace(" | ", " and ")))
        }
        (Outcome::Siblings(values), _) => {
            let values: Vec<String> = values.iter().map(nothing).collect();
            format!("{me} reads {key} and gets {} at once.", join_with_and(&values))
        }
        (Outcome::ConditionFailed(found), Op::Take { count, .. }) => {
            format!("{key} is at {}, so {me} can't take {count}.", found.as_deref().unwrap_or("0"))
        }
        (Outcome::ConditionFailed(_), _) => format!("{key} is not what {me} expected, so nothing changes."),
        (_, Op::Append { value, .. }) => format!("{me} has added {value} to {key}."),
        (_, Op::Cas { value, .. }) => format!("{me} has changed {key} to {value}."),
        (_, Op::Delete { .. }) => format!("{me} has deleted {key}."),
        (_, Op::Take { count, .. }) => format!("{me} has taken {count} from {key}."),
        (_, Op::Put { key, value }) => match describe_setting_change(key, value) {
            Some(describe_setting_change) => {
                format!("{me} was asked to {describe_setting_change}, and that holds from now on.")
            }
            None => format!("{me}'s write of {op} is accepted."),
        },
        _ => format!("{me}'s write of {op} is accepted."),
    };
    first_fitting_text([text, format!("{me} has an answer.")])
}
