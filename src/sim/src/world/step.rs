//! Runs one step: a process handles an input, and the simulator applies the effects.

use core::mem;

use super::slot::{Deadline, ProcessSlot, TimerSlot};
use super::{Setup, World};
use crate::action::Initiator;
use crate::event::{DropReason, EventKind};
use crate::id::{EventId, MsgId, ProcessId};
use crate::in_flight::InFlight;
use crate::links::{DirectedLink, LinkState};
use crate::network::SendKey;
use crate::process::{Context, Effect, EffectOf, Monitor, MsgOf, Process, Protocol, TimerOf};
use crate::queue::Task;
use crate::time::Span;
use crate::trace::Trace;

pub(super) enum Input<P: Process> {
    Start,
    Message(ProcessId, P::Msg),
    Timer(P::Timer),
    Request(P::Op),
    /// The latest settings.
    Settings,
}

impl<P: Protocol> World<P> {
    /// Calls the process's handler, applies its effects in order, and checks the invariants. `root` becomes the cause
    /// of all resulting events.
    pub(super) fn run_step(
        &mut self,
        setup: &Setup<P>,
        trace: &mut Trace<P>,
        process: ProcessId,
        root: EventId,
        input: Input<P::Process>,
    ) {
        let mut effects = mem::take(&mut self.effects);
        let state = self.processes[process.index()].as_mut().expect("only a running process takes a step");
        let slot = &mut self.slots[process.index()];
        if slot.last_step_at != self.now {
            slot.last_step_at = self.now;
            slot.draw_count = 0;
        }
        let mut ctx = Context::new(process, self.now, slot.clock.read(self.now), setup.rng, &mut effects)
            .with_wall_clock(slot.clock.read_wall_us(self.now))
            .with_draw_count(slot.draw_count);
        match input {
            Input::Start => state.start(&mut ctx),
            Input::Message(from, message) => state.on_message(from, message, &mut ctx),
            Input::Timer(timer) => state.on_timer(timer, &mut ctx),
            Input::Request(op) => state.on_request(op, &mut ctx),
            Input::Settings => {
                if let Some(latest) = self.reconfigurations.last() {
                    latest.protocol.reconfigure(state, &mut ctx);
                }
            }
        }
        slot.draw_count = ctx.draw_count();
        let mut has_crashed = false;
        for effect in effects.drain(..) {
            has_crashed = matches!(effect, Effect::Crash);
            if has_crashed {
                break;
            }
            self.apply_effect(setup, trace, process, root, effect);
        }
        self.effects = effects;
        self.check_invariants(trace, process, root);
        if has_crashed {
            self.crash(trace, Initiator::Lesson, process, 0);
        }
    }

    fn apply_effect(
        &mut self,
        setup: &Setup<P>,
        trace: &mut Trace<P>,
        process: ProcessId,
        root: EventId,
        effect: EffectOf<P::Process>,
    ) {
        let slot = &mut self.slots[process.index()];
        // Writes aren't in the trace, but they pile up while fsync lies.
        if slot.is_fsync_lying || !matches!(effect, Effect::Write(_)) {
            self.payload_bytes += P::payload_bytes(&effect);
        }
        match effect {
            Effect::Send { to, msg } => self.send(setup, trace, process, to, root, msg),
            Effect::SetTimer { timer, after } => self.set_timer(process, timer, after, root),
            Effect::CancelTimer { timer } => {
                if let Some(timer_index) = slot.find_timer(timer) {
                    slot.timers[timer_index].deadline = None;
                }
            }
            Effect::Write(write) => slot.unsynced.push(write),
            Effect::Fsync if slot.is_fsync_lying => {}
            Effect::Fsync => slot.sync(slot.unsynced.len()),
            Effect::Note(note) => {
                self.emit(trace, Some(process), Some(root), || EventKind::Noted(note));
            }
            Effect::Invoke { id, op } => self.emit_outcome(trace, process, root, EventKind::Invoked { id, op }),
            Effect::Complete { id, outcome } => {
                self.emit_outcome(trace, process, root, EventKind::Completed { id, outcome });
            }
            Effect::Crash => unreachable!("a crash ends the step"),
        }
    }

    fn set_timer(&mut self, process: ProcessId, timer: TimerOf<P>, after: Span, set_by: EventId) {
        let slot = &mut self.slots[process.index()];
        let local_time = slot.clock.read(self.now) + after;
        // A slow clock can keep a reading for more than 1 µs, so `local_time` may have been reached in the past.
        let key = self.queue.next_key(slot.clock.true_time_of(local_time).max(self.now));
        let timer_index = slot.find_timer(timer).unwrap_or_else(|| {
            slot.timers.push(TimerSlot { timer, deadline: None, task_key: None });
            slot.timers.len() - 1
        });
        self.arm_timer(process, timer_index, Deadline { key, local_time, set_at: self.now, set_by });
    }

