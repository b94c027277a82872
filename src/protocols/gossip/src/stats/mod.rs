//! The counts that the figures and the chart come from. No invariant depends on them.

mod crash;

use model::collections::members::Members;
use model::view::scene::{Belief, GossipSample};
use sim::{ProcessId, Time};

use self::crash::Crash;
use crate::node::membership::Change;
use crate::{GossipProcess, Node};

/// The number of whole seconds over which the rate of packets is measured.
const RATE_SECONDS: usize = 5;

#[derive(Clone, Debug)]
pub(crate) struct Stats {
    /// For each node, the one that first declared it dead while it was healthy.
    pub wrongly_accused_by: Vec<Option<ProcessId>>,
    /// The nodes that are neither down, paused nor busy.
    pub healthy: Members,
    /// The nodes that have crashed so far.
    pub ever_crashed: Members,
    up: Members,
    nodes: Vec<NodeStats>,
    /// The nodes that are down, in the order of their crashes.
    crashes: Vec<Crash>,
    busy_node: Option<ProcessId>,
    is_stalled: bool,
    /// For each second, the packets sent and the nodes that were up in it.
    seconds: Vec<(u32, Members)>,
    /// The intervals that have ended, without the counts that belong to a crash.
    samples: Vec<GossipSample>,
}

#[derive(Clone, Copy, Debug, Default)]
struct NodeStats {
    /// The number of nodes that it lists as dead.
    dead_count: u8,
    healthy_since: Time,
    /// The highest incarnation that was accused because of a crash or a pause. Declaring that one dead is no mistake.
    excused_incarnation: Option<u32>,
}

impl Stats {
    pub(crate) fn new(nodes: u8, busy_node: Option<ProcessId>) -> Self {
        Self {
            wrongly_accused_by: vec![None; nodes.into()],
            healthy: Members::EMPTY,
            ever_crashed: Members::EMPTY,
            up: Members::EMPTY,
            nodes: vec![NodeStats::default(); nodes.into()],
            crashes: Vec::new(),
            busy_node,
            is_stalled: false,
            seconds: Vec::new(),
            samples: Vec::new(),
        }
    }

    /// Returns the latest crash of a node that is still down.
    pub(crate) fn crash(&self) -> Option<&Crash> {
        self.crashes.last()
    }

    /// Counts the healthy nodes that don't know of [`Self::crash`].
    pub(crate) fn count_unaware(&self) -> u8 {
        self.crash().map_or(0, |crash| crash.unaware.intersection(self.healthy).len())
    }

    /// Returns the packets per second of a node that is up, rounded, over the last whole seconds.
    pub(crate) fn packet_rate(&self, now: Time) -> u32 {
        let (end, mut packets, mut share) = ((now.0 / 1_000_000) as usize, 0, 0);
        for second in end.saturating_sub(RATE_SECONDS)..end {
            let (sent, up) = self.seconds.get(second).copied().unwrap_or((0, self.up));
            packets += sent;
            share += u32::from(up.len());
        }
        (packets + share / 2) / share.max(1)
    }

    /// Returns a sample for each interval that has begun.
    pub(crate) fn history(&self, now: Time) -> Vec<GossipSample> {
        let mut samples = self.samples.clone();
        samples.resize(interval_of(now) + 1, self.sample());
        if let Some(crash) = self.crash() {
            let latest = crash.suspecting_and_knowing(self.healthy);
            for (nth, sample) in samples[interval_of(crash.at)..].iter_mut().enumerate() {
                (sample.suspecting, sample.knowing) = crash.samples.get(nth).copied().unwrap_or(latest);
            }
        }
        samples
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        let crashes = self.crashes.iter().map(|crash| size_of::<Crash>() + size_of_val(crash.samples.as_slice()));
        size_of_val(self.nodes.as_slice())
            + size_of_val(self.seconds.as_slice())
            + size_of_val(self.samples.as_slice())
            + crashes.sum::<usize>()
    }

