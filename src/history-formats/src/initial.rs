//! Applies `--initial` to finish a recorded history, and suggests that option where it seems to be missing.

use std::str::FromStr;

use check::history::{
    Call, Completion, Datum, History, InitialValueError, Key, Op, Recorder, Report, Response, Value, Verdict,
};
use check::transactions::{self, Outcome};

use crate::ReadError;
use crate::literal::parse_datum;
use crate::reader::ReadOptions;
use crate::scanner::Scanner;
use crate::words::{NO_READ_NOTE, merged_number_note};

/// One `--initial` argument: the initial value of a key, or of every key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InitialValue {
    key: Option<Datum>,
    value: Datum,
}

impl FromStr for InitialValue {
    type Err = String;

    /// Parses `VALUE` or `KEY=VALUE`. Each side is a literal as in a history, or unquoted text.
    fn from_str(text: &str) -> Result<Self, String> {
        let mut is_quoted = false;
        let equals = text.find(|character| {
            is_quoted ^= character == '"';
            character == '=' && !is_quoted
        });
        let (key, value) = match equals {
            Some(index) => (Some(parse_argument(&text[..index])?), &text[index + 1..]),
            None => (None, text),
        };
        Ok(Self { key, value: parse_argument(value)? })
    }
}

/// Parses a single literal, and treats anything else as text.
fn parse_argument(text: &str) -> Result<Datum, String> {
    let mut scanner = Scanner::new(text.as_bytes());
    let is_form = scanner.next_form().is_ok() && scanner.skip_whitespace().is_ok() && scanner.peek().is_none();
    if is_form { parse_datum(text.as_bytes()) } else { Ok(Datum::Text(text.to_owned())) }
}

/// Applies the initial values, and returns the history with notes on how it was interpreted.
///
/// # Errors
/// Fails if an initial value doesn't suit the events, or if no operation succeeded.
pub fn finish_history(
    mut recorder: Recorder,
    initial_values: &[InitialValue],
    options: ReadOptions,
) -> Result<(History, Vec<String>), ReadError> {
    for InitialValue { key, value } in defaults_first(initial_values) {
        let mut result = recorder.set_initial_value(key.as_ref(), value);
        if let Err(InitialValueError::UnknownKey(_)) = result
            && let Some(other) = key.as_ref().and_then(alternate_spelling)
        {
            result = recorder.set_initial_value(Some(&other), value);
        }
        result.map_err(|error| ReadError(format!("`--initial`: {error}")))?;
    }
    let merged_number = if options.is_exact { None } else { recorder.merge_numeric_strings() };
    let history = recorder.finish();
    let mut succeeded = history.ops().iter().filter(|op| op.response().is_some()).peekable();
    if succeeded.peek().is_none() {
        return Err(nothing_tested_error("operation"));
    }
    let has_only_writes = succeeded.all(|op| matches!(op.call, Call::Write(_) | Call::Append(_) | Call::Enqueue(_)));
    let mut notes = Vec::new();
    notes.extend(merged_number.map(merged_number_note));
    if has_only_writes {
        notes.push(NO_READ_NOTE.to_owned());
    }
    Ok((history, notes))
}

/// Applies the initial values to the registers of a transaction history.
///
/// # Errors
/// Fails if an initial value doesn't suit the events, or if no transaction committed.
pub fn finish_transactions(
    mut recorder: transactions::Recorder,
    initial_values: &[InitialValue],
) -> Result<transactions::History, ReadError> {
    for InitialValue { key, value } in defaults_first(initial_values) {
        let mut result = recorder.set_initial_value(key.as_ref(), value);
        if let Err(transactions::InitialValueError::UnknownKey(_)) = result
            && let Some(other) = key.as_ref().and_then(alternate_spelling)
        {
            result = recorder.set_initial_value(Some(&other), value);
        }
        result.map_err(|error| ReadError(format!("`--initial`: {error}")))?;
    }
    let history = recorder.finish();
    let has_commit = history.transactions().iter().any(|transaction| transaction.outcome == Outcome::Committed);
    if has_commit { Ok(history) } else { Err(nothing_tested_error("transaction")) }
}

/// Orders the arguments so that a value for one key overrides a value for every key.
fn defaults_first(initial_values: &[InitialValue]) -> impl Iterator<Item = &InitialValue> {
    let defaults = initial_values.iter().filter(|initial| initial.key.is_none());
    defaults.chain(initial_values.iter().filter(|initial| initial.key.is_some()))
}

fn nothing_tested_error(noun: &str) -> ReadError {
    ReadError(format!("No {noun} succeeded, so nothing was tested. Check that the clients could reach the system."))
}

/// Converts between `12` and `"12"`, because a command line doesn't show which of them the history uses.
fn alternate_spelling(key: &Datum) -> Option<Datum> {
    match key {
        Datum::Int(number) => Some(Datum::Text(number.to_string())),
        Datum::Text(text) => text.parse().ok().map(Datum::Int),
        _ => None,
    }
}