    /// Arms a timer, and makes sure that the queue has a task for it no later than its deadline.
    pub(super) fn arm_timer(&mut self, process: ProcessId, timer_index: usize, deadline: Deadline) {
        let entry = &mut self.slots[process.index()].timers[timer_index];
        entry.deadline = Some(deadline);
        if entry.task_key.is_none_or(|task_key| task_key > deadline.key) {
            entry.task_key = Some(deadline.key);
            let timer_index = u8::try_from(timer_index).expect("a process has at most 256 timers");
            self.queue.push(deadline.key, Task::Timer(process, timer_index));
        }
    }

    fn send(
        &mut self,
        setup: &Setup<P>,
        trace: &mut Trace<P>,
        from: ProcessId,
        to: ProcessId,
        root: EventId,
        message: MsgOf<P>,
    ) {
        let id = self.next_message_id();
        let at = self.now;
        let Some(LinkState { send_index, cut, quality }) = self.links.record_send(from, to, at) else {
            let sent = self.emit(trace, Some(from), Some(root), || EventKind::Sent { id, to, due: at, message });
            self.drop_at_sender(trace, id, (from, to), sent, root, DropReason::NoLink);
            return;
        };
        // Every decision is drawn from this key alone, so one message's fate never affects another's.
        let send_key = SendKey { rng: setup.rng, from, to, at, send_index };
        let due = at + quality.draw_latency(send_key);
        let is_lost = cut.is_none() && quality.draw_loss(send_key);
        let duplicate_latency = quality.draw_duplicate(send_key);
        let sent =
            self.emit(trace, Some(from), Some(root), || EventKind::Sent { id, to, due, message: message.clone() });
        if let Some(cut) = cut {
            self.drop_at_sender(trace, id, (from, to), sent, cut, DropReason::SentIntoCut);
        } else if is_lost {
            self.drop_at_sender(trace, id, (from, to), sent, sent, DropReason::Random);
        } else {
            let flight = InFlight { id, from, to, sent_at: at, due, sent, message };
            let original = duplicate_latency.is_some().then(|| flight.clone());
            self.put_in_flight(flight);
            if let (Some(original), Some(latency)) = (original, duplicate_latency) {
                self.duplicate(trace, original, None, latency);
            }
        }
    }

    /// Puts a copy of a message in flight. `by` is `None` if the network duplicated it at random.
    pub(super) fn duplicate(
        &mut self,
        trace: &mut Trace<P>,
        original: InFlight<MsgOf<P>>,
        by: Option<Initiator>,
        latency: Span,
    ) {
        let InFlight { id, from, sent, .. } = original;
        let copy = self.next_message_id();
        let due = self.now + latency;
        let (process, cause) = if by.is_none() { (Some(from), Some(sent)) } else { (None, None) };
        self.emit(trace, process, cause, || EventKind::Duplicated { by, id, copy, sent, due });
        self.put_in_flight(InFlight { id: copy, due, ..original });
    }

    fn next_message_id(&mut self) -> MsgId {
        let id = MsgId(self.message_count);
        self.message_count += 1;
        id
    }

    fn put_in_flight(&mut self, flight: InFlight<MsgOf<P>>) {
        let key = self.queue.next_key(flight.due);
        self.queue.push(key, Task::Arrival(flight.id));
        self.in_flight.push(flight.id, Some(flight));
    }

    fn drop_at_sender(
        &mut self,
        trace: &mut Trace<P>,
        id: MsgId,
        (from, to): DirectedLink,
        sent: EventId,
        cause: EventId,
        reason: DropReason,
    ) {
        self.in_flight.push(id, None);
        self.emit(trace, Some(from), Some(cause), || EventKind::Dropped { id, from, to, sent, reason });
    }

    /// Runs the monitor after a process's step or crash, and records any violations.
    pub(super) fn check_invariants(&mut self, trace: &mut Trace<P>, process: ProcessId, root: EventId) {
        self.monitor.observe(self.now, process, &self.processes, &mut self.violations);
        let undelivered = self.in_flight.iter().chain(self.slots.iter().flat_map(ProcessSlot::queued_messages));
        let undelivered = undelivered.map(|flight| &flight.message);
        self.monitor.observe_network(process, &self.processes, undelivered, &mut self.violations);
        if !self.violations.is_empty() {
            self.emit_violations(trace, process, root);
        }
    }

    #[cold]
    fn emit_violations(&mut self, trace: &mut Trace<P>, process: ProcessId, root: EventId) {
        for violation in mem::take(&mut self.violations) {
            self.emit_outcome(trace, process, root, EventKind::Violated(violation));
        }
    }
}
