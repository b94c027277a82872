//! Causes specific to the quorum store: the responses behind a reply, and the reason for a timeout.
//!
//! [`model::simulation`] explains everything else: messages, timers and faults.

use model::headline::{Causes, ExplainCauses};
use model::past::PastEvents;
use model::view::CauseLink;
use sim::{EventId, EventKind as Kind, OpId, ProcessId, Time};

use crate::{Message, Note, Quorum, Timer};

type Event = sim::Event<Quorum>;

impl ExplainCauses for Quorum {
    fn direct_causes(past: &PastEvents<'_, Quorum>, event: &Event) -> Option<Causes> {
        let who = event.process?;
        match &event.kind {
            Kind::Noted(Note::WriteAcknowledged { id, .. } | Note::ReadAnswered { id, .. }) => {
                Some(why_answered(past, event, who, *id))
            }
            Kind::TimerFired { timer: Timer::ReplicaTimeout, set_at } => {
                Some(why_timed_out(past, event, *set_at, |message, from, to| {
                    (from == who || to == who) && is_quorum_message(message)
                }))
            }
            Kind::TimerFired { timer: Timer::ClientRetry | Timer::ClientGiveUp, set_at } => {
                Some(why_timed_out(past, event, *set_at, |_, from, to| from == who || to == who))
            }
            Kind::TimerFired { timer: Timer::ClientNextOp | Timer::AntiEntropy, .. } => Some(Causes::none()),
            _ => None,
        }
    }
}

/// Explains a reply by the responses that formed its quorum, and by the request.
fn why_answered(past: &PastEvents<'_, Quorum>, answered: &Event, who: ProcessId, id: OpId) -> Causes {
    let start = coordination_start(past, answered, who, id);
    let since = start.unwrap_or(EventId(0));
    let is_response = |event: &&Event| match &event.kind {
        Kind::Delivered { sent, .. } => {
            event.process == Some(who) && past.sent_message(*sent).is_some_and(|message| is_response_to(message, id))
        }
        _ => false,
    };
    let arrived = past.events_between(answered.id, since).filter(is_response);
    let mut events: Vec<(CauseLink, EventId)> = arrived.map(|event| (CauseLink::AlsoCausedBy, event.id)).collect();
    if let Some((because, _)) = events.first_mut() {
        *because = CauseLink::MessageReceived;
    }
    events.extend(start.map(|start| (CauseLink::VotesRequestedBy, start)));
    Causes { events, has_deeper_causes: start.is_some() }
}

/// Finds the event in which a coordinator began an operation.
fn coordination_start(past: &PastEvents<'_, Quorum>, event: &Event, who: ProcessId, id: OpId) -> Option<EventId> {
    let begins = |event: &&Event| {
        event.process == Some(who)
            && matches!(&event.kind, Kind::Noted(Note::CoordinatingRequest { id: of, .. }) if *of == id)
    };
    past.events_before(event.id).find(begins).map(|event| event.id)
}

fn is_response_to(message: &Message, id: OpId) -> bool {
    matches!(message, Message::WriteAck { id: of, .. } | Message::ReadResponse { id: of, .. } if *of == id)
}

/// Whether a message is part of a get or put between servers.
fn is_quorum_message(message: &Message) -> bool {
    matches!(
        message,
        Message::ReplicaWrite { .. }
            | Message::ReplicaRead { .. }
            | Message::WriteAck { .. }
            | Message::ReadResponse { .. }
    )
}

/// Explains a timeout by the first relevant message that was lost or delayed since the timer was set.
fn why_timed_out(
    past: &PastEvents<'_, Quorum>,
    fired: &Event,
    since: Time,
    wanted: impl Fn(&Message, ProcessId, ProcessId) -> bool,
) -> Causes {
    let is_wanted = |sent: EventId| match past.trace.get(sent).map(|event| (event.process, &event.kind)) {
        Some((Some(from), Kind::Sent { to, message, .. })) => wanted(message, from, *to),
        _ => false,
    };
    let is_held_up = |event: &&Event| match event.kind {
        Kind::Dropped { sent, .. } | Kind::Queued { sent, .. } | Kind::Delayed { sent, .. } => is_wanted(sent),
        _ => false,
    };
    let found = past.events_since(since, fired).find(is_held_up);
    found.map_or_else(Causes::none, |event| Causes::intermediate_cause(CauseLink::NothingHeardSince(since), event.id))
}
