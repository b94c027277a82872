//! Plays the real nodes, clients and monitor on a network that decides each message's fate afterwards.
//!
//! The simulator has to be told of a delay while the message is under way. Here an old message can be delivered whenever
//! that hurts, and the run is then written down as a schedule. Only the simulator's verdict on that schedule counts.

use core::ops::Range;

use model::Op;
use model::scenario::Scheduled;
use protocol_scripts::{
    ANSWER_WITHIN, Client, Ctx, DiskState, InvariantMonitor, Message, Request, ScriptsProcess, Timer, Violation, id_of,
};
use sim::{
    Action, Context, Disk as _, Effect, Initiator, KeyedRng, Monitor as _, Process as _, ProcessId, Protocol as _,
    Span, Time,
};

use super::network::{self, Sent};
use super::{AttackedScript, LATENCY, START};

/// The most messages that the adversary decides on, which keeps a schedule within the limit on actions.
const MESSAGES_MAX: usize = 400;
/// Less than a node's message to itself takes.
const INSTANT: Span = Span(10);
/// Long enough for a node to handle its messages to itself.
const MOMENT: Span = Span(500);
/// A step waits this long for a timer, if no message is under way.
const SHORT_TIMER: Span = Span::from_millis(150);
/// The longest wait for a message.
const LONG_TIMER: Span = Span::from_millis(2_500);

/// A set of nodes, with a bit for each.
pub(super) type Nodes = u8;

/// A move of the adversary. One that isn't possible does nothing.
#[derive(Clone, Debug)]
pub(super) enum AdversaryMove {
    /// From now on, only the messages among these nodes arrive.
    Connect(Nodes),
    /// From now on, replies arrive or don't.
    Replies(bool),
    /// A client's open request reaches a node. An idle client first makes this one.
    Ask {
        client: u8,
        request: Request,
        node: ProcessId,
    },
    /// The first two clients make these requests, which arrive right after each other.
    AskTogether([Request; 2]),
    /// Time passes until the messages that are under way are due.
    Hop,
    Wait(Span),
    /// Time passes until a message between nodes is under way, for scripts that send only from a timer.
    AwaitMessage,
    /// The nth latest message that fits arrives now, whether or not it has before.
    Redeliver {
        to: Nodes,
        hop: Option<u8>,
        nth: u8,
    },
    /// The latest message arrives again, before its node has handled its messages to itself.
    Repeat,
    /// The nth latest stalled message arrives now, and its two ends are connected.
    DeliverStalled {
        nth: u8,
    },
    /// The messages that are under way don't arrive, and no nodes are connected.
    Hold,
    /// These nodes are connected, and the held messages among them arrive.
    Release(Nodes),
    /// A node crashes and restarts, perhaps before it has handled its messages to itself.
    Restart {
        node: ProcessId,
        at_once: bool,
    },
}

pub(super) struct Playout<'a> {
    target: &'a AttackedScript,
    chance: KeyedRng,
    now: Time,
    processes: Vec<Option<ScriptsProcess>>,
    machines: Vec<Machine>,
    monitor: InvariantMonitor,
    violations: Vec<Violation>,
    /// Each with its time and its order.
    timers: Vec<((Time, u32), ProcessId, Timer)>,
    order: u32,
    sent: Vec<Sent>,
    /// The number of messages that have been due.
    due_count: usize,
    last_delivered: Option<usize>,
    held: Range<usize>,
    connected: Nodes,
    passes_replies: bool,
    /// The requests that are let through.
    passed_requests: Range<usize>,
    is_healed: bool,
    actions: Vec<(Time, Action<Op>)>,
}

#[derive(Clone, Default)]
struct Machine {
    disk: DiskState,
    /// The time of its latest step, and the number of its random draws at that time.
    draws: (Time, u32),
    /// The hop of what it sends.
    hop: u8,
}

impl<'a> Playout<'a> {
    /// Plays the moves until an invariant is violated. Then it heals the network, and makes the final requests.
    pub(super) fn play(target: &'a AttackedScript, seed: u64, moves: &[AdversaryMove]) -> Self {
        let process_count = target.protocol.process_count();
        let mut playout = Self {
            target,
            chance: KeyedRng::new(seed),
            now: Time::ZERO,
            processes: vec![None; process_count.into()],
            machines: vec![Machine::default(); process_count.into()],
            monitor: target.protocol.monitor(),
            violations: Vec::new(),
            timers: Vec::new(),
            order: 0,
            sent: Vec::new(),
            due_count: 0,
            last_delivered: None,
            held: 0..0,
            connected: Nodes::MAX,
            passes_replies: true,
            passed_requests: 0..0,
            is_healed: false,
            actions: Vec::new(),
        };
        (0..process_count).for_each(|id| playout.boot(ProcessId(id)));
        playout.advance_to(START - MOMENT);
        for next in moves {
            if playout.is_broken() || playout.sent.len() > MESSAGES_MAX {
                break;
            }
            playout.apply(next);
        }
        playout.is_healed = true;
        for (client, request) in target.service().final_requests() {
            playout.request(client, &request);
        }
        playout
    }