    pub(crate) fn observe(&mut self, at: Time, who: ProcessId, processes: &[Option<GossipProcess>]) {
        if who.index() >= self.nodes.len() {
            return;
        }
        self.advance_to(at);
        let node = processes[who.index()].as_ref().and_then(GossipProcess::node);
        if self.busy_node == Some(who) {
            self.is_stalled = node.is_some_and(|node| node.stall.is_some());
        }
        let Some(node) = node else {
            (self.up, self.ever_crashed) = (self.up.without(who), self.ever_crashed.with(who));
            self.nodes[who.index()].dead_count = 0;
            self.crashes.push(Crash::new(who, at, processes));
            return self.set_health(at, who, false);
        };
        if !self.up.contains(who) {
            self.up = self.up.with(who);
            self.crashes.retain(|crash| crash.node != who);
            self.crashes.iter_mut().for_each(|crash| crash.add_observer(node));
            self.set_health(at, who, true);
        }
        self.observe_step(at, node);
    }

    pub(crate) fn observe_pause(&mut self, at: Time, who: ProcessId, is_paused: bool) {
        if self.up.contains(who) {
            self.advance_to(at);
            self.set_health(at, who, !is_paused);
        }
    }

    fn observe_step(&mut self, at: Time, node: &Node) {
        let is_healthy = self.healthy.contains(node.id);
        if let Some((packets, up)) = self.seconds.last_mut() {
            (*packets, *up) = (*packets + node.packets_this_step, up.with(node.id));
        }
        if let Some((target, took)) = node.accused_this_step {
            self.excuse_if_unhealthy(target, Time(at.0.saturating_sub(took.0)), node.status_of(target).incarnation);
            if let Some(crash) = self.crashes.iter_mut().find(|crash| is_healthy && crash.node == target) {
                crash.witnesses = crash.witnesses.with(node.id);
            }
        }
        for &Change { update, old, .. } in &node.changes_this_step {
            let (subject, status) = (update.node, update.status);
            self.nodes[node.id.index()].dead_count -= u8::from(old.belief == Belief::Dead);
            if status.belief == Belief::Dead {
                self.nodes[node.id.index()].dead_count += 1;
                self.excuse_if_unhealthy(subject, at, status.incarnation);
                if is_healthy && self.nodes[subject.index()].excused_incarnation < Some(status.incarnation) {
                    self.wrongly_accused_by[subject.index()].get_or_insert(update.origin);
                }
            }
            if let Some(crash) = self.crashes.iter_mut().find(|crash| crash.node == subject) {
                crash.note_belief_of(node);
                crash.update_clock(at, self.healthy);
            }
        }
    }

    /// Excuses an accusation of a node that has been unhealthy at any time from `since` on.
    fn excuse_if_unhealthy(&mut self, id: ProcessId, since: Time, incarnation: u32) {
        let node = &mut self.nodes[id.index()];
        if !self.healthy.contains(id) || node.healthy_since > since {
            node.excused_incarnation = node.excused_incarnation.max(Some(incarnation));
        }
    }

    fn set_health(&mut self, at: Time, who: ProcessId, is_running: bool) {
        if is_running && self.busy_node != Some(who) {
            (self.healthy, self.nodes[who.index()].healthy_since) = (self.healthy.with(who), at);
        } else {
            self.healthy = self.healthy.without(who);
        }
        self.crashes.iter_mut().for_each(|crash| crash.update_clock(at, self.healthy));
    }

    /// Closes the seconds and the intervals that have ended.
    fn advance_to(&mut self, now: Time) {
        self.seconds.resize((now.0 / 1_000_000) as usize + 1, (0, self.up));
        let ended = interval_of(now);
        if self.samples.len() < ended {
            self.samples.resize(ended, self.sample());
            for crash in &mut self.crashes {
                crash.samples.resize(ended - interval_of(crash.at), crash.suspecting_and_knowing(self.healthy));
            }
        }
    }

    fn sample(&self) -> GossipSample {
        let dead: usize = self.nodes.iter().map(|node| usize::from(node.dead_count)).sum();
        let up = usize::from(self.up.len());
        GossipSample {
            listed: (self.nodes.len() - (dead + up / 2) / up.max(1)) as u8,
            wrongly_dead: self.wrongly_accused_by.iter().flatten().count() as u8,
            is_stalled: self.is_stalled,
            ..GossipSample::default()
        }
    }
}

fn interval_of(time: Time) -> usize {
    (time.0 / GossipSample::INTERVAL.0) as usize
}
