//! Client operations: their calls, responses and positions in the history.

use core::fmt::{self, Write as _};

/// An index into the history's value table. Equal values have equal indices.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Value(pub u32);

impl Value {
    /// The value of an unwritten register, and the result of dequeuing from an empty queue.
    pub const NIL: Self = Self(0);
}

/// An index into the history's key table. A key identifies a register, a lock or a queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key(pub u32);

/// An operation's function with its arguments.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Call {
    Read,
    Write(Value),
    /// Compare-and-set: stores `to` if the register holds `from`.
    Cas {
        from: Value,
        to: Value,
    },
    /// Appends text to the key's value.
    Append(Value),
    Acquire,
    Release,
    Enqueue(Value),
    Dequeue,
}

/// The result of a successful operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Response {
    /// An acknowledgement without a value.
    Done,
    /// The value that was read or dequeued, or [`Value::NIL`] if there was none.
    Found(Value),
    /// Whether a compare-and-set found the expected value.
    Swapped(bool),
}

/// An operation's outcome, as far as its client knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Completion {
    Ok(Response),
    /// The operation did not take effect, and never will.
    Failed,
    /// The operation is pending: it may take effect at any time after its invocation, or never.
    Unknown,
}

/// The position and timestamp of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Moment {
    /// The index among the history's events. Verdicts depend on this alone.
    pub position: u32,
    /// The recorded timestamp in the history's unit, only for display. It may go backward. An event without one
    /// inherits that of the previous event.
    pub time: u64,
}

/// An invocation paired with its completion.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Op {
    /// An index into the history's processes.
    pub process: u32,
    pub key: Key,
    pub call: Call,
    pub completion: Completion,
    pub invoked: Moment,
    /// `None` if the history has no completion event for this operation.
    pub ended: Option<Moment>,
    /// The one-based line of the invocation.
    pub line: u32,
}

impl Op {
    /// The position by which the operation must have taken effect, or [`u32::MAX`] if it got no response.
    pub fn deadline(&self) -> u32 {
        match (self.completion, self.ended) {
            (Completion::Ok(_), Some(ended)) => ended.position,
            _ => u32::MAX,
        }
    }

    pub fn response(&self) -> Option<Response> {
        match self.completion {
            Completion::Ok(response) => Some(response),
            Completion::Failed | Completion::Unknown => None,
        }
    }
}

/// A key or a value as it appears in the input.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Datum {
    Nil,
    Bool(bool),
    Int(i64),
    Text(String),
    List(Vec<Self>),
}

impl Datum {
    /// Returns the integer if this is its exact decimal string: `"12"`, but not `"012"` or `"+12"`.
    pub(crate) fn parse_numeric_string(&self) -> Option<i64> {
        let Self::Text(text) = self else { return None };
        text.parse().ok().filter(|number: &i64| number.to_string() == *text)
    }
}

impl fmt::Display for Datum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Nil => f.write_str("nothing"),
            Self::Bool(boolean) => boolean.fmt(f),
            Self::Int(number) => number.fmt(f),
            Self::Text(text) => write_quoted(text, f),
            Self::List(list) => {
                f.write_str("[")?;
                for (item, index) in list.iter().zip(0_u32..) {
                    write!(f, "{}{item}", if index == 0 { "" } else { " " })?;
                }
                f.write_str("]")
            }
        }
    }
}

/// The checker's working copy of a completed or pending operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SearchItem {
    /// An index into the history's operations, or [`Self::SYNTHETIC`].
    pub op_index: u32,
    pub process: u32,
    pub call: Call,
    /// `None` if the operation is pending, in which case it may or may not have taken effect.
    pub response: Option<Response>,
    /// The position of the invocation.
    pub invoked: u32,
    /// The position of the response, or [`u32::MAX`] if the operation is pending.
    pub deadline: u32,
}

impl SearchItem {
    /// The `op_index` of an item that is not in the history, such as the write of an initial value.
    pub const SYNTHETIC: u32 = u32::MAX;

    /// Returns `None` for a failed operation, because it never took effect.
    pub fn from_op(op_index: u32, op: &Op) -> Option<Self> {
        if op.completion == Completion::Failed {
            return None;
        }
        Some(Self {
            op_index,
            process: op.process,
            call: op.call,
            response: op.response(),
            invoked: op.invoked.position,
            deadline: op.deadline(),
        })
    }

    /// Returns the same operation as if it had never got a response.
    pub(crate) fn to_pending(self) -> Self {
        Self { response: None, deadline: u32::MAX, ..self }
    }

    /// The value that a read or a dequeue returned.
    pub(crate) fn returned_value(&self) -> Option<Value> {
        if let Some(Response::Found(value)) = self.response { Some(value) } else { None }
    }

    /// The value that a read or a dequeue returned, or that a compare-and-set expected.
    pub(crate) fn observed_value(&self) -> Option<Value> {
        match (self.call, self.response) {
            (_, Some(Response::Found(value))) => Some(value),
            (Call::Cas { from, .. }, _) => Some(from),
            _ => None,
        }
    }

    pub(crate) fn is_append(&self) -> bool {
        matches!(self.call, Call::Append(_))
    }

    pub fn has_response(&self) -> bool {
        self.response.is_some()
    }

    pub fn may_mutate(&self) -> bool {
        !matches!(
            (self.call, self.response),
            (Call::Read, _)
                | (Call::Cas { .. }, Some(Response::Swapped(false)))
                | (Call::Dequeue, Some(Response::Found(Value::NIL)))
        )
    }
}

/// Quotes and escapes `text` by hand, because the page's WASM is built without `Debug` formatting.
fn write_quoted(text: &str, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    f.write_char('"')?;
    for character in text.chars() {
        match character {
            '"' | '\\' => write!(f, "\\{character}")?,
            _ if character.is_ascii_control() => write!(f, "{}", character.escape_default())?,
            _ => f.write_char(character)?,
        }
    }
    f.write_char('"')
}
