//! The complete state of a run at one instant, and the event loop that advances it.
//!
//! Each turn of the loop takes whichever is due first:
//!
//! - a scripted action, which `resolve` validates and `apply` carries out, or
//! - a queued message or timer, which `inbox` hands to its process for a `step`.
//!
//! A world is a plain value, so a clone is a checkpoint. Its behaviour never depends on the trace that it writes, so a
//! replay is identical whether or not it records.

mod apply;
mod clock;
mod inbox;
mod inspect;
mod reconfigure;
mod resolve;
mod slot;
mod step;

pub use clock::{CLOCK_DRIFT_MAX_PPM, CLOCK_STEP_MAX_US};
pub use inspect::ArmedTimer;
pub use reconfigure::Reconfiguration;

use std::sync::Arc;

use crate::action::{Action, Initiator, Scheduled};
use crate::error::ActionError;
use crate::event::{Event, EventKind, EventKindOf};
use crate::id::{EventId, ProcessId};
use crate::in_flight::InFlightMessages;
use crate::limits::{EVENTS_MAX, EVENTS_PER_INSTANT_MAX, IN_FLIGHT_MAX, Limit, PAYLOAD_BYTES_MAX, PROCESSES_MAX};
use crate::links::Links;
use crate::network::Network;
use crate::process::{EffectOf, Monitor, MsgOf, OpOf, Protocol};
use crate::queue::{Queue, QueueKey, Task};
use crate::rng::KeyedRng;
use crate::time::{Span, Time};
use crate::trace::Trace;
use slot::ProcessSlot;

/// The unit of `ms_per_input` in [`Action::Slow`].
pub const SLOWDOWN_UNIT: Span = Span::from_millis(1);

/// The parts of a run that never change, and so stay out of checkpoints.
#[derive(Clone)]
pub(crate) struct Setup<P: Protocol> {
    /// The cluster with the settings that it begins with.
    pub(crate) protocol: P,
    pub(crate) rng: KeyedRng,
    pub(crate) network: Network,
}

/// The state of every process, disk, clock and link at one instant.
#[derive(Clone)]
pub struct World<P: Protocol> {
    now: Time,
    /// The volatile state of each process; `None` while it is down.
    processes: Vec<Option<P::Process>>,
    slots: Vec<ProcessSlot<P>>,
    in_flight: InFlightMessages<MsgOf<P>>,
    links: Links,
    queue: Queue,
    monitor: P::Monitor,
    reconfigurations: Vec<Arc<Reconfiguration<P>>>,
    halted_by: Option<Limit>,
    /// The index of the next action in the script.
    script_position: usize,
    event_count: u32,
    events_this_instant: u32,
    message_count: u32,
    payload_bytes: usize,
    /// The time of the latest injected duplicate, and the number injected in that instant, which keys their latencies.
    last_duplicate_at: Time,
    duplicate_count: u32,
    /// Scratch buffers, which are empty between steps and kept to avoid allocations.
    effects: Vec<EffectOf<P::Process>>,
    violations: Vec<<P::Monitor as Monitor<P::Process>>::Violation>,
}

/// The source of the event loop's next piece of work.
enum Next {
    Scripted,
    Queued(QueueKey, Task),
}

impl<P: Protocol> World<P> {
    /// Boots and starts every process at time zero, in id order.
    pub(crate) fn new(setup: &Setup<P>, trace: &mut Trace<P>) -> Self {
        let process_count = setup.protocol.process_count();
        assert!(process_count <= PROCESSES_MAX, "a run has at most {PROCESSES_MAX} processes, not {process_count}");
        let slots: Vec<ProcessSlot<P>> =
            (0..process_count).map(|id| ProcessSlot::new(setup.protocol.initial_disk(ProcessId(id)))).collect();
        let boot = |id| Some(setup.protocol.boot(ProcessId(id), &slots[usize::from(id)].disk));
        let mut world = Self {
            now: Time::ZERO,
            processes: (0..process_count).map(boot).collect(),
            in_flight: InFlightMessages::default(),
            links: Links::new(process_count, &setup.network, &|a, b| setup.protocol.are_linked(a, b)),
            queue: Queue::default(),
            monitor: setup.protocol.monitor(),
            reconfigurations: Vec::new(),
            halted_by: None,
            script_position: 0,
            event_count: 0,
            events_this_instant: 0,
            message_count: 0,
            payload_bytes: 0,
            last_duplicate_at: Time::ZERO,
            duplicate_count: 0,
            effects: Vec::new(),
            violations: Vec::new(),
            slots,
        };
        for id in (0..process_count).map(ProcessId) {
            let root = world.emit(trace, Some(id), None, || EventKind::Started);
            world.run_step(setup, trace, id, root, step::Input::Start);
        }
        world
    }

    /// Returns the number of scripted actions applied so far, which is where a new action belongs in the script.
    pub(crate) fn script_position(&self) -> usize {
        self.script_position
    }

    /// Returns the time of the next action or task, if there is one.
    pub(crate) fn next_due(&mut self, script: &[Scheduled<OpOf<P>>]) -> Option<Time> {
        match self.peek_next(script)? {
            Next::Scripted => Some(script[self.script_position].at),
            Next::Queued(key, _) => Some(key.due),
        }
    }

