//! Property tests on register histories that are linearizable by construction. Proptest shrinks any failure.
//!
//! The operations take effect in order, at evenly spaced linearization points. Each is invoked some time before its
//! point and returns some time after it, so it overlaps with other clients' operations.

use check::history::{
    Datum, Event, EventType, Function, History, Key, Level, ModelKind, Recorder, Verdict, check_history,
};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;

use crate::{brute_force, format_history, options_for};

const POINT_SPACING: i64 = 10;

#[derive(Clone, Debug)]
struct PlannedOp {
    client: usize,
    function: Function,
    /// A write uses the first value. A compare-and-set expects the first and writes the second.
    values: (i64, i64),
    /// The time from the invocation to the linearization point, and from there to the response.
    margins: (i64, i64),
    has_response: bool,
}

fn plans(max_len: usize) -> impl Strategy<Value = Vec<PlannedOp>> {
    let function = select(vec![Function::Read, Function::Read, Function::Write, Function::Cas]);
    let op = (0..4_usize, function, (0..4_i64, 0..4_i64), (1..40_i64, 1..40_i64), prop::bool::weighted(0.9)).prop_map(
        |(client, function, values, margins, has_response)| PlannedOp {
            client,
            function,
            values,
            margins,
            has_response,
        },
    );
    vec(op, 1..max_len)
}

fn event(process: &str, kind: EventType, function: Function, value: Datum) -> Event {
    Event { process: process.to_owned(), kind, function, key: Datum::Text("x".into()), value, time: None }
}

/// Runs the plan on a correct register, and returns the events in time order.
fn execute(plan: &[PlannedOp]) -> Vec<Event> {
    let mut stored = Datum::Nil;
    let mut idle_from = [i64::MIN; 4];
    let mut processes = [0, 1, 2, 3];
    let mut next_process = 4;
    let mut timed_events = Vec::new();
    for (op, ordinal) in plan.iter().zip(1..) {
        let point = ordinal * POINT_SPACING;
        let invoked_at = (point - op.margins.0).max(idle_from[op.client]);
        let mut returned_at = point + op.margins.1;
        let later =
            plan.iter().zip(1..).filter(|(other, other_ordinal)| *other_ordinal > ordinal && other.client == op.client);
        if let Some((_, other_ordinal)) = later.min_by_key(|(_, other_ordinal)| *other_ordinal) {
            returned_at = returned_at.min(other_ordinal * POINT_SPACING - 1);
        }
        idle_from[op.client] = returned_at;
        let number = Datum::Int;
        let (argument, result) = match op.function {
            Function::Write => {
                stored = number(op.values.0);
                (stored.clone(), stored.clone())
            }
            Function::Cas => {
                let is_match = stored == number(op.values.0);
                if is_match {
                    stored = number(op.values.1);
                }
                (Datum::List(vec![number(op.values.0), number(op.values.1)]), Datum::Bool(is_match))
            }
            _ => (Datum::Nil, stored.clone()),
        };
        let process = format!("C{}", processes[op.client]);
        timed_events.push((invoked_at, event(&process, EventType::Invoke, op.function, argument)));
        if op.has_response {
            timed_events.push((returned_at, event(&process, EventType::Ok, op.function, result)));
        } else {
            processes[op.client] = next_process;
            next_process += 1;
        }
    }
    timed_events.sort_by_key(|(time, _)| *time);
    timed_events.into_iter().map(|(_, event)| event).collect()
}

fn record(events: &[Event]) -> History {
    let mut recorder = Recorder::new();
    for (event, line) in events.iter().zip(1..) {
        recorder.record(line, event.clone()).expect("a client does one thing at a time");
    }
    recorder.finish()
}

fn is_linearizable(history: &History) -> bool {
    let report = check_history(history, &[Level::Linearizable], options_for(ModelKind::Register))
        .expect("the model supports every operation");
    match report.verdict(Level::Linearizable).expect("the level was requested") {
        Verdict::Holds => true,
        Verdict::Fails(_) => false,
        other => panic!("{other:?}"),
    }
}

/// Records the equivalent history on a register whose initial value is 0.
fn record_with_nil_and_zero_swapped(events: &[Event]) -> History {
    fn swap(datum: &Datum) -> Datum {
        match datum {
            Datum::Nil => Datum::Int(0),
            Datum::Int(0) => Datum::Nil,
            Datum::List(pair) => Datum::List(pair.iter().map(swap).collect()),
            same => same.clone(),
        }
    }
    let mut recorder = Recorder::new();
    for (event, line) in events.iter().zip(1..) {
        let has_value = event.kind == EventType::Invoke || event.function == Function::Read;
        let value = if has_value { swap(&event.value) } else { Datum::Nil };
        let value = if matches!(event.value, Datum::Bool(_)) { event.value.clone() } else { value };
        recorder.record(line, Event { value, ..event.clone() }).expect("a client does one thing at a time");
    }
    recorder.set_initial_value(None, &Datum::Int(0)).expect("a register can hold 0");
    recorder.finish()
}

