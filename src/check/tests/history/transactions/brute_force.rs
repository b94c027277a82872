//! A reference checker that tries every commit order against an operational definition of each level. It uses no
//! dependency graph.

use std::collections::BTreeMap;

use check::history::EventType;
use check::transactions::Level;

use super::store::{LoggedTransaction, Op, apply};

/// The contents of every key.
type State = BTreeMap<u64, Vec<u64>>;

impl LoggedTransaction {
    /// Whether it was acknowledged before the other began.
    pub(crate) fn precedes(&self, other: &Self) -> bool {
        self.completion == EventType::Ok && self.span.1 < other.span.0
    }
}

pub(super) fn satisfies(log: &[LoggedTransaction], level: Level) -> bool {
    let candidates: Vec<&LoggedTransaction> =
        log.iter().filter(|transaction| transaction.completion != EventType::Fail).collect();
    can_extend(&candidates, &mut vec![State::new()], level)
}

/// Whether the remaining transactions can commit after these states. Those of unknown outcome need not.
fn can_extend(remaining: &[&LoggedTransaction], states: &mut Vec<State>, level: Level) -> bool {
    remaining.iter().all(|transaction| transaction.completion == EventType::Info)
        || (0..remaining.len()).any(|index| {
            let mut rest = remaining.to_vec();
            let next = rest.remove(index);
            if level == Level::StrictSerializable && rest.iter().any(|other| other.precedes(next)) {
                return false;
            }
            if next.completion == EventType::Ok && !may_commit(next, states, level) {
                return false;
            }
            let mut state = states[states.len() - 1].clone();
            for op in &next.ops {
                if let Op::Write(key, value) = op {
                    apply(next.kind, state.entry(*key).or_default(), *value);
                }
            }
            states.push(state);
            let is_valid = can_extend(&rest, states, level);
            states.pop();
            is_valid
        })
}

fn may_commit(transaction: &LoggedTransaction, states: &[State], level: Level) -> bool {
    let latest = &states[states.len() - 1];
    let is_unchanged = |snapshot: &State, op: &Op| snapshot.get(&op.key()) == latest.get(&op.key());
    match level {
        Level::Serializable | Level::StrictSerializable => {
            are_reads_valid(transaction, latest, std::slice::from_ref(latest))
        }
        Level::SnapshotIsolation => states.iter().any(|snapshot| {
            transaction.ops.iter().all(|op| matches!(op, Op::Read(..)) || is_unchanged(snapshot, op))
                && are_reads_valid(transaction, latest, std::slice::from_ref(snapshot))
        }),
        Level::ReadCommitted => are_reads_valid(transaction, latest, states),
    }
}

/// Whether each read finds the transaction's own writes on top of the latest state, or else one of the visible states.
fn are_reads_valid(transaction: &LoggedTransaction, latest: &State, visible: &[State]) -> bool {
    let contents = |state: &State, key: &u64| state.get(key).cloned().unwrap_or_default();
    let mut own_writes = State::new();
    transaction.ops.iter().all(|op| match op {
        Op::Write(key, value) => {
            apply(transaction.kind, own_writes.entry(*key).or_insert_with(|| contents(latest, key)), *value);
            true
        }
        Op::Read(key, found) => match own_writes.get(key) {
            Some(written) => written == found,
            None => visible.iter().any(|state| contents(state, key) == *found),
        },
    })
}
