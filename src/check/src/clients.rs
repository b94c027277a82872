//! What a run's clients asked and were told, as a history for [`crate::history`].
//!
//! It is the way from the one to the other and judges nothing itself. It knows no server: only what clients saw.

use std::collections::{BTreeMap, BTreeSet};

use model::op::OpRecord;
use model::{Op, Outcome};
use sim::{EventId, ProcessId, Time};

use crate::history::{Datum, Event, Function, History, Kind, Level, Limits, Options, Recorder, Report, judge};

/// The most operations that are judged. A page does that between two frames.
pub const OPS_MAX: usize = 400;
/// What each search may take: a few milliseconds.
pub const LIMITS: Limits = Limits { steps: 20_000, bytes: 16 << 20 };

/// The history of a run's clients up to a moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClientHistory {
    /// The history. Its times are in µs.
    pub history: History,
    /// By operation of the history: which of the records it is of.
    pub records: Vec<usize>,
    /// Whether somebody took from a number, which no model speaks of.
    takes: bool,
}

/// One of the two events of an operation.
struct Happened {
    at: Time,
    event: EventId,
    record: usize,
    process: String,
    kind: Kind,
}

impl ClientHistory {
    /// What the records tell up to a moment. `name` says what a client is called.
    ///
    /// A client that does not learn what became of an operation goes on as another process of the same name: what it
    /// asked may still take effect while it does other things.
    ///
    /// Events are in the order in which they happened, which a run knows also of those at one moment: who asks after an
    /// answer has come asks later, though the clock shows the same time.
    pub fn of(records: &[OpRecord], until: Time, name: &dyn Fn(ProcessId) -> String) -> Self {
        let appended: BTreeSet<&str> = records
            .iter()
            .filter_map(|record| match &record.op {
                Op::Append { key, .. } => Some(key.as_str()),
                _ => None,
            })
            .collect();
        let mut recorder = Recorder::new();
        let mut placed = Vec::new();
        for happened in happened(records, until) {
            let record = &records[happened.record];
            let Some(asked) = asked(&record.op, &appended) else { continue };
            let value = match (happened.kind, &record.completion) {
                (Kind::Ok, Some((_, Outcome::Value(found)))) => datum(found.as_deref(), asked.text),
                // Nobody wrote several values at once: such a history is none of registers, whatever the order.
                (Kind::Ok, Some((_, Outcome::Siblings(values)))) => {
                    Datum::List(values.iter().map(|value| datum(value.as_deref(), asked.text)).collect())
                }
                (Kind::Ok, Some((_, Outcome::ConditionFailed(_)))) => Datum::Bool(false),
                (Kind::Ok, Some((_, Outcome::Written))) if asked.function == Function::Cas => Datum::Bool(true),
                _ => asked.value,
            };
            let event = Event {
                process: happened.process,
                kind: happened.kind,
                function: asked.function,
                key: Datum::Text(asked.key),
                value,
                time: Some(happened.at.0),
            };
            let line = u32::try_from(happened.record + 1).unwrap_or(u32::MAX);
            // A client does one thing after another, and is answered what it asked: there is nothing to refuse.
            if recorder.take(line, event).is_ok() && happened.kind == Kind::Invoke {
                placed.push(happened.record);
            }
        }
        let history = recorder.finish().renamed(&|process| {
            let id = process.split(SESSION).next().and_then(|id| id.parse().ok()).map_or(ProcessId(0), ProcessId);
            name(id)
        });
        let takes = records.iter().any(|record| record.invoked_at <= until && matches!(record.op, Op::Take { .. }));
        Self { history, records: placed, takes }
    }

    /// Judges it by these models, within [`LIMITS`].
    ///
    /// # Errors
    /// Why it is not judged, such as `there are more than 400 operations`.
    pub fn judge(&self, levels: &[Level]) -> Result<Report, String> {
        if !self.takes && self.history.ops().len() > OPS_MAX {
            return Err(["there are more than ", &OPS_MAX.to_string(), " operations"].concat());
        }
        self.judge_within(levels, LIMITS)
    }

    /// Judges it however long it is, within other limits.
    ///
    /// # Errors
    /// Why it is not judged.
    pub fn judge_within(&self, levels: &[Level], limits: Limits) -> Result<Report, String> {
        if self.takes {
            return Err("the models do not speak of taking from a number".to_owned());
        }
        let options = Options { limits, ..Options::default() };
        judge(&self.history, levels, options).map_err(|_| "it is not the history of a store".to_owned())
    }
}

/// What parts a client's number from that of its session.
const SESSION: char = ' ';

/// The events of operations up to a moment, in their order.
fn happened(records: &[OpRecord], until: Time) -> Vec<Happened> {
    // By client: how often it has gone on as another process, and whether it has to.
    let mut clients: BTreeMap<ProcessId, (u32, bool)> = BTreeMap::new();
    let mut all = Vec::new();
    for (place, record) in records.iter().enumerate().filter(|(_, record)| record.invoked_at <= until) {
        if matches!(record.op, Op::Admin(_)) {
            continue;
        }
        let (session, open) = clients.entry(record.id.client).or_default();
        *session += u32::from(*open);
        let process = [&record.id.client.0.to_string(), " ", &session.to_string()].concat();
        let mut add = |at, event, kind| all.push(Happened { at, event, record: place, process: process.clone(), kind });
        add(record.invoked_at, record.invoke_event, Kind::Invoke);
        match (&record.completion, record.completion_event) {
            (Some((at, outcome)), Some(ended)) if *at <= until => {
                let kind = match outcome {
                    Outcome::Unknown => Kind::Info,
                    Outcome::Refused => Kind::Fail,
                    Outcome::Written | Outcome::Value(_) | Outcome::Siblings(_) | Outcome::ConditionFailed(_) => {
                        Kind::Ok
                    }
                };
                add(*at, ended, kind);
                *open = kind == Kind::Info;
            }
            _ => *open = true,
        }
    }
    all.sort_unstable_by_key(|happened| happened.event);
    all
}

/// An operation in the words of a history.
struct Asked {
    function: Function,
    key: String,
    value: Datum,
    /// Whether the key's values are text, since something is appended to them.
    text: bool,
}

fn asked(op: &Op, appended: &BTreeSet<&str>) -> Option<Asked> {
    let text = op.key().is_some_and(|key| appended.contains(key));
    let of = |value: &str| datum(Some(value), text);
    let (function, key, value) = match op {
        Op::Put { key, value } => (Function::Write, key, of(value)),
        Op::Get { key } | Op::Read { key, .. } => (Function::Read, key, Datum::Nil),
        Op::Append { key, value } => (Function::Append, key, of(value)),
        Op::Cas { key, expected, value } => {
            (Function::Cas, key, Datum::List(vec![datum(expected.as_deref(), text), of(value)]))
        }
        Op::Delete { key } => (Function::Write, key, Datum::Nil),
        Op::Take { .. } | Op::Admin(_) => return None,
    };
    Some(Asked { function, key: key.clone(), value, text })
}

/// A value as a history has it: a number where it reads as one, so that sentences do without quotes.
fn datum(value: Option<&str>, text: bool) -> Datum {
    let Some(value) = value else { return Datum::Nil };
    match value.parse::<i64>() {
        Ok(number) if !text && number.to_string() == value => Datum::Int(number),
        _ => Datum::Text(value.to_owned()),
    }
}
