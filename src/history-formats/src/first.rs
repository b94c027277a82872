//! What was there before the first event: `--initial`, and when to think of it.

use std::str::FromStr;

use check::history::{Answer, Call, Datum, End, History, Key, Op, Recorder, Report, StartFault, Value, Verdict};
use check::transactions::{self, InitialFault, Outcome};

use crate::form::{Text, datum};
use crate::report::{NO_READ, joined_note};
use crate::{Problem, Reading};

/// What a key had at first, or all of them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct First {
    key: Option<Datum>,
    had: Datum,
}

impl FromStr for First {
    type Err = String;

    /// `VALUE` or `KEY=VALUE`, each as in a history, or a word without quotes.
    fn from_str(text: &str) -> Result<Self, String> {
        let mut quoted = false;
        let equals = text.find(|c| {
            quoted ^= c == '"';
            c == '=' && !quoted
        });
        let (key, had) = match equals {
            Some(at) => (Some(plain(&text[..at])?), &text[at + 1..]),
            None => (None, text),
        };
        Ok(Self { key, had: plain(had)? })
    }
}

/// A value as somebody types it: what is no single form is text.
fn plain(text: &str) -> Result<Datum, String> {
    let mut left = Text::new(text.as_bytes());
    let is_form = left.form().is_ok() && left.blanks().is_ok() && left.peek().is_none();
    if is_form { datum(text.as_bytes()) } else { Ok(Datum::Text(text.to_owned())) }
}

/// The history of a recorder that has all events, with what was there before them, and notes on how it was read.
///
/// # Errors
/// If that does not go with the events, or no operation succeeded.
pub fn history(mut recorder: Recorder, first: &[First], reading: Reading) -> Result<(History, Vec<String>), Problem> {
    // What is said of one key counts more than what is said of all.
    let (all, each): (Vec<_>, Vec<_>) = first.iter().partition(|first| first.key.is_none());
    for First { key, had } in all.into_iter().chain(each) {
        let mut started = recorder.start(key.as_ref(), had);
        if let (Err(StartFault::NoKey(_)), Some(other)) = (&started, key.as_ref().and_then(in_other_words)) {
            started = recorder.start(Some(&other), had);
        }
        started.map_err(|fault| Problem(format!("`--initial`: {fault}")))?;
    }
    let joined = if reading.is_exact { None } else { recorder.join_numbers() };
    let history = recorder.finish();
    let mut answered = history.ops().iter().filter(|op| op.answer().is_some()).peekable();
    if answered.peek().is_none() {
        return Err(nothing_tested("operation"));
    }
    let is_blind = answered.all(|op| matches!(op.call, Call::Write(_) | Call::Append(_) | Call::Enqueue(_)));
    let notes = joined.map(joined_note).into_iter().chain(is_blind.then(|| NO_READ.to_owned())).collect();
    Ok((history, notes))
}

/// The same for the registers of transactions.
///
/// # Errors
/// If that does not go with the events, or no transaction committed.
pub fn transactions(mut recorder: transactions::Recorder, first: &[First]) -> Result<transactions::History, Problem> {
    let (all, each): (Vec<_>, Vec<_>) = first.iter().partition(|first| first.key.is_none());
    for First { key, had } in all.into_iter().chain(each) {
        let mut started = recorder.start(key.as_ref(), had);
        if let (Err(InitialFault::NoKey(_)), Some(other)) = (&started, key.as_ref().and_then(in_other_words)) {
            started = recorder.start(Some(&other), had);
        }
        started.map_err(|fault| Problem(format!("`--initial`: {fault}")))?;
    }
    let history = recorder.finish();
    let has_commit = history.transactions().iter().any(|transaction| transaction.outcome == Outcome::Committed);
    if has_commit { Ok(history) } else { Err(nothing_tested("transaction")) }
}

fn nothing_tested(what: &str) -> Problem {
    Problem(format!("No {what} succeeded, so nothing was tested. Check that the clients could reach the system."))
}