    pub(super) const fn is_broken(&self) -> bool {
        !self.violations.is_empty()
    }

    /// Plays on until the clients are done. Returns whether they all got right answers in time.
    pub(super) fn finish(&mut self) -> bool {
        let deadline = self.now + ANSWER_WITHIN;
        while !self.is_broken() && self.now < deadline {
            if !self.processes.iter().flatten().filter_map(ScriptsProcess::client).any(Client::is_busy) {
                return true;
            }
            self.advance_to(self.now + SHORT_TIMER);
        }
        false
    }

    /// Returns the schedule under which the simulator plays the same run.
    pub(super) fn schedule(self) -> Vec<Scheduled> {
        let mut script = network::faults(&self.sent, self.due_count);
        script.extend(self.actions);
        script.sort_by_key(|(at, _)| *at);
        script.into_iter().map(|(at, action)| Scheduled { at, by: Initiator::Lesson, action }).collect()
    }

    fn apply(&mut self, next: &AdversaryMove) {
        match *next {
            AdversaryMove::Connect(nodes) => self.connected = nodes,
            AdversaryMove::Replies(arrive) => self.passes_replies = arrive,
            AdversaryMove::Ask { client, ref request, node } => _ = self.ask(client, request, node),
            AdversaryMove::AskTogether(ref requests) => {
                let first = self.sent.len();
                (0..).zip(requests).for_each(|(client, request)| self.request(client, request));
                self.passed_requests = first..self.sent.len();
                self.advance_to(self.now + LATENCY);
            }
            AdversaryMove::Hop => self.step(),
            AdversaryMove::Wait(span) => self.advance_to(self.now + span),
            AdversaryMove::Redeliver { to, hop, nth } => {
                self.deliver_old(nth, &|it| contains(to, it.to) && hop.is_none_or(|hop| hop == it.hop));
            }
            AdversaryMove::DeliverStalled { nth } => {
                if let Some(index) = self.deliver_old(nth, &|it| it.is_stalled && it.arrivals.is_empty()) {
                    self.connected = 1 << self.sent[index].from.0 | 1 << self.sent[index].to.0;
                }
            }
            AdversaryMove::AwaitMessage => {
                let end = self.now + LONG_TIMER;
                while !self.sent[self.due_count..].iter().any(|it| matches!(it.message, Message::Peer(_)))
                    && let Some(next) = self.next_time().filter(|next| *next <= end && !self.is_broken())
                {
                    self.advance_to(next);
                }
            }
            AdversaryMove::Repeat => {
                if let Some(index) = self.last_delivered {
                    self.advance_to_free_instant(INSTANT);
                    self.deliver(index);
                }
            }
            AdversaryMove::Hold => {
                (self.connected, self.held.start) = (0, self.due_count);
                self.step();
                self.held.end = self.due_count;
            }
            AdversaryMove::Release(nodes) => {
                self.connected = nodes;
                for index in self.held.clone() {
                    if contains(nodes, self.sent[index].from) && contains(nodes, self.sent[index].to) {
                        self.advance_to_free_instant(MOMENT);
                        self.deliver(index);
                    }
                }
            }
            AdversaryMove::Restart { node, at_once } => {
                self.advance_to_free_instant(if at_once { INSTANT } else { MOMENT });
                self.actions.extend([(self.now, Action::Crash(node.into())), (self.now, Action::Restart(node.into()))]);
                self.timers.retain(|(_, owner, _)| *owner != node);
                self.boot(node);
            }
        }
    }

    fn ask(&mut self, position: u8, request: &Request, node: ProcessId) -> Option<()> {
        let id = self.target.client(position);
        if !self.client(id)?.is_busy() {
            self.request(position, request);
        }
        // A client moves on to the next node with each retry.
        for _ in 0..=self.target.node_count() {
            let client = self.client(id)?;
            let (open, to) = (client.request_id(), client.pending.as_ref().map(|it| it.fixed_node().unwrap_or(node)));
            let fits =
                |it: &Sent| Some(it.to) == to && matches!(&it.message, Message::Request(sent) if id_of(sent) == open);
            match self.sent.iter().rposition(fits) {
                Some(index) if index >= self.due_count => {
                    self.passed_requests = index..index + 1;
                    self.advance_to(self.sent[index].at + LATENCY);
                    break;
                }
                Some(_) if self.target.faults.delays => return self.deliver_old(0, &fits).map(drop),
                _ => self.advance_to(self.timers.iter().find(|(_, owner, _)| *owner == id)?.0.0),
            }
        }
        Some(())
    }

    fn client(&self, id: ProcessId) -> Option<&Client> {
        self.processes[id.index()].as_ref()?.client()
    }

    fn request(&mut self, client: u8, request: &Request) {
        self.advance_to_free_instant(MOMENT);
        self.actions.push((self.now, self.target.request(client, request)));
        self.react(self.target.client(client), |process, ctx| process.on_request(request.to_op(), ctx));
    }

