//! A seed and a script determine a run, and a change to the script leaves unrelated random draws as they were.

use super::helpers::{ScriptEntry, at, digest, finished_run, ms, node, partition, request, timeline};
use super::toy::{Msg, Op, Timer, Toy};
use crate::{Action, EventKind, Initiator, LinkOverride, ProcessId, Scheduled, Share, Timeline};

/// Returns every random decision in a run: each message's latency and fate, and each heartbeat interval.
fn draws(run: &Timeline<Toy>) -> std::collections::BTreeSet<String> {
    let drawn = run.trace().iter().filter_map(|event| {
        let (at, process) = (event.at, event.process);
        match &event.kind {
            EventKind::Sent { to, due, message, .. } => Some(format!("{at} {process:?} {to:?} {due} {message:?}")),
            EventKind::Dropped { from, to, reason, .. } => Some(format!("{at} {from:?} {to:?} {reason:?}")),
            EventKind::Duplicated { sent, due, .. } => {
                Some(format!("{at} copy of what was sent at {} is due {due}", run.trace().get(*sent)?.at))
            }
            EventKind::TimerFired { timer: Timer::Heartbeat, set_at } => Some(format!("{at} {process:?} {set_at}")),
            _ => None,
        }
    });
    drawn.collect()
}

fn unreliable_network() -> ScriptEntry {
    let change = LinkOverride {
        loss: Some(Share(100_000)),
        duplication: Some(Share(100_000)),
        reordering: Some(Share(100_000)),
        ..LinkOverride::default()
    };
    at(0, Action::Shape { from: None, to: None, both_ways: false, change: Some(change) })
}

#[test]
fn an_extra_request_changes_no_other_draw_on_an_unreliable_network() {
    let pauses = [at(900, Action::Pause(node(2))), at(1_000, Action::Resume(node(2)))];
    for seed in 0..5 {
        let baseline = [&[unreliable_network()][..], &pauses].concat();
        let modified = [&baseline[..], &[at(500, request(1, Op::PingAll))]].concat();
        let (baseline, modified) = (draws(&finished_run(seed, &baseline)), draws(&finished_run(seed, &modified)));
        assert!(baseline.is_subset(&modified), "{seed}: {:#?}", baseline.difference(&modified).collect::<Vec<_>>());
        assert!(modified.len() > baseline.len());
    }
}

#[test]
fn cutting_an_idle_link_changes_no_draw() {
    // Process 2 sends nothing after its crash, so its outgoing link is idle.
    let baseline = [unreliable_network(), at(300, Action::Crash(node(2)))];
    let cut = Action::Cut { from: node(2), to: node(0), both_ways: false };
    let modified = [&baseline[..], &[at(500, cut), at(800, Action::HealAll)]].concat();
    for seed in 0..5 {
        assert_eq!(draws(&finished_run(seed, &baseline)), draws(&finished_run(seed, &modified)));
    }
}

#[test]
fn loss_and_duplication_do_not_change_latencies() {
    // Heartbeats don't depend on incoming messages, so both runs send the same pings.
    let pings = |run: &Timeline<Toy>| {
        let sent = run.trace().iter().filter_map(|event| match event.kind {
            EventKind::Sent { to, due, message: Msg::Ping(count), .. } => {
                Some((event.at, event.process, to, due, count))
            }
            _ => None,
        });
        sent.collect::<Vec<_>>()
    };
    let share = Some(Share(300_000));
    let change = Some(LinkOverride { loss: share, duplication: share, ..LinkOverride::default() });
    let lossy = at(0, Action::Shape { from: None, to: None, both_ways: false, change });
    assert_eq!(pings(&finished_run(3, &[])), pings(&finished_run(3, &[lossy])));
}

#[test]
fn the_same_seed_gives_the_same_trace_and_another_seed_another() {
    let script = [at(100, partition(&[0], &[1, 2])), at(400, Action::HealAll)];
    assert_eq!(digest(&finished_run(7, &script)), digest(&finished_run(7, &script)));
    assert_ne!(digest(&finished_run(7, &script)), digest(&finished_run(8, &script)));
    assert_ne!(digest(&finished_run(7, &script)), digest(&finished_run(7, &script[..1])));
}

#[test]
fn a_trace_matches_its_golden_hash() {
    // WASM must give the same hash. If it changes, so does every recorded hash.
    let script = [at(100, partition(&[0], &[1, 2])), at(300, Action::Crash(node(1))), at(400, Action::HealAll)];
    assert_eq!(format!("{:016x}", digest(&finished_run(7, &script))), "3df3f6380c9d9c09");
}

#[test]
fn one_more_request_changes_no_other_draw() {
    // The extra pings draw latencies and timeouts, but only at instants that had no draws before.
    let draws = |script: &[ScriptEntry]| {
        let run = finished_run(3, script);
        let sent = run.trace().iter().filter_map(|event| match &event.kind {
            EventKind::Sent { to, due, message, .. } => {
                Some(format!("{} {:?} {to:?} {due} {message:?}", event.at, event.process))
            }
            EventKind::TimerFired { timer: Timer::Heartbeat, set_at } => {
                Some(format!("{} {:?} {set_at}", event.at, event.process))
            }
            _ => None,
        });
        sent.collect::<std::collections::BTreeSet<_>>()
    };
    let (baseline, modified) = (draws(&[]), draws(&[at(777, request(1, Op::PingAll))]));
    assert!(baseline.is_subset(&modified), "{:#?}", baseline.difference(&modified).collect::<Vec<_>>());
    assert_eq!(modified.len() - baseline.len(), 4, "two pings and two pongs");
}

#[test]
fn two_steps_in_one_instant_draw_different_numbers() {
    let twice = [at(10, Action::Crash(node(0))), at(10, Action::Restart(node(0)))];
    let beat = |script: &[ScriptEntry]| {
        let mut run = timeline(1, script);
        run.seek(ms(10));
        run.world().timer(ProcessId(0), Timer::Heartbeat).unwrap().due
    };
    let replayed = [&twice[..], &twice[..]].concat();
    assert_ne!(beat(&twice), beat(&replayed));
}

#[test]
fn lesson_actions_come_first_in_an_instant_and_reader_actions_last() {
    let delivery_time = {
        let run = finished_run(5, &[]);
        run.trace().iter().find(|event| matches!(event.kind, EventKind::Delivered { .. })).unwrap().at
    };
    let kinds = |by| {
        let entry = Scheduled { at: delivery_time, by, action: Action::Crash(node(0)) };
        let run = finished_run(5, &[entry]);
        run.trace().between(delivery_time, delivery_time).map(|event| event.kind.clone()).collect::<Vec<_>>()
    };
    assert!(matches!(kinds(Initiator::Lesson).first(), Some(EventKind::Crashed { .. })));
    assert!(matches!(kinds(Initiator::Reader).last(), Some(EventKind::Crashed { .. })));
}