    /// Runs the next action or task if it is due by `until`, and returns whether it did.
    pub(crate) fn run_next(
        &mut self,
        setup: &Setup<P>,
        script: &[Scheduled<OpOf<P>>],
        until: Time,
        trace: &mut Trace<P>,
    ) -> bool {
        let Some(next) = self.peek_next(script) else { return false };
        let at = match next {
            Next::Scripted => script[self.script_position].at,
            Next::Queued(key, _) => key.due,
        };
        if at > until {
            return false;
        }
        self.advance_time_to(at);
        if let Some(limit) = self.limit_reached() {
            self.emit(trace, None, None, || EventKind::Halted(limit));
            self.halted_by = Some(limit);
            return false;
        }
        match next {
            Next::Scripted => {
                let scheduled = &script[self.script_position];
                self.script_position += 1;
                self.apply_action(setup, trace, scheduled);
            }
            Next::Queued(_, task) => {
                self.queue.pop();
                match task {
                    Task::Arrival(id) => self.on_message_arrived(setup, trace, id),
                    Task::Timer(process, timer_index) => self.on_timer_expired(setup, trace, process, timer_index),
                    Task::Inbox(process) => self.handle_next_input(setup, trace, process),
                }
            }
        }
        true
    }

    /// Advances the time without running anything. Has no effect once the run has halted.
    pub(crate) fn advance_time_to(&mut self, at: Time) {
        debug_assert!(at >= self.now, "time never goes back");
        if at > self.now && self.halted_by.is_none() {
            self.now = at;
            self.events_this_instant = 0;
        }
    }

    /// Checks that an action is possible now, without applying it.
    pub(crate) fn check_action(&self, setup: &Setup<P>, action: &Action<OpOf<P>>) -> Result<(), ActionError> {
        if let Some(limit) = self.halted_by {
            return Err(ActionError::Halted(limit));
        }
        self.resolve(setup, action).map(drop)
    }

    fn limit_reached(&self) -> Option<Limit> {
        if self.events_this_instant >= EVENTS_PER_INSTANT_MAX {
            Some(Limit::EventsPerInstant)
        } else if self.event_count >= EVENTS_MAX {
            Some(Limit::TotalEvents)
        } else if self.in_flight.count() > IN_FLIGHT_MAX {
            Some(Limit::MessagesInFlight)
        } else if self.payload_bytes > PAYLOAD_BYTES_MAX as usize {
            Some(Limit::PayloadBytes)
        } else {
            None
        }
    }

    /// Within an instant, the order is: the lesson's actions, queued tasks, the reader's actions.
    fn peek_next(&mut self, script: &[Scheduled<OpOf<P>>]) -> Option<Next> {
        if self.halted_by.is_some() {
            return None;
        }
        let queued = self.peek_queue();
        let action_key = script.get(self.script_position).map(|scheduled| match scheduled.by {
            Initiator::Lesson => QueueKey { due: scheduled.at, seq: u64::MIN },
            Initiator::Reader => QueueKey { due: scheduled.at, seq: u64::MAX },
        });
        match (action_key, queued) {
            (Some(action_key), Some((key, task))) if key < action_key => Some(Next::Queued(key, task)),
            (Some(_), _) => Some(Next::Scripted),
            (None, queued) => queued.map(|(key, task)| Next::Queued(key, task)),
        }
    }

    /// Discards stale tasks from the front of the queue, and returns the first live one without removing it.
    fn peek_queue(&mut self) -> Option<(QueueKey, Task)> {
        loop {
            let (key, task) = self.queue.peek()?;
            let is_live = match task {
                Task::Arrival(id) => self.in_flight.get(id).is_some_and(|flight| flight.due == key.due),
                Task::Inbox(process) => self.slots[process.index()].inbox_task == Some(key),
                Task::Timer(process, timer_index) => self.is_timer_due(process, timer_index, key),
            };
            if is_live {
                return Some((key, task));
            }
            self.queue.pop();
            if let Task::Timer(process, timer_index) = task {
                self.requeue_timer(process, timer_index, key);
            }
        }
    }

    fn is_timer_due(&self, process: ProcessId, timer_index: u8, key: QueueKey) -> bool {
        let entry = self.slots[process.index()].timers.get(usize::from(timer_index));
        entry.is_some_and(|entry| {
            entry.task_key == Some(key) && entry.deadline.is_some_and(|deadline| deadline.key == key)
        })
    }

    /// Replaces a timer's stale task with one for its current deadline, unless the timer was cancelled.
    fn requeue_timer(&mut self, process: ProcessId, timer_index: u8, key: QueueKey) {
        let entry = self.slots[process.index()].timers.get_mut(usize::from(timer_index));
        let Some(entry) = entry.filter(|entry| entry.task_key == Some(key)) else { return };
        entry.task_key = entry.deadline.map(|deadline| deadline.key);
        if let Some(key) = entry.task_key {
            self.queue.push(key, Task::Timer(process, timer_index));
        }
    }

    /// Allocates an event id, and records the event unless this is a replay or an untraced run.
    fn emit(
        &mut self,
        trace: &mut Trace<P>,
        process: Option<ProcessId>,
        cause: Option<EventId>,
        kind: impl FnOnce() -> EventKindOf<P>,
    ) -> EventId {
        let id = self.next_event_id();
        if trace.should_record(id) {
            trace.push(Event { id, at: self.now, process, cause, kind: kind() });
        }
        id
    }

    /// Like [`Self::emit`], for the events that an untraced run records too.
    fn emit_outcome(&mut self, trace: &mut Trace<P>, process: ProcessId, root: EventId, kind: EventKindOf<P>) {
        trace.push_outcome(Event {
            id: self.next_event_id(),
            at: self.now,
            process: Some(process),
            cause: Some(root),
            kind,
        });
    }

    fn next_event_id(&mut self) -> EventId {
        self.event_count += 1;
        self.events_this_instant += 1;
        EventId(self.event_count - 1)
    }
}
