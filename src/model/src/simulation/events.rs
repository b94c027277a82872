//! Turns trace events into [`EventView`]s.

use sim::{Event, EventId};

use super::Simulation;
use crate::headline::Narrate;
use crate::past::PastEvents;
use crate::protocol_view::kind;
use crate::record::Record;
use crate::view::{EventView, MarkKind, TimelineMark};
use crate::words::lazy;

impl<P: Narrate> Simulation<P> {
    pub(super) fn event_view(&self, event: &Event<P>) -> EventView {
        self.event_view_in(self.record(), &self.branch_past(), event)
    }

    /// Describes an event of the branch with this record and past.
    pub(super) fn event_view_in(&self, record: &Record, past: &PastEvents<'_, P>, event: &Event<P>) -> EventView {
        let op = |id| record.op(id).map(|record| &record.op);
        EventView {
            id: event.id,
            at: event.at,
            process: event.process,
            kind: kind::<P>(event),
            text: lazy::event(&self.names, past, event, &op),
            cause: event.cause,
        }
    }

    pub(super) fn mark(&self, id: EventId) -> Option<TimelineMark> {
        let event = self.timeline.trace().get(id)?;
        Some(TimelineMark { event: self.event_view(event), kind: MarkKind::of(event)? })
    }

    pub(super) fn branch_past(&self) -> PastEvents<'_, P> {
        PastEvents { trace: self.timeline.trace(), actions: &self.record().actions }
    }
}
