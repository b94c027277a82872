//! Answers "Why?" with the chain of causes that ends in an event.

use sim::{DropReason, Event, EventId, EventKind as Kind, Initiator};

use super::Simulation;
use crate::headline::{Causes, Narrate, key_causes_of_read, key_causes_of_timeout, short};
use crate::protocol_view::kind;
use crate::view::{CauseLink, CauseStep, EventKind, EventView};
use crate::words::describe_briefly;

/// The maximum length of a chain of causes.
pub const CAUSE_CHAIN_MAX: usize = 32;

/// Events, newest first, each with its link to the next.
type Chain<'a, P> = Vec<(&'a Event<P>, Option<CauseLink>)>;

impl<P: Narrate> Simulation<P> {
    /// The chain of causes that ends in this event, newest first.
    pub(super) fn chain(&self, id: EventId) -> Vec<CauseStep> {
        self.linked_causes(id)
            .into_iter()
            .map(|(event, because)| CauseStep { event: self.event_view(event), link_to_cause: because })
            .collect()
    }

    /// Returns the events of [`Self::chain`].
    pub(super) fn causes_of(&self, id: EventId) -> Vec<&Event<P>> {
        self.linked_causes(id).into_iter().map(|(event, _)| event).collect()
    }

    fn linked_causes(&self, id: EventId) -> Chain<'_, P> {
        let key_causes = self.timeline.trace().get(id).and_then(|event| self.key_causes(event));
        key_causes.unwrap_or_else(|| self.step_by_step(id))
    }

    /// Describes an event in its brief wording, if it has one.
    pub(super) fn brief_event_view(&self, event: &Event<P>) -> EventView {
        let view = self.event_view(event);
        EventView { text: describe_briefly(&self.names, event).unwrap_or(view.text), ..view }
    }

    /// Returns the few steps of [`Self::chain`] that explain the most.
    pub(super) fn short_chain(&self, id: EventId) -> Vec<CauseStep> {
        let mut steps = short(self.chain(id));
        for step in &mut steps {
            let event = self.timeline.trace().get(step.event.id);
            if let Some(text) = event.and_then(|event| describe_briefly(&self.names, event)) {
                step.event.text = text;
            }
        }
        steps
    }

    /// Returns an event's [measured causes](crate::headline::ExplainCauses::measured_causes), if any, effect first.
    pub(super) fn measured_chain(&self, id: EventId) -> Option<Vec<CauseStep>> {
        let event = self.timeline.trace().get(id)?;
        let causes = P::measured_causes(&self.narration_context(), self.timeline.world(), event)?;
        let step = |text| CauseStep {
            event: EventView { text, kind: EventKind::OtherProtocolStep, ..self.event_view(event) },
            link_to_cause: Some(CauseLink::Measurement),
        };
        Some(causes.into_iter().rev().map(step).collect())
    }

    /// Returns an event with its [key causes](crate::headline::Explain::key_causes), if any, without repetition.
    fn key_causes<'a>(&'a self, event: &'a Event<P>) -> Option<Chain<'a, P>> {
        let ctx = self.narration_context();
        let of_any_protocol = || key_causes_of_read(&ctx, event).or_else(|| key_causes_of_timeout(&ctx, event));
        let mut causes = P::key_causes(&ctx, event).or_else(of_any_protocol)?;
        let first = causes.iter().flatten().next()?;
        // A lesson fires a timer early only to decide who goes first, so that is not a fault.
        let is_fault = |root: &&Event<P>| {
            kind(root) == EventKind::Fault && !matches!(root.kind, Kind::Expired { by: Initiator::Lesson, .. })
        };
        causes.push(self.step_by_step(first.id).pop().map(|(root, _)| root).filter(is_fault));
        let (mut chain, mut before) = (vec![(event, None)], event.id);
        while let Some(cause) = causes.iter().flatten().filter(|cause| cause.id < before).max_by_key(|cause| cause.id) {
            before = cause.id;
            if chain.iter().all(|(other, _)| self.event_view(other).text != self.event_view(cause).text) {
                let because = if chain.len() == 1 { CauseLink::KeyCause } else { CauseLink::AlsoCausedBy };
                chain.last_mut()?.1 = Some(because);
                chain.push((cause, Self::final_link(cause)));
            }
        }
        (chain.len() > 1).then_some(chain)
    }

    /// Follows direct causes back from an event.
    fn step_by_step(&self, id: EventId) -> Chain<'_, P> {
        let trace = self.timeline.trace();
        let mut chain: Chain<'_, P> = trace.get(id).map(|event| (event, None)).into_iter().collect();
        while let Some((last, because)) = chain.last_mut().filter(|(event, _)| event.id.0 > 0) {
            let causes = self.direct_causes(last);
            if causes.events.is_empty() {
                *because = Self::final_link(last);
                break;
            }
            for (because, reason) in causes.events {
                if let (Some(reason), Some(last)) = (trace.get(reason), chain.last_mut()) {
                    last.1 = Some(because);
                    chain.push((reason, None));
                }
            }
            if !causes.has_deeper_causes || chain.len() >= CAUSE_CHAIN_MAX {
                chain.truncate(CAUSE_CHAIN_MAX);
                if let Some((last, because)) = chain.last_mut() {
                    *because = Self::final_link(last);
                }
                break;
            }
        }
        chain
    }

    /// Returns an event's direct causes. The chain shows a message's arrival but not its sending, and continues from
    /// the sender's note on why it sent it.
    fn direct_causes(&self, event: &Event<P>) -> Causes {
        let past = self.branch_past();
        if let Some(by) = self.forced_by(event) {
            return Causes::intermediate_cause(CauseLink::TimerFiredEarly, by);
        }
        if let Some(causes) = P::direct_causes(&past, event) {
            return causes;
        }
        match (&event.kind, event.process) {
            (Kind::Delivered { id, sent, .. }, _) => match past.delay_or_duplication(*id, *sent, event.id) {
                Some(event) => {
                    let because = match event.kind {
                        Kind::Delayed { .. } => CauseLink::MessageDelayed,
                        Kind::Queued { .. } => CauseLink::QueuedAtReceiver,
                        _ => CauseLink::MessageDuplicated,
                    };
                    Causes::intermediate_cause(because, event.id)
                }
                None => self.sent_because(*sent),
            },
            (Kind::Sent { .. }, _) => self.sent_because(event.id),
            (Kind::Delayed { sent, .. } | Kind::Duplicated { sent, .. }, _) => self.sent_because(*sent),
            (Kind::Queued { sent, .. } | Kind::Dropped { sent, reason: DropReason::InboxFull, .. }, Some(who)) => {
                match past.active_pause(who, event.id) {
                    Some(pause) => Causes::root_cause(CauseLink::ProcessPaused, pause.id),
                    None => match past.active_slowdown(who, event.id) {
                        Some(slow) => Causes::root_cause(CauseLink::SlowProcess, slow.id),
                        None => self.sent_because(*sent),
                    },
                }
            }
            (Kind::Dropped { reason: DropReason::Random | DropReason::Injected(_), .. }, _) => Causes::none(),
            (Kind::Dropped { reason: DropReason::NoLink, sent, .. }, _) => self.sent_because(*sent),
            (Kind::Dropped { .. }, _) => past
                .fault_behind_drop(event)
                .map_or_else(Causes::none, |fault| Causes::intermediate_cause(CauseLink::MessageLostDueTo, fault.id)),
            (Kind::TimerFired { .. }, _) => {
                event.cause.map_or_else(Causes::none, |cause| Causes::root_cause(CauseLink::TimerSetBy, cause))
            }
            _ => self.because_of_step(event),
        }
    }

    /// Returns the action that fired a timer early, if there was one.
    fn forced_by(&self, event: &Event<P>) -> Option<EventId> {
        let cause = event.cause.filter(|_| matches!(event.kind, Kind::TimerFired { .. }))?;
        let by = self.timeline.trace().get(cause)?;
        matches!(by.kind, Kind::Expired { .. }).then_some(cause)
    }

    fn sent_because(&self, sent: EventId) -> Causes {
        self.send_reason(sent)
            .map_or_else(Causes::none, |trigger| Causes::intermediate_cause(CauseLink::MessageSentDueTo, trigger))
    }

    /// Attributes an event to the input that triggered its step.
    fn because_of_step(&self, event: &Event<P>) -> Causes {
        let Some(root) = event.cause.and_then(|cause| self.timeline.trace().get(cause)) else { return Causes::none() };
        let because = match (&event.kind, &root.kind) {
            (Kind::Violated(_), _) => CauseLink::StepThatViolatedInvariant,
            (_, Kind::Delivered { .. }) => CauseLink::MessageReceived,
            (_, Kind::TimerFired { .. }) => CauseLink::TimerExpired,
            (_, Kind::Started | Kind::Restarted { .. }) => CauseLink::ProcessStarted,
            (_, Kind::Requested { .. }) => CauseLink::OpRequested,
            _ => CauseLink::TimerSetBy,
        };
        Causes::intermediate_cause(because, root.id)
    }

    /// Returns the link that ends a chain at this event.
    pub(super) fn final_link(event: &Event<P>) -> Option<CauseLink> {
        match event.kind.initiator() {
            Some(by) => Some(CauseLink::ExternalAction(by)),
            None => match event.kind {
                Kind::Dropped { reason: DropReason::Random, .. } | Kind::Duplicated { .. } => {
                    Some(CauseLink::RandomChance)
                }
                _ => None,
            },
        }
    }

    /// Returns the last note or invocation before a send in the same step, or else the step's trigger.
    fn send_reason(&self, sent: EventId) -> Option<EventId> {
        let trace = self.timeline.trace();
        let root = trace.get(sent)?.cause?;
        let step = (root.0..sent.0).rev().filter_map(|id| trace.get(EventId(id)));
        let trigger = step.filter(|event| matches!(event.kind, Kind::Noted(_) | Kind::Invoked { .. }));
        let trigger = trigger.into_iter().find(|event| event.cause == Some(root)).map(|event| event.id);
        Some(trigger.unwrap_or(root))
    }
}