/// An `--initial` argument that is worth trying.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SuggestedInitialValue {
    /// `VALUE` or `KEY=VALUE`, without quotes for a shell.
    pub argument: String,
    /// The sentences that suggest it.
    pub note: String,
}

/// Suggests `--initial` if the history fails and a key's first reads agree on a value that had not been written yet.
pub fn suggest_initial_value(history: &History, report: &Report) -> Option<SuggestedInitialValue> {
    let failing_key = report.verdicts.iter().find_map(|(_, verdict)| match verdict {
        Verdict::Fails(witness) => Some(witness.key),
        _ => None,
    })?;
    let keys = history.ops_by_key();
    let inferred: Vec<(Key, Value)> = keys
        .iter()
        .zip(0..)
        .filter_map(|(ops, key)| Some((Key(key), infer_initial_value(history, Key(key), ops)?)))
        .collect();
    let is_missing = |&&(key, value): &&(Key, Value)| {
        failing_key.is_none_or(|failing| failing == key) && value != history.initial_value(key)
    };
    let &(key, value) = inferred.iter().find(is_missing)?;
    let is_same_for_all_keys = inferred.iter().all(|&(_, other)| other == value);
    let (key, value) = (history.key(key), history.value(value));
    let format_with = |format: fn(&Datum) -> String| {
        if is_same_for_all_keys { format(value) } else { format!("{}={}", format(key), format(value)) }
    };
    let note = format!(
        "The first reads returned {value}, which had not been written yet. \
         If that was the initial value, pass `--initial {}`.",
        format_with(to_shell_argument)
    );
    Some(SuggestedInitialValue { argument: format_with(to_argument), note })
}

/// Returns the value on which a key's first reads agree.
///
/// The first reads are those that completed before any write began. If there are none, they are those that returned a
/// value that is never written, and began before any write completed.
fn infer_initial_value(history: &History, key: Key, ops: &[u32]) -> Option<Value> {
    let (failed, ops): (Vec<&Op>, Vec<&Op>) =
        ops.iter().map(|&op| &history.ops()[op as usize]).partition(|op| op.completion == Completion::Failed);
    let mut written = vec![history.initial_value(key)];
    let mut first_write_invoked = u32::MAX;
    let mut first_write_deadline = u32::MAX;
    let mut has_appends = false;
    for op in &ops {
        match op.call {
            Call::Read => continue,
            Call::Write(value) | Call::Cas { to: value, .. } => written.push(value),
            Call::Append(_) => has_appends = true,
            Call::Acquire | Call::Release | Call::Enqueue(_) | Call::Dequeue => return None,
        }
        first_write_invoked = first_write_invoked.min(op.invoked.position);
        if op.response() != Some(Response::Swapped(false)) {
            first_write_deadline = first_write_deadline.min(op.deadline());
        }
    }
    written.sort_unstable();
    let as_read = |op: &&Op| match op.response() {
        Some(Response::Found(value)) if op.invoked.position < first_write_deadline => {
            Some((op.deadline() < first_write_invoked, value))
        }
        _ => None,
    };
    let reads: Vec<(bool, Value)> = ops.iter().filter_map(as_read).collect();
    // Appends can produce any string except the empty one.
    let is_unwritten = |value: Value| match history.value(value) {
        Datum::Text(text) if has_appends => text.is_empty(),
        _ => !has_appends && written.binary_search(&value).is_err(),
    };
    let has_early = reads.iter().any(|(is_early, _)| *is_early);
    let is_first_read = |&&(is_early, value): &&(bool, Value)| if has_early { is_early } else { is_unwritten(value) };
    let mut values = reads.iter().filter(is_first_read).map(|(_, value)| *value);
    let value = values.next()?;
    // If a failed write had this value, it is likelier that the write took effect after all.
    let has_failed_writer =
        failed.iter().any(|op| matches!(op.call, Call::Write(to) | Call::Cas { to, .. } if to == value));
    (!has_failed_writer && values.all(|other| other == value)).then_some(value)
}

fn to_argument(datum: &Datum) -> String {
    to_plain_word(datum).unwrap_or_else(|| datum.to_string())
}

fn to_shell_argument(datum: &Datum) -> String {
    to_plain_word(datum).unwrap_or_else(|| format!("'{datum}'"))
}

/// Formats a value without any quotes, if it needs none.
fn to_plain_word(datum: &Datum) -> Option<String> {
    let unquoted = match datum {
        Datum::Nil => "null".to_owned(),
        Datum::Text(text) => text.clone(),
        other => other.to_string(),
    };
    let is_plain =
        !unquoted.is_empty() && unquoted.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.:/".contains(&byte));
    (is_plain && parse_argument(&unquoted).as_ref() == Ok(datum)).then_some(unquoted)
}
