//! Detects histories from `jepsen.independent`, which puts several registers in one history by writing each value as
//! `[key value]`.
//!
//! A single register can also hold pairs, and one event rarely shows which is meant. So the history is recorded both
//! ways until the events rule one out.

use std::mem;
use std::str::FromStr;

use check::history::{Call, Datum, Event, EventType, Function, RecordError, Recorder};

use crate::ReadError;

/// The interpretation of a value `[a b]`, as set by `--pairs`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PairMode {
    /// A key and its value.
    Split,
    /// One value.
    Whole,
}

impl FromStr for PairMode {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        match text {
            "split" => Ok(Self::Split),
            "whole" => Ok(Self::Whole),
            _ => Err(format!("`{text}` is neither split nor whole")),
        }
    }
}

/// Records events under each interpretation of pairs that is still possible.
#[derive(Debug)]
pub(crate) struct PairRecorder {
    /// `None` once pairs are known to be keys with values.
    whole: Option<Recorder>,
    /// `None` once pairs are known to be plain values.
    split: Option<Recorder>,
    /// Whether the user chose the mode, so that the report needs no note.
    is_explicit: bool,
    /// `None` until the first write.
    writes_only_pairs: Option<bool>,
}

impl PairRecorder {
    pub(crate) fn new(mode: Option<PairMode>) -> Self {
        let recorder_unless = |other| (mode != Some(other)).then(Recorder::new);
        Self {
            whole: recorder_unless(PairMode::Split),
            split: recorder_unless(PairMode::Whole),
            is_explicit: mode.is_some(),
            writes_only_pairs: None,
        }
    }

    pub(crate) fn record(&mut self, line: u32, event: Event) -> Result<(), ReadError> {
        let to_read_error = |error: RecordError| ReadError(error.to_string());
        if event.kind == EventType::Invoke && is_update(event.function) {
            let is_pair = match &event.value {
                Datum::List(pair) if event.function == Function::Cas => matches!(pair[..], [_, Datum::List(_)]),
                Datum::List(pair) => pair.len() == 2,
                _ => false,
            };
            self.writes_only_pairs = Some(is_pair && self.writes_only_pairs != Some(false));
        }
        match (&mut self.whole, &mut self.split) {
            (Some(whole), Some(split)) => {
                let is_conclusive = is_keyed_read(&event);
                let Some(split_event) = split_pair(event.clone()) else {
                    self.split = None;
                    return whole.record(line, event).map_err(to_read_error);
                };
                match (whole.record(line, event), split.record(line, split_event)) {
                    (Err(error), Err(_)) => return Err(to_read_error(error)),
                    (Ok(()), Err(_)) => self.split = None,
                    (Err(_), Ok(())) => self.whole = None,
                    (Ok(()), Ok(())) if is_conclusive => self.whole = None,
                    (Ok(()), Ok(())) => {}
                }
                Ok(())
            }
            (None, Some(split)) => match split_pair(event) {
                Some(split_event) => split.record(line, split_event).map_err(to_read_error),
                None => Err(ReadError(format!(
                    "line {line}: the value is not a [key value] pair, unlike the earlier ones; \
                     if those are values of one register, pass `--pairs whole`"
                ))),
            },
            (Some(whole), None) => whole.record(line, event).map_err(to_read_error),
            (None, None) => unreachable!("at least one interpretation remains"),
        }
    }

    /// Returns the function of the operation that `process` is waiting for.
    pub(crate) fn open_function(&self, process: &str) -> Option<Function> {
        let recorder = self.whole.as_ref().or(self.split.as_ref())?;
        recorder.open_call(process).map(|call| match call {
            Call::Read => Function::Read,
            Call::Write(_) => Function::Write,
            Call::Cas { .. } => Function::Cas,
            Call::Append(_) => Function::Append,
            Call::Acquire => Function::Acquire,
            Call::Release => Function::Release,
            Call::Enqueue(_) => Function::Enqueue,
            Call::Dequeue => Function::Dequeue,
        })
    }

    /// Returns the chosen recorder, with a note for the report if the mode was inferred.
    pub(crate) fn finish(self) -> (Recorder, Option<&'static str>) {
        let if_inferred = |note| if self.is_explicit { None } else { Some(note) };
        match (self.split, self.whole) {
            (Some(split), None) => (split, if_inferred(SPLIT_NOTE)),
            // Both interpretations work, but every write was a pair, so keys are the likelier one.
            (Some(split), Some(_)) if self.writes_only_pairs == Some(true) => (split, if_inferred(SPLIT_NOTE)),
            (_, Some(whole)) if self.writes_only_pairs == Some(true) => (whole, if_inferred(WHOLE_NOTE)),
            (_, Some(whole)) => (whole, None),
            (None, None) => (Recorder::new(), None),
        }
    }
}

const SPLIT_NOTE: &str = "Each value [a b] was treated as value b of key a; `--pairs whole` treats it as one value.";
const WHOLE_NOTE: &str = "Each value [a b] was treated as one value, because the reads name no key. \
                          If a is a key, invoke each read with [a null].";

fn is_update(function: Function) -> bool {
    matches!(function, Function::Write | Function::Cas | Function::Append | Function::Enqueue)
}

/// Moves the first half of the event's pair into its key. Returns `None` if the event can't be interpreted that way.
fn split_pair(mut event: Event) -> Option<Event> {
    if event.key != Datum::Nil {
        return None;
    }
    let is_completion = event.kind != EventType::Invoke;
    match &mut event.value {
        Datum::List(pair) => {
            let [key, value] = &mut pair[..] else { return None };
            // A keyed compare-and-set is invoked with `[key [expected new]]`.
            let has_valid_arguments =
                is_completion || event.function != Function::Cas || matches!(value, Datum::List(_));
            if matches!(key, Datum::Nil | Datum::List(_)) || !has_valid_arguments {
                return None;
            }
            event.key = mem::replace(key, Datum::Nil);
            event.value = mem::replace(value, Datum::Nil);
            Some(event)
        }
        Datum::Nil | Datum::Bool(_) if is_completion => Some(event),
        _ => None,
    }
}

/// Whether the event invokes a function without arguments with `[key nil]`, which can only name a key.
fn is_keyed_read(event: &Event) -> bool {
    let has_nil_value = matches!(&event.value, Datum::List(pair) if pair.len() == 2 && pair[1] == Datum::Nil);
    event.kind == EventType::Invoke && !is_update(event.function) && has_nil_value
}