/// Returns whether each level holds.
fn verdicts(history: &History) -> Vec<bool> {
    let report = check_history(history, &Level::ALL, options_for(ModelKind::Register))
        .expect("the model supports every operation");
    report.verdicts.iter().map(|(_, verdict)| *verdict == Verdict::Holds).collect()
}

/// 2,000 cases, or `PROPTEST_CASES`.
fn config() -> ProptestConfig {
    let defaults = ProptestConfig { failure_persistence: None, ..ProptestConfig::default() };
    let cases = if std::env::var_os("PROPTEST_CASES").is_some() { defaults.cases } else { 2_000 };
    ProptestConfig { cases, ..defaults }
}

/// The write of 0 must be linearized before the pending write of 3, although the register already holds 3.
#[test]
fn a_pending_write_may_hide_another_without_changing_the_state() {
    let number = Datum::Int;
    let swap = || Datum::List(vec![number(3), number(1)]);
    let history = record(&[
        event("a", EventType::Invoke, Function::Write, number(3)),
        event("a", EventType::Ok, Function::Write, number(3)),
        event("b", EventType::Invoke, Function::Write, number(0)),
        event("c", EventType::Invoke, Function::Write, number(3)),
        event("d", EventType::Invoke, Function::Cas, swap()),
        event("d", EventType::Ok, Function::Cas, Datum::Bool(true)),
        event("b", EventType::Ok, Function::Write, number(0)),
        event("a", EventType::Invoke, Function::Read, Datum::Nil),
        event("a", EventType::Ok, Function::Read, number(1)),
    ]);
    assert!(brute_force::is_linearizable(&history, Key(0)));
    assert!(is_linearizable(&history));
}

#[test]
fn a_witness_never_refers_to_the_write_of_the_initial_value() {
    let history = record_with_nil_and_zero_swapped(&[
        event("a", EventType::Invoke, Function::Read, Datum::Nil),
        event("a", EventType::Ok, Function::Read, Datum::Int(7)),
    ]);
    let report = check_history(&history, &[Level::Linearizable], options_for(ModelKind::Register)).unwrap();
    let Some(Verdict::Fails(witness)) = report.verdict(Level::Linearizable) else { panic!("{report:?}") };
    assert!(witness.longest_prefix.is_empty());
    assert_eq!(witness.stuck, None);
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn a_history_with_linearization_points_is_linearizable(plan in plans(40)) {
        let history = record(&execute(&plan));
        prop_assert!(is_linearizable(&history), "{}", format_history(&history));
    }

    #[test]
    fn a_history_with_one_changed_response_matches_brute_force(
        plan in plans(8),
        choice in any::<prop::sample::Index>(),
        new_value in 0..5_i64,
    ) {
        let mut events = execute(&plan);
        let responses: Vec<usize> = (0..events.len()).filter(|&index| events[index].kind == EventType::Ok).collect();
        if responses.is_empty() {
            return Ok(());
        }
        let changed = &mut events[responses[choice.index(responses.len())]];
        match changed.function {
            Function::Read => changed.value = Datum::Int(new_value),
            Function::Cas => changed.value = Datum::Bool(new_value > 2),
            _ => {}
        }
        let history = record(&events);
        let expected = brute_force::is_linearizable(&history, Key(0));
        prop_assert_eq!(is_linearizable(&history), expected, "{}", format_history(&history));
    }

    #[test]
    fn every_level_respects_the_initial_value(
        plan in plans(8),
        choice in any::<prop::sample::Index>(),
        new_value in 0..5_i64,
    ) {
        let mut events = execute(&plan);
        let is_read_response = |event: &Event| event.kind == EventType::Ok && event.function == Function::Read;
        let reads: Vec<usize> = (0..events.len()).filter(|&index| is_read_response(&events[index])).collect();
        if !reads.is_empty() {
            events[reads[choice.index(reads.len())]].value = Datum::Int(new_value);
        }
        let from_nil = record(&events);
        let from_zero = record_with_nil_and_zero_swapped(&events);
        prop_assert_eq!(verdicts(&from_nil), verdicts(&from_zero), "{}", format_history(&from_zero));
    }
}
