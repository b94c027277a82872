//! The interface between the simulator and a protocol.
//!
//! A [`Process`] is a state machine that handles one input at a time, which is called a *step*. It does no I/O itself:
//! it reads time and random numbers from its [`Context`], and queues [`Effect`]s there. So the same code runs in the
//! simulator, in unit tests without a network, and in a model checker.
//!
//! A [`Protocol`] assembles the processes into a cluster, each with a [`Disk`], and a [`Monitor`] checks its
//! invariants.

use core::fmt::Debug;
use core::hash::Hash;

use crate::action::Target;
use crate::error::ActionError;
use crate::id::{OpId, ProcessId};
use crate::rng::{DrawPurpose, KeyedRng};
use crate::time::{Span, Time};

/// A server or a client, written as a sans-I/O state machine.
pub trait Process: Clone + Sized {
    /// The messages that processes exchange.
    type Msg: Clone + Debug + Hash;
    /// Identifies a timer. Each value can be pending only once.
    type Timer: Copy + Ord + Debug + Hash + 'static;
    /// The state that survives a crash.
    type Disk: Disk;
    /// A decision or state change to record in the trace. Explanations are built from these.
    type Note: Clone + Debug + Hash;
    /// An operation that an action can request.
    type Op: Clone + Debug + Hash;
    /// The result of an operation.
    type Outcome: Clone + Debug + Hash;

