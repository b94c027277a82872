//! One node, driven step by step, and the timeouts that memberlist's formulas give.

mod figures;

use std::sync::Arc;

use model::playback::SeekableRun;
use model::simulation::Simulation;
use model::system::System;
use model::testing::{Harness, action_at, ms, scenario};
use model::view::scene::Belief::{self, Alive, Dead, Suspect};
use sim::{Action, ProcessId, Span};

use crate::broadcast::BroadcastQueue;
use crate::config::{push_pull_interval, retransmit_limit};
use crate::update::{Status, Update};
use crate::{Body, Gossip, GossipConfig, Packet, Timer};

/// The first of ten nodes.
fn node(config: GossipConfig) -> Harness<Gossip> {
    Harness::new(Gossip { node_count: 10, client_count: 0, config: Arc::new(config), has_scripted_crash: false }, 0)
}

fn update(about: u8, belief: Belief, incarnation: u32, origin: u8) -> Update {
    Update { node: ProcessId(about), status: Status { incarnation, belief }, origin: ProcessId(origin) }
}

fn hear(node: &mut Harness<Gossip>, update: Update) {
    node.receive(update.origin.0, Packet { body: Body::Gossip, updates: vec![update] });
}

fn bare(body: Body) -> Packet {
    Packet { body, updates: Vec::new() }
}

fn listed(node: &Harness<Gossip>, about: u8) -> (Belief, u32) {
    let status = node.process.node().unwrap().status_of(ProcessId(about));
    (status.belief, status.incarnation)
}

/// Begins a probe and lets it time out. Returns its target and the helpers.
fn overdue_probe(node: &mut Harness<Gossip>) -> (u8, Vec<u8>) {
    let target = node.fire_timer(Timer::Probe).sent()[0].0;
    (target, node.advance_ms(500).fire_timer(Timer::ProbeTimeout).sent().iter().map(|(to, _)| *to).collect())
}

#[test]
fn timeouts_follow_memberlists_formulas() {
    let config = GossipConfig::default();
    let ms = |span: Span| span.0 / 1_000;
    assert_eq!([5, 10, 50, 100].map(|nodes| ms(config.min_suspicion(nodes))), [4_000, 4_000, 6_792, 8_000]);
    assert_eq!([0, 1, 2, 3].map(|count| ms(config.suspicion_timeout(10, count))), [24_000, 11_381, 4_000, 4_000]);
    assert_eq!([3, 4].map(|nodes| config.expected_confirmations(nodes)), [0, 2]);
    assert_eq!([9, 10, 99, 100].map(retransmit_limit), [4, 8, 8, 12]);
    assert_eq!([32, 33, 64, 65].map(|nodes| ms(push_pull_interval(nodes))), [30_000, 60_000, 60_000, 90_000]);
}

#[test]
fn a_higher_incarnation_wins_and_within_one_the_worse_news_does() {
    let mut node = node(GossipConfig::default());
    for (belief, incarnation, expected) in [
        (Suspect, 0, (Suspect, 0)),
        (Alive, 0, (Suspect, 0)),
        (Alive, 1, (Alive, 1)),
        (Dead, 0, (Alive, 1)),
        (Dead, 1, (Dead, 1)),
        (Suspect, 1, (Dead, 1)),
        (Alive, 2, (Alive, 2)),
    ] {
        hear(&mut node, update(3, belief, incarnation, 1));
        assert_eq!(listed(&node, 3), expected, "after {belief:?} {incarnation}");
    }
}

#[test]
fn a_node_refutes_each_accusation_once() {
    let mut node = node(GossipConfig::default());
    hear(&mut node, update(0, Dead, 4, 1));
    hear(&mut node, update(0, Suspect, 4, 2));
    let sent = node.fire_timer(Timer::Gossip).sent();
    assert_eq!(sent.len(), 3);
    assert!(sent.iter().all(|(_, packet)| packet.updates == [update(0, Alive, 5, 0)]));
}

#[test]
fn only_confirmations_by_different_nodes_shorten_a_suspicion() {
    for (accusers, after_four_seconds) in [([1, 1, 1], Suspect), ([1, 2, 2], Suspect), ([1, 2, 4], Dead)] {
        let mut node = node(GossipConfig::default());
        for accuser in accusers {
            hear(&mut node, update(3, Suspect, 0, accuser));
        }
        node.advance_ms(3_999).fire_timer(Timer::Suspicion);
        assert_eq!(listed(&node, 3).0, Suspect);
        node.advance_ms(1).fire_timer(Timer::Suspicion);
        assert_eq!(listed(&node, 3).0, after_four_seconds, "{accusers:?}");
    }
}

