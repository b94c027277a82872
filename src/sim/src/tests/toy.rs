//! A toy protocol for testing the simulator. On each heartbeat, a node increments a counter on disk and pings its
//! peers.

use serde::{Deserialize, Serialize};

use crate::{Context, Disk, Monitor, OpId, Process, ProcessId, Protocol, Span, Time};

/// A full mesh of [`Node`]s.
#[derive(Clone, Debug)]
pub(crate) struct Toy {
    pub(crate) process_count: u8,
}

#[derive(Clone, Debug, Hash)]
pub(crate) struct Node {
    id: ProcessId,
    process_count: u8,
    pub(crate) count: u64,
    pub(crate) received_count: u64,
    pub(crate) is_corrupt: bool,
    request_count: u32,
}

#[derive(Clone, Debug, Hash)]
pub(crate) enum Msg {
    Ping(u64),
    Pong(u64),
    /// Answered with two more, so that traffic grows exponentially.
    Storm,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    Heartbeat,
    /// Sets itself again with no delay, so that time never advances.
    Flood,
    /// Reset by every message, so that it fires only when none arrive.
    Silence,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) enum Op {
    /// Adds to the counter and fsyncs.
    AddSynced(u64),
    /// Adds to the counter without an fsync.
    AddUnsynced(u64),
    PingAll,
    /// Pings one process, which need not exist.
    Ping(ProcessId),
    /// Starts [`Timer::Flood`].
    Flood,
    /// Sends the first [`Msg::Storm`].
    Storm,
    /// Violates the invariant of [`CorruptionMonitor`].
    Corrupt,
    /// Crashes between two pings.
    PingAndCrash,
}

#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct CounterDisk(pub(crate) u64);

impl Disk for CounterDisk {
    type Write = u64;
    fn apply(&mut self, write: &u64) {
        self.0 = *write;
    }
}

/// The note that a node records when [`Timer::Silence`] fires.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Silent;

pub(crate) type Ctx<'a> = Context<'a, Node>;

impl Node {
    fn ping_all(&self, ctx: &mut Ctx<'_>) {
        for to in (0..self.process_count).map(ProcessId).filter(|&to| to != self.id) {
            ctx.send(to, Msg::Ping(self.count));
        }
    }

    fn schedule_heartbeat(ctx: &mut Ctx<'_>) {
        let span = ctx.random_span(Span::from_millis(20), Span::from_millis(40));
        ctx.set_timer(Timer::Heartbeat, span);
    }
}

impl Process for Node {
    type Msg = Msg;
    type Timer = Timer;
    type Disk = CounterDisk;
    type Note = Silent;
    type Op = Op;
    type Outcome = u64;

    fn start(&mut self, ctx: &mut Ctx<'_>) {
        Self::schedule_heartbeat(ctx);
    }

    fn on_message(&mut self, from: ProcessId, msg: Msg, ctx: &mut Ctx<'_>) {
        self.received_count += 1;
        let timeout = ctx.random_span(Span::from_millis(25), Span::from_millis(35));
        ctx.set_timer(Timer::Silence, timeout);
        match msg {
            Msg::Ping(count) => ctx.send(from, Msg::Pong(count)),
            Msg::Pong(count) if count > 10_000 => ctx.cancel_timer(Timer::Silence),
            Msg::Pong(_) => {}
            Msg::Storm => (0..2).for_each(|_| ctx.send(from, Msg::Storm)),
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        match timer {
            Timer::Heartbeat => {
                self.count += 1;
                ctx.write(self.count);
                if self.count.is_multiple_of(3) {
                    ctx.fsync();
                }
                self.ping_all(ctx);
                Self::schedule_heartbeat(ctx);
            }
            Timer::Flood => ctx.set_timer(Timer::Flood, Span::ZERO),
            Timer::Silence => ctx.note(Silent),
        }
    }

    fn on_request(&mut self, op: Op, ctx: &mut Ctx<'_>) {
        self.request_count += 1;
        let id = OpId { client: self.id, seq: self.request_count };
        ctx.invoke(id, op.clone());
        match op {
            Op::AddSynced(amount) => {
                self.count += amount;
                ctx.write(self.count);
                ctx.fsync();
            }
            Op::AddUnsynced(amount) => {
                self.count += amount;
                ctx.write(self.count);
            }
            Op::PingAll => self.ping_all(ctx),
            Op::Ping(to) => ctx.send(to, Msg::Ping(0)),
            Op::Flood => ctx.set_timer(Timer::Flood, Span::ZERO),
            Op::Storm => ctx.send(ProcessId(0), Msg::Storm),
            Op::Corrupt => self.is_corrupt = true,
            Op::PingAndCrash => {
                ctx.send(ProcessId(1), Msg::Ping(0));
                ctx.crash();
                ctx.send(ProcessId(2), Msg::Ping(0));
            }
        }
        ctx.complete(id, self.count);
    }
}

/// Checks that no node is corrupt, and reports each one once.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct CorruptionMonitor {
    reported: Vec<ProcessId>,
}

impl Monitor<Node> for CorruptionMonitor {
    type Violation = ProcessId;

    fn observe(&mut self, _at: Time, id: ProcessId, processes: &[Option<Node>], violations: &mut Vec<ProcessId>) {
        let is_corrupt = processes[id.index()].as_ref().is_some_and(|process| process.is_corrupt);
        if is_corrupt && !self.reported.contains(&id) {
            self.reported.push(id);
            violations.push(id);
        }
    }
}

impl Protocol for Toy {
    type Process = Node;
    type Monitor = CorruptionMonitor;

    const TIMERS: &[(&str, Timer)] = &[("beat", Timer::Heartbeat), ("flood", Timer::Flood)];

    fn process_count(&self) -> u8 {
        self.process_count
    }

    fn boot(&self, id: ProcessId, disk: &CounterDisk) -> Node {
        Node {
            id,
            process_count: self.process_count,
            count: disk.0,
            received_count: 0,
            is_corrupt: false,
            request_count: 0,
        }
    }

    fn monitor(&self) -> CorruptionMonitor {
        CorruptionMonitor::default()
    }

    fn are_linked(&self, _a: ProcessId, _b: ProcessId) -> bool {
        true
    }

    fn message_kind(message: &Msg) -> &'static str {
        match message {
            Msg::Ping(_) => "ping",
            Msg::Pong(_) => "pong",
            Msg::Storm => "storm",
        }
    }

    /// The only role is `running`.
    fn find_by_role(&self, role: &str, index: u8, processes: &[Option<Node>]) -> Option<ProcessId> {
        let mut running = processes.iter().flatten().map(|process| process.id).filter(|_| role == "running");
        running.nth(usize::from(index))
    }
}