    /// Called after [`Protocol::boot`], at the start of the run and after each restart.
    fn start(&mut self, ctx: &mut Context<'_, Self>);

    /// Handles a message. The network may have delayed, reordered or duplicated it.
    fn on_message(&mut self, from: ProcessId, msg: Self::Msg, ctx: &mut Context<'_, Self>);

    /// Handles a timer that was set with [`Context::set_timer`].
    fn on_timer(&mut self, timer: Self::Timer, ctx: &mut Context<'_, Self>);

    /// Handles an [`Action::Request`](crate::Action::Request).
    fn on_request(&mut self, op: Self::Op, ctx: &mut Context<'_, Self>);

    /// Estimates the size of a clone, not counting data shared with the original. Used to limit checkpoint memory.
    fn bytes(&self) -> usize {
        size_of_val(self)
    }
}

/// A process's access to time, randomness, the network and its disk during one step.
#[derive(Debug)]
pub struct Context<'a, P: Process> {
    id: ProcessId,
    clock: Time,
    wall_clock_us: i64,
    /// The true simulated time. It keys random draws, and is hidden from the process.
    at: Time,
    rng: KeyedRng,
    draw_count: u32,
    effects: &'a mut Vec<EffectOf<P>>,
}

impl<'a, P: Process> Context<'a, P> {
    /// Creates the context for one step at the true time `at`, when the process's own clock reads `clock`.
    pub fn new(id: ProcessId, at: Time, clock: Time, rng: KeyedRng, effects: &'a mut Vec<EffectOf<P>>) -> Self {
        Self { id, clock, wall_clock_us: clock.0.cast_signed(), at, rng, draw_count: 0, effects }
    }

    /// Sets the wall clock, which otherwise equals the monotonic clock.
    #[must_use]
    pub fn with_wall_clock(self, wall_clock_us: i64) -> Self {
        Self { wall_clock_us, ..self }
    }

    /// Continues the count of an earlier step in the same instant, so that random numbers don't repeat.
    #[must_use]
    pub fn with_draw_count(self, draw_count: u32) -> Self {
        Self { draw_count, ..self }
    }

    /// Returns the number of random draws that the process has made in this instant.
    pub fn draw_count(&self) -> u32 {
        self.draw_count
    }

    /// Returns the id of the process that is taking the step.
    pub fn id(&self) -> ProcessId {
        self.id
    }

    /// Reads the monotonic clock, which timers use. It never goes back, but may run fast or slow.
    pub fn clock(&self) -> Time {
        self.clock
    }

    /// Reads the wall clock. It drifts with the monotonic clock, and can also jump, even to below zero.
    pub fn wall_clock_us(&self) -> i64 {
        self.wall_clock_us
    }

    /// Returns a uniformly distributed duration in `min..=max`.
    pub fn random_span(&mut self, min: Span, max: Span) -> Span {
        let counter = self.draw_count;
        self.draw_count += 1;
        self.rng.span(DrawPurpose::Process, u64::from(self.id.0), self.at, counter, min, max)
    }

    /// Runs a step of an embedded process, such as a Raft node inside a service. Returns its effects without applying
    /// them.
    pub fn run_nested<Q: Process>(&mut self, step: impl FnOnce(&mut Context<'_, Q>)) -> Vec<EffectOf<Q>> {
        let Self { id, clock, wall_clock_us, at, rng, draw_count, .. } = *self;
        let mut effects = Vec::new();
        let mut inner = Context { id, clock, wall_clock_us, at, rng, draw_count, effects: &mut effects };
        step(&mut inner);
        self.draw_count = inner.draw_count;
        effects
    }

    /// Sends a message. The sender isn't notified if it is lost.
    pub fn send(&mut self, to: ProcessId, msg: P::Msg) {
        self.effects.push(Effect::Send { to, msg });
    }

    /// Returns the messages sent so far in this step, so that a layer can add something to each, such as a timestamp.
    pub fn outgoing(&mut self) -> impl Iterator<Item = &mut P::Msg> {
        self.effects.iter_mut().filter_map(|effect| match effect {
            Effect::Send { msg, .. } => Some(msg),
            _ => None,
        })
    }

    /// Sets a timer on the monotonic clock, replacing its previous deadline if it is pending.
    pub fn set_timer(&mut self, timer: P::Timer, after: Span) {
        self.effects.push(Effect::SetTimer { timer, after });
    }

    /// Cancels a timer if it is pending.
    pub fn cancel_timer(&mut self, timer: P::Timer) {
        self.effects.push(Effect::CancelTimer { timer });
    }

    /// Buffers a change to the disk. A crash before the next [`Self::fsync`] loses it.
    pub fn write(&mut self, write: <P::Disk as Disk>::Write) {
        self.effects.push(Effect::Write(write));
    }

    /// Makes all buffered writes durable before any later effect, such as a send.
    pub fn fsync(&mut self) {
        self.effects.push(Effect::Fsync);
    }

    /// Calls [`Self::fsync`] if this step has written anything since its last fsync.
    pub fn fsync_if_written(&mut self) {
        let latest = self.effects.iter().rfind(|effect| matches!(effect, Effect::Write(_) | Effect::Fsync));
        if matches!(latest, Some(Effect::Write(_))) {
            self.fsync();
        }
    }

    /// Makes this step's writes durable, then sends a message.
    pub fn fsync_and_send(&mut self, to: ProcessId, msg: P::Msg) {
        self.fsync_if_written();
        self.send(to, msg);
    }

    /// Records a decision or a state change in the trace.
    pub fn note(&mut self, note: P::Note) {
        self.effects.push(Effect::Note(note));
    }

    /// Records that a client begins an operation.
    pub fn invoke(&mut self, id: OpId, op: P::Op) {
        self.effects.push(Effect::Invoke { id, op });
    }

    /// Records that a client's operation has ended.
    pub fn complete(&mut self, id: OpId, outcome: P::Outcome) {
        self.effects.push(Effect::Complete { id, outcome });
    }

    /// A failpoint: crashes the process here, and discards the step's later effects.
    pub fn crash(&mut self) {
        self.effects.push(Effect::Crash);
    }
}

/// An output of a step. The simulator applies effects in order once the handler has returned.
///
/// Each variant is documented at the [`Context`] method of the same name.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Effect<Msg, Timer, Write, Note, Op, Outcome> {
    Send { to: ProcessId, msg: Msg },
    SetTimer { timer: Timer, after: Span },
    CancelTimer { timer: Timer },
    Write(Write),
    Fsync,
    Note(Note),
    Invoke { id: OpId, op: Op },
    Complete { id: OpId, outcome: Outcome },
    Crash,
}

/// [`Effect`] with the types of process `P`.
pub type EffectOf<P> = Effect<
    <P as Process>::Msg,
    <P as Process>::Timer,
    <<P as Process>::Disk as Disk>::Write,
    <P as Process>::Note,
    <P as Process>::Op,
    <P as Process>::Outcome,
>;

/// The state that survives a crash.
///
/// The simulator owns it. A process changes it with [`Context::write`], and makes the changes durable with
/// [`Context::fsync`].
pub trait Disk: Clone + Default {
    /// One atomic change.
    type Write: Clone + Debug + Hash;

    /// Makes a write durable. Faults only ever lose the latest writes, so there are no gaps in the sequence.
    fn apply(&mut self, write: &Self::Write);

    /// Called for each write that a crash discards. Override it only for state that a real system wouldn't keep on
    /// disk, such as counters that model TCP connections.
    fn on_write_lost(&mut self, _write: &Self::Write) {}

    /// Erases the disk. Override it for the same kind of state as [`Self::on_write_lost`].
    fn wipe(&mut self) {
        *self = Self::default();
    }

    /// See [`Process::bytes`].
    fn bytes(&self) -> usize {
        size_of_val(self)
    }
}

/// A configured cluster: its processes, their links, and their invariants.
pub trait Protocol: Clone {
    /// One type for all servers and clients, usually an enum.
    type Process: Process;
    type Monitor: Monitor<Self::Process>;

    /// Every timer by name. If one has several names, actions accept them all and the first is shown.
    const TIMERS: &'static [(&'static str, <Self::Process as Process>::Timer)] = &[];

    /// Returns the number of servers and clients together.
    fn process_count(&self) -> u8;

    /// Returns the contents of a process's disk at the start of the run.
    fn initial_disk(&self, _id: ProcessId) -> <Self::Process as Process>::Disk {
        Default::default()
    }

    /// Builds a process from its disk.
    fn boot(&self, id: ProcessId, disk: &<Self::Process as Process>::Disk) -> Self::Process;

    /// Returns this cluster with other values for the settings that these keys name. Returns `None` if one of them
    /// can't change during a run, or can't have that value.
    fn with_settings(&self, _values: &[(String, String)]) -> Option<Self> {
        None
    }

    /// Whether two results of [`Self::with_settings`] behave alike.
    fn has_same_settings(&self, _other: &Self) -> bool {
        true
    }

    /// A step in which a running process adopts this cluster's settings, which have changed since it booted.
    fn reconfigure(&self, _process: &mut Self::Process, _ctx: &mut Context<'_, Self::Process>) {}

    /// Creates the monitor for a new run.
    fn monitor(&self) -> Self::Monitor;

    /// Whether the topology links two processes. Must be symmetric.
    fn are_linked(&self, a: ProcessId, b: ProcessId) -> bool;

    /// Returns the process at position `index`, in id order, among those that currently have `role`. Crashed processes
    /// are `None` in `processes`.
    fn find_by_role(&self, role: &str, index: u8, processes: &[Option<Self::Process>]) -> Option<ProcessId>;

    /// Replaces the roles that `op` refers to with process ids. Returns `None` if it refers to no role.
    ///
    /// # Errors
    /// Passes on the error from `resolve` if no process has such a role.
    fn resolve_roles(
        _op: &OpOf<Self>,
        _resolve: &dyn Fn(&Target) -> Result<ProcessId, ActionError>,
    ) -> Result<Option<OpOf<Self>>, ActionError> {
        Ok(None)
    }

    /// Returns the name by which a [`MessageSelector`](crate::MessageSelector) can match this message.
    fn message_kind(_message: &<Self::Process as Process>::Msg) -> &'static str {
        "message"
    }

    /// Estimates the memory that the record of a run needs for an effect's values, if they can grow during the run.
    /// It decides where a run halts, so it must be the same on every platform: no `size_of`.
    fn payload_bytes(_effect: &EffectOf<Self::Process>) -> usize {
        0
    }

    /// Returns the timer with this name in [`Self::TIMERS`].
    fn timer_named(name: &str) -> Option<<Self::Process as Process>::Timer> {
        Self::TIMERS.iter().find(|(candidate, _)| *candidate == name).map(|(_, timer)| *timer)
    }
}

/// Checks invariants across all processes after every step.
///
/// A monitor is cloned into each checkpoint, so keep it small and its checks incremental.
pub trait Monitor<P: Process>: Clone {
    /// A violated invariant, with the evidence.
    type Violation: Clone + Debug + Hash;

