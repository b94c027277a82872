//! Property tests with random scripts and random reader behaviour.

use proptest::collection::vec;
use proptest::prelude::*;

use super::helpers::{END, ScriptEntry, at, finished_run, ms, node, request, snapshot, timeline};
use super::toy::{Op, Toy};
use crate::{
    Action, ClockChange, DropReason, EventKind, Latency, LinkOverride, MessageSelector, MsgId, ProcessId, Share, Span,
    Target, Time, Timeline,
};

fn target() -> impl Strategy<Value = Target> {
    prop_oneof![
        4 => (0_u8..4).prop_map(node),
        1 => (0_u8..3).prop_map(|index| Target::Role { role: "running".into(), index }),
    ]
}

fn action() -> impl Strategy<Value = Action<Op>> {
    let link = || (target(), target(), any::<bool>());
    prop_oneof![
        vec(vec(target(), 0..3), 0..3).prop_map(|groups| Action::Partition { groups }),
        target().prop_map(Action::Isolate),
        link().prop_map(|(from, to, both_ways)| Action::Cut { from, to, both_ways }),
        link().prop_map(|(from, to, both_ways)| Action::Heal { from, to, both_ways }),
        Just(Action::HealAll),
        target().prop_map(Action::Crash),
        target().prop_map(Action::Restart),
        fault(),
        fault(),
        (0_u8..3).prop_map(|to| request(to, Op::AddSynced(1))),
        (0_u8..3).prop_map(|to| request(to, Op::AddUnsynced(1))),
        (0_u8..3).prop_map(|to| request(to, Op::PingAll)),
    ]
}

fn selector() -> impl Strategy<Value = MessageSelector> {
    let optional_target = || proptest::option::of(target());
    prop_oneof![
        (0_u32..300).prop_map(|id| MessageSelector::Id(MsgId(id))),
        (optional_target(), optional_target(), 0_u8..3).prop_map(|(from, to, index)| MessageSelector::Matching {
            kind: None,
            from,
            to,
            index
        }),
    ]
}

fn change() -> impl Strategy<Value = LinkOverride> {
    let latency = prop_oneof![
        Just(Latency::Fixed(Span::from_millis(3))),
        Just(Latency::LongTail { usual: Span::from_millis(2), most: Span::from_millis(60) }),
    ];
    let share = || proptest::option::of((0_u32..4).prop_map(|share| Share(share * 300_000)));
    (proptest::option::of(latency), share(), share(), share())
        .prop_map(|(latency, loss, duplication, reordering)| LinkOverride { latency, loss, duplication, reordering })
}

fn fault() -> impl Strategy<Value = Action<Op>> {
    let optional_target = || proptest::option::of(target());
    prop_oneof![
        vec(vec(target(), 0..3), 0..3).prop_map(|groups| Action::PartitionOneWay { groups }),
        (optional_target(), optional_target(), any::<bool>(), proptest::option::of(change()))
            .prop_map(|(from, to, both_ways, change)| Action::Shape { from, to, both_ways, change }),
        selector().prop_map(Action::DropMessage),
        (selector(), 0_u64..30)
            .prop_map(|(selector, ms)| Action::DelayMessage { selector, delay: Span::from_millis(ms) }),
        selector().prop_map(Action::DuplicateMessage),
        (target(), 0_u32..3).prop_map(|(target, kept_writes)| Action::CrashTorn { target, kept_writes }),
        target().prop_map(Action::Wipe),
        (target(), any::<bool>()).prop_map(|(target, is_lying)| Action::SetFsync { target, is_lying }),
        target().prop_map(Action::Pause),
        target().prop_map(Action::Resume),
        (target(), 0_u16..3).prop_map(|(target, ms_per_input)| Action::Slow { target, ms_per_input }),
        (target(), -600_000_i32..600_000)
            .prop_map(|(target, ppm)| Action::SetClock { target, change: ClockChange::Drift(ppm) }),
        (target(), any::<i32>())
            .prop_map(|(target, us)| Action::SetClock { target, change: ClockChange::Step(i64::from(us)) }),
        target().prop_map(|target| Action::Expire { target, timer: "beat".into() }),
    ]
}

pub(crate) fn script() -> impl Strategy<Value = Vec<ScriptEntry>> {
    vec((0_u64..600, action()).prop_map(|(ms, action)| at(ms, action)), 0..20)
}

/// Generates a time. Half are whole milliseconds, so that they can coincide with scripted actions.
fn moment() -> impl Strategy<Value = Time> {
    prop_oneof![(0_u64..700_000).prop_map(Time), (0_u64..700).prop_map(ms)]
}

