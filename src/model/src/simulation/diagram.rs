//! Messages and other events between two moments, as a space-time diagram draws them.

use sim::{Event, EventId, EventKind as Kind, MsgId, Time};

use super::Simulation;
use crate::headline::Narrate;
use crate::protocol_view::{EventTimestamps as _, kind};
use crate::record::flights::Flights;
use crate::view::{ARROWS_MAX, Arrow, ArrowEnd, Diagram, EventKind, LocalEvent};

impl<P: Narrate> Simulation<P> {
    /// The messages and other events between two moments.
    pub(super) fn between(&self, from: Time, to: Time) -> Diagram {
        if from > to {
            return Diagram::default();
        }
        let mut all = self.record().flights.borrow_mut();
        all.follow(self.timeline.trace());
        let flights = all.between(from, to, self.timeline.trace());
        let arrows = flights.iter().take(ARROWS_MAX).filter_map(|&(sent, id)| self.arrow(&all, sent, id)).collect();
        let mut diagram = Diagram { arrows, local_events: Vec::new(), is_truncated: flights.len() > ARROWS_MAX };
        for point in self.timeline.trace().between(from, to).filter_map(|event| self.point(event)) {
            if diagram.local_events.len() == ARROWS_MAX {
                diagram.is_truncated = true;
                break;
            }
            diagram.local_events.push(point);
        }
        diagram
    }

    fn arrow(&self, flights: &Flights, sent: EventId, id: MsgId) -> Option<Arrow> {
        let trace = self.timeline.trace();
        let sending = trace.get(sent)?;
        let Kind::Sent { to, message, .. } = &sending.kind else { return None };
        let end = match flights.end_of(id, trace) {
            (None, due) => ArrowEnd::InFlight(due),
            (Some(end), at) if matches!(trace.get(end)?.kind, Kind::Dropped { .. }) => ArrowEnd::Lost(end, at),
            (Some(end), at) => ArrowEnd::Arrived(end, at),
        };
        let snapshot = self.timeline.protocol().message_display(message);
        Some(Arrow {
            id,
            from: sending.process?,
            to: *to,
            sent_event: sent,
            sent_at: sending.at,
            delivery: end,
            shape: snapshot.shape,
            message_kind: snapshot.kind,
            epoch: snapshot.epoch,
            label: snapshot.label,
            send_stamp: self.timeline.protocol().timestamps().message_stamp(message),
            arrival_stamp: match end {
                ArrowEnd::Arrived(event, _) => self.stamp_of_step(event),
                _ => String::new(),
            },
        })
    }

    /// Returns the timestamp of a step's trigger, which is in the first note of the step.
    fn stamp_of_step(&self, root: EventId) -> String {
        match self.timeline.trace().get(EventId(root.0 + 1)) {
            Some(Event { cause, kind: Kind::Noted(note), .. }) if *cause == Some(root) => {
                self.timeline.protocol().timestamps().note_stamp(note).unwrap_or_default()
            }
            _ => String::new(),
        }
    }

    fn point(&self, event: &Event<P>) -> Option<LocalEvent> {
        let process = event.process?;
        let kind = kind::<P>(event);
        let asked =
            matches!(event.kind, Kind::Requested { .. }) && process.0 >= self.timeline.protocol().server_count();
        // A request to a client shows up as the client's invocation.
        if asked
            || matches!(
                kind,
                EventKind::Message | EventKind::OtherProtocolStep | EventKind::RequestStep | EventKind::RunHalted
            )
        {
            return None;
        }
        let epochs = &self.record().epochs;
        let epoch = epochs.binary_search_by_key(&event.id, |begun| begun.0).ok().map(|place| epochs[place].1);
        let stamp = match &event.kind {
            Kind::Noted(note) => self.timeline.protocol().timestamps().note_stamp(note).unwrap_or_default(),
            _ => String::new(),
        };
        Some(LocalEvent { event: event.id, at: event.at, process, kind, new_epoch: epoch, timestamp: stamp })
    }
}
