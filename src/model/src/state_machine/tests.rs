//! The key-value store and its sessions.

use super::*;

fn of(client: u8, seq: u32) -> OpId {
    OpId { client: ProcessId(client), seq }
}

fn apply(machine: &mut KvStateMachine, id: OpId, op: &Op) -> Option<Outcome> {
    machine.apply(id, op, Deduplication::On);
    machine.cached_outcome(id).cloned()
}

#[test]
fn each_operation_does_what_its_name_says() {
    let mut machine = KvStateMachine::default();
    let key = || "x".to_owned();
    let value = |value: &str| Some(Outcome::Value(Some(value.to_owned())));
    let (written, mismatch) =
        (Some(Outcome::Written), |there: Option<&str>| Some(Outcome::ConditionFailed(there.map(str::to_owned))));
    let mut seq = 0;
    for (op, outcome) in [
        (Op::Get { key: key() }, Some(Outcome::Value(None))),
        (Op::Append { key: key(), value: "1".into() }, written.clone()),
        (Op::Append { key: key(), value: "2".into() }, written.clone()),
        (Op::Get { key: key() }, value("12")),
        (Op::Put { key: key(), value: "3".into() }, written.clone()),
        (Op::Cas { key: key(), expected: Some("12".into()), value: "4".into() }, mismatch(Some("3"))),
        (Op::Cas { key: key(), expected: Some("3".into()), value: "4".into() }, written.clone()),
        (Op::Read { key: key(), mode: crate::op::ReadMode::Log }, value("4")),
        (Op::Delete { key: key() }, written.clone()),
        (Op::Delete { key: key() }, written.clone()),
        (Op::Cas { key: key(), expected: Some("4".into()), value: "5".into() }, mismatch(None)),
        (Op::Cas { key: key(), expected: None, value: "5".into() }, written),
        (Op::Get { key: key() }, value("5")),
    ] {
        seq += 1;
        assert_eq!(apply(&mut machine, of(9, seq), &op), outcome, "{op}");
        assert_eq!(machine.applied_count(), u64::from(seq));
    }
}

#[test]
fn duplicate_and_late_operations_change_nothing_s8() {
    let mut machine = KvStateMachine::default();
    let append = |value: &str| Op::Append { key: "x".into(), value: value.into() };
    for (id, op) in [(of(9, 1), "a"), (of(9, 1), "a"), (of(9, 3), "b"), (of(9, 2), "late"), (of(8, 1), "c")] {
        apply(&mut machine, id, &append(op));
    }
    assert_eq!((machine.value("x"), machine.applied_count()), (Some("abc"), 3));
    machine.apply(of(8, 1), &append("c"), Deduplication::Off);
    assert_eq!((machine.value("x"), machine.applied_count()), (Some("abcc"), 4), "with that rule broken");
}