/// Generates a reader's session: a series of seeks, each optionally followed by an action.
fn session() -> impl Strategy<Value = Vec<(Time, Option<Action<Op>>)>> {
    vec((moment(), proptest::option::of(action())), 1..15)
}

/// Asserts that the state at the cursor equals that of a fresh run played straight to that time.
fn assert_matches_fresh_run(seed: u64, run: &Timeline<Toy>) {
    let mut straight = timeline(seed, run.script());
    straight.seek(run.now());
    assert_eq!(snapshot(&straight), snapshot(run));
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 128, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_branch_script_reproduces_the_branch_after_any_session(
        seed in 0_u64..8,
        script in script(),
        session in session(),
        kilobytes in 0_usize..100,
    ) {
        let mut run = timeline(seed, &script);
        run.limit_checkpoints(kilobytes << 10, 20);
        for (to, action) in session {
            run.seek(to);
            assert_matches_fresh_run(seed, &run);
            if let Some(action) = action {
                let before = snapshot(&run);
                let branch = run.current_branch();
                if run.apply_action(action).is_err() {
                    prop_assert_eq!(before, snapshot(&run));
                    prop_assert_eq!(branch, run.current_branch());
                }
                assert_matches_fresh_run(seed, &run);
            }
        }
        for branch in 0..run.branches().count() {
            run.switch_branch(branch);
            let recorded = run.trace().digest();
            let mut replayed = timeline(seed, run.script());
            replayed.seek(run.frontier());
            prop_assert_eq!(recorded, replayed.trace().digest(), "up to the frontier");
            run.seek(END);
            prop_assert_eq!(run.trace().digest(), finished_run(seed, run.script()).trace().digest(), "up to the end");
        }
    }

    #[test]
    fn every_event_has_an_earlier_cause_or_comes_from_outside(seed in 0_u64..8, script in script()) {
        let run = finished_run(seed, &script);
        for event in run.trace().iter() {
            let chain: Vec<_> = run.trace().causes(event.id).collect();
            prop_assert!(chain.is_sorted_by(|newer, older| newer.id > older.id && newer.at >= older.at));
            let origin = chain.last().expect("a chain holds the event itself");

            prop_assert!(
                matches!(
                    origin.kind,
                    EventKind::Started
                        | EventKind::Crashed { .. }
                        | EventKind::Restarted { .. }
                        | EventKind::Cut { .. }
                        | EventKind::Healed { .. }
                        | EventKind::Requested { .. }
                        | EventKind::Refused { .. }
                        | EventKind::Shaped { .. }
                        | EventKind::Dropped { reason: DropReason::Injected(_), .. }
                        | EventKind::Delayed { .. }
                        | EventKind::Duplicated { by: Some(_), .. }
                        | EventKind::Wiped { .. }
                        | EventKind::FsyncSet { .. }
                        | EventKind::Paused { .. }
                        | EventKind::Resumed { .. }
                        | EventKind::Slowed { .. }
                        | EventKind::ClockSet { .. }
                        | EventKind::Expired { .. }
                ),
                "{origin:?}"
            );
        }
    }

    #[test]
    fn every_message_is_delivered_on_time_or_dropped_or_queued(seed in 0_u64..8, script in script()) {

        let run = finished_run(seed, &script);
        let mut due_times = std::collections::BTreeMap::new();
        let mut queued = std::collections::BTreeSet::new();
        for event in run.trace().iter() {
            match event.kind {
                EventKind::Sent { id, due, .. } | EventKind::Duplicated { copy: id, due, .. } => {
                    prop_assert!(due_times.insert(id, due).is_none());
                }
                EventKind::Delayed { id, due, .. } => prop_assert!(due_times.insert(id, due).is_some_and(|before| before <= due)),
                EventKind::Queued { id, .. } => {
                    prop_assert_eq!(due_times.remove(&id), Some(event.at));
                    queued.insert(id);
                }
                EventKind::Delivered { id, .. } => prop_assert!(queued.remove(&id) || due_times.remove(&id) == Some(event.at)),
                EventKind::Dropped { id, .. } => {
                    prop_assert!(queued.remove(&id) || due_times.remove(&id).is_some_and(|due| event.at <= due));
                }
                _ => {}
            }
        }
        prop_assert!(due_times.values().all(|&due| due > END), "the remaining messages are still in flight");
        prop_assert_eq!(due_times.len(), run.world().in_flight().count());
        let inboxes: usize = (0..3).map(|id| run.world().inbox(ProcessId(id)).count()).sum();
        prop_assert_eq!(queued.len(), inboxes);
    }
}
