//! A node: its state, its inputs, and the ways in which it spreads news.

pub(crate) mod membership;
mod probe;

use std::sync::Arc;

use model::collections::members::Members;
use model::process::RoleHandler;
use model::view::scene::Belief;
use sim::{ProcessId, Span, Time};

use self::membership::{Change, Entry, Suspicion};
use self::probe::{Probe, Relay};
use crate::broadcast::BroadcastQueue;
use crate::config::{
    BETWEEN_STALLS, GOSSIP_FANOUT, GOSSIP_INTERVAL, GOSSIP_TO_THE_DEAD, RECONNECT_INTERVAL, push_pull_interval,
    retransmit_limit,
};
use crate::update::{Status, Update};
use crate::{Body, Ctx, GossipConfig, GossipProcess, Note, Packet, Timer};

/// The most packets that a stalled node holds in each direction: memberlist's `HandoffQueueDepth`.
const HELD_PACKETS_MAX: usize = 1_024;

/// A member of the cluster.
#[derive(Clone, Debug)]
pub struct Node {
    pub(crate) id: ProcessId,
    pub(crate) config: Arc<GossipConfig>,
    /// Its belief about each node, by id. It seldom changes, so checkpoints share it.
    pub(crate) list: Arc<[Entry]>,
    pub(crate) suspicions: Vec<Suspicion>,
    pub(crate) probe: Option<Probe>,
    /// The members that it has yet to probe in this round.
    pub(crate) unprobed: Vec<ProcessId>,
    /// Its probes for others, oldest first.
    pub(crate) relays: Vec<Relay>,
    /// The number of its latest ping.
    pub(crate) sequence: u32,
    /// Lifeguard's estimate of its own trouble; 0 is healthy.
    pub(crate) health_score: u8,
    pub(crate) stall: Option<Stall>,
    pub(crate) changes_this_step: Vec<Change>,
    pub(crate) packets_this_step: u32,
    /// The target of the probe that has just failed, and how long that probe took.
    pub(crate) accused_this_step: Option<(ProcessId, Span)>,
    broadcasts: BroadcastQueue,
    is_gossiping: bool,
}

/// The packets that a stalled node hasn't handled or sent yet.
#[derive(Clone, Debug, Default)]
pub(crate) struct Stall {
    incoming: Vec<(ProcessId, Packet)>,
    outgoing: Vec<(ProcessId, Packet)>,
}

impl Node {
    /// Creates a node that knows everybody's address, and takes them all for alive.
    pub(crate) fn new(id: ProcessId, node_count: u8, config: Arc<GossipConfig>) -> Self {
        Self {
            id,
            config,
            list: vec![Entry::default(); node_count.into()].into(),
            suspicions: Vec::new(),
            probe: None,
            unprobed: Vec::new(),
            relays: Vec::new(),
            sequence: 0,
            health_score: 0,
            stall: None,
            changes_this_step: Vec::new(),
            packets_this_step: 0,
            accused_this_step: None,
            broadcasts: BroadcastQueue::default(),
            is_gossiping: false,
        }
    }

    pub(crate) fn node_count(&self) -> u8 {
        self.list.len() as u8
    }

    pub(crate) fn status_of(&self, node: ProcessId) -> Status {
        self.list[node.index()].status
    }

    pub(crate) fn peers(&self) -> impl Iterator<Item = ProcessId> + '_ {
        (0..self.node_count()).map(ProcessId).filter(|id| *id != self.id)
    }

    /// Returns the other nodes of which it believes this.
    pub(crate) fn peers_believed(&self, belief: Belief) -> Vec<ProcessId> {
        self.peers().filter(|id| self.status_of(*id).belief == belief).collect()
    }

    /// Picks up to `count` other nodes that pass a test, at a cost that doesn't grow with a healthy cluster.
    pub(crate) fn random_peers(&self, count: usize, passes: &dyn Fn(ProcessId) -> bool, ctx: &mut Ctx<'_>) -> Members {
        let mut picked = Members::EMPTY;
        for _ in 0..3 * self.list.len() {
            if usize::from(picked.len()) == count {
                break;
            }
            let id = ProcessId(random_below(self.list.len(), ctx) as u8);
            if id != self.id && passes(id) {
                picked = picked.with(id);
            }
        }
        picked
    }

    fn begin_step(&mut self) {
        self.changes_this_step.clear();
        (self.packets_this_step, self.accused_this_step) = (0, None);
    }

    fn receive(&mut self, from: ProcessId, packet: Packet, ctx: &mut Ctx<'_>) {
        for update in packet.updates {
            self.apply(update, true, ctx);
        }
        match packet.body {
            Body::Ping { sequence } => self.send(from, Body::Ack { sequence }, ctx),
            Body::PingRequest { sequence, target } => self.on_ping_request(from, sequence, target, ctx),
            Body::Ack { sequence } => self.on_ack(sequence, ctx),
            Body::Nack { sequence } => self.on_nack(from, sequence),
            Body::Gossip => {}
            Body::PushPull { list, is_reply } => {
                if is_reply && self.status_of(from).belief == Belief::Dead {
                    ctx.note(Note::Reconnected(from));
                }
                self.merge_list(from, &list, ctx);
                if !is_reply {
                    self.send_list(from, true, ctx);
                }
            }
        }
    }
}

