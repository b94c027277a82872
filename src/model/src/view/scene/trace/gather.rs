//! Gathers the facts that every protocol's trace has: messages, outages and cuts.

use sim::{Event, EventId, EventKind, Latency, MsgId, MsgOf, ProcessId, Protocol, Span, Time, Timeline};

use super::{MessageContent, MessageFate, TraceCut, TraceMessage, TraceRow, TraceSpan, TraceSpanKind, TraceView};

/// The most messages that are gathered because they are still on their way, though sent before the recent events.
const OLD_MESSAGES_MAX: usize = 32;

/// Describes a message, given the event that sent it. `None` leaves it out.
type Describe<'a, P> = &'a dyn Fn(&Event<P>, &MsgOf<P>) -> Option<MessageContent>;

/// Returns at most `events_max` events up to the cursor. Their start moves in steps, so that a picture holds still.
pub fn recent_events<P: Protocol>(timeline: &Timeline<P>, events_max: usize) -> impl Iterator<Item = &Event<P>> {
    let end = timeline.trace().count_until(timeline.now());
    let start = end.saturating_sub(events_max).next_multiple_of((events_max / 4).max(1));
    timeline.trace().since(start).take(end - start)
}

impl TraceView {
    /// Gathers the messages, outages and cuts of the [`recent_events`].
    pub fn gather<P: Protocol>(
        timeline: &Timeline<P>,
        rows: Vec<TraceRow>,
        events_max: usize,
        describe: Describe<'_, P>,
    ) -> Self {
        let world = timeline.world();
        let first = recent_events(timeline, events_max).next().filter(|event| event.id.0 > 0);
        let mut view = Self { since: first.map_or(Time::ZERO, |it| it.at), now: world.now(), rows, ..Self::default() };
        // A process has no link to itself that anybody could have changed.
        let (Latency::Fixed(hop) | Latency::Uniform(_, hop) | Latency::LongTail { usual: hop, .. }) =
            world.link_quality(ProcessId(0), ProcessId(0)).latency;
        view.hop = hop;
        let update = |view: &mut Self, id: MsgId, sent: EventId, change: MessageChange| {
            if let Some(known) = view.messages.iter_mut().rfind(|it| it.id == id) {
                known.apply(change);
            } else if let Some(event) = timeline.trace().get(sent)
                && let (EventKind::Sent { to, due, message, .. }, Some(from)) = (&event.kind, event.process)
                && let Some(content) = describe(event, message)
            {
                let (sent_at, arrives_at, delay, fate) = (event.at, *due, Span::ZERO, MessageFate::InFlight);
                let mut new = TraceMessage { id, sent, from, to: *to, sent_at, arrives_at, delay, fate, content };
                new.apply(change);
                view.messages.push(new);
            }
        };
        for event in recent_events(timeline, events_max) {
            let (process, at) = (event.process.unwrap_or_default(), event.at);
            match event.kind {
                EventKind::Sent { id, due, .. } => update(&mut view, id, event.id, MessageChange::Due(due)),
                EventKind::Duplicated { copy, sent, due, .. } => update(&mut view, copy, sent, MessageChange::Due(due)),
                EventKind::Delayed { id, sent, due, .. } => update(&mut view, id, sent, MessageChange::Delayed(due)),
                EventKind::Queued { id, sent, .. } => update(&mut view, id, sent, MessageChange::Queued(at)),
                EventKind::Delivered { id, sent, .. } => update(&mut view, id, sent, MessageChange::Delivered(at)),
                EventKind::Dropped { id, sent, .. } => update(&mut view, id, sent, MessageChange::Lost(at)),
                EventKind::Crashed { .. } => view.begin_outage(process, TraceSpanKind::Down, at),
                EventKind::Paused { .. } => view.begin_outage(process, TraceSpanKind::Paused, at),
                EventKind::Restarted { .. } => view.end_outage(process, TraceSpanKind::Down, Some(at)),
                EventKind::Resumed { .. } => view.end_outage(process, TraceSpanKind::Paused, Some(at)),
                EventKind::Cut { ref links, .. } => view.begin_cuts(links, at),
                EventKind::Healed { ref links, .. } => view.end_cuts(links, Some(at)),
                _ => {}
            }
        }
        let Some(first) = first else { return view };
        for old in world.in_flight().take(OLD_MESSAGES_MAX).filter(|it| it.sent < first.id) {
            update(&mut view, old.id, old.sent, MessageChange::Due(old.due));
        }
        for process in (0..timeline.protocol().process_count()).map(ProcessId) {
            if world.process(process).is_none() {
                view.end_outage(process, TraceSpanKind::Down, None);
            } else if world.is_paused(process) {
                view.end_outage(process, TraceSpanKind::Paused, None);
            }
        }
        for cut in world.cuts() {
            view.end_cuts(&cut.links, None);
        }
        view
    }

    fn open_outage(&mut self, process: ProcessId) -> Option<&mut TraceSpan> {
        self.spans.iter_mut().rfind(|span| span.process == process && span.to.is_none())
    }

    fn begin_outage(&mut self, process: ProcessId, kind: TraceSpanKind, from: Time) {
        // A crash ends a pause.
        if let Some(open) = self.open_outage(process) {
            open.to = Some(from);
        }
        self.spans.push(TraceSpan { process, from, kind, ..TraceSpan::default() });
    }

    /// Sets the end of an outage, which may have begun before the recent events.
    fn end_outage(&mut self, process: ProcessId, kind: TraceSpanKind, to: Option<Time>) {
        match self.open_outage(process) {
            Some(open) => open.to = to,
            None => self.spans.push(TraceSpan { process, from: self.since, to, kind, ..TraceSpan::default() }),
        }
    }

    fn begin_cuts(&mut self, links: &[(ProcessId, ProcessId)], from: Time) {
        self.cuts.extend(links.iter().map(|&link| TraceCut { link, from, to: None }));
    }

    /// Sets the end of cuts, which may have begun before the recent events.
    fn end_cuts(&mut self, links: &[(ProcessId, ProcessId)], to: Option<Time>) {
        for &link in links {
            match self.cuts.iter_mut().rfind(|cut| cut.link == link && cut.to.is_none()) {
                Some(open) => open.to = to,
                None => self.cuts.push(TraceCut { link, from: self.since, to }),
            }
        }
    }
}

/// An event in a message's life, without the protocol's types.
#[derive(Clone, Copy)]
enum MessageChange {
    Due(Time),
    Delayed(Time),
    Queued(Time),
    Delivered(Time),
    Lost(Time),
}

impl TraceMessage {
    fn apply(&mut self, change: MessageChange) {
        match change {
            MessageChange::Due(due) => self.arrives_at = due,
            MessageChange::Delayed(due) => {
                (self.delay, self.arrives_at) = (self.delay + due.since(self.arrives_at), due);
            }
            MessageChange::Queued(at) => (self.fate, self.arrives_at) = (MessageFate::Queued, at),
            MessageChange::Delivered(at) => self.fate = MessageFate::Delivered(at),
            MessageChange::Lost(at) => self.fate = MessageFate::Lost(at),
        }
    }
}
