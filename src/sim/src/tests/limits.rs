//! Runaway runs halt at a limit, while merely busy ones continue.

use super::helpers::{A, END, at, drops, finished_run, ms, node, request};
use super::toy::{Op, Toy};
use crate::limits::{EVENTS_MAX, EVENTS_PER_INSTANT_MAX, INBOX_MAX};
use crate::{Action, ActionError, DropReason, EventKind, Limit, Network, ProcessId, Span, Time, Timeline};

#[test]
fn too_many_events_in_one_instant_halt_the_run() {
    let mut run = finished_run(5, &[at(100, request(1, Op::Flood))]);
    assert_eq!(run.world().halted_by(), Some(Limit::EventsPerInstant));
    assert_eq!((run.now(), run.next_event_time()), (ms(100), None));
    let last = run.trace().iter().next_back().unwrap();
    assert!(matches!(last.kind, EventKind::Halted(Limit::EventsPerInstant)), "{last:?}");
    let flooded = u32::try_from(run.trace().between(ms(100), ms(100)).count()).unwrap();
    assert!((EVENTS_PER_INSTANT_MAX..EVENTS_PER_INSTANT_MAX + 10).contains(&flooded));
    let refused = run.apply_action(Action::Crash(node(1))).unwrap_err();
    assert_eq!(refused, ActionError::Halted(Limit::EventsPerInstant));
    assert_eq!(refused.to_string(), "the run halted because more than 100000 events happen at one moment");
    // A branch that forks before the flood can avoid it.
    run.seek(ms(99));
    run.apply_action(Action::Crash(node(1))).unwrap();
    run.seek(END);
    assert_eq!((run.now(), run.world().halted_by()), (END, None));
}

#[test]
fn too_many_messages_in_flight_halt_the_run() {
    let mut run = finished_run(5, &[at(100, request(1, Op::Storm))]);
    assert_eq!(run.world().halted_by(), Some(Limit::MessagesInFlight));
    assert!(run.now() < ms(1_000) && run.trace().len() < 100_000);
    run.seek(ms(100));
    assert_eq!(run.world().halted_by(), None);
}

#[test]
fn an_endless_run_halts_at_the_event_limit() {
    let network = Network::uniform(Span::from_millis(5), Span::from_millis(9));
    let mut run = Timeline::new(Toy { process_count: 6 }, 1, network, vec![], Time(u64::MAX));
    run.seek(Time(u64::MAX));
    assert_eq!(run.world().halted_by(), Some(Limit::TotalEvents));
    assert!(run.trace().len() - EVENTS_MAX as usize <= 20, "a step may end past the limit, none begins there");
}

#[test]
#[should_panic(expected = "a run has at most 200 processes, not 201")]
fn too_many_processes_panic() {
    let network = Network::uniform(Span::from_millis(5), Span::from_millis(9));
    let _ = Timeline::new(Toy { process_count: 201 }, 1, network, vec![], END);
}

#[test]
fn a_full_inbox_drops_messages_without_halting_the_run() {
    let network = Network::uniform(Span::from_millis(5), Span::from_millis(9));
    let script = vec![at(1, Action::Pause(node(0))), at(300_000, Action::Resume(node(0)))];
    let mut run = Timeline::new(Toy { process_count: 3 }, 1, network, script, ms(310_000));
    run.seek(ms(299_999));
    assert_eq!(run.world().inbox(A).count(), INBOX_MAX as usize - 1, "a timer takes up one slot");
    let full = drops(run.trace()).into_iter().filter(|(_, reason)| *reason == DropReason::InboxFull);
    let lost: Vec<_> = full.map(|(event, _)| (event.process, event.cause.is_some())).collect();
    assert!(lost.len() > 10_000 && lost.iter().all(|lost| *lost == (Some(A), true)), "{}", lost.len());
    let received_count = run.world().process(A).unwrap().received_count;
    run.seek(ms(310_000));
    assert_eq!((run.now(), run.world().halted_by()), (ms(310_000), None));
    assert!(run.world().process(A).unwrap().received_count > received_count + u64::from(INBOX_MAX));
}

#[test]
fn resuming_many_processes_with_full_inboxes_does_not_halt_the_run() {
    let network = Network::uniform(Span::from_millis(9), Span::from_millis(9));
    let paused = || (0..8).map(node);
    let pauses = paused().map(|target| at(1, Action::Pause(target)));
    let resumes = paused().map(|target| at(60_000, Action::Resume(target)));
    let script = pauses.chain(resumes).collect();
    let mut run = Timeline::new(Toy { process_count: 12 }, 1, network, script, ms(62_000));
    run.seek(ms(59_999));
    assert!((0..8).all(|id| run.world().inbox(ProcessId(id)).count() > INBOX_MAX as usize - 10));
    run.seek(ms(62_000));
    assert_eq!((run.now(), run.world().halted_by()), (ms(62_000), None));
}
