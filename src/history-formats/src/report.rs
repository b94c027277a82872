//! Formats the report on a history of single operations, as text or as JSON.

use crate::words::count_with_noun;
use check::history::{Answer, Call, Cause, Diagnosis, End, History, Level, Op, Report, Verdict, Witness, diagnose};
use serde::Serialize;

/// The maximum number of a counterexample's operations that are listed.
const LISTED_MAX: usize = 12;

pub fn words(file_name: &str, history: &History, report: &Report) -> String {
    let mut lines = vec![format!("{file_name}: {}, checked as {}.", size(history), report.kind)];
    for (level, verdict) in &report.verdicts {
        lines.push(sentence(*level, verdict));
        let Verdict::Fails(witness) = verdict else { continue };
        let diagnosis = diagnose_level(history, report, *level, witness);
        let selection = listing(history, witness, &diagnosis);
        if !diagnosis.told.is_empty() {
            lines.push(diagnosis.told);
        }
        if selection.unknown > 0 {
            let omitted = count_with_noun(selection.unknown, "operation", "operations");
            lines.push(format!("  not shown: {omitted} of unknown outcome, which can't explain it"));
        }
        if selection.before > 0 {
            let omitted = count_with_noun(selection.before, "earlier operation", "earlier operations");
            lines.push(format!("  not shown: {omitted}"));
        }
        for index in selection.shown {
            let op = &history.ops()[index as usize];
            lines.push(format!("  line {:>6}  {}", op.line, deed(history, op)));
        }
    }
    if report.verdicts.len() > 1 {
        lines.push(strongest(report));
    }
    lines.join("\n") + "\n"
}

/// Only violations of linearizability have a diagnosis.
fn diagnose_level(history: &History, report: &Report, level: Level, witness: &Witness) -> Diagnosis {
    if level == Level::Linearizable { diagnose(history, report.kind, witness) } else { Diagnosis::default() }
}

/// The operations that a report lists for one violation.
pub struct Listing {
    /// Indices into the history, from the counterexample and the diagnosis.
    pub shown: Vec<u32>,
    pub unknown: usize,
    /// Omitted operations that precede those shown.
    pub before: usize,
}

/// Shortens a long counterexample by omitting its pending operations, and then its oldest ones.
pub fn listing(history: &History, witness: &Witness, diagnosis: &Diagnosis) -> Listing {
    let mut shown = witness.core.clone();
    if shown.len() > LISTED_MAX {
        shown.retain(|&op| history.ops()[op as usize].answer().is_some());
    }
    let pending_count = witness.core.len() - shown.len();
    let earlier_count = shown.len().saturating_sub(LISTED_MAX);
    shown.drain(..earlier_count);
    shown.extend(&diagnosis.ops);
    shown.sort_unstable();
    shown.dedup();
    Listing { shown, unknown: pending_count, before: earlier_count }
}

/// For example, `3 operations by 2 processes on 1 key`.
pub fn size(history: &History) -> String {
    format!(
        "{} by {} on {}",
        count_with_noun(history.ops().len(), "operation", "operations"),
        count_with_noun(history.processes().len(), "process", "processes"),
        count_with_noun(history.keys() as usize, "key", "keys"),
    )
}

pub fn sentence(level: Level, verdict: &Verdict) -> String {
    let phrase = level.phrase();
    match verdict {
        Verdict::Holds => format!("It is {phrase}."),
        Verdict::Fails(witness) => format!("It is not {phrase}: {}", witness.sentence),
        Verdict::Unknown(limit) => {
            format!("Whether it is {phrase} is unknown: the search reached {limit}. Raise that limit.")
        }
        Verdict::NotJudged { line } => {
            format!(
                "Whether it is {phrase} was not checked: that check supports only reads and writes, \
                 and line {line} is neither."
            )
        }
    }
}

/// Names the strongest models that the history satisfies.
pub fn strongest(report: &Report) -> String {
    let names: Vec<&str> = report.strongest().into_iter().map(Level::phrase).collect();
    if names.is_empty() {
        "It is not known to satisfy any of these models.".to_owned()
    } else {
        format!("At its strongest, it is {}.", names.join(", "))
    }
}

/// For example, `C2 read 3`.
pub fn deed(history: &History, op: &Op) -> String {
    format!("{} {}", history.processes()[op.process as usize], asked(history, op))
}