    /// Called after process `id` has taken a step or crashed. Pushes any new violations; one that persists should be
    /// reported only once.
    fn observe(&mut self, at: Time, id: ProcessId, processes: &[Option<P>], violations: &mut Vec<Self::Violation>);

    /// Called after each [`Self::observe`], for invariants that hold only when the network is quiet. `undelivered`
    /// yields the messages in flight or in an inbox.
    fn observe_network<'m>(
        &mut self,
        _id: ProcessId,
        _processes: &[Option<P>],
        _undelivered: impl Iterator<Item = &'m P::Msg>,
        _violations: &mut Vec<Self::Violation>,
    ) where
        P::Msg: 'm,
    {
    }

    /// Called when a process is paused or resumed, but not when a crash ends its pause.
    fn on_pause_changed(&mut self, _at: Time, _id: ProcessId, _is_paused: bool, _processes: &[Option<P>]) {}

    /// Called when a message enters the inbox of a paused or slow process, and again when it leaves because the process
    /// handles it or crashes.
    fn on_inbox_changed(&mut self, _at: Time, _id: ProcessId, _message: &P::Msg, _is_queued: bool) {}

    /// See [`Process::bytes`].
    fn bytes(&self) -> usize {
        size_of_val(self)
    }
}

// Shorthands for the associated types of a protocol.
pub type MsgOf<P> = <<P as Protocol>::Process as Process>::Msg;
pub type TimerOf<P> = <<P as Protocol>::Process as Process>::Timer;
pub type DiskOf<P> = <<P as Protocol>::Process as Process>::Disk;
pub type NoteOf<P> = <<P as Protocol>::Process as Process>::Note;
pub type OpOf<P> = <<P as Protocol>::Process as Process>::Op;
pub type OutcomeOf<P> = <<P as Protocol>::Process as Process>::Outcome;
pub type ViolationOf<P> = <<P as Protocol>::Monitor as Monitor<<P as Protocol>::Process>>::Violation;
