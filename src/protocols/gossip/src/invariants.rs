//! The invariants, and the counts that the figures come from. A step costs no more than the changes that it made.

use model::collections::members::Members;
use model::view::scene::{Belief, GossipSample};
use sim::{Monitor, ProcessId, Span, Time};

use crate::membership::{Change, Status, Update};
use crate::{GossipConfig, Member, Node};

/// The number of whole seconds over which the rate of packets is measured.
const RATE_SECONDS: usize = 5;

model::invariants! {
    OwnIncarnation: "Own incarnation", "Only a node itself raises its incarnation number";
    NewerWins: "Newer news wins", "No update replaces a newer one";
    TimeToRefute: "Time to refute", "A node is declared dead only after it has been suspected for the whole timeout";
}

/// A change to one node's list that breaks an invariant.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Violation {
    pub invariant: Invariant,
    pub observer: ProcessId,
    pub subject: ProcessId,
    pub old: Status,
    pub new: Status,
}

/// The latest crash.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Crash {
    pub node: ProcessId,
    pub at: Time,
    /// The time at which the last healthy node learned of it.
    pub known_at: Option<Time>,
    /// The healthy nodes whose own probes of it have failed.
    pub witnesses: Members,
    /// The running nodes that list it as alive.
    unsuspecting: Members,
    /// The running nodes that don't list it as dead.
    unaware: Members,
}

impl Crash {
    fn new(node: ProcessId, at: Time, processes: &[Option<Member>]) -> Self {
        let none = Members::EMPTY;
        let mut crash = Self { node, at, known_at: None, witnesses: none, unsuspecting: none, unaware: none };
        processes.iter().flatten().filter_map(Member::node).for_each(|observer| crash.note_belief_of(observer));
        crash
    }

    fn note_belief_of(&mut self, observer: &Node) {
        let belief = observer.status_of(self.node).belief;
        let update = |set: Members, is_in| if is_in { set.with(observer.id) } else { set.without(observer.id) };
        self.unsuspecting = update(self.unsuspecting, belief == Belief::Alive);
        self.unaware = update(self.unaware, belief != Belief::Dead);
    }
}

/// Watches every change to every list.
#[derive(Clone, Debug)]
pub struct InvariantMonitor {
    /// For each node, the one that first declared it dead while it was healthy.
    pub(crate) wrongly_accused_by: Vec<Option<ProcessId>>,
    pub(crate) crash: Option<Crash>,
    all: Members,
    /// The nodes that are down, paused or busy.
    pub(crate) unhealthy: Members,
    /// The nodes that have ever been, so that it isn't wrong to declare them dead.
    excused: Members,
    busy_node: Option<ProcessId>,
    highest_incarnations: Vec<u32>,
    packets_by_second: Vec<u32>,
    /// The number of nodes that each running node lists as dead.
    dead_counts: Vec<Option<u8>>,
    /// The cluster now, except for [`GossipSample::listed`].
    latest: GossipSample,
    samples: Vec<GossipSample>,
    min_suspicion: Span,
    reported: [bool; Invariant::ALL.len()],
}

impl InvariantMonitor {
    pub(crate) fn new(nodes: u8, config: &GossipConfig) -> Self {
        let busy_node = config.busy_node.filter(|_| config.stall > Span::ZERO);
        Self {
            wrongly_accused_by: vec![None; nodes.into()],
            crash: None,
            all: Members::first_n(nodes),
            unhealthy: busy_node.into_iter().collect(),
            excused: busy_node.into_iter().collect(),
            busy_node,
            highest_incarnations: vec![0; nodes.into()],
            packets_by_second: Vec::new(),
            dead_counts: vec![None; nodes.into()],
            latest: GossipSample::default(),
            samples: Vec::new(),
            min_suspicion: config.min_suspicion(nodes),
            reported: Default::default(),
        }
    }

    /// Returns the packets that a node sends per second, rounded, over the last whole seconds.
    pub(crate) fn packet_rate(&self, now: Time) -> u32 {
        let end = (now.0 / 1_000_000) as usize;
        let seconds = end.saturating_sub(RATE_SECONDS)..end;
        let share = (seconds.len() * self.highest_incarnations.len()).max(1) as u32;
        (seconds.filter_map(|second| self.packets_by_second.get(second)).sum::<u32>() + share / 2) / share
    }

    /// Returns a sample for each interval that has begun.
    pub(crate) fn history(&self, now: Time) -> Vec<GossipSample> {
        let mut samples = self.samples.clone();
        samples.resize((now.0 / GossipSample::INTERVAL.0) as usize + 1, self.sample());
        samples
    }

    fn sample(&self) -> GossipSample {
        let running = self.dead_counts.iter().flatten();
        let (dead, count) = running.fold((0, 0), |(dead, count), own| (dead + usize::from(*own), count + 1));
        GossipSample { listed: (self.dead_counts.len() - (dead + count / 2) / count.max(1)) as u8, ..self.latest }
    }

