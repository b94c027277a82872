//! Protocol-specific causes of dropped writes, ignored messages and violations.
//!
//! [`model::simulation`] explains everything else: messages, timers and faults.

use model::headline::{Causes, ExplainCauses};
use model::past::PastEvents;
use model::view::CauseLink;
use sim::{EventId, EventKind as Kind, ProcessId};

use crate::{Clocks, Note, Timer, Version, Violation};

type Event = sim::Event<Clocks>;

impl ExplainCauses for Clocks {
    fn direct_causes(past: &PastEvents<'_, Clocks>, event: &Event) -> Option<Causes> {
        let who = event.process?;
        match &event.kind {
            Kind::Noted(Note::VersionsReconciled(resolution))
                if !resolution.kept_versions.contains(&resolution.incoming_version) =>
            {
                Some(Causes::intermediate_cause(
                    CauseLink::AlsoCausedBy,
                    find_accept_event(past, event.id, resolution.winner()?)?,
                ))
            }
            Kind::Noted(Note::StampTooFarAhead { from, .. }) => {
                blame_clock(past, *from, event.id).or_else(|| blame_clock(past, who, event.id))
            }
            Kind::Noted(Note::WaitingForWallClock { .. }) => blame_clock(past, who, event.id),
            Kind::Violated(Violation::CausallyLaterWriteLost { later, earlier, .. }) => {
                later_lost(past, event, later, earlier)
            }
            Kind::TimerFired { timer: Timer::ClientRetry | Timer::ClientGiveUp | Timer::ResendWrites, set_at } => {
                Some(Causes::blame_timeout_on_message(past, event, *set_at))
            }
            Kind::TimerFired { timer: Timer::ClientNextOp, .. } => Some(Causes::none()),
            _ => None,
        }
    }
}

/// Explains a lost later write by the acceptance of both writes, and by a wrong clock at either origin.
fn later_lost(past: &PastEvents<'_, Clocks>, broken: &Event, later: &Version, earlier: &Version) -> Option<Causes> {
    let accepted = |version| find_accept_event(past, broken.id, version);
    let because = |event: EventId| {
        let same_step = past.trace.get(event).is_some_and(|event| event.cause == broken.cause);
        (if same_step { CauseLink::StepThatViolatedInvariant } else { CauseLink::AlsoCausedBy }, event)
    };
    let mut events: Vec<(CauseLink, EventId)> = accepted(later).map(because).into_iter().collect();
    events.extend(accepted(earlier).map(|event| (CauseLink::AlsoCausedBy, event)));
    let wrong =
        [earlier, later].into_iter().find_map(|version| last_clock_change(past, version.origin_replica, broken.id));
    events.extend(wrong.map(|action| (CauseLink::ClockSkewed, action)));
    (!events.is_empty()).then_some(Causes { events, has_deeper_causes: false })
}

fn find_accept_event(past: &PastEvents<'_, Clocks>, before: EventId, version: &Version) -> Option<EventId> {
    let is_it = |event: &&Event| match &event.kind {
        Kind::Noted(Note::WriteAccepted { version: other, .. }) => other.write_id() == version.write_id(),
        _ => false,
    };
    past.events_before(before).find(is_it).map(|event| event.id)
}

fn last_clock_change(past: &PastEvents<'_, Clocks>, who: ProcessId, before: EventId) -> Option<EventId> {
    past.actions_on(who, before).find(|action| matches!(action.kind, Kind::ClockSet { .. })).map(|action| action.id)
}

fn blame_clock(past: &PastEvents<'_, Clocks>, who: ProcessId, before: EventId) -> Option<Causes> {
    last_clock_change(past, who, before).map(|action| Causes::root_cause(CauseLink::ClockSkewed, action))
}