    fn step(&mut self) {
        self.advance_to(self.now + MOMENT);
        if self.due_count == self.sent.len()
            && let Some(next) = self.next_time().filter(|next| *next <= self.now + SHORT_TIMER)
        {
            self.advance_to(next);
        }
        if let Some(last) = self.sent[self.due_count..].last() {
            self.advance_to(last.at + LATENCY);
        }
    }

    /// Delivers the nth latest message that fits, and returns its index.
    fn deliver_old(&mut self, nth: u8, fits: &dyn Fn(&Sent) -> bool) -> Option<usize> {
        let mut fitting = (0..self.due_count).rev().filter(|index| fits(&self.sent[*index]));
        let index = fitting.nth(usize::from(nth).checked_rem(fitting.clone().count())?)?;
        self.advance_to_free_instant(MOMENT);
        self.deliver(index);
        Some(index)
    }

    fn next_message(&self) -> Option<(Time, u32)> {
        self.sent.get(self.due_count).map(|message| (message.at + LATENCY, message.order))
    }

    fn next_time(&self) -> Option<Time> {
        self.timers.iter().map(|(due, ..)| *due).chain(self.next_message()).min().map(|(at, _)| at)
    }

    /// Stops where nothing else happens, because the simulator would order a tie in its own way.
    fn advance_to_free_instant(&mut self, after: Span) {
        let mut at = self.now + after;
        self.advance_to(at - Span(1));
        while self.next_time() == Some(at) && !self.is_broken() {
            at += INSTANT;
            self.advance_to(at - Span(1));
        }
        self.now = at;
    }

    fn advance_to(&mut self, end: Time) {
        while let Some(at) = self.next_time().filter(|at| *at <= end && !self.is_broken()) {
            self.now = at;
            let timer = (0..self.timers.len()).min_by_key(|index| self.timers[*index].0);
            match timer.filter(|index| self.next_message().is_none_or(|message| self.timers[*index].0 < message)) {
                Some(index) => self.fire(index),
                None => self.deliver_or_hold(),
            }
        }
        self.now = self.now.max(end);
    }

    fn fire(&mut self, index: usize) {
        let (_, owner, timer) = self.timers.swap_remove(index);
        if matches!(timer, Timer::Script(_)) {
            self.machines[owner.index()].hop = 1;
        }
        self.react(owner, |process, ctx| process.on_timer(timer, ctx));
    }

    fn deliver_or_hold(&mut self) {
        let index = self.due_count;
        self.due_count += 1;
        let sent = &mut self.sent[index];
        let passes = match sent.message {
            Message::Request(_) => self.passed_requests.contains(&index),
            Message::Reply(..) => self.passes_replies,
            Message::Peer(_) => {
                sent.is_stalled = self.connected == 0;
                contains(self.connected, sent.from) && contains(self.connected, sent.to)
            }
        };
        if passes || self.is_healed || index >= MESSAGES_MAX {
            self.deliver(index);
        }
    }

    fn deliver(&mut self, index: usize) {
        let sent = &mut self.sent[index];
        sent.arrivals.push(self.now);
        self.last_delivered = Some(index);
        let (from, to, message) = (sent.from, sent.to, sent.message.clone());
        if to.0 < self.target.node_count() {
            self.machines[to.index()].hop = sent.hop.saturating_add(1);
        }
        self.react(to, |process, ctx| process.on_message(from, message, ctx));
    }

    fn boot(&mut self, id: ProcessId) {
        self.processes[id.index()] = Some(self.target.protocol.boot(id, &self.machines[id.index()].disk));
        self.react(id, ScriptsProcess::start);
    }

    fn react(&mut self, who: ProcessId, step: impl FnOnce(&mut ScriptsProcess, &mut Ctx<'_>)) {
        let (Some(process), machine) = (&mut self.processes[who.index()], &mut self.machines[who.index()]) else {
            return;
        };
        let (now, mut effects) = (self.now, Vec::new());
        let draws = if machine.draws.0 == now { machine.draws.1 } else { 0 };
        let mut ctx = Context::new(who, now, now, self.chance, &mut effects).with_draw_count(draws);
        step(process, &mut ctx);
        machine.draws = (now, ctx.draw_count());
        for effect in effects {
            self.order += 1;
            if let Effect::SetTimer { timer, .. } | Effect::CancelTimer { timer } = effect {
                self.timers.retain(|(_, owner, other)| (*owner, *other) != (who, timer));
            }
            match effect {
                Effect::Send { to, msg: message } => {
                    let (order, hop, arrivals) = (self.order, machine.hop, Vec::new());
                    self.sent.push(Sent { from: who, to, at: now, order, hop, is_stalled: false, message, arrivals });
                }
                Effect::SetTimer { timer, after } => self.timers.push(((now + after, self.order), who, timer)),
                Effect::Write(write) => machine.disk.apply(&write),
                _ => {}
            }
        }
        self.monitor.observe(now, who, &self.processes, &mut self.violations);
    }
}

pub(super) fn contains(nodes: Nodes, id: ProcessId) -> bool {
    u32::from(nodes) >> id.0 & 1 == 1
}
