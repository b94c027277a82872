//! The causes of an event that only its protocol knows.

use sim::{DropReason, Event, EventId, EventKind, ProcessId, Protocol, Time, World};

use super::context::NarrationContext;
use crate::op::Outcome;
use crate::past::PastEvents;
use crate::protocol_view::ProtocolView;
use crate::view::CauseLink;
use crate::words::Sentence;

/// Answers "Why?". All methods are optional, because messages, timers and faults are traced for every protocol.
pub trait ExplainCauses: ProtocolView {
    /// Returns the events that directly caused an event, if the protocol knows more than what triggered its step.
    fn direct_causes(_past: &PastEvents<'_, Self>, _event: &Event<Self>) -> Option<Causes> {
        None
    }

    /// Returns the few events that really explain an event whose trigger is beside the point: the stale read behind a
    /// wrong sum, the crash that lost a vote. They replace its [direct causes](Self::direct_causes), together with the
    /// fault that the first of them goes back to.
    fn key_causes<'a>(_scene: &NarrationContext<'a, Self>, _event: &Event<Self>) -> Option<KeyCauses<'a, Self>> {
        None
    }

    /// Returns measurements that explain an event better than any earlier event does, such as load against capacity.
    /// They are sentences without a full stop, cause first, and replace the short answer. `world` may be past the event.
    fn measured_causes(
        _scene: &NarrationContext<'_, Self>,
        _world: &World<Self>,
        _event: &Event<Self>,
    ) -> Option<Vec<Sentence>> {
        None
    }
}

/// The most key causes of an event, the fault behind them included.
pub const KEY_CAUSES_MAX: usize = 4;

/// The result of [`ExplainCauses::key_causes`]. A cause that was searched for but not found is `None`.
pub type KeyCauses<'a, P> = Vec<Option<&'a Event<P>>>;

/// The direct causes of an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Causes {
    /// The causes, newest first, each with its link to the previous event in the chain.
    pub events: Vec<(CauseLink, EventId)>,
    /// Whether the chain continues from the last of them.
    pub has_deeper_causes: bool,
}

impl Causes {
    /// Returns a single cause, from which the chain continues.
    pub fn intermediate_cause(because: CauseLink, event: EventId) -> Self {
        Self { events: vec![(because, event)], has_deeper_causes: true }
    }

    /// Returns a root cause, which ends the chain.
    pub fn root_cause(because: CauseLink, event: EventId) -> Self {
        Self { events: vec![(because, event)], has_deeper_causes: false }
    }

    pub const fn none() -> Self {
        Self { events: Vec::new(), has_deeper_causes: false }
    }

    /// Blames a timeout on the first message to or from its process that was lost or queued since the timer was set.
    pub fn blame_timeout_on_message<P: Protocol>(past: &PastEvents<'_, P>, timeout: &Event<P>, since: Time) -> Self {
        timeout.process.and_then(|who| Self::first_undelivered(past, timeout, who, since)).unwrap_or_else(Self::none)
    }

    /// Blames the first message to or from `who` since `since` that was lost or is waiting at a paused machine.
    pub fn first_undelivered<P: Protocol>(
        past: &PastEvents<'_, P>,
        event: &Event<P>,
        who: ProcessId,
        since: Time,
    ) -> Option<Self> {
        let is_undelivered = |event: &&Event<P>| match event.kind {
            EventKind::Dropped { from, to, .. } => from == who || to == who,
            EventKind::Queued { from, .. } => from == who,
            _ => false,
        };
        let first = past.events_since(since, event).find(is_undelivered)?;
        Some(Self::intermediate_cause(CauseLink::NothingHeardSince(since), first.id))
    }
}

/// Returns the faults that made a client give up: those that kept messages from it, or from a server that it reached.
/// A fault that ended in the first half of the wait is left out, because the client had time to recover from it.
pub(crate) fn key_causes_of_timeout<'a, P: ProtocolView>(
    ctx: &NarrationContext<'a, P>,
    event: &Event<P>,
) -> Option<KeyCauses<'a, P>> {
    let EventKind::Completed { id, outcome: Outcome::Unknown } = event.kind else { return None };
    let (past, began) = (&ctx.past, ctx.op(id)?.invoked_at);
    let (mut involved, mut faults, mut stray_loss) = (vec![id.client], Vec::<&Event<P>>::new(), None);
    for step in past.events_since(began, event) {
        let is_late = step.at.since(began) >= event.at.since(step.at);
        let fault = match (&step.kind, step.process) {
            (&EventKind::Delivered { from, .. }, Some(to)) if from == id.client && !involved.contains(&to) => {
                involved.push(to);
                None
            }
            (&EventKind::Dropped { from, to, reason, .. }, _) if involved.contains(&from) || involved.contains(&to) => {
                let fault = past.fault_behind_drop(step);
                match (fault.map(|fault| &fault.kind), reason) {
                    (Some(EventKind::Crashed { .. }), _) | (_, DropReason::ReceiverDown) => {
                        past.active_crash_or_pause(to, if is_late { step.id } else { event.id })
                    }
                    (Some(_), _) => fault.filter(|_| is_late || ctx.is_cut(event.id, from, to)),
                    (_, DropReason::Random | DropReason::Injected(_)) if from == id.client || to == id.client => {
                        stray_loss = Some(step);
                        None
                    }
                    _ => None,
                }
            }
            (EventKind::Queued { from, .. }, Some(to)) if involved.contains(from) => {
                past.active_pause(to, if is_late { step.id } else { event.id })
            }
            _ => None,
        };
        faults.extend(fault.filter(|fault| faults.iter().all(|known| known.id != fault.id)));
    }
    // A single lost message counts only if it was the last that happened to the client's request.
    let is_retry = |step: &Event<P>| step.process == Some(id.client) && matches!(step.kind, EventKind::Sent { .. });
    let stray_loss = stray_loss.filter(|lost| !past.events_between(event.id, lost.id).any(is_retry));
    (!faults.is_empty()).then(|| stray_loss.into_iter().chain(faults).take(KEY_CAUSES_MAX).map(Some).collect())
}
