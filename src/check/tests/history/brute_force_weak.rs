//! A reference checker for the weaker levels, which applies the definitions in [`Level`] by trying every order.

use check::history::{Call, Completion, History, Level, Op, Response, Value};

use crate::brute_force::KeyState;

/// Checks sequential consistency or a weaker level.
pub(crate) fn satisfies(history: &History, level: Level) -> bool {
    let ops: Vec<&Op> = history.ops().iter().filter(|op| op.completion != Completion::Failed).collect();
    let completed: Vec<&Op> = ops.iter().filter(|op| op.response().is_some()).copied().collect();
    let pending: Vec<&Op> = ops.iter().filter(|op| op.response().is_none() && op.call != Call::Read).copied().collect();
    // Try every subset of the pending operations as those that took effect.
    (0..1_u32 << pending.len()).any(|chosen| {
        let applied = pending.iter().zip(0..).filter(|(_, index)| chosen >> index & 1 == 1).map(|(op, _)| *op);
        let mut ops: Vec<&Op> = completed.iter().copied().chain(applied).collect();
        ops.sort_by_key(|op| op.invoked.position);
        match level {
            Level::Sequential => is_sequential(history, &ops),
            Level::Causal | Level::WritesFollowReads => has_valid_sources(&ops, &mut Vec::new(), level),
            Level::ReadYourWrites => {
                (0..ops.len()).filter(|&index| is_read(ops[index])).all(|read| reads_own_writes(&ops, read))
            }
            _ => processes(&ops).all(|viewer| has_view(&ops, viewer, level)),
        }
    })
}

fn processes(ops: &[&Op]) -> impl Iterator<Item = u32> {
    let last = ops.iter().map(|op| op.process).max();
    last.map_or(0..0, |last| 0..last + 1)
}

fn is_read(op: &Op) -> bool {
    matches!(op.response(), Some(Response::Found(_) | Response::Swapped(_)))
}

fn written_value(op: &Op) -> Option<Value> {
    match (op.call, op.response()) {
        (Call::Write(value), _) => Some(value),
        (Call::Cas { .. }, Some(Response::Swapped(false))) => None,
        (Call::Cas { to, .. }, _) => Some(to),
        _ => None,
    }
}

/// Whether the response is correct for a register that holds `stored`.
fn matches_stored(op: &Op, stored: Value) -> bool {
    match (op.call, op.response()) {
        (Call::Read, Some(Response::Found(value))) => value == stored,
        (Call::Cas { from, .. }, Some(Response::Swapped(swapped))) => (from == stored) == swapped,
        _ => true,
    }
}

fn is_sequential(history: &History, ops: &[&Op]) -> bool {
    let states = vec![KeyState::default(); history.key_count() as usize];
    can_interleave(history, ops, &mut vec![false; ops.len()], &states)
}

fn can_interleave(history: &History, ops: &[&Op], used: &mut [bool], states: &[KeyState]) -> bool {
    if used.iter().all(|used| *used) {
        return true;
    }
    for index in 0..ops.len() {
        let is_next_in_process = (0..index).all(|earlier| used[earlier] || ops[earlier].process != ops[index].process);
        if used[index] || !is_next_in_process {
            continue;
        }
        let key = ops[index].key.0 as usize;
        let Some(after) = states[key].apply(history, ops[index]) else { continue };
        let mut next = states.to_vec();
        next[key] = after;
        used[index] = true;
        if can_interleave(history, ops, used, &next) {
            return true;
        }
        used[index] = false;
    }
    false
}

/// Whether `order` can be extended to all included operations, so that it respects `precedes` and each operation is
/// legal after those before it.
fn can_order(
    ops: &[&Op],
    is_included: &dyn Fn(usize) -> bool,
    precedes: &dyn Fn(usize, usize) -> bool,
    is_legal: &dyn Fn(&[usize], usize) -> bool,
    order: &mut Vec<usize>,
) -> bool {
    let remaining: Vec<usize> = (0..ops.len()).filter(|&index| is_included(index) && !order.contains(&index)).collect();
    if remaining.is_empty() {
        return true;
    }
    remaining.iter().any(|&index| {
        if remaining.iter().any(|&other| other != index && precedes(other, index)) || !is_legal(order, index) {
            return false;
        }
        order.push(index);
        let found = can_order(ops, is_included, precedes, is_legal, order);
        order.pop();
        found
    })
}

/// Returns the last write in `order` to the key of operation `index`.
fn last_write(ops: &[&Op], order: &[usize], index: usize) -> Option<usize> {
    order.iter().rev().copied().find(|&other| ops[other].key == ops[index].key && written_value(ops[other]).is_some())
}

