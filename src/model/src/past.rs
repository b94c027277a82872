//! Protocol-independent queries about the events and external actions before an event, for answering "Why?".

use sim::{
    ClockChange, DropReason, Event, EventId, EventKind as Kind, MsgId, MsgOf, NoteOf, ProcessId, Protocol, Time, Trace,
};

use crate::view::CauseLink;

/// The past of a branch.
pub struct PastEvents<'a, P: Protocol> {
    /// All events.
    pub trace: &'a Trace<P>,
    /// The external actions, in order.
    pub(crate) actions: &'a [EventId],
}

impl<'a, P: Protocol> PastEvents<'a, P> {
    /// The events before one, newest first.
    pub fn events_before(&self, id: EventId) -> impl Iterator<Item = &'a Event<P>> + use<'a, P> {
        let trace = self.trace;
        (0..id.0).rev().filter_map(move |past| trace.get(EventId(past)))
    }

    /// The events between two, newest first.
    pub fn events_between(&self, from: EventId, after: EventId) -> impl Iterator<Item = &'a Event<P>> + use<'a, P> {
        let trace = self.trace;
        (after.0 + 1..from.0).rev().filter_map(move |past| trace.get(EventId(past)))
    }

    /// Returns the latest note before an event whose process and content match.
    pub fn latest_note(&self, before: EventId, is: &dyn Fn(ProcessId, &NoteOf<P>) -> bool) -> Option<&'a Event<P>> {
        self.events_before(before).find(|event| match (&event.kind, event.process) {
            (Kind::Noted(note), Some(who)) => is(who, note),
            _ => false,
        })
    }

    /// Returns the fault by which a process lost state between two events: its latest disk wipe, or else its latest
    /// crash.
    pub fn latest_wipe_or_crash(&self, who: ProcessId, after: EventId, before: EventId) -> Option<&'a Event<P>> {
        let actions = || self.actions_on(who, before).take_while(move |action| action.id > after);
        let wiped = actions().find(|action| matches!(action.kind, Kind::Wiped { .. }));
        wiped.or_else(|| actions().find(|action| matches!(action.kind, Kind::Crashed { .. })))
    }

    /// Returns the latest crash, pause, slowdown or link degradation that is still in effect at an event.
    pub fn active_fault(&self, before: EventId) -> Option<&'a Event<P>> {
        let lasts = |action: &&Event<P>| {
            let latest = match (&action.kind, action.process) {
                (Kind::Shaped { links, .. }, _) => {
                    links.first().and_then(|link| self.active_link_change(*link, before))
                }
                (_, Some(who)) => self.active_crash_or_pause(who, before).or_else(|| self.active_slowdown(who, before)),
                _ => None,
            };
            latest.is_some_and(|latest| latest.id == action.id)
        };
        self.actions_before(before).find(lasts)
    }

    /// Returns the latest change of a setting that is still in effect at an event.
    pub fn active_setting_change(&self, before: EventId) -> Option<&'a Event<P>> {
        let mut overridden: Vec<&str> = Vec::new();
        self.actions_before(before).find(|action| {
            let Kind::Reconfigured { changes, .. } = &action.kind else { return false };
            let lasts = changes.iter().any(|(key, value)| value.is_some() && !overridden.contains(&key.as_str()));
            overridden.extend(changes.iter().map(|(key, _)| key.as_str()));
            lasts
        })
    }

    /// Returns the external actions before an event, newest first.
    pub fn actions_before(&self, before: EventId) -> impl Iterator<Item = &'a Event<P>> + use<'a, P> {
        let (trace, actions) = (self.trace, self.actions);
        let until = actions.partition_point(|action| *action < before);
        actions[..until].iter().rev().filter_map(move |&action| trace.get(action))
    }

    /// Returns the actions on a process before an event, newest first.
    pub fn actions_on(&self, who: ProcessId, before: EventId) -> impl Iterator<Item = &'a Event<P>> + use<'a, P> {
        self.actions_before(before).filter(move |action| action.process == Some(who))
    }

    /// Returns the crash or pause of a process that is in effect at an event.
    pub fn active_crash_or_pause(&self, who: ProcessId, before: EventId) -> Option<&'a Event<P>> {
        let turned = |action: &&Event<P>| {
            matches!(
                action.kind,
                Kind::Crashed { .. } | Kind::Restarted { .. } | Kind::Paused { .. } | Kind::Resumed { .. }
            )
        };
        let latest = self.actions_on(who, before).find(turned)?;
        matches!(latest.kind, Kind::Crashed { .. } | Kind::Paused { .. }).then_some(latest)
    }

    /// Returns the crash or cut that a message was lost to, if the event is such a loss. A cut takes nothing from a
    /// machine that was down before it.
    pub fn fault_behind_drop(&self, event: &Event<P>) -> Option<&'a Event<P>> {
        use DropReason::{CutInFlight, ReceiverDown, SentIntoCut};
        let Kind::Dropped { to, reason: CutInFlight | SentIntoCut | ReceiverDown, .. } = event.kind else {
            return None;
        };
        let cause = event.cause?;
        let is_earlier_crash = |halt: &&Event<P>| matches!(halt.kind, Kind::Crashed { .. }) && halt.id < cause;
        self.active_crash_or_pause(to, event.id).filter(is_earlier_crash).or_else(|| self.trace.get(cause))
    }

    /// Returns the pause of a process that is in effect at an event.
    pub fn active_pause(&self, who: ProcessId, before: EventId) -> Option<&'a Event<P>> {
        self.active_crash_or_pause(who, before).filter(|action| matches!(action.kind, Kind::Paused { .. }))
    }

    /// Returns the slowdown of a process that is in effect at an event.
    pub fn active_slowdown(&self, who: ProcessId, before: EventId) -> Option<&'a Event<P>> {
        let latest = self.actions_on(who, before).find(|action| matches!(action.kind, Kind::Slowed { .. }))?;
        matches!(latest.kind, Kind::Slowed { ms_per_input: 1.., .. }).then_some(latest)
    }

    /// Returns a process's clock drift at an event, in parts per million, and the action that set it. `None` if it is
    /// 0.
    pub fn active_clock_drift(&self, who: ProcessId, before: EventId) -> Option<(i32, &'a Event<P>)> {
        let drift = |action: &'a Event<P>| match action.kind {
            Kind::ClockSet { change: ClockChange::Drift(ppm), .. } => Some((ppm, action)),
            _ => None,
        };
        self.actions_on(who, before).find_map(drift).filter(|(ppm, _)| *ppm != 0)
    }

    /// Returns the change in a link's quality that is in effect at an event.
    pub fn active_link_change(&self, link: (ProcessId, ProcessId), before: EventId) -> Option<&'a Event<P>> {
        let shapes = |action: &&Event<P>| matches!(&action.kind, Kind::Shaped { links, .. } if links.contains(&link));
        let latest = self.actions_before(before).find(shapes)?;
        matches!(latest.kind, Kind::Shaped { change: Some(_), .. }).then_some(latest)
    }

    /// Returns a fault that makes one process's messages seem late to another: a slow machine, link or clock.
    pub fn slowdown_between(&self, from: ProcessId, to: ProcessId, before: EventId) -> Option<(CauseLink, EventId)> {
        let slow = self.active_slowdown(from, before).or_else(|| self.active_slowdown(to, before));
        let link = || self.active_link_change((from, to), before).map(|act| (CauseLink::LinkDegraded, act.id));
        let fast_clock = || self.active_clock_drift(to, before).filter(|(ppm, _)| *ppm > 0);
        let slow_clock = || self.active_clock_drift(from, before).filter(|(ppm, _)| *ppm < 0);
        let clock = || fast_clock().or_else(slow_clock).map(|(_, act)| (CauseLink::ClockSkewed, act.id));
        slow.map(|act| (CauseLink::SlowProcess, act.id)).or_else(link).or_else(clock)
    }

    /// Returns the latest heal of a message's link, if the message is the first to arrive over that link since.
    pub fn heal_before_delivery(&self, delivered: &Event<P>) -> Option<&'a Event<P>> {
        let (Kind::Delivered { from, .. }, Some(to)) = (&delivered.kind, delivered.process) else { return None };
        let heals =
            |action: &&Event<P>| matches!(&action.kind, Kind::Healed { links, .. } if links.contains(&(*from, to)));
        let heal = self.actions_before(delivered.id).find(heals)?;
        let same_link = |event: &Event<P>| match event.kind {
            Kind::Delivered { from: other, .. } => other == *from && event.process == Some(to),
            _ => false,
        };
        (!self.events_between(delivered.id, heal.id).any(same_link)).then_some(heal)
    }

    /// Returns the latest event that delayed a message, created it as a duplicate, or queued it at its receiver.
    pub fn delay_or_duplication(&self, id: MsgId, sent: EventId, arrived: EventId) -> Option<&'a Event<P>> {
        self.events_between(arrived, sent).find(|event| match event.kind {
            Kind::Delayed { id: other, .. } | Kind::Queued { id: other, .. } => other == id,
            Kind::Duplicated { copy, .. } => copy == id,
            _ => false,
        })
    }

    /// Returns the events from a moment up to another event, oldest first.
    pub fn events_since(&self, since: Time, before: &Event<P>) -> impl Iterator<Item = &'a Event<P>> + use<'a, P> {
        let id = before.id;
        self.trace.between(since, before.at).take_while(move |event| event.id < id)
    }

    /// Returns the message that a `Sent` event carries.
    pub fn sent_message(&self, sent: EventId) -> Option<&'a MsgOf<P>> {
        if let Kind::Sent { message, .. } = &self.trace.get(sent)?.kind { Some(message) } else { None }
    }
}