#[test]
fn an_ack_by_way_of_a_helper_saves_the_target() {
    let mut node = node(GossipConfig::default());
    let (target, helpers) = overdue_probe(&mut node);
    assert!(helpers.len() == 3 && !helpers.contains(&target));
    node.receive(helpers[0], bare(Body::Ack { sequence: 1 }));
    node.advance_ms(500).fire_timer(Timer::Probe);
    assert_eq!(listed(&node, target).0, Alive);
}

#[test]
fn a_failed_probe_counts_against_the_prober_only_if_its_helpers_are_silent() {
    for (nacks, health_score) in [(3, 0), (1, 2), (0, 3)] {
        let mut node = node(GossipConfig::default());
        let (target, helpers) = overdue_probe(&mut node);
        for helper in &helpers[..nacks] {
            node.receive(*helper, bare(Body::Nack { sequence: 1 }));
        }
        node.advance_ms(500).fire_timer(Timer::Probe);
        assert_eq!((listed(&node, target).0, node.process.node().unwrap().health_score), (Suspect, health_score));
    }
}

#[test]
fn a_round_probes_each_live_member_once() {
    let mut node = node(GossipConfig::default());
    hear(&mut node, update(3, Dead, 0, 1));
    let mut targets: Vec<u8> = (1..=8)
        .map(|sequence| {
            let target = node.fire_timer(Timer::Probe).sent()[0].0;
            node.receive(target, bare(Body::Ack { sequence }));
            target
        })
        .collect();
    targets.sort_unstable();
    assert_eq!(targets, [1, 2, 4, 5, 6, 7, 8, 9]);
}

#[test]
fn a_dead_member_of_another_list_only_becomes_a_suspect() {
    let (mut node, mut list) = (node(GossipConfig::default()), [Status::default(); 10]);
    list[3].belief = Dead;
    node.receive(1, bare(Body::PushPull { list: list.into(), is_reply: true }));
    assert_eq!(listed(&node, 3).0, Suspect);
}

#[test]
fn a_stalled_node_answers_when_its_stall_ends() {
    let mut node = node(GossipConfig { busy_node: Some(ProcessId(0)), ..GossipConfig::default() });
    node.fire_timer(Timer::Stall);
    assert_eq!(node.receive(1, bare(Body::Ping { sequence: 7 })).sent(), []);
    assert_eq!(node.fire_timer(Timer::Stall).sent(), [(1, bare(Body::Ack { sequence: 7 }))]);
}

#[test]
fn an_update_is_sent_a_limited_number_of_times_and_a_newer_one_replaces_it() {
    let (mut queue, newer) = (BroadcastQueue::default(), update(3, Alive, 1, 3));
    queue.push(update(3, Suspect, 0, 1));
    queue.take(2);
    queue.push(newer);
    assert_eq!([queue.take(2), queue.take(2), queue.take(2)], [vec![newer], vec![newer], vec![]]);
}

#[test]
fn the_count_of_the_unaware_follows_the_lists_through_pauses_and_restarts() {
    let mut scenario = scenario((), (1..=10).map(|nth| format!("n{nth}")), vec![], ms(40_000));
    let [rebooted, paused, crashed] = [2, 3, 6].map(ProcessId);
    scenario.script = vec![
        action_at(1_000, Action::Crash(rebooted.into())),
        action_at(2_000, Action::Crash(crashed.into())),
        action_at(4_000, Action::Pause(paused.into())),
        action_at(15_000, Action::Resume(paused.into())),
        action_at(20_000, Action::Restart(rebooted.into())),
    ];
    let system = <Gossip as System>::new(&scenario, 10, Arc::default());
    let (mut run, mut counts) = (Simulation::new(scenario, system), Vec::new());
    for at in (2_000..40_000).step_by(100) {
        run.seek(ms(at));
        let (world, stats) = (run.timeline().world(), &run.timeline().world().monitor().stats);
        let healthy = world
            .processes()
            .iter()
            .flatten()
            .filter_map(crate::GossipProcess::node)
            .filter(|it| stats.healthy.contains(it.id));
        let unaware = healthy.filter(|node| node.status_of(crashed).belief != Dead).count();
        assert_eq!(usize::from(stats.count_unaware()), unaware, "at {at} ms");
        counts.push(unaware);
    }
    assert_eq!([counts[0], counts[130], counts[180]], [8, 0, 1], "a node that restarts has forgotten the crash");
}
