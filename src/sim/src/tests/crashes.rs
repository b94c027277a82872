//! Crashes, restarts and disk faults.

use super::helpers::{A, at, count_events, drops, finished_run, ms, node, request, single_event, timeline};
use super::toy::{Op, Timer, Toy};
use crate::{Action, DropReason, Event, EventKind, ProcessId, Span};

#[test]
fn a_crash_keeps_what_was_fsynced_and_loses_the_rest() {
    let mut run = timeline(
        1,
        &[at(1, request(0, Op::AddSynced(100))), at(2, request(0, Op::AddUnsynced(7))), at(3, Action::Crash(node(0)))],
    );
    run.seek(ms(2));
    assert_eq!(run.world().process(ProcessId(0)).map(|process| process.count), Some(107));
    assert_eq!((run.world().disk(ProcessId(0)).0, run.world().unsynced_writes(ProcessId(0))), (100, &[107][..]));
    run.seek(ms(3));
    assert!(run.world().process(ProcessId(0)).is_none());
    assert_eq!(run.world().timers(ProcessId(0)).count(), 0);
    assert!(run.world().unsynced_writes(ProcessId(0)).is_empty(), "no later fsync may bring back what was lost");
    run.apply_action(Action::Restart(node(0))).unwrap();
    let restarted = run.world().process(ProcessId(0)).unwrap();
    assert_eq!((restarted.count, restarted.received_count), (100, 0));
    run.seek(ms(200));
    assert!(run.world().process(ProcessId(0)).unwrap().received_count > 10, "the restarted process receives messages");
}

#[test]
fn a_timer_set_before_a_crash_never_fires() {
    let run = finished_run(1, &[at(1, Action::Crash(node(0))), at(2, Action::Restart(node(0)))]);
    let is_heartbeat = |event: &&Event<Toy>| {
        event.process == Some(ProcessId(0))
            && matches!(event.kind, EventKind::TimerFired { timer: Timer::Heartbeat, .. })
    };
    let mut last = ms(2);
    for beat in run.trace().iter().filter(is_heartbeat) {
        assert!(beat.at.since(last) >= Span::from_millis(20), "{beat:?} comes too early after {last}");
        last = beat.at;
    }
    assert!(last > ms(1_900));
}

#[test]
fn messages_to_a_crashed_process_are_dropped_on_arrival() {
    let run = finished_run(1, &[at(100, Action::Crash(node(2)))]);
    let crash = single_event(run.trace(), |event| matches!(event.kind, EventKind::Crashed { .. }));
    let drops = drops(run.trace());
    assert!(drops.len() > 50);
    for (event, reason) in drops {
        assert_eq!(
            (reason, event.cause, event.process),
            (DropReason::ReceiverDown, Some(crash.id), Some(ProcessId(2)))
        );
    }
}

#[test]
fn messages_sent_before_a_crash_still_arrive() {
    let run = finished_run(1, &[at(10, request(0, Op::PingAll)), at(11, Action::Crash(node(0)))]);
    let arrivals =
        run.trace().iter().filter(|event| matches!(event.kind, EventKind::Delivered { from: ProcessId(0), .. }));
    assert_eq!(arrivals.count(), 2);
}

#[test]
fn a_torn_crash_keeps_the_first_writes_that_were_not_fsynced() {
    for (kept_writes, disk, recorded) in [(0, 0, 0), (1, 3, 1), (2, 7, 2), (9, 7, 2)] {
        let script = [
            at(1, request(0, Op::AddUnsynced(3))),
            at(2, request(0, Op::AddUnsynced(4))),
            at(3, Action::CrashTorn { target: node(0), kept_writes }),
        ];
        let mut run = timeline(1, &script);
        run.seek(ms(4));
        assert_eq!(run.world().disk(A).0, disk, "{kept_writes} kept");
        let crash = single_event(run.trace(), |event| matches!(event.kind, EventKind::Crashed { .. }));
        assert!(matches!(crash.kind, EventKind::Crashed { kept_writes, .. } if kept_writes == recorded));
    }
}

#[test]
fn a_failpoint_ends_a_step_after_its_earlier_effects() {
    let mut run = timeline(1, &[at(1, request(0, Op::PingAndCrash))]);
    run.seek(ms(1));
    assert!(run.world().process(A).is_none());
    assert_eq!(count_events(&run, |kind| matches!(kind, EventKind::Sent { .. })), 1);
    assert_eq!(count_events(&run, |kind| matches!(kind, EventKind::Completed { .. })), 0);
}

#[test]
fn a_wiped_disk_is_empty() {
    let script = [
        at(1, request(0, Op::AddSynced(3))),
        at(2, Action::Crash(node(0))),
        at(3, Action::Wipe(node(0))),
        at(4, Action::Restart(node(0))),
    ];
    let mut run = timeline(1, &script);
    run.seek(ms(4));
    assert_eq!(run.world().process(A).unwrap().count, 0);
}

#[test]
fn writes_stay_unsynced_until_fsync_stops_lying() {
    let set_lying = |is_lying| Action::SetFsync { target: node(0), is_lying };
    let mut run = timeline(
        1,
        &[
            at(1, set_lying(true)),
            at(2, request(0, Op::AddSynced(3))),
            at(3, set_lying(false)),
            at(4, request(0, Op::AddSynced(4))),
        ],
    );
    run.seek(ms(3));
    assert_eq!((run.world().disk(A).0, run.world().unsynced_writes(A)), (0, &[3][..]));
    run.seek(ms(4));
    assert_eq!((run.world().disk(A).0, run.world().unsynced_writes(A)), (7, &[][..]));
    run.seek(ms(2));
    run.apply_action(Action::Crash(node(0))).unwrap();
    run.apply_action(Action::Restart(node(0))).unwrap();
    assert_eq!(run.world().process(A).unwrap().count, 0);
    assert!(run.world().is_fsync_lying(A), "the setting survives a restart");
}
