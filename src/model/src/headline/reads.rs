//! Explains the result of a read, in any plain key-value store.

use sim::{DropReason, Event, EventKind as Kind};

use super::NarrationContext;
use super::causes::KeyCauses;
use crate::op::{Op, OpRecord, Outcome};
use crate::protocol_view::ProtocolView;

/// Returns the server's note on answering and the latest write of the key. If the read missed that write, also returns
/// the fault responsible.
pub(crate) fn key_causes_of_read<'a, P: ProtocolView>(
    ctx: &NarrationContext<'a, P>,
    event: &Event<P>,
) -> Option<KeyCauses<'a, P>> {
    let Kind::Completed { id, outcome: Outcome::Value(found) } = &event.kind else { return None };
    let read = ctx.op(*id).filter(|_| P::DESCRIPTOR.is_plain_store)?;
    let is_earlier_write = |write: &&OpRecord| {
        write.op.is_write() && write.op.key() == read.op.key() && write.invoke_event < read.invoke_event
    };
    let write = ctx.record.history.iter().rfind(is_earlier_write)?;
    let Op::Put { value, .. } = &write.op else { return None };
    let is_newer = |other: &OpRecord| {
        other.invoke_event > write.invoke_event
            && other.invoke_event < event.id
            && other.op.is_write()
            && other.op.key() == read.op.key()
    };
    let is_missed = found.as_ref() != Some(value);
    if is_missed && ctx.record.history.iter().any(is_newer) {
        return None;
    }
    let fault = is_missed.then(|| blocking_fault(ctx, write, event)).flatten();
    Some(vec![fault, ctx.ack_or_invocation(write, event.id), answer_note(ctx, event)])
}

/// The last note of the step that sent the answer.
fn answer_note<'a, P: ProtocolView>(ctx: &NarrationContext<'a, P>, completed: &Event<P>) -> Option<&'a Event<P>> {
    let Kind::Delivered { sent, .. } = ctx.past.trace.get(completed.cause?)?.kind else { return None };
    let step = ctx.past.trace.get(sent)?.cause?;
    ctx.past.events_between(sent, step).find(|event| matches!(event.kind, Kind::Noted(_)))
}

/// Returns the fault that first lost or delayed a message after a write began, or else an earlier clock change.
fn blocking_fault<'a, P: ProtocolView>(
    ctx: &NarrationContext<'a, P>,
    write: &OpRecord,
    read: &Event<P>,
) -> Option<&'a Event<P>> {
    let fault = |event: &'a Event<P>| match event.kind {
        Kind::Dropped { reason: DropReason::Random | DropReason::Injected(_), .. }
        | Kind::Delayed { .. }
        | Kind::Wiped { .. } => Some(event),
        _ => ctx.past.fault_behind_drop(event),
    };
    let since =
        ctx.past.trace.since(write.invoke_event.0 as usize).take_while(|event| event.id < read.id).find_map(fault);
    since.or_else(|| {
        ctx.past.actions_before(write.invoke_event).find(|action| matches!(action.kind, Kind::ClockSet { .. }))
    })
}