impl RoleHandler<GossipProcess> for Node {
    /// Staggers the timers, so that the nodes don't act in step. After a restart it also rejoins.
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        let intervals = [
            (Timer::Probe, self.config.probe_interval),
            (Timer::PushPull, push_pull_interval(self.node_count())),
            (Timer::Reconnect, RECONNECT_INTERVAL),
        ];
        for (timer, interval) in intervals {
            let phase = ctx.random_span(Span(1), interval);
            ctx.set_timer(timer, phase);
        }
        if self.config.busy_node == Some(self.id) && self.config.stall > Span::ZERO {
            ctx.set_timer(Timer::Stall, BETWEEN_STALLS);
        }
        if ctx.clock() > Time::ZERO {
            self.push_pull(ctx);
        }
    }

    fn on_message(&mut self, from: ProcessId, packet: Packet, ctx: &mut Ctx<'_>) {
        self.begin_step();
        match &mut self.stall {
            Some(stall) => hold(&mut stall.incoming, from, packet),
            None => self.receive(from, packet, ctx),
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        self.begin_step();
        match timer {
            Timer::Probe => self.probe_next(ctx),
            Timer::ProbeTimeout => self.probe_indirectly(ctx),
            Timer::RelayTimeout => self.expire_relays(ctx),
            Timer::Suspicion => self.expire_suspicions(ctx),
            Timer::Gossip => self.gossip(ctx),
            Timer::PushPull => self.push_pull(ctx),
            Timer::Reconnect => self.reconnect(ctx),
            Timer::Stall => self.toggle_stall(ctx),
        }
    }

    fn bytes(&self) -> usize {
        size_of::<Self>() + size_of_val(&*self.list) + self.unprobed.len()
    }
}

/// Spreading news.
impl Node {
    pub(crate) fn broadcast(&mut self, update: Update, ctx: &mut Ctx<'_>) {
        self.broadcasts.push(update);
        if !core::mem::replace(&mut self.is_gossiping, true) {
            let phase = ctx.random_span(Span(1), GOSSIP_INTERVAL);
            ctx.set_timer(Timer::Gossip, phase);
        }
    }

    fn gossip(&mut self, ctx: &mut Ctx<'_>) {
        let now = ctx.clock();
        let listens = |id: ProcessId| {
            let entry = &self.list[id.index()];
            entry.status.belief != Belief::Dead || now.since(entry.since) <= GOSSIP_TO_THE_DEAD
        };
        let peers = self.random_peers(GOSSIP_FANOUT, &listens, ctx);
        for peer in peers.iter() {
            if !self.broadcasts.is_empty() {
                self.send(peer, Body::Gossip, ctx);
            }
        }
        self.is_gossiping = !self.broadcasts.is_empty();
        if self.is_gossiping {
            ctx.set_timer(Timer::Gossip, GOSSIP_INTERVAL);
        }
    }

    /// Exchanges whole lists with a live member, which repairs whatever gossip has missed.
    fn push_pull(&mut self, ctx: &mut Ctx<'_>) {
        ctx.set_timer(Timer::PushPull, push_pull_interval(self.node_count()));
        for peer in self.random_peers(1, &|id| self.status_of(id).belief == Belief::Alive, ctx).iter() {
            self.send_list(peer, false, ctx);
        }
    }

    /// Tries a dead member, with a probability such that the cluster tries each about once per interval.
    fn reconnect(&mut self, ctx: &mut Ctx<'_>) {
        ctx.set_timer(Timer::Reconnect, RECONNECT_INTERVAL);
        let dead = self.peers_believed(Belief::Dead);
        if self.config.reconnect && random_below(self.list.len() - dead.len(), ctx) < dead.len() {
            let peer = dead[random_below(dead.len(), ctx)];
            ctx.note(Note::Reconnects(peer));
            self.send_list(peer, false, ctx);
        }
    }

    fn send_list(&mut self, to: ProcessId, is_reply: bool, ctx: &mut Ctx<'_>) {
        let list = self.list.iter().map(|entry| entry.status).collect();
        self.transmit(to, Packet { body: Body::PushPull { list, is_reply }, updates: Vec::new() }, ctx);
    }

    /// Sends a message with as many updates as fit.
    pub(crate) fn send(&mut self, to: ProcessId, body: Body, ctx: &mut Ctx<'_>) {
        let updates = self.broadcasts.take(retransmit_limit(self.node_count()));
        self.transmit(to, Packet { body, updates }, ctx);
    }

    pub(crate) fn transmit(&mut self, to: ProcessId, packet: Packet, ctx: &mut Ctx<'_>) {
        match &mut self.stall {
            Some(stall) => hold(&mut stall.outgoing, to, packet),
            None => {
                self.packets_this_step += 1;
                ctx.send(to, packet);
            }
        }
    }

    fn toggle_stall(&mut self, ctx: &mut Ctx<'_>) {
        let Some(Stall { incoming, outgoing }) = self.stall.take() else {
            self.stall = Some(Stall::default());
            ctx.note(Note::StallBegins);
            return ctx.set_timer(Timer::Stall, self.config.stall);
        };
        ctx.note(Note::StallEnds { held_packets: outgoing.len() as u32 });
        ctx.set_timer(Timer::Stall, BETWEEN_STALLS);
        for (to, packet) in outgoing {
            self.transmit(to, packet, ctx);
        }
        for (from, packet) in incoming {
            self.receive(from, packet, ctx);
        }
    }
}

fn hold(queue: &mut Vec<(ProcessId, Packet)>, peer: ProcessId, packet: Packet) {
    if queue.len() < HELD_PACKETS_MAX {
        queue.push((peer, packet));
    }
}

/// Returns a random number below `bound`, which is at least 1.
pub(crate) fn random_below(bound: usize, ctx: &mut Ctx<'_>) -> usize {
    ctx.random_span(Span::ZERO, Span(bound as u64 - 1)).0 as usize
}