/// A number that may stand there as text, or the other way round.
fn in_other_words(key: &Datum) -> Option<Datum> {
    match key {
        Datum::Int(number) => Some(Datum::Text(number.to_string())),
        Datum::Text(text) => text.parse().ok().map(Datum::Int),
        _ => None,
    }
}

/// What to try if a history fails only because something was there before it: the first reads of a key agree on a value
/// that nobody had written by then.
pub fn hint(history: &History, report: &Report) -> Option<String> {
    let failed = report.verdicts.iter().find_map(|(_, verdict)| match verdict {
        Verdict::Fails(witness) => Some(witness.key),
        _ => None,
    })?;
    let keys = history.by_key();
    let found: Vec<(Key, Value)> =
        keys.iter().zip(0..).filter_map(|(ops, key)| Some((Key(key), found_first(history, Key(key), ops)?))).collect();
    let is_missing = |&&(key, value): &&(Key, Value)| failed.is_none_or(|of| of == key) && value != history.first(key);
    let &(key, value) = found.iter().find(is_missing)?;
    let had = typed(history.value(value));
    let everywhere = found.iter().all(|&(_, other)| other == value);
    let option = if everywhere { had } else { format!("{}={had}", typed(history.key(key))) };
    Some(format!(
        "The first reads found {}, which nobody had written by then. If that was there from the start, say so: `--initial {option}`.",
        history.value(value)
    ))
}

/// The value on which the first reads of a key agree: those that were over before anything was written. If there are
/// none, those that found what nobody ever wrote, and began before the first write had returned.
fn found_first(history: &History, key: Key, ops: &[u32]) -> Option<Value> {
    let ops = || ops.iter().map(|&op| &history.ops()[op as usize]);
    let (failed, ops): (Vec<&Op>, Vec<&Op>) = ops().partition(|op| op.end == End::Failed);
    let mut written = vec![history.first(key)];
    let (mut since, mut until, mut appends) = (u32::MAX, u32::MAX, false);
    for op in &ops {
        match op.call {
            Call::Read => continue,
            Call::Write(value) | Call::Cas { to: value, .. } => written.push(value),
            Call::Append(_) => appends = true,
            Call::Acquire | Call::Release | Call::Enqueue(_) | Call::Dequeue => return None,
        }
        since = since.min(op.invoked.place);
        if op.answer() != Some(Answer::Swapped(false)) {
            until = until.min(op.due());
        }
    }
    written.sort_unstable();
    let found = |op: &&Op| match op.answer() {
        Some(Answer::Found(value)) if op.invoked.place < until => Some((op.due() < since, value)),
        _ => None,
    };
    let found: Vec<(bool, Value)> = ops.iter().filter_map(found).collect();
    // Appends make what nobody wrote, but never the empty text.
    let unwritten = |value: Value| match history.value(value) {
        Datum::Text(text) if appends => text.is_empty(),
        _ => !appends && written.binary_search(&value).is_err(),
    };
    let has_early = found.iter().any(|(early, _)| *early);
    let first = |&&(early, value): &&(bool, Value)| if has_early { early } else { unwritten(value) };
    let mut values = found.iter().filter(first).map(|(_, value)| *value);
    let value = values.next()?;
    // Rather than that, a write was told as failed that was none.
    let tried = failed.iter().any(|op| matches!(op.call, Call::Write(to) | Call::Cas { to, .. } if to == value));
    (!tried && values.all(|other| other == value)).then_some(value)
}

/// A value as it is typed in a shell.
fn typed(datum: &Datum) -> String {
    let plainly = match datum {
        Datum::Nil => "null".to_owned(),
        Datum::Text(text) => text.clone(),
        other => other.to_string(),
    };
    let is_plain =
        !plainly.is_empty() && plainly.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.:/".contains(&byte));
    if is_plain && plain(&plainly).as_ref() == Ok(datum) { plainly } else { format!("'{datum}'") }
}
