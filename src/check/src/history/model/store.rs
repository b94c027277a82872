//! The model of a register, or of one key in a store: read, write, compare-and-set and append.
//!
//! A state's id is that of the stored value. Strings that only arise from appends get ids after the history's values.

use std::borrow::Cow;

use super::{ENTRY_OVERHEAD_BYTES, Model, State, as_text};
use crate::history::hash::FastMap;
use crate::history::op::{Call, Datum, Response, SearchItem, Value};

#[derive(Clone, Debug)]
pub struct Store<'h> {
    values: &'h [Datum],
    /// `None` unless the history has appends.
    texts: Option<TextStates<'h>>,
}

/// The states as strings, interned.
#[derive(Clone, Debug, Default)]
struct TextStates<'h> {
    /// Covers every value that can be an operand or the result of an append.
    text_by_id: FastMap<u32, Cow<'h, str>>,
    id_by_text: FastMap<Cow<'h, str>, u32>,
    /// Maps a state and an appended value to the resulting state.
    append_cache: FastMap<(u32, u32), u32>,
    last_id: u32,
    bytes: usize,
}

impl<'h> Store<'h> {
    /// Creates a store for checking `items`. `values` is their history's value table.
    pub fn new(values: &'h [Datum], items: &[SearchItem]) -> Self {
        let has_appends = items.iter().any(SearchItem::is_append);
        let texts = has_appends.then(|| {
            let last_id = u32::try_from(values.len()).unwrap_or(u32::MAX);
            let mut texts = TextStates { last_id, ..TextStates::default() };
            let mut register = |value: Value| texts.register(value, &values[value.0 as usize]);
            register(Value::NIL);
            for item in items {
                if let Some(Response::Found(value)) = item.response {
                    register(value);
                }
                match item.call {
                    Call::Write(value) | Call::Append(value) => register(value),
                    Call::Cas { from, to } => {
                        register(from);
                        register(to);
                    }
                    Call::Read | Call::Acquire | Call::Release | Call::Enqueue(_) | Call::Dequeue => {}
                }
            }
            texts
        });
        Self { values, texts }
    }

    /// Returns the value stored in `state`.
    pub(crate) fn datum(&self, state: State) -> Option<Datum> {
        let existing = self.values.get(state.0 as usize).cloned();
        existing.or_else(|| Some(Datum::Text(self.texts.as_ref()?.text_by_id.get(&state.0)?.to_string())))
    }

    /// Whether `part` is a substring of `text`.
    pub(crate) fn contains(&self, text: Value, part: Value) -> bool {
        match (as_text(&self.values[text.0 as usize]), as_text(&self.values[part.0 as usize])) {
            (Some(text), Some(part)) => text.contains(&*part),
            _ => false,
        }
    }
}

impl<'h> TextStates<'h> {
    fn register(&mut self, value: Value, datum: &'h Datum) {
        if self.text_by_id.contains_key(&value.0) {
            return;
        }
        let Some(text) = as_text(datum) else { return };
        // An append always produces text, which never equals another type: "12" is not 12, and "" is not nil.
        if let Datum::Text(text) = datum {
            self.id_by_text.insert(text.as_str().into(), value.0);
        }
        self.text_by_id.insert(value.0, text);
    }

    fn append(&mut self, state: State, value: Value) -> Option<State> {
        if let Some(&id) = self.append_cache.get(&(state.0, value.0)) {
            return Some(State(id));
        }
        let text = [&**self.text_by_id.get(&state.0)?, &**self.text_by_id.get(&value.0)?].concat();
        let id = match self.id_by_text.get(text.as_str()) {
            Some(&existing) => existing,
            None => {
                self.last_id = self.last_id.checked_add(1)?;
                // Both tables hold a copy.
                self.bytes += 2 * (text.len() + ENTRY_OVERHEAD_BYTES);
                self.id_by_text.insert(text.clone().into(), self.last_id);
                self.text_by_id.insert(self.last_id, text.into());
                self.last_id
            }
        };
        self.bytes += ENTRY_OVERHEAD_BYTES;
        self.append_cache.insert((state.0, value.0), id);
        Some(State(id))
    }
}

impl Model for Store<'_> {
    fn initial(&self) -> State {
        State(Value::NIL.0)
    }

    fn apply(&mut self, state: State, item: &SearchItem) -> Option<State> {
        match (item.call, item.response) {
            (Call::Read, Some(Response::Found(value))) => (value.0 == state.0).then_some(state),
            (Call::Write(value), _) => Some(State(value.0)),
            (Call::Cas { from, to }, Some(Response::Swapped(true))) => (from.0 == state.0).then_some(State(to.0)),
            (Call::Cas { from, .. }, Some(Response::Swapped(false))) => (from.0 != state.0).then_some(state),
            (Call::Cas { from, to }, None) => Some(if from.0 == state.0 { State(to.0) } else { state }),
            (Call::Append(value), _) => self.texts.as_mut()?.append(state, value),
            (Call::Read, None) => Some(state),
            _ => None,
        }
    }

    fn is_blind_write(&self, item: &SearchItem) -> bool {
        matches!(item.call, Call::Write(_))
    }

    fn is_unconditional(&self, item: &SearchItem) -> bool {
        matches!(item.call, Call::Write(_) | Call::Append(_))
    }

    fn required_value(&self, item: &SearchItem) -> Option<Value> {
        match (item.call, item.response) {
            (Call::Read, Some(Response::Found(value))) => Some(value),
            (Call::Cas { from, .. }, Some(Response::Swapped(true)) | None) => Some(from),
            _ => None,
        }
    }

    fn written_value(&self, item: &SearchItem) -> Option<Value> {
        match item.call {
            Call::Write(value) => Some(value),
            Call::Cas { to, .. } => item.may_mutate().then_some(to),
            _ => None,
        }
    }

    fn can_reach(&self, state: State, target: Value) -> bool {
        if state.0 == target.0 {
            return true;
        }
        let Some(texts) = &self.texts else { return false };
        match (texts.text_by_id.get(&target.0), texts.text_by_id.get(&state.0)) {
            (Some(target), Some(current)) => target.starts_with(&**current),
            _ => false,
        }
    }

    fn has_appends(&self) -> bool {
        self.texts.is_some()
    }

    fn memory_bytes(&self) -> usize {
        self.texts.as_ref().map_or(0, |texts| texts.bytes)
    }
}
