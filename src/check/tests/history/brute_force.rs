//! A reference checker for linearizability that tries every order. It shares no logic with the real one.

use check::history::{Call, Completion, Datum, History, Key, Op, Response, Value};

#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub(crate) struct KeyState {
    value: Option<Datum>,
    holder: Option<u32>,
    queue: Vec<Value>,
}

impl KeyState {
    /// Returns the state after `op`, or `None` if its response is impossible.
    pub(crate) fn apply(&self, history: &History, op: &Op) -> Option<Self> {
        let mut state = self.clone();
        let datum = |value: Value| Some(history.value(value).clone()).filter(|datum| *datum != Datum::Nil);
        let response = op.response();
        let is_valid = match op.call {
            Call::Read => {
                response.is_none_or(|response| matches!(response, Response::Found(value) if datum(value) == self.value))
            }
            Call::Write(value) => {
                state.value = datum(value);
                true
            }
            Call::Cas { from, to } => {
                let swaps = self.value == datum(from);
                if swaps {
                    state.value = datum(to);
                }
                response.is_none_or(|response| response == Response::Swapped(swaps))
            }
            Call::Append(value) => {
                let text = |datum: Option<&Datum>| match datum {
                    Some(Datum::Text(text)) => text.clone(),
                    Some(other) => other.to_string(),
                    None => String::new(),
                };
                state.value = Some(Datum::Text(text(self.value.as_ref()) + &text(datum(value).as_ref())));
                true
            }
            Call::Acquire => {
                let is_free = self.holder.is_none();
                if is_free {
                    state.holder = Some(op.process);
                }
                is_free || response.is_none()
            }
            Call::Release => {
                let is_holder = self.holder == Some(op.process);
                if is_holder {
                    state.holder = None;
                }
                is_holder || response.is_none()
            }
            Call::Enqueue(value) => {
                state.queue.push(value);
                true
            }
            Call::Dequeue => {
                let first = if state.queue.is_empty() { Value::NIL } else { state.queue.remove(0) };
                response.is_none_or(|response| response == Response::Found(first))
            }
        };
        is_valid.then_some(state)
    }
}

pub(crate) fn is_linearizable(history: &History, key: Key) -> bool {
    let ops: Vec<&Op> =
        history.ops().iter().filter(|op| op.key == key && op.completion != Completion::Failed).collect();
    can_extend(history, &ops, &mut vec![false; ops.len()], &KeyState::default())
}

/// Whether the operations that are not yet `used` can be linearized from `state`.
fn can_extend(history: &History, ops: &[&Op], used: &mut [bool], state: &KeyState) -> bool {
    if ops.iter().zip(&*used).all(|(op, &used)| used || op.deadline() == u32::MAX) {
        return true;
    }
    for index in 0..ops.len() {
        let must_come_first = |(other, &used): (&&Op, &bool)| !used && other.deadline() < ops[index].invoked.position;
        if used[index] || ops.iter().zip(&*used).any(must_come_first) {
            continue;
        }
        let Some(after) = state.apply(history, ops[index]) else { continue };
        used[index] = true;
        if can_extend(history, ops, used, &after) {
            return true;
        }
        used[index] = false;
    }
    false
}

/// Replays `order`, a list of operation indices, to confirm that it is a complete linearization of the key.
pub(crate) fn verify_linearization(history: &History, key: Key, order: &[u32]) -> Result<(), String> {
    let mut state = KeyState::default();
    let ops = history.ops();
    for (&op, index) in order.iter().zip(0..) {
        let op = &ops[op as usize];
        state = state.apply(history, op).ok_or_else(|| format!("{op:?} is impossible in {state:?}"))?;
        if let Some(&later) =
            order[index + 1..].iter().find(|&&later| ops[later as usize].deadline() < op.invoked.position)
        {
            return Err(format!("{op:?} must not precede {:?}", ops[later as usize]));
        }
    }
    let is_missing = |&(op, index): &(&Op, u32)| {
        op.key == key && op.deadline() < u32::MAX && op.completion != Completion::Failed && !order.contains(&index)
    };
    match ops.iter().zip(0..).find(is_missing) {
        Some((op, _)) => Err(format!("{op:?} is missing")),
        None => Ok(()),
    }
}
