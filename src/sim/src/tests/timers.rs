//! Timers, and the effect of clock faults on them.

use super::helpers::{A, END, at, finished_run, ms, node, single_event, timeline};
use super::toy::{Timer, Toy};
use crate::world::CLOCK_DRIFT_MAX_PPM;
use crate::{Action, ClockChange, Event, EventKind, Span};

#[test]
fn a_reset_timer_fires_only_at_its_latest_deadline() {
    // Each message resets `Silence`, so it fires only at an isolated process.
    let run = finished_run(
        1,
        &[at(100, Action::Isolate(node(0))), at(900, Action::HealAll), at(1_500, Action::Isolate(node(1)))],
    );
    let mut fired = 0;
    for event in run.trace().iter() {
        let EventKind::TimerFired { timer: Timer::Silence, set_at } = event.kind else { continue };
        fired += 1;
        assert!((Span::from_millis(25)..=Span::from_millis(35)).contains(&event.at.since(set_at)), "{event:?}");
        let is_delivery =
            |other: &&Event<Toy>| other.process == event.process && matches!(other.kind, EventKind::Delivered { .. });
        let last = run.trace().between(set_at, event.at).rfind(is_delivery).unwrap();
        assert_eq!((Some(last.id), last.at), (event.cause, set_at), "the last message set it");
    }
    assert!(fired >= 2, "{fired}");
}

#[test]
fn clock_drift_affects_timers_and_clock_steps_do_not() {
    let beats = |change| {
        let run = finished_run(1, &[at(0, Action::SetClock { target: node(0), change })]);
        let beat = |event: &Event<Toy>| {
            event.process == Some(A) && matches!(event.kind, EventKind::TimerFired { timer: Timer::Heartbeat, .. })
        };
        (run.trace().iter().filter(|event| beat(event)).count(), run.world().clock(A).0, run.world().wall_clock_us(A))
    };
    let (baseline, ..) = beats(ClockChange::Step(-5));
    assert_eq!(beats(ClockChange::Step(-5)), (baseline, END.0, END.0.cast_signed() - 5));
    let (fast, clock, _) = beats(ClockChange::Drift(CLOCK_DRIFT_MAX_PPM));
    assert_eq!(clock, END.0 / 2 * 3);
    assert!((140..160).contains(&(fast * 100 / baseline)), "{fast} to {baseline}");
    let (slow, ..) = beats(ClockChange::Drift(-CLOCK_DRIFT_MAX_PPM));
    assert!((45..55).contains(&(slow * 100 / baseline)), "{slow} to {baseline}");
}

#[test]
fn a_change_of_drift_reschedules_pending_timers() {
    let mut run = timeline(1, &[]);
    run.seek(ms(10));
    let due = run.world().timer(A, Timer::Heartbeat).unwrap().due;
    run.apply_action(Action::SetClock { target: node(0), change: ClockChange::Drift(-CLOCK_DRIFT_MAX_PPM) }).unwrap();
    let later = run.world().timer(A, Timer::Heartbeat).unwrap().due;
    assert_eq!(later.since(ms(10)).0, due.since(ms(10)).0 * 2);
    run.seek(later);
    let fired = run.trace().between(later, later).any(|event| {
        event.process == Some(A) && matches!(event.kind, EventKind::TimerFired { timer: Timer::Heartbeat, .. })
    });
    assert!(fired);
}

#[test]
fn an_expired_timer_fires_immediately_and_only_once() {
    let run = finished_run(1, &[at(5, Action::Expire { target: node(0), timer: "beat".into() })]);
    let expired = single_event(run.trace(), |event| matches!(event.kind, EventKind::Expired { .. }));
    let fired = single_event(run.trace(), |event| event.cause == Some(expired.id));
    assert!(matches!(fired.kind, EventKind::TimerFired { timer: Timer::Heartbeat, .. }) && fired.at == ms(5));
    let next = run.trace().iter().find(|event| {
        event.id > fired.id
            && event.process == Some(A)
            && matches!(event.kind, EventKind::TimerFired { timer: Timer::Heartbeat, .. })
    });
    assert!(next.unwrap().at >= ms(25));
}
