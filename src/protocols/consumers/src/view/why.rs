//! Protocol-specific causes: why a record was processed again, skipped or overtaken.

use model::headline::{Causes, ExplainCauses, KeyCauses, NarrationContext};
use model::past::PastEvents;
use sim::{EventKind as Kind, ProcessId};

use crate::note::RebalanceReason;
use crate::progress::reassignment;
use crate::{Consumers, Note, Timer, Violation};

type Event = sim::Event<Consumers>;

impl ExplainCauses for Consumers {
    fn direct_causes(past: &PastEvents<'_, Self>, event: &Event) -> Option<Causes> {
        match event.kind {
            Kind::TimerFired { timer: Timer::Resend | Timer::ClientRetry | Timer::OpTimeout, set_at } => {
                Some(Causes::blame_timeout_on_message(past, event, set_at))
            }
            Kind::TimerFired { timer: Timer::NextOp | Timer::Heartbeat | Timer::Poll, .. } => Some(Causes::none()),
            _ => None,
        }
    }

    fn key_causes<'a>(scene: &NarrationContext<'a, Self>, event: &Event) -> Option<KeyCauses<'a, Self>> {
        let past = &scene.past;
        let note_by = |who: ProcessId, is: fn(&Note) -> bool| past.latest_note(event.id, &|by, it| by == who && is(it));
        let shipment = |order: u32| {
            past.latest_note(event.id, &|_, note| matches!(note, Note::Shipped { record, .. } if record.order == order))
        };
        // A deadline that was missed before the assignment in force at `at` explains nothing.
        let missed_deadline = |who, at| {
            let assigned = past.latest_note(at, &|by, note| by == who && matches!(note, Note::Assigned(_)))?;
            note_by(who, |note| matches!(note, Note::MissedPollDeadline { .. })).filter(|it| it.id > assigned.id)
        };
        Some(match &event.kind {
            Kind::Noted(Note::Shipped { by, partition, record, is_repeat: true, .. })
                if let Some(moved) = reassignment(past, event.id, *partition, *by) =>
            {
                let polled = note_by(*by, |note| matches!(note, Note::Polled { .. }));
                vec![past.active_crash_or_pause(*by, moved.id).or(Some(moved)), polled, shipment(record.order)]
            }
            Kind::Noted(Note::RebalanceBegins(
                RebalanceReason::Restarted(id) | RebalanceReason::OldSessionExpired(id),
            )) => {
                vec![past.actions_on(*id, event.id).find(|action| matches!(action.kind, Kind::Crashed { .. }))]
            }
            Kind::Noted(Note::Shipped { by, record, is_repeat: true, .. } | Note::SkippedRepeat { by, record }) => {
                let earlier = shipment(record.order)?;
                let Kind::Noted(Note::Shipped { by: first, .. }) = earlier.kind else { return None };
                let interruption = past.latest_wipe_or_crash(first, earlier.id, event.id);
                let interruption = interruption.or_else(|| missed_deadline(first, earlier.id));
                vec![interruption, Some(earlier), note_by(*by, |note| matches!(note, Note::Assigned(_)))]
            }
            Kind::Noted(Note::CommitRejected { by, .. } | Note::RebalanceBegins(RebalanceReason::Left(by))) => {
                vec![Some(missed_deadline(*by, event.id)?), note_by(*by, |note| matches!(note, Note::Polled { .. }))]
            }
            Kind::Noted(Note::RebalanceBegins(RebalanceReason::SessionExpired(id))) => {
                vec![Some(past.active_crash_or_pause(*id, event.id)?)]
            }
            Kind::Violated(Violation::Skipped { partition, .. }) => {
                let commit = past.latest_note(event.id, &|_, note| {
                    matches!(note, Note::OffsetsCommitted { offsets, .. } if offsets.iter().any(|it| it.0 == *partition))
                })?;
                let Kind::Noted(Note::OffsetsCommitted { by, .. }) = commit.kind else { return None };
                vec![Some(commit), past.latest_wipe_or_crash(by, commit.id, event.id)]
            }
            Kind::Violated(Violation::Overtaken { by_order, .. }) => {
                let appended =
                    |_, note: &Note| matches!(note, Note::Appended { record, .. } if record.order == *by_order);
                let grown = past.latest_note(event.id, &|_, note| matches!(note, Note::TopicGrown { .. }));
                vec![shipment(*by_order), past.latest_note(event.id, &appended), grown]
            }
            _ => return None,
        })
    }
}
