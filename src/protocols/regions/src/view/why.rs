//! Causes specific to a service in two regions: the reasons for refusals and timeouts.
//!
//! [`model::simulation`] explains everything else: messages, timers and faults.

use model::headline::{Causes, ExplainCauses, KeyCauses, NarrationContext};
use model::op::{Op, Outcome};
use model::past::PastEvents;
use model::view::CauseLink;
use sim::{DropReason, EventId, EventKind as Kind, ProcessId, Time};

use crate::note::RefusalReason;
use crate::{Message, Note, Regions, Timer};

type Event = sim::Event<Regions>;

impl ExplainCauses for Regions {
    fn direct_causes(past: &PastEvents<'_, Regions>, event: &Event) -> Option<Causes> {
        let who = event.process?;
        match &event.kind {
            Kind::Noted(Note::PeersUnreachable { peers, home }) => {
                let peer = home.or_else(|| peers.iter().next())?;
                Some(why_silent(past, event, who, peer))
            }
            Kind::Noted(Note::OpRefused { why: RefusalReason::HomeUnreachable { home }, .. }) => {
                why_refused(past, event, who, Some(*home))
            }
            Kind::Noted(Note::OpRefused { why: RefusalReason::NoMajority, .. }) => why_refused(past, event, who, None),
            Kind::TimerFired { timer: Timer::ClientRetry | Timer::ClientGiveUp, set_at } => {
                Some(why_timed_out(past, event, who, *set_at))
            }
            Kind::TimerFired { timer: Timer::ClientNextOp | Timer::Heartbeat, .. } => Some(Causes::none()),
            Kind::Delivered { sent, .. } => enabling_heal(past, event, *sent),
            _ => None,
        }
    }

    fn key_causes<'a>(scene: &NarrationContext<'a, Regions>, event: &Event) -> Option<KeyCauses<'a, Regions>> {
        let noted = |is: &dyn Fn(&Note) -> bool| scene.past.latest_note(event.id, &|_, note| is(note));
        if let Kind::Completed { id: done, outcome: Outcome::Written } = &event.kind {
            // A write is slow if it made a round trip to the home.
            let passed_on = noted(&|note| matches!(note, Note::OpForwarded { id, .. } if id == done))?;
            let ordered = noted(&|note| matches!(note, Note::SequencedByHomeNode { id, .. } if id == done));
            return Some(vec![Some(passed_on), ordered]);
        }
        let is_about = |op: &Op| match &event.kind {
            Kind::Noted(Note::WriteConflict { key, .. }) => op.key() == Some(key),
            _ => matches!(op, Op::Take { .. }),
        };
        let Kind::Noted(Note::WriteConflict { .. } | Note::StockOversold { .. }) = event.kind else { return None };
        // Each side's latest local operation, and the cut that separated the sides.
        let one = noted(&|note| matches!(note, Note::ServedLocally { op, .. } if is_about(op)))?;
        let Kind::Noted(Note::ServedLocally { region: side, .. }) = &one.kind else { return None };
        let other =
            noted(&|note| matches!(note, Note::ServedLocally { op, region, .. } if is_about(op) && region != side));
        let cut =
            scene.past.actions_before(one.id).find(|act| matches!(act.kind, Kind::Cut { .. } | Kind::Healed { .. }));
        Some(vec![cut.filter(|act| matches!(act.kind, Kind::Cut { .. })), Some(one), other])
    }
}

/// Explains a refusal by the loss of the home, or of the last peer needed for a majority.
fn why_refused(
    past: &PastEvents<'_, Regions>,
    refused: &Event,
    who: ProcessId,
    peer: Option<ProcessId>,
) -> Option<Causes> {
    let lost = |event: &&Event| {
        event.process == Some(who)
            && matches!(event.kind, Kind::Noted(Note::PeersUnreachable { peers, .. }) if peer.is_none_or(|peer| peers.contains(peer)))
    };
    past.events_before(refused.id).find(lost).map(|lost| Causes::intermediate_cause(CauseLink::AlsoCausedBy, lost.id))
}

/// Explains a peer's missing heartbeats by a fault of the peer or of the link.
fn why_silent(past: &PastEvents<'_, Regions>, lost: &Event, who: ProcessId, peer: ProcessId) -> Causes {
    let beat = |message: &Message| matches!(message, Message::Heartbeat { .. });
    let heard = past.events_before(lost.id).find(|event| match &event.kind {
        Kind::Delivered { from, .. } => *from == peer && event.process == Some(who),
        _ => false,
    });
    let since = heard.map_or(Time::ZERO, |event| event.at);
    let because = CauseLink::NothingHeardSince(since);
    let on_the_link = |event: &&Event| match &event.kind {
        Kind::Dropped { from, to, sent, reason, .. } => {
            (*from, *to) == (peer, who) && *reason != DropReason::NoLink && past.sent_message(*sent).is_some_and(beat)
        }
        _ => false,
    };
    if let Some(stop) = past.active_crash_or_pause(peer, lost.id) {
        return Causes::root_cause(because, stop.id);
    }
    if let Some(event) = past.events_since(since, lost).find(on_the_link) {
        return Causes::intermediate_cause(because, event.id);
    }
    if let Some(act) = past.active_slowdown(peer, lost.id) {
        return Causes::root_cause(CauseLink::SlowProcess, act.id);
    }
    let shaped = past.active_link_change((peer, who), lost.id);
    shaped.map_or_else(Causes::none, |act| Causes::root_cause(CauseLink::LinkDegraded, act.id))
}

/// Explains a client's timeout by the first of its requests or responses that was lost or held up.
fn why_timed_out(past: &PastEvents<'_, Regions>, fired: &Event, who: ProcessId, since: Time) -> Causes {
    let about = |message: &Message| match message {
        Message::Request { id, .. }
        | Message::Reply { id, .. }
        | Message::ForwardRequest { id, .. }
        | Message::ForwardResponse { id, .. } => id.client == who,
        _ => false,
    };
    let is_held_up = |event: &&Event| match &event.kind {
        Kind::Dropped { sent, .. } => past.sent_message(*sent).is_some_and(about),
        Kind::Queued { from, .. } => *from == who,
        _ => false,
    };
    let mut events = past.events_since(since, fired);
    let because = CauseLink::NothingHeardSince(since);
    events.find(is_held_up).map_or_else(Causes::none, |event| Causes::intermediate_cause(because, event.id))
}

/// Finds the heal that let a message through, if it is the first on its link since then. Its contents may be older.
fn enabling_heal(past: &PastEvents<'_, Regions>, delivered: &Event, sent: EventId) -> Option<Causes> {
    past.sent_message(sent).filter(|message| matches!(message, Message::Heartbeat { .. } | Message::Entries { .. }))?;
    let heal = past.heal_before_delivery(delivered)?;
    Some(Causes::root_cause(CauseLink::LinkHealed, heal.id))
}
