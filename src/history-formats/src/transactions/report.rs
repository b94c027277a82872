//! What was found out about a history of transactions, in words and in JSON.

use check::history::Bound;
use check::transactions::{
    Anomaly, AnomalyKind, Conflict, Dependency, Evidence, History, KeyKind, Level, Outcome, Report, Verdict, Words,
    name,
};
use serde::Serialize;

use super::levels::NamedLevel;
use crate::report::{NO_READ, joined_note};

/// The most transactions, and the most steps of a cycle, that are listed for a person.
const LISTED_MAX: usize = 12;

/// For a person. `other` is a level that was asked for and is not judged itself.
pub fn words(file: &str, history: &History, report: &Report, other: Option<NamedLevel>, notes: &[String]) -> String {
    let mut lines = vec![format!("{file}: {}, judged as {}.", size(history), model(history))];
    lines.extend(report.levels().map(|level| sentence(report, level)));
    lines.extend(other.map(|level| level.sentence(report)));
    for anomaly in &report.anomalies {
        lines.extend([String::new(), heading(anomaly) + ":"]);
        lines.extend(evidence(history, anomaly).into_iter().flatten().map(|line| format!("  {line}")));
    }
    if !report.anomalies.is_empty() && !notes.is_empty() {
        lines.push(String::new());
    }
    lines.iter().chain(notes).flat_map(|line| [line, "\n"]).collect()
}

/// The lines that show an anomaly: its transactions, and why they can't be ordered.
pub fn evidence(history: &History, anomaly: &Anomaly) -> [Vec<String>; 2] {
    let transactions = anomaly.evidence.transactions().into_iter().map(|index| listed(history, index).row());
    [shortened(transactions, LISTED_MAX), explanation(history, anomaly, LISTED_MAX)]
}

/// What a reader could otherwise misread, and what to try. `has_initial` is whether they said what was there at first.
pub fn notes(history: &History, report: &Report, has_initial: bool) -> Vec<String> {
    let has = |kind| report.anomalies.iter().any(|anomaly| anomaly.kind == kind);
    let is_serializable = report.verdict(Level::Serializable) == Verdict::Holds;
    let has_real_time = report.levels().any(|level| level == Level::StrictSerializable);
    let notes = [
        (!history.has_reads(), NO_READ),
        (
            is_serializable && !has_real_time,
            "Real time and the order within a process were not checked: these levels allow stale reads. \
             `--consistency strict-serializable` checks both.",
        ),
        (
            is_serializable && has_real_time && history.transactions().iter().any(|one| !one.has_start),
            "Some transactions have no `invoke`, so real time says little about them: only that each began after \
             the previous one of its process.",
        ),
        (
            has(AnomalyKind::Internal),
            "Elle allows an internal inconsistency at read committed. Here it rules that level out, because SQL \
             databases show a transaction its own writes at every level.",
        ),
        (
            has(AnomalyKind::UnwrittenValue) && history.has(KeyKind::Register) && !has_initial,
            "If registers did not start empty, say what they held with `--initial`.",
        ),
    ];
    let notes = notes.into_iter().filter(|(applies, _)| *applies).map(|(_, note)| note.to_owned());
    notes.chain(history.joined().map(joined_note)).collect()
}

/// How long a history is.
pub fn size(history: &History) -> String {
    let many = |count: usize, one: &str, more: &str| format!("{count} {}", if count == 1 { one } else { more });
    let outcomes = match (count(history, Outcome::Failed), count(history, Outcome::Unknown)) {
        (0, 0) => String::new(),
        (failed, unknown) => format!(" ({failed} failed, {unknown} of unknown outcome)"),
    };
    let processes = match history.has_unnamed_process() {
        true => String::new(),
        false => format!(" of {}", many(history.processes().len(), "process", "processes")),
    };
    format!(
        "{}{outcomes}{processes} on {}",
        many(history.transactions().len(), "transaction", "transactions"),
        many(history.keys(), "key", "keys"),
    )
}

fn count(history: &History, outcome: Outcome) -> usize {
    history.transactions().iter().filter(|transaction| transaction.outcome == outcome).count()
}

/// By the names of Jepsen's workloads.
pub fn model(history: &History) -> &'static str {
    match (history.has(KeyKind::List), history.has(KeyKind::Register)) {
        (true, true) => "list-append and rw-register",
        (true, false) => "list-append",
        (false, _) => "rw-register",
    }
}

fn sentence(report: &Report, level: Level) -> String {
    let verdict = match report.verdict(level) {
        Verdict::Holds => "holds".to_owned(),
        Verdict::Fails => {
            let names: Vec<String> = report.against(level).map(|anomaly| anomaly.kind.to_string()).collect();
            format!("fails: {}", names.join(", "))
        }
        Verdict::Unknown(bound) => format!(
            "is unknown: no anomaly rules it out so far, but the reads leave the order of some writes open, and the \
             search for one met {bound}. Raise `{}`",
            if matches!(bound, Bound::Steps(_)) { "--steps" } else { "--memory" }
        ),
    };
    format!("{} {verdict}.", capitalized(level.noun()))
}

/// An anomaly's name, and how many were found.
pub fn heading(anomaly: &Anomaly) -> String {
    let example = if anomaly.count > 1 { format!(", one of {} found", anomaly.count) } else { String::new() };
    format!("{}{example}", capitalized(&anomaly.kind.to_string()))
}

pub(super) fn capitalized(text: &str) -> String {
    text[..1].to_uppercase() + &text[1..]
}

