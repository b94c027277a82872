//! Causes and happens-before. The scans are compared with a brute-force implementation of the definition.

use proptest::prelude::*;

use super::helpers::{at, finished_run, ms, node, request, single_event, timeline};
use super::random::script;
use super::toy::{Msg, Op, Toy};
use crate::{Action, Event, EventId, EventKind, ProcessId, Trace};

/// Whether the definition has a direct edge from `a` to `b`.
fn is_edge(a: &Event<Toy>, b: &Event<Toy>) -> bool {
    let process = |event: &Event<Toy>| match event.kind {
        EventKind::Dropped { .. }
        | EventKind::Duplicated { .. }
        | EventKind::Queued { .. }
        | EventKind::Violated(_) => None,
        _ => event.process,
    };
    let message = |event: &Event<Toy>| match event.kind {
        EventKind::Sent { id, .. }
        | EventKind::Delayed { id, .. }
        | EventKind::Queued { id, .. }
        | EventKind::Delivered { id, .. }
        | EventKind::Dropped { id, .. } => Some(id),
        EventKind::Duplicated { copy, .. } => Some(copy),
        _ => None,
    };
    let is_original = match b.kind {
        EventKind::Duplicated { sent, .. } => sent == a.id,
        _ => false,
    };
    process(a).is_some() && process(a) == process(b)
        || message(a).is_some() && message(a) == message(b)
        || b.cause == Some(a.id)
        || is_original
}

/// Computes each event's past as the transitive closure of the edges.
fn transitive_pasts(trace: &Trace<Toy>) -> Vec<Vec<bool>> {
    let events: Vec<_> = trace.iter().collect();
    let mut pasts: Vec<Vec<bool>> = Vec::new();
    for (b, event) in events.iter().enumerate() {
        let mut past = vec![false; events.len()];
        for a in 0..b {
            if is_edge(events[a], event) {
                past[a] = true;
                past.iter_mut().zip(&pasts[a]).for_each(|(is_in_past, is_inherited)| *is_in_past |= is_inherited);
            }
        }
        pasts.push(past);
    }
    pasts
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 16, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn past_and_future_match_the_transitive_closure(seed in 0_u64..8, script in script()) {
        let mut run = timeline(seed, &script);
        run.seek(ms(250));
        let trace = run.trace();
        let pasts = transitive_pasts(trace);
        for event in trace.iter().step_by(7) {
            let (past, future) = (trace.causal_past(event.id), trace.causal_future(event.id));
            for other in trace.iter() {
                let (event_index, other_index) = (event.id.0 as usize, other.id.0 as usize);
                prop_assert_eq!(past.contains(other.id), pasts[event_index][other_index], "{:?} before {:?}", other, event);
                prop_assert_eq!(future.contains(other.id), pasts[other_index][event_index], "{:?} after {:?}", other, event);
            }
            prop_assert_eq!(past.len(), past.iter().count());
        }
    }
}

#[test]
fn a_request_affects_other_processes_only_through_messages() {
    let run = finished_run(1, &[at(100, request(0, Op::AddSynced(1)))]);
    let trace = run.trace();
    let request = trace.iter().find(|event| matches!(event.kind, EventKind::Requested { .. })).unwrap();
    let future = trace.causal_future(request.id);
    let elsewhere = |event: &&Event<Toy>| event.process != Some(ProcessId(0)) && future.contains(event.id);
    let first = trace.iter().find(elsewhere).unwrap();
    assert!(matches!(first.kind, EventKind::Delivered { from: ProcessId(0), .. }), "{first:?}");
    assert!(future.contains(trace.iter().next_back().unwrap().id) && !future.contains(request.id));
}

#[test]
fn an_isolated_process_does_not_affect_the_others() {
    let run = finished_run(1, &[at(100, Action::Isolate(node(0)))]);
    let trace = run.trace();
    let last = trace.iter().rfind(|event| event.process == Some(ProcessId(1))).unwrap();
    let past = trace.causal_past(last.id);
    let is_after_isolation =
        |id: EventId| trace.get(id).is_some_and(|event| event.at > ms(110) && event.process == Some(ProcessId(0)));
    assert!(!past.is_empty() && !past.iter().any(is_after_isolation));
}

#[test]
fn causes_lead_from_a_pong_back_to_the_start_of_the_run() {
    let run = finished_run(1, &[]);
    let is_pong = |event: &&Event<Toy>| matches!(event.kind, EventKind::Sent { message: Msg::Pong(1), .. });
    let pong = run.trace().iter().find(is_pong).unwrap();
    let kinds: Vec<_> = run.trace().causes(pong.id).map(|event| event.kind.clone()).collect();
    assert!(
        matches!(
            kinds[..],
            [
                EventKind::Sent { .. },
                EventKind::Delivered { .. },
                EventKind::Sent { .. },
                EventKind::TimerFired { .. },
                EventKind::Started
            ]
        ),
        "{kinds:?}"
    );
}

#[test]
fn a_violation_is_caused_by_the_step_that_broke_the_invariant() {
    let run = finished_run(5, &[at(100, request(1, Op::Corrupt))]);
    let violation = single_event(run.trace(), |event| matches!(event.kind, EventKind::Violated(_)));
    let request = single_event(run.trace(), |event| matches!(event.kind, EventKind::Requested { .. }));
    assert_eq!((violation.at, violation.cause, violation.process), (ms(100), Some(request.id), Some(ProcessId(1))));
}