    fn count_healthy(&self, nodes: Members) -> u8 {
        nodes.len() - nodes.intersection(self.unhealthy).len()
    }

    /// Counts the healthy nodes that don't know of the latest crash yet.
    pub(crate) fn count_unaware(&self) -> u8 {
        self.crash.map_or(0, |crash| self.count_healthy(crash.unaware))
    }

    /// Counts what a healthy node's new belief means for the figures.
    fn tally(&mut self, at: Time, update: Update) {
        let subject = update.node;
        let accuser = &mut self.wrongly_accused_by[subject.index()];
        if update.status.belief == Belief::Dead && !self.excused.contains(subject) && accuser.is_none() {
            *accuser = Some(update.origin);
            self.latest.wrongly_dead += 1;
        }
        if let Some(crash) = self.crash.filter(|crash| crash.node == subject && crash.known_at.is_none()) {
            let (healthy, unaware) = (self.count_healthy(self.all), self.count_unaware());
            self.latest.suspecting = healthy - self.count_healthy(crash.unsuspecting);
            self.latest.knowing = healthy - unaware;
            self.crash = Some(Crash { known_at: (unaware == 0).then_some(at), ..crash });
        }
    }

    fn set_crash(&mut self, crash: Option<Crash>) {
        (self.crash, self.latest.suspecting, self.latest.knowing) = (crash, 0, 0);
    }

    fn set_health(&mut self, who: ProcessId, is_healthy: bool) {
        if is_healthy && self.busy_node != Some(who) {
            self.unhealthy = self.unhealthy.without(who);
        } else {
            (self.unhealthy, self.excused) = (self.unhealthy.with(who), self.excused.with(who));
        }
    }

    fn broken_by(&mut self, observer: ProcessId, change: &Change) -> Option<Invariant> {
        let (subject, new) = (change.update.node, change.update.status);
        let highest = &mut self.highest_incarnations[subject.index()];
        if subject == observer {
            *highest = new.incarnation.max(*highest);
        }
        let had_time = change.old.belief == Belief::Suspect && change.old_age >= self.min_suspicion;
        if new.incarnation > *highest {
            Some(Invariant::OwnIncarnation)
        } else if new < change.old {
            Some(Invariant::NewerWins)
        } else {
            (new.belief == Belief::Dead && !change.is_hearsay && !had_time).then_some(Invariant::TimeToRefute)
        }
    }
}

impl Monitor<Member> for InvariantMonitor {
    type Violation = Violation;

    fn observe(&mut self, at: Time, who: ProcessId, processes: &[Option<Member>], violations: &mut Vec<Violation>) {
        let ended = (at.0 / GossipSample::INTERVAL.0) as usize;
        if self.samples.len() < ended {
            self.samples.resize(ended, self.sample());
        }
        self.set_health(who, processes[who.index()].is_some());
        let node = match &processes[who.index()] {
            Some(Member::Node(node)) => node,
            Some(Member::Client(_)) => return,
            None => {
                self.dead_counts[who.index()] = None;
                self.latest.is_stalled &= self.busy_node != Some(who);
                return self.set_crash(Some(Crash::new(who, at, processes)));
            }
        };
        if self.crash.is_some_and(|crash| crash.node == who) {
            self.set_crash(None);
        }
        if self.busy_node == Some(who) {
            self.latest.is_stalled = node.stall.is_some();
        }
        if let Some(crash) = self.crash.as_mut().filter(|crash| node.accused_this_step == Some(crash.node))
            && !self.unhealthy.contains(who)
        {
            crash.witnesses = crash.witnesses.with(who);
        }
        let has_restarted = self.dead_counts[who.index()].is_none();
        if let Some(crash) = self.crash.as_mut().filter(|_| has_restarted || !node.changes_this_step.is_empty()) {
            crash.note_belief_of(node);
        }
        let second = (at.0 / 1_000_000) as usize;
        self.packets_by_second.resize(second + 1, 0);
        self.packets_by_second[second] += node.packets_this_step;

        let mut dead_count = self.dead_counts[who.index()].unwrap_or(0);
        for change @ &Change { update, old, .. } in &node.changes_this_step {
            if let Some(invariant) = self.broken_by(who, change)
                && !core::mem::replace(&mut self.reported[invariant as usize], true)
            {
                violations.push(Violation { invariant, observer: who, subject: update.node, old, new: update.status });
            }
            dead_count += u8::from(update.status.belief == Belief::Dead);
            dead_count -= u8::from(old.belief == Belief::Dead);
            if !self.unhealthy.contains(who) {
                self.tally(at, update);
            }
        }
        self.dead_counts[who.index()] = Some(dead_count);
    }

    fn pauses(&mut self, _at: Time, who: ProcessId, paused: bool, _processes: &[Option<Member>]) {
        self.set_health(who, !paused);
    }

    fn bytes(&self) -> usize {
        size_of::<Self>() + 8 * self.dead_counts.len() + 6 * self.samples.len()
    }
}