fn explanation(history: &History, anomaly: &Anomaly, steps_max: usize) -> Vec<String> {
    let words = Words(history);
    let steps = |cycle: &[Dependency]| shortened(cycle.iter().map(|step| words.dependency(step)), steps_max);
    match &anomaly.evidence {
        Evidence::Read(read, flaw) => vec![words.flaw(*read, *flaw)],
        Evidence::Cycle(cycle) => steps(cycle),
        Evidence::Cases(cases) => {
            let indented = |cycle| steps(cycle).into_iter().map(|step| format!("  {step}"));
            cases.iter().flat_map(|case| [words.case(case)].into_iter().chain(indented(&case.cycle))).collect()
        }
    }
}

fn shortened(lines: impl ExactSizeIterator<Item = String>, most: usize) -> Vec<String> {
    let rest = (lines.len() > most).then(|| format!("… and {} more, which `--json` lists", lines.len() - most));
    lines.take(most).chain(rest).collect()
}

#[derive(Serialize)]
struct Told<'n> {
    model: &'static str,
    transactions: usize,
    failed: usize,
    unknown: usize,
    processes: usize,
    keys: usize,
    strongest: Vec<&'static str>,
    verdicts: Vec<Judged>,
    anomalies: Vec<Shown>,
    #[serde(skip_serializing_if = "<[String]>::is_empty")]
    notes: &'n [String],
}

#[derive(Serialize)]
struct Judged {
    consistency: &'static str,
    verdict: &'static str,
    sentence: String,
}

#[derive(Serialize)]
struct Shown {
    name: &'static str,
    code: Option<&'static str>,
    rules_out: Vec<&'static str>,
    /// How many were found; there may be more.
    count: usize,
    transactions: Vec<Listed>,
    /// None for a wrong read, and two for the two orders of a pair of writes.
    cycles: Vec<Vec<Step>>,
    explanation: Vec<String>,
}

#[derive(Serialize)]
struct Listed {
    name: String,
    line: u32,
    end_line: u32,
    process: String,
    outcome: &'static str,
    what: String,
}

impl Listed {
    fn row(&self) -> String {
        let Self { name, line, end_line, process, outcome, what } = self;
        let lines = if line == end_line { format!("line {line}") } else { format!("lines {line} and {end_line}") };
        format!("{name} ({process}, {lines}, {outcome}): {what}")
    }
}

#[derive(Serialize)]
struct Step {
    from: String,
    to: String,
    dependency: &'static str,
    /// Real time has none.
    key: Option<String>,
}

/// For a program. The strongest level comes first, as it does for single operations, and `other` last.
///
/// # Errors
/// If JSON can't be written.
pub fn json(
    history: &History,
    report: &Report,
    other: Option<NamedLevel>,
    notes: &[String],
) -> Result<String, serde_json::Error> {
    let levels = || report.levels().rev();
    let judged = |level: NamedLevel| Judged {
        consistency: level.word,
        verdict: match level.verdict(report) {
            Some(Verdict::Holds) => "holds",
            Some(Verdict::Fails) => "fails",
            Some(Verdict::Unknown(_)) => "unknown",
            None => "not judged",
        },
        sentence: if level.is_judged() { sentence(report, level.implied_by) } else { level.sentence(report) },
    };
    serde_json::to_string_pretty(&Told {
        model: model(history),
        transactions: history.transactions().len(),
        failed: count(history, Outcome::Failed),
        unknown: count(history, Outcome::Unknown),
        processes: history.processes().len(),
        keys: history.keys(),
        strongest: levels().filter(|&level| report.verdict(level) == Verdict::Holds).take(1).map(Level::word).collect(),
        verdicts: levels().map(NamedLevel::from).chain(other).map(judged).collect(),
        anomalies: report.anomalies.iter().map(|anomaly| shown(history, report, anomaly)).collect(),
        notes,
    })
}

fn shown(history: &History, report: &Report, anomaly: &Anomaly) -> Shown {
    let step = |step: &Dependency| Step {
        from: name(step.from.transaction),
        to: name(step.to.transaction),
        dependency: step.conflict.word(),
        key: (step.conflict != Conflict::RealTime).then(|| history.key_of(step.from).to_string()),
    };
    let cycles = match &anomaly.evidence {
        Evidence::Read(..) => Vec::new(),
        Evidence::Cycle(cycle) => vec![cycle],
        Evidence::Cases(cases) => cases.iter().map(|case| &case.cycle).collect(),
    };
    let (name, code) = anomaly.kind.names();
    let ruled_out = report.levels().rev().filter(|&level| level >= anomaly.kind.rules_out());
    Shown {
        name,
        code,
        rules_out: ruled_out.map(Level::word).collect(),
        count: anomaly.count,
        transactions: anomaly.evidence.transactions().into_iter().map(|index| listed(history, index)).collect(),
        cycles: cycles.into_iter().map(|cycle| cycle.iter().map(step).collect()).collect(),
        explanation: explanation(history, anomaly, usize::MAX),
    }
}

fn listed(history: &History, index: usize) -> Listed {
    let transaction = &history.transactions()[index];
    Listed {
        name: name(index),
        line: transaction.line,
        end_line: transaction.end_line,
        process: history.processes()[transaction.process].clone(),
        outcome: match transaction.outcome {
            Outcome::Committed => "committed",
            Outcome::Failed => "failed",
            Outcome::Unknown => "unknown",
        },
        what: Words(history).operations(index),
    }
}
