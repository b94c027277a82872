//! Sequential specifications of the data types: their behavior when operations run one at a time.
//!
//! A model knows nothing about concurrency. It applies an operation to a state, and decides whether the recorded
//! response is possible there.

mod mutex;
mod queue;
mod store;

use core::fmt;
use core::str::FromStr;
use std::borrow::Cow;

use super::op::{Call, Datum, SearchItem, Value};
use super::record::History;

pub use mutex::Mutex;
pub use queue::Queue;
pub use store::Store;

/// The estimated bookkeeping for one entry of a model's table.
const ENTRY_OVERHEAD_BYTES: usize = 32;

/// The id that a model assigns to one of its states. Equal states have equal ids.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State(pub u32);

/// The sequential specification of a data type. The methods after `apply` let the search prune and limit its work.
pub trait Model {
    fn initial(&self) -> State;

    /// Returns the state after `item`, or `None` if its response is impossible in `state`. A pending item that can't
    /// take effect leaves the state unchanged.
    fn apply(&mut self, state: State, item: &SearchItem) -> Option<State>;

    /// Whether `item` succeeds in every state and always produces the same one, as a plain write does.
    fn is_blind_write(&self, item: &SearchItem) -> bool;

    /// Whether `item` succeeds with the same response in every state. Such an operation is unobservable directly before
    /// a blind write.
    fn is_unconditional(&self, item: &SearchItem) -> bool {
        self.is_blind_write(item)
    }

    /// The value that the state must hold for `item` to get its response or, if it is pending, to take effect.
    fn required_value(&self, _item: &SearchItem) -> Option<Value> {
        None
    }

    /// The value that `item` stores, if that doesn't depend on the state.
    fn written_value(&self, _item: &SearchItem) -> Option<Value> {
        None
    }

    /// Whether `state` holds `target`, or can reach it by appends alone. Returning `true` is always sound.
    fn can_reach(&self, _state: State, _target: Value) -> bool {
        true
    }

    /// Whether a state can hold a value that no single operation wrote.
    fn has_appends(&self) -> bool {
        false
    }

    /// An estimate of the memory allocated for states so far.
    fn memory_bytes(&self) -> usize {
        0
    }
}

/// Lets all models share one copy of the search in WASM.
#[cfg(target_arch = "wasm32")]
impl Model for &mut dyn Model {
    fn initial(&self) -> State {
        (**self).initial()
    }

    fn apply(&mut self, state: State, item: &SearchItem) -> Option<State> {
        (**self).apply(state, item)
    }

    fn is_blind_write(&self, item: &SearchItem) -> bool {
        (**self).is_blind_write(item)
    }

    fn is_unconditional(&self, item: &SearchItem) -> bool {
        (**self).is_unconditional(item)
    }

    fn required_value(&self, item: &SearchItem) -> Option<Value> {
        (**self).required_value(item)
    }

    fn written_value(&self, item: &SearchItem) -> Option<Value> {
        (**self).written_value(item)
    }

    fn can_reach(&self, state: State, target: Value) -> bool {
        (**self).can_reach(state, target)
    }

    fn has_appends(&self) -> bool {
        (**self).has_appends()
    }

    fn memory_bytes(&self) -> usize {
        (**self).memory_bytes()
    }
}

/// The data type that a history operates on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ModelKind {
    /// Registers with compare-and-set.
    Register,
    /// Registers that also support appends.
    Kv,
    Mutex,
    /// First in, first out.
    Queue,
}

impl ModelKind {
    pub const ALL: [Self; 4] = [Self::Register, Self::Kv, Self::Mutex, Self::Queue];

    /// The name on the command line and in JSON.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Register => "register",
            Self::Kv => "kv",
            Self::Mutex => "mutex",
            Self::Queue => "queue",
        }
    }

    pub const fn supports(self, call: Call) -> bool {
        match call {
            Call::Read | Call::Write(_) | Call::Cas { .. } => matches!(self, Self::Register | Self::Kv),
            Call::Append(_) => matches!(self, Self::Kv),
            Call::Acquire | Call::Release => matches!(self, Self::Mutex),
            Call::Enqueue(_) | Call::Dequeue => matches!(self, Self::Queue),
        }
    }

    /// Returns the simplest model that supports every operation in the history.
    ///
    /// # Errors
    /// Returns the line of the first operation that shares no model with the earlier ones.
    pub fn infer(history: &History) -> Result<Self, u32> {
        let mut candidates = Self::ALL.to_vec();
        for op in history.ops() {
            candidates.retain(|kind| kind.supports(op.call));
            if candidates.is_empty() {
                return Err(op.line);
            }
        }
        Ok(candidates[0])
    }

    pub fn first_unsupported_line(self, history: &History) -> Option<u32> {
        history.ops().iter().find(|op| !self.supports(op.call)).map(|op| op.line)
    }
}

impl fmt::Display for ModelKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl FromStr for ModelKind {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        Self::ALL.into_iter().find(|kind| kind.name() == text).ok_or_else(|| {
            let names: Vec<_> = Self::ALL.map(Self::name).into();
            format!("`{text}` is not a model; expected one of {}", names.join(", "))
        })
    }
}

/// Converts the operations with these indices, skipping the failed ones.
pub fn search_items(history: &History, ops: &[u32]) -> Vec<SearchItem> {
    ops.iter().filter_map(|&index| SearchItem::from_op(index, &history.ops()[index as usize])).collect()
}

/// Returns a value as text for appending. A list has no such form.
pub(crate) fn as_text(datum: &Datum) -> Option<Cow<'_, str>> {
    match datum {
        Datum::Nil => Some("".into()),
        Datum::Text(text) => Some(text.into()),
        Datum::Int(number) => Some(number.to_string().into()),
        Datum::Bool(boolean) => Some(boolean.to_string().into()),
        Datum::List(_) => None,
    }
}
