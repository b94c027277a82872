//! Paused and slow processes, and their inboxes.

use super::helpers::{A, END, at, count_events, drops, finished_run, ms, node, request, single_event, timeline};
use super::toy::{Op, Timer};
use crate::world::SLOWDOWN_UNIT;
use crate::{Action, DropReason, EventKind, Span};

#[test]
fn a_resumed_process_handles_its_inbox_in_order() {
    let run = finished_run(
        1,
        &[at(100, Action::Pause(node(0))), at(200, request(0, Op::AddSynced(5))), at(300, Action::Resume(node(0)))],
    );
    let events_at_a = |from, to| run.trace().between(from, to).filter(|event| event.process == Some(A));
    let queued: Vec<_> = events_at_a(ms(100), ms(300))
        .filter_map(|event| match event.kind {
            EventKind::Queued { id, .. } => Some(id),
            EventKind::Paused { .. } | EventKind::Requested { .. } | EventKind::Resumed { .. } => None,
            EventKind::Delivered { .. } | EventKind::TimerFired { .. } => {
                assert!(event.at < ms(100) || event.at >= ms(300), "{event:?}");
                None
            }
            _ => None,
        })
        .collect();
    let handled: Vec<_> = events_at_a(ms(300), ms(300))
        .filter_map(|event| match event.kind {
            EventKind::Delivered { id, .. } => Some(id),
            _ => None,
        })
        .collect();
    assert!(queued.len() > 10);
    assert_eq!(queued, handled);
    let late = events_at_a(ms(300), ms(300)).find(|event| matches!(event.kind, EventKind::TimerFired { .. })).unwrap();
    assert!(matches!(late.kind, EventKind::TimerFired { timer: Timer::Heartbeat, set_at } if set_at < ms(100)));
    let answered = single_event(run.trace(), |event| matches!(event.kind, EventKind::Completed { .. }));
    assert_eq!(answered.at, ms(300));
}

#[test]
fn a_queued_timer_does_not_fire_if_an_earlier_input_resets_it() {
    // `Silence` expires about 30 ms into the pause, but the messages ahead of it in the inbox reset it.
    let run = finished_run(1, &[at(100, Action::Pause(node(0))), at(300, Action::Resume(node(0)))]);
    let at_resume = run.trace().between(ms(300), ms(300)).filter(|event| event.process == Some(A));
    let fired = at_resume.filter(|event| matches!(event.kind, EventKind::TimerFired { timer: Timer::Silence, .. }));
    assert_eq!(fired.count(), 0);
    assert_eq!(run.world().inbox(A).count(), 0);
}

#[test]
fn a_slow_process_spends_time_on_each_input() {
    let run = finished_run(1, &[at(100, Action::Slow { target: node(0), ms_per_input: 3 })]);
    let handled: Vec<_> = run
        .trace()
        .between(ms(110), END)
        .filter(|event| event.process == Some(A))
        .filter(|event| matches!(event.kind, EventKind::Delivered { .. } | EventKind::TimerFired { .. }))
        .map(|event| event.at)
        .collect();
    assert!(handled.len() > 100);
    assert!(handled.windows(2).all(|pair| pair[1].since(pair[0]) >= Span(3 * SLOWDOWN_UNIT.0)));
    let queued_count = count_events(&run, |kind| matches!(kind, EventKind::Queued { .. }));
    assert!(queued_count > 100, "{queued_count}");
}

#[test]
fn a_crash_drops_the_inbox() {
    let script = [at(100, Action::Pause(node(0))), at(200, Action::Crash(node(0))), at(300, Action::Restart(node(0)))];
    let mut run = timeline(1, &script);
    run.seek(ms(199));
    let waiting = run.world().inbox(A).count();
    assert!(waiting > 5);
    run.seek(ms(400));
    let crash = single_event(run.trace(), |event| matches!(event.kind, EventKind::Crashed { .. })).id;
    let at_crash = drops(run.trace()).into_iter().filter(|(event, _)| event.at == ms(200));
    assert!(at_crash.clone().count() >= waiting);
    assert!(at_crash.clone().all(|(event, reason)| reason == DropReason::ReceiverDown && event.cause == Some(crash)));
    assert!(!run.world().is_paused(A), "a crash ends the pause");
}
