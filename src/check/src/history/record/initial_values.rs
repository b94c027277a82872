//! Sets the state of keys that didn't start empty.

use core::fmt;

use super::{History, Recorder};
use crate::history::initial::InitialOp;
use crate::history::op::{Call, Datum, Value};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum InitialValueError {
    /// No operation uses this key.
    UnknownKey(Datum),
    /// A queue's initial value must be a list of non-nil elements.
    InvalidQueueContents(Datum),
    /// A lock's initial value must name a process.
    InvalidLockHolder(Datum),
}

impl fmt::Display for InitialValueError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::UnknownKey(key) => write!(f, "no operation uses key {key}"),
            Self::InvalidQueueContents(found) => {
                write!(f, "a queue starts with a list of its elements, front first, such as [1 2], not with {found}")
            }
            Self::InvalidLockHolder(found) => {
                write!(f, "a lock starts with the process that holds it, such as 0, not with {found}")
            }
        }
    }
}

impl std::error::Error for InitialValueError {}

impl Recorder {
    /// Sets the initial value of `key`, or of every key recorded so far. A later call overrides an earlier one.
    ///
    /// For a queue, the value lists its elements, front first. For a lock, it names the holder.
    ///
    /// # Errors
    /// Fails if no operation uses the key, or the value doesn't suit its data type.
    pub fn set_initial_value(&mut self, key: Option<&Datum>, initial: &Datum) -> Result<(), InitialValueError> {
        let selected = match key {
            Some(key) => Some(*self.key_indices.get(key).ok_or_else(|| InitialValueError::UnknownKey(key.clone()))?),
            None => None,
        };
        for (key, first_call) in first_call_by_key(&self.history) {
            if selected.is_none_or(|selected| selected == key) {
                let ops = self.build_initial_ops(first_call, initial)?;
                let key = key as usize;
                if self.history.initial_ops.len() <= key {
                    self.history.initial_ops.resize(key + 1, Vec::new());
                }
                self.history.initial_ops[key] = ops;
            }
        }
        Ok(())
    }

    /// Returns the operations that store `initial` in a key. `first_call` reveals the key's data type.
    fn build_initial_ops(&mut self, first_call: Call, initial: &Datum) -> Result<Vec<InitialOp>, InitialValueError> {
        Ok(match (first_call, initial) {
            (Call::Acquire | Call::Release | Call::Enqueue(_) | Call::Dequeue, Datum::Nil) => Vec::new(),
            (Call::Acquire | Call::Release, _) => {
                let holder = match initial {
                    Datum::Int(number) => format!("C{number}"),
                    Datum::Text(name) => name.clone(),
                    other => return Err(InitialValueError::InvalidLockHolder(other.clone())),
                };
                vec![InitialOp { process: self.intern_process(&holder), call: Call::Acquire }]
            }
            (Call::Enqueue(_) | Call::Dequeue, Datum::List(list)) if !list.contains(&Datum::Nil) => {
                let enqueue = |datum| InitialOp { process: 0, call: Call::Enqueue(self.intern_value(datum)) };
                list.iter().map(enqueue).collect()
            }
            (Call::Enqueue(_) | Call::Dequeue, _) => {
                return Err(InitialValueError::InvalidQueueContents(initial.clone()));
            }
            (Call::Read | Call::Write(_) | Call::Cas { .. } | Call::Append(_), _) => match self.intern_value(initial) {
                Value::NIL => Vec::new(),
                value => vec![InitialOp { process: 0, call: Call::Write(value) }],
            },
        })
    }
}

fn first_call_by_key(history: &History) -> Vec<(u32, Call)> {
    let mut first_calls = vec![None; history.keys.len()];
    for op in &history.ops {
        first_calls[op.key.0 as usize].get_or_insert(op.call);
    }
    first_calls.into_iter().zip(0..).filter_map(|(call, key)| call.map(|call| (key, call))).collect()
}
