//! Protocol-specific causes: the updates behind a violation, and the reason for a resend.
//!
//! [`model::simulation`] explains everything else: messages, timers and faults.

use model::headline::{Causes, ExplainCauses, KeyCauses, NarrationContext};
use model::past::PastEvents;
use model::view::CauseLink;
use sim::{EventKind as Kind, ProcessId};

use crate::state::GCounterId;
use crate::{Invariant, Merge, Note, Timer, Update, Violation};

type Event = sim::Event<Merge>;

impl ExplainCauses for Merge {
    fn direct_causes(past: &PastEvents<'_, Merge>, event: &Event) -> Option<Causes> {
        match &event.kind {
            // The change that was undone, and the partition that kept it from the other replica.
            Kind::Violated(violation)
                if matches!(violation.invariant, Invariant::NoLostItems | Invariant::NoResurrectedItems) =>
            {
                let undone = past.events_before(event.id).find(|other| match &other.kind {
                    Kind::Noted(Note::UpdateApplied(Update::AddListItem(item))) => {
                        *item == violation.item_or_key && violation.invariant == Invariant::NoLostItems
                    }
                    Kind::Noted(Note::UpdateApplied(Update::RemoveListItem(item))) => *item == violation.item_or_key,
                    _ => false,
                })?;
                let cut = latest_cut(past, event).filter(|cut| cut.id < undone.id);
                let events = [undone].into_iter().chain(cut).map(|cause| (CauseLink::AlsoCausedBy, cause.id));
                Some(Causes { events: events.collect(), has_deeper_causes: false })
            }
            Kind::TimerFired { timer: Timer::ResendState | Timer::ClientRetry | Timer::OpTimeout, set_at } => {
                Some(Causes::blame_timeout_on_message(past, event, *set_at))
            }
            Kind::TimerFired { timer: Timer::NextOp | Timer::AntiEntropy, .. } => Some(Causes::none()),
            _ => None,
        }
    }

    fn key_causes<'a>(scene: &NarrationContext<'a, Merge>, event: &Event) -> Option<KeyCauses<'a, Merge>> {
        let (past, who) = (&scene.past, event.process?);
        if let Kind::Noted(Note::InsufficientCapacity { .. }) = event.kind {
            // The replica was given its share, and has spent it.
            let latest = |counter: GCounterId, is_by: &dyn Fn(ProcessId) -> bool| {
                past.latest_note(event.id, &|by, note| {
                    is_by(by) && matches!(note, Note::UpdateApplied(Update::IncrementCounter(of, _)) if *of == counter)
                })
            };
            let spent = latest(GCounterId::PeopleAdmitted, &|by| by == who)?;
            let given = latest(GCounterId::EscrowTransferredTo(who), &|_| true);
            return Some(vec![given.filter(|given| given.id < spent.id), Some(spent)]);
        }
        let Kind::Violated(violation) = &event.kind else { return None };
        let has_lost = |violation: &Violation| violation.invariant == Invariant::Durability && violation.replica == who;
        // Violations caused by lost durability are reported before it, so search the whole instant.
        let mut so_far = past.trace.until(event.at).rev();
        let lost = so_far.find(|other| matches!(&other.kind, Kind::Violated(violation) if has_lost(violation)));
        if let Some(lost) = lost {
            let update = past.latest_note(lost.id, &|by, note| by == who && matches!(note, Note::UpdateApplied(_)))?;
            return Some(vec![past.latest_wipe_or_crash(who, update.id, event.id), Some(update)]);
        }
        // An update is counted twice because its sender never got the confirmation.
        if violation.invariant == Invariant::CounterMatchesUpdates
            && let Kind::Delivered { from: sender, .. } = past.trace.get(event.cause?)?.kind
        {
            let is_lost =
                |other: &&Event| matches!(other.kind, Kind::Dropped { from, to, .. } if (from, to) == (who, sender));
            let confirmation = past.events_before(event.id).find(is_lost)?;
            let merged =
                |by, note: &Note| by == who && matches!(note, Note::StateMerged { first_changed_key: Some(_), .. });
            return Some(vec![Some(confirmation), past.latest_note(confirmation.id, &merged)]);
        }
        let admits =
            |note: &Note| matches!(note, Note::UpdateApplied(Update::IncrementCounter(GCounterId::PeopleAdmitted, _)));
        let cut = latest_cut(past, event);
        let admitted = |here: bool| past.latest_note(event.id, &|by, note| (by == who) == here && admits(note));
        (violation.invariant == Invariant::WithinCapacity).then(|| vec![cut, admitted(true), admitted(false)])
    }
}

fn latest_cut<'a>(past: &PastEvents<'a, Merge>, event: &Event) -> Option<&'a Event> {
    past.actions_before(event.id).find(|action| matches!(action.kind, Kind::Cut { .. }))
}