/// For example, `read 3` or `write 4, failed`.
pub fn asked(history: &History, op: &Op) -> String {
    let value = |value| history.value(value).to_string();
    let call = match (op.call, op.answer()) {
        (Call::Read, Some(Answer::Found(found))) => format!("read {}", value(found)),
        (Call::Read, _) => "read".to_owned(),
        (Call::Write(written), _) => format!("write {}", value(written)),
        (Call::Cas { from, to }, Some(Answer::Swapped(false))) => {
            format!("cas {} → {}, refused", value(from), value(to))
        }
        (Call::Cas { from, to }, _) => format!("cas {} → {}", value(from), value(to)),
        (Call::Append(suffix), _) => format!("append {}", value(suffix)),
        (Call::Acquire, _) => "acquire".to_owned(),
        (Call::Release, _) => "release".to_owned(),
        (Call::Enqueue(enqueued), _) => format!("enqueue {}", value(enqueued)),
        (Call::Dequeue, Some(Answer::Found(dequeued))) => format!("dequeue {}", value(dequeued)),
        (Call::Dequeue, _) => "dequeue".to_owned(),
    };
    match op.end {
        End::Ok(_) => call,
        End::Failed => format!("{call}, failed"),
        End::Unknown => format!("{call}, unknown"),
    }
}

#[derive(Serialize)]
struct JsonReport<'n> {
    model: &'static str,
    operations: usize,
    processes: usize,
    keys: u32,
    strongest: Vec<&'static str>,
    verdicts: Vec<JsonVerdict>,
    /// Assumptions and suggestions.
    #[serde(skip_serializing_if = "<[String]>::is_empty")]
    notes: &'n [String],
}

#[derive(Serialize)]
struct JsonVerdict {
    consistency: &'static str,
    verdict: &'static str,
    sentence: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    witness: Option<JsonWitness>,
}

#[derive(Serialize)]
struct JsonWitness {
    /// `None` if the violation involves several keys.
    key: Option<String>,
    /// The minimal counterexample.
    window: Vec<JsonOperation>,
    /// The lines of the longest partial linearization, in its order.
    longest: Vec<u32>,
    /// The line of the operation that could not be linearized next.
    stuck: Option<u32>,
    cause: Option<&'static str>,
    /// Values that the failing operation could have returned instead.
    possible: Vec<String>,
    /// `cause` and `possible` as sentences.
    advice: String,
}

#[derive(Serialize)]
struct JsonOperation {
    line: u32,
    process: String,
    #[serde(rename = "what")]
    description: String,
}

/// # Errors
/// Fails if serialization does.
pub fn json(history: &History, report: &Report, notes: &[String]) -> Result<String, serde_json::Error> {
    let to_json_verdict = |(level, verdict): &(Level, Verdict)| JsonVerdict {
        consistency: level.word(),
        verdict: match verdict {
            Verdict::Holds => "holds",
            Verdict::Fails(_) => "fails",
            Verdict::Unknown(_) => "unknown",
            Verdict::NotJudged { .. } => "not judged",
        },
        sentence: sentence(*level, verdict),
        witness: match verdict {
            Verdict::Fails(witness) => {
                Some(to_json_witness(history, witness, diagnose_level(history, report, *level, witness)))
            }
            _ => None,
        },
    };
    serde_json::to_string_pretty(&JsonReport {
        model: report.kind.word(),
        operations: history.ops().len(),
        processes: history.processes().len(),
        keys: history.keys(),
        strongest: report.strongest().into_iter().map(Level::word).collect(),
        verdicts: report.verdicts.iter().map(to_json_verdict).collect(),
        notes,
    })
}

fn to_json_witness(history: &History, witness: &Witness, diagnosis: Diagnosis) -> JsonWitness {
    let op = |op: u32| &history.ops()[op as usize];
    let to_json_operation = |&index: &u32| JsonOperation {
        line: op(index).line,
        process: history.processes()[op(index).process as usize].clone(),
        description: asked(history, op(index)),
    };
    JsonWitness {
        key: witness.key.map(|key| history.key(key).to_string()),
        window: witness.core.iter().map(to_json_operation).collect(),
        longest: witness.longest_prefix.iter().map(|&index| op(index).line).collect(),
        stuck: witness.stuck.map(|index| op(index).line),
        cause: diagnosis.cause.map(Cause::name),
        possible: diagnosis.possible.iter().map(ToString::to_string).collect(),
        advice: diagnosis.told,
    }
}
