//! The levels by what a store may do, decided by trying every order of commits. It knows nothing of dependencies.

use std::collections::BTreeMap;

use check::history::Kind;
use check::transactions::Level;

use super::store::{Logged, Op, apply};

/// What every key holds.
type State = BTreeMap<u64, Vec<u64>>;

impl Logged {
    /// Whether it was acknowledged before the other began.
    pub(crate) fn precedes(&self, other: &Self) -> bool {
        self.end == Kind::Ok && self.span.1 < other.span.0
    }
}

pub(super) fn satisfies(log: &[Logged], level: Level) -> bool {
    let candidates: Vec<&Logged> = log.iter().filter(|logged| logged.end != Kind::Fail).collect();
    extends(&candidates, &mut vec![State::new()], level)
}

/// Whether the remaining transactions can commit after these states. Those of unknown outcome need not.
fn extends(remaining: &[&Logged], states: &mut Vec<State>, level: Level) -> bool {
    remaining.iter().all(|logged| logged.end == Kind::Info)
        || (0..remaining.len()).any(|index| {
            let mut rest = remaining.to_vec();
            let next = rest.remove(index);
            if level == Level::StrictSerializable && rest.iter().any(|other| other.precedes(next)) {
                return false;
            }
            if next.end == Kind::Ok && !may_commit(next, states, level) {
                return false;
            }
            let mut state = states[states.len() - 1].clone();
            for op in &next.ops {
                if let Op::Write(key, value) = op {
                    apply(next.kind, state.entry(*key).or_default(), *value);
                }
            }
            states.push(state);
            let fits = extends(&rest, states, level);
            states.pop();
            fits
        })
}

fn may_commit(logged: &Logged, states: &[State], level: Level) -> bool {
    let latest = &states[states.len() - 1];
    let is_unchanged = |snapshot: &State, op: &Op| snapshot.get(&op.key()) == latest.get(&op.key());
    match level {
        Level::Serializable | Level::StrictSerializable => reads_fit(logged, latest, std::slice::from_ref(latest)),
        Level::SnapshotIsolation => states.iter().any(|snapshot| {
            logged.ops.iter().all(|op| matches!(op, Op::Read(..)) || is_unchanged(snapshot, op))
                && reads_fit(logged, latest, std::slice::from_ref(snapshot))
        }),
        Level::ReadCommitted => reads_fit(logged, latest, states),
    }
}

/// Whether each read finds the transaction's own writes on top of the latest state, or else one of the visible states.
fn reads_fit(logged: &Logged, latest: &State, visible: &[State]) -> bool {
    let held = |state: &State, key: &u64| state.get(key).cloned().unwrap_or_default();
    let mut own = State::new();
    logged.ops.iter().all(|op| match op {
        Op::Write(key, value) => {
            apply(logged.kind, own.entry(*key).or_insert_with(|| held(latest, key)), *value);
            true
        }
        Op::Read(key, found) => match own.get(key) {
            Some(written) => written == found,
            None => visible.iter().any(|state| held(state, key) == *found),
        },
    })
}
