//! The figures under random faults, held against a count from the trace.

use std::collections::{BTreeMap, BTreeSet};

use model::playback::SeekableRun as _;
use model::simulation::Simulation;
use model::system::System;
use model::testing::{ms, random_outages, scenario, seeds};
use model::view::scene::Belief;
use sim::{Event, EventKind, ProcessId, Span, Time};

use crate::{Gossip, GossipConfig, GossipProcess, Note};

const NODES: u8 = 6;
const SECOND: u64 = 1_000_000;
/// The length of a probe at the worst health score.
const LONGEST_PROBE: Span = Span::from_secs(8);

struct Outage {
    node: ProcessId,
    began: Time,
    /// The time since which everybody knows.
    known_since: Option<Time>,
    /// The nodes that restarted when everybody knew.
    latecomers: BTreeSet<ProcessId>,
    /// The nodes that didn't know at the last instant, paused or not.
    unaware: BTreeSet<ProcessId>,
}

#[derive(Default)]
struct Replay {
    down: Vec<Outage>,
    stopped: BTreeSet<ProcessId>,
    recovered_at: BTreeMap<ProcessId, Time>,
    /// The nodes that were declared dead while running.
    declared_dead: BTreeSet<ProcessId>,
    /// The nodes that were accused during or soon after an outage of their own.
    may_be_excused: BTreeSet<ProcessId>,
    packets_by_second: BTreeMap<u64, u64>,
    /// The seconds in which a node was down throughout, with that node.
    absences: BTreeSet<(u64, ProcessId)>,
}

impl Replay {
    fn apply(&mut self, event: &Event<Gossip>) {
        let (Some(who), at) = (event.process, event.at) else { return };
        for outage in &self.down {
            self.absences.extend((outage.began.0 / SECOND + 1..at.0 / SECOND).map(|second| (second, outage.node)));
        }
        match event.kind {
            EventKind::Crashed { .. } => {
                self.down.push(Outage {
                    node: who,
                    began: at,
                    known_since: None,
                    latecomers: BTreeSet::new(),
                    unaware: BTreeSet::new(),
                });
            }
            EventKind::Restarted { .. } => {
                self.down.retain(|outage| outage.node != who);
                for outage in &mut self.down {
                    outage.latecomers.remove(&who);
                    outage.latecomers.extend(outage.known_since.map(|_| who));
                }
            }
            // It finds out no earlier than now, even if the news is in its inbox.
            EventKind::Resumed { .. } => {
                for outage in &mut self.down {
                    outage.known_since.take_if(|_| outage.unaware.contains(&who) && !outage.latecomers.contains(&who));
                }
            }
            EventKind::Sent { .. } => *self.packets_by_second.entry(at.0 / SECOND).or_default() += 1,
            EventKind::Noted(Note::DeclaresDead { node, .. }) if !self.stopped.contains(&node) => {
                _ = self.declared_dead.insert(node);
            }
            _ => {}
        }
        match event.kind {
            EventKind::Crashed { .. } | EventKind::Paused { .. } => _ = self.stopped.insert(who),
            EventKind::Restarted { .. } | EventKind::Resumed { .. } => {
                self.stopped.remove(&who);
                self.recovered_at.insert(who, at);
            }
            EventKind::Noted(Note::Suspects(node) | Note::DeclaresDead { node, .. }) => {
                let is_recent = |id| self.recovered_at.get(&id).is_some_and(|since| at.since(*since) <= LONGEST_PROBE);
                // A paused prober's probe lasts as long as its pause.
                if self.stopped.contains(&node)
                    || is_recent(node)
                    || (is_recent(who) && self.recovered_at.contains_key(&node))
                {
                    self.may_be_excused.insert(node);
                }
            }
            _ => {}
        }
    }

    fn packet_rate(&self, now: Time) -> u64 {
        let seconds = (now.0 / SECOND).saturating_sub(5)..now.0 / SECOND;
        let absent = self.absences.iter().filter(|it| seconds.contains(&it.0)).count() as u64;
        let share = (seconds.end - seconds.start) * u64::from(NODES) - absent;
        (self.packets_by_second.range(seconds).map(|it| it.1).sum::<u64>() + share / 2) / share.max(1)
    }
}

#[test]
fn crashes_verdicts_and_packets_are_counted_as_the_trace_and_the_lists_have_them() {
    for seed in seeds(300) {
        let mut scenario = scenario((), (1..=NODES).map(|nth| format!("n{nth}")), vec![], ms(60_000));
        random_outages(&mut scenario, seed, 60_000);
        let config = GossipConfig { lifeguard: seed.is_multiple_of(2), ..GossipConfig::default() };
        let system = <Gossip as System>::new(&scenario, NODES, config.into());
        let (mut run, mut replay) = (Simulation::new(scenario, system), Replay::default());
        while let Some(now) = run.next_event_time() {
            run.seek(now);
            let (world, mut events) = (run.timeline().world(), run.timeline().trace().between(now, now));
            events.clone().for_each(|event| replay.apply(event));
            if events.all(|event| event.process.is_none()) {
                continue;
            }
            let (mut unaware_count, mut seconds) = (0, 0);
            for outage in &mut replay.down {
                let nodes = world.processes().iter().flatten().filter_map(GossipProcess::node);
                outage.unaware =
                    nodes.filter(|it| it.status_of(outage.node).belief != Belief::Dead).map(|it| it.id).collect();
                let unaware = &outage.unaware - &replay.stopped;
                outage.known_since = outage.known_since.or(Some(now)).filter(|_| unaware.is_subset(&outage.latecomers));
                unaware_count = unaware.len() as u64;
                seconds = outage.known_since.unwrap_or(now).since(outage.began).0.div_ceil(SECOND);
            }
            let accusers = &world.monitor().stats.wrongly_accused_by;
            let wronged: BTreeSet<_> = (0..NODES).map(ProcessId).filter(|id| accusers[id.index()].is_some()).collect();
            let at_least = &replay.declared_dead - &replay.may_be_excused;
            assert!(at_least.is_subset(&wronged) && wronged.is_subset(&replay.declared_dead), "seed {seed} at {now}");
            for figure in run.summary().figures {
                let expected = match figure.name.as_str() {
                    "Unaware of the crash" => unaware_count,
                    "Seconds to find out" => seconds,
                    "Packets a second per node" => replay.packet_rate(now),
                    "Healthy nodes declared dead" => wronged.len() as u64,
                    _ => count_clusters(world.processes(), &replay.stopped),
                };
                assert_eq!(figure.value, expected.cast_signed(), "seed {seed} at {now}: {}", figure.name);
            }
        }
    }
}

fn count_clusters(processes: &[Option<GossipProcess>], stopped: &BTreeSet<ProcessId>) -> u64 {
    let running =
        || processes.iter().flatten().filter_map(GossipProcess::node).filter(|node| !stopped.contains(&node.id));
    let mut clusters: BTreeMap<_, _> = running().map(|node| (node.id, node.id)).collect();
    for one in running() {
        for other in running().filter(|other| one.status_of(other.id).belief != Belief::Dead) {
            let (kept, merged) = (clusters[&one.id], clusters[&other.id]);
            clusters.values_mut().filter(|cluster| **cluster == merged).for_each(|cluster| *cluster = kept);
        }
    }
    clusters.values().collect::<BTreeSet<_>>().len() as u64
}
