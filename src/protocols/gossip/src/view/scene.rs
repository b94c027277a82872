//! The cluster as a scene: every node's list, and who told whom.

use model::collections::members::Members;
use model::view::scene::{Belief, GossipNode, GossipView, ProbeView};
use sim::{ProcessId, Span, Time, Timeline, World};

use super::node;
use crate::{Gossip, Node};

pub(super) fn view(system: &Gossip, timeline: &Timeline<Gossip>) -> GossipView {
    let world = timeline.world();
    let (stats, config) = (&world.monitor().stats, &system.config);
    let describe = |id: ProcessId| {
        let wrongly_accused_by = stats.wrongly_accused_by[id.index()];
        let Some(node) = node(world, id) else { return GossipNode { wrongly_accused_by, ..GossipNode::default() } };
        GossipNode {
            beliefs: node.list.iter().map(|entry| entry.status.belief).collect(),
            is_stalled: node.stall.is_some(),
            wrongly_accused_by,
            probe: node.probe.map(|probe| ProbeView {
                target: probe.target,
                helpers: probe.helpers.iter().collect(),
                is_overdue: probe.is_overdue && !probe.is_acked,
            }),
        }
    };
    let count = system.node_ids().count() as u8;
    GossipView {
        nodes: system.node_ids().map(describe).collect(),
        crashed: stats.crash().map(|crash| crash.node),
        time_to_spread: stats.crash().and_then(|crash| Some(crash.known_at?.since(crash.at))),
        witnesses: stats.crash().iter().flat_map(|crash| crash.witnesses.iter()).collect(),
        clusters: clusters(system, world),
        busy: config.busy_node.filter(|_| config.stall > Span::ZERO).map(|busy| (busy, config.stall)),
        lone_timeout: config.suspicion_timeout(count, 0),
        confirmed_timeout: config.min_suspicion(count),
        usual_packet_rate: stats.packet_rate(undisturbed_until(timeline)),
        history: stats.history(world.now()),
    }
}

/// Returns the time of the first fault, or else the present.
fn undisturbed_until(timeline: &Timeline<Gossip>) -> Time {
    let faults = timeline.script().iter().filter(|step| step.action.is_fault());
    faults.map(|fault| fault.at).fold(timeline.now(), Time::min)
}

/// Groups the healthy nodes, largest group first. Two are in one group if either lists the other as a member.
pub(crate) fn clusters(system: &Gossip, world: &World<Gossip>) -> Vec<Vec<ProcessId>> {
    let healthy = system.node_ids().filter(|id| world.monitor().stats.healthy.contains(*id));
    let mut rest: Vec<&Node> = healthy.filter_map(|id| node(world, id)).rev().collect();
    let lists = |one: &Node, other: &Node| one.status_of(other.id).belief != Belief::Dead;
    let mut groups: Vec<Vec<ProcessId>> = Vec::new();
    while let Some(first) = rest.pop() {
        let (mut group, mut unvisited) = (Members::EMPTY, vec![first]);
        while let Some(one) = unvisited.pop() {
            group = group.with(one.id);
            unvisited.extend(rest.extract_if(.., |other| lists(one, other) || lists(other, one)));
        }
        groups.insert(groups.partition_point(|other| other.len() >= group.len().into()), group.iter().collect());
    }
    groups
}