fn stored_value(ops: &[&Op], order: &[usize], index: usize) -> Value {
    last_write(ops, order, index).and_then(|write| written_value(ops[write])).unwrap_or(Value::NIL)
}

fn is_program_order(ops: &[&Op], first: usize, second: usize) -> bool {
    first < second && ops[first].process == ops[second].process
}

fn both_write(ops: &[&Op], first: usize, second: usize) -> bool {
    written_value(ops[first]).is_some() && written_value(ops[second]).is_some()
}

fn has_view(ops: &[&Op], viewer: u32, level: Level) -> bool {
    let is_viewer = |index: usize| ops[index].process == viewer;
    let is_included = |index: usize| is_viewer(index) || written_value(ops[index]).is_some();
    let precedes = |first: usize, second: usize| {
        is_program_order(ops, first, second)
            && match level {
                Level::Pram => true,
                Level::MonotonicReads => is_viewer(first) && is_read(ops[first]),
                Level::MonotonicWrites => both_write(ops, first, second) || (is_viewer(first) && is_read(ops[first])),
                _ => unreachable!("`satisfies` handles the other levels"),
            }
    };
    let is_legal = |order: &[usize], index: usize| {
        !is_viewer(index) || matches_stored(ops[index], stored_value(ops, order, index))
    };
    can_order(ops, &is_included, &precedes, &is_legal, &mut Vec::new())
}

fn reads_own_writes(ops: &[&Op], read: usize) -> bool {
    let is_viewer = |index: usize| ops[index].process == ops[read].process;
    let is_included = |index: usize| index == read || written_value(ops[index]).is_some();
    let precedes = |first: usize, second: usize| is_viewer(first) && is_program_order(ops, first, second);
    let is_legal =
        |order: &[usize], index: usize| index != read || matches_stored(ops[index], stored_value(ops, order, index));
    can_order(ops, &is_included, &precedes, &is_legal, &mut Vec::new())
}

/// Whether some reads-from relation gives every process a valid view. `sources` holds the choices made so far.
fn has_valid_sources(ops: &[&Op], sources: &mut Vec<Option<usize>>, level: Level) -> bool {
    let readers: Vec<usize> = (0..ops.len()).filter(|&index| is_read(ops[index])).collect();
    let Some(&read) = readers.get(sources.len()) else {
        let reads_from: Vec<(usize, Option<usize>)> = readers.iter().copied().zip(sources.iter().copied()).collect();
        return processes(ops).all(|viewer| has_view_with_sources(ops, viewer, &reads_from, level));
    };
    let mut choices: Vec<Option<usize>> = Vec::new();
    if matches_stored(ops[read], Value::NIL) {
        choices.push(None);
    }
    let is_matching_write = |&index: &usize| {
        index != read
            && ops[index].key == ops[read].key
            && written_value(ops[index]).is_some_and(|value| matches_stored(ops[read], value))
    };
    choices.extend((0..ops.len()).filter(is_matching_write).map(Some));
    choices.into_iter().any(|choice| {
        sources.push(choice);
        let found = has_valid_sources(ops, sources, level);
        sources.pop();
        found
    })
}

fn has_view_with_sources(ops: &[&Op], viewer: u32, reads_from: &[(usize, Option<usize>)], level: Level) -> bool {
    let count = ops.len();
    let is_viewer = |index: usize| ops[index].process == viewer;
    let source = |index: usize| reads_from.iter().find(|(read, _)| *read == index).and_then(|(_, write)| *write);
    let mut precedes = vec![vec![false; count]; count];
    for first in 0..count {
        for second in 0..count {
            precedes[first][second] = match level {
                Level::Causal => is_program_order(ops, first, second) || source(second) == Some(first),
                _ => {
                    let follows = |(read, write): &(usize, Option<usize>)| {
                        *write == Some(first)
                            && first != second
                            && (is_program_order(ops, *read, second) || *read == second)
                            && written_value(ops[second]).is_some()
                    };
                    (is_program_order(ops, first, second) && is_viewer(first) && is_read(ops[first]))
                        || reads_from.iter().any(follows)
                }
            };
        }
    }
    // Take the transitive closure.
    for middle in 0..count {
        for first in 0..count {
            for second in 0..count {
                precedes[first][second] |= precedes[first][middle] && precedes[middle][second];
            }
        }
    }
    let is_included = |index: usize| is_viewer(index) || written_value(ops[index]).is_some();
    let is_legal = |order: &[usize], index: usize| {
        !is_viewer(index) || !is_read(ops[index]) || last_write(ops, order, index) == source(index)
    };
    (0..count).all(|index| !precedes[index][index])
        && can_order(ops, &is_included, &|first, second| precedes[first][second], &is_legal, &mut Vec::new())
}
