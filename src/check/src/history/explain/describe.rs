//! Phrases that describe single operations, for use in explanations.

use crate::history::op::{Call, Datum, Op, Response, SearchItem, Value};
use crate::history::record::History;

pub(crate) struct Describer<'h> {
    pub(crate) history: &'h History,
    /// Empty for the weaker levels.
    pub(crate) counterexample: &'h [SearchItem],
}

impl<'h> Describer<'h> {
    pub(crate) fn new(history: &'h History, counterexample: &'h [SearchItem]) -> Self {
        Self { history, counterexample }
    }

    pub(crate) fn op(&self, op: u32) -> &'h Op {
        &self.history.ops()[op as usize]
    }

    pub(crate) fn process_name(&self, op: u32) -> &'h str {
        &self.history.processes()[self.op(op).process as usize]
    }

    /// Returns the initial value of the operation's key.
    pub(crate) fn initial_value(&self, op: u32) -> Value {
        self.history.initial_value(self.op(op).key)
    }

    /// Formats a value, abbreviating a long one.
    pub(crate) fn value(&self, value: Value) -> String {
        abbreviate(self.history.value(value))
    }

    /// Names the operation's key if the history has several: ` on key x`.
    pub(crate) fn key_suffix(&self, op: u32) -> String {
        match self.history.key(self.op(op).key) {
            Datum::Nil => String::new(),
            _ if self.history.key_count() == 1 => String::new(),
            Datum::Text(key) if is_bare_word(key) => format!(" on key {key}"),
            key => format!(" on key {}", abbreviate(key)),
        }
    }

    /// Describes an operation and its response: `C2 read 3`.
    pub(crate) fn clause(&self, op: u32) -> String {
        format!("{} {}", self.process_name(op), self.verb_phrase(op))
    }

    fn verb_phrase(&self, op: u32) -> String {
        let key = self.key_suffix(op);
        let op = self.op(op);
        match (op.call, op.response()) {
            (Call::Read, Some(Response::Found(Value::NIL))) => format!("read nothing{key}"),
            (Call::Read, Some(Response::Found(value))) => format!("read {}{key}", self.value(value)),
            (Call::Read, _) => format!("read{key}"),
            (Call::Write(Value::NIL), _) => format!("deleted the value{key}"),
            (Call::Write(value), _) => format!("wrote {}{key}", self.value(value)),
            (Call::Cas { from, to }, Some(Response::Swapped(false))) => {
                format!("did not find {}{key} and so did not set {}", self.value(from), self.value(to))
            }
            (Call::Cas { from, to }, _) => format!("set {} to {}{key}", self.value(from), self.value(to)),
            (Call::Append(value), _) => format!("appended {}{key}", self.value(value)),
            (Call::Acquire, _) => format!("acquired the lock{key}"),
            (Call::Release, _) => format!("released the lock{key}"),
            (Call::Enqueue(value), _) => format!("put {} into the queue{key}", self.value(value)),
            (Call::Dequeue, Some(Response::Found(Value::NIL))) => format!("found the queue empty{key}"),
            (Call::Dequeue, Some(Response::Found(value))) => {
                format!("took {} out of the queue{key}", self.value(value))
            }
            (Call::Dequeue, _) => format!("took something out of the queue{key}"),
        }
    }

    /// Describes an operation as a noun: `C1's write of 4`.
    pub(crate) fn noun_phrase(&self, op: u32) -> String {
        format!("{}'s {}", self.process_name(op), self.noun(op))
    }

    /// Describes an operation without its process: `write of 4`.
    pub(crate) fn noun(&self, op: u32) -> String {
        match self.op(op).call {
            Call::Write(Value::NIL) => "delete".to_owned(),
            Call::Write(value) => format!("write of {}", self.value(value)),
            Call::Cas { to, .. } => format!("compare-and-set to {}", self.value(to)),
            Call::Append(value) => format!("append of {}", self.value(value)),
            Call::Enqueue(value) => format!("enqueue of {}", self.value(value)),
            Call::Read => "read".to_owned(),
            Call::Acquire => "acquire".to_owned(),
            Call::Release => "release".to_owned(),
            Call::Dequeue => "dequeue".to_owned(),
        }
    }
}

/// Whether a key can be shown without quotes.
fn is_bare_word(key: &str) -> bool {
    (1..=VALUE_CHARS_MAX).contains(&key.len()) && key.bytes().all(|byte| byte.is_ascii_alphanumeric())
}

const VALUE_CHARS_MAX: usize = 40;

/// Formats a value, replacing the middle of a long one with an ellipsis.
pub(super) fn abbreviate(datum: &Datum) -> String {
    let text = datum.to_string();
    let char_count = text.chars().count();
    if char_count <= VALUE_CHARS_MAX {
        return text;
    }
    let half = VALUE_CHARS_MAX / 2;
    let start: String = text.chars().take(half).collect();
    let end: String = text.chars().skip(char_count - half).collect();
    format!("{start}…{end}")
}
