//! Formats the report on a transaction history, as text or as JSON.

use check::history::ExceededLimit;
use check::transactions::{
    Anomaly, AnomalyKind, Conflict, Dependency, Describer, Evidence, History, KeyKind, Level, Outcome, Report, Verdict,
    transaction_name,
};
use model::words::{capitalize, pluralize};
use serde::Serialize;

use super::levels::NamedLevel;
use crate::words::{NO_READ_NOTE, merged_number_note};

/// The maximum number of transactions, and of steps in a cycle, that the text report lists.
const LISTED_MAX: usize = 12;

/// `derived` is the requested level, if it is not one of those checked directly.
pub fn render_text(
    file_name: &str,
    history: &History,
    report: &Report,
    derived: Option<NamedLevel>,
    notes: &[String],
) -> String {
    let mut lines = vec![format!("{file_name}: {}, checked as {}.", describe_size(history), workload_name(history))];
    lines.extend(report.levels().map(|level| describe_verdict(report, level)));
    lines.extend(derived.map(|level| level.explain_verdict(report)));
    for anomaly in &report.anomalies {
        lines.extend([String::new(), anomaly_heading(anomaly) + ":"]);
        lines.extend(describe_evidence(history, anomaly).into_iter().flatten().map(|line| format!("  {line}")));
    }
    if !report.anomalies.is_empty() && !notes.is_empty() {
        lines.push(String::new());
    }
    lines.iter().chain(notes).flat_map(|line| [line, "\n"]).collect()
}

/// Returns two groups of lines: the anomaly's transactions, and the reasons that they can't be ordered.
pub fn describe_evidence(history: &History, anomaly: &Anomaly) -> [Vec<String>; 2] {
    let transactions = anomaly.evidence.transactions().into_iter().map(|index| summarize(history, index).to_line());
    [truncate_lines(transactions, LISTED_MAX), explain(history, anomaly, LISTED_MAX)]
}

/// Returns caveats and suggestions. `has_initial` is whether the user passed `--initial`.
pub fn collect_notes(history: &History, report: &Report, has_initial: bool) -> Vec<String> {
    let has_anomaly = |kind| report.anomalies.iter().any(|anomaly| anomaly.kind == kind);
    let is_serializable = report.verdict(Level::Serializable) == Verdict::Holds;
    let has_real_time = report.levels().any(|level| level == Level::StrictSerializable);
    let notes = [
        (!history.has_reads(), NO_READ_NOTE),
        (
            is_serializable && !has_real_time,
            "Real time and the order within a process were not checked: these levels allow stale reads. \
             `--consistency strict-serializable` checks both.",
        ),
        (
            is_serializable
                && has_real_time
                && history.transactions().iter().any(|transaction| !transaction.has_invocation),
            "Some transactions have no `invoke`, so real time says little about them: only that each began after \
             the previous one of its process.",
        ),
        (
            has_anomaly(AnomalyKind::Internal),
            "Elle allows an internal inconsistency at read committed. Here it rules that level out, because SQL \
             databases show a transaction its own writes at every level.",
        ),
        (
            has_anomaly(AnomalyKind::UnwrittenValue) && history.has_key_of_kind(KeyKind::Register) && !has_initial,
            "If registers did not start empty, give their initial value with `--initial`.",
        ),
    ];
    let notes = notes.into_iter().filter(|(applies, _)| *applies).map(|(_, note)| note.to_owned());
    notes.chain(history.merged_number().map(merged_number_note)).collect()
}

/// For example, `3 transactions by 2 processes on 1 key`.
pub fn describe_size(history: &History) -> String {
    let outcomes = match (count_outcome(history, Outcome::Failed), count_outcome(history, Outcome::Unknown)) {
        (0, 0) => String::new(),
        (failed, unknown) => format!(" ({failed} failed, {unknown} of unknown outcome)"),
    };
    let processes = if history.has_unnamed_process() {
        String::new()
    } else {
        format!(" by {}", pluralize(history.processes().len() as u64, "process", "processes"))
    };
    format!(
        "{}{outcomes}{processes} on {}",
        pluralize(history.transactions().len() as u64, "transaction", "transactions"),
        pluralize(history.key_count() as u64, "key", "keys"),
    )
}

fn count_outcome(history: &History, outcome: Outcome) -> usize {
    history.transactions().iter().filter(|transaction| transaction.outcome == outcome).count()
}

/// Returns the name of the matching Jepsen workload.
pub fn workload_name(history: &History) -> &'static str {
    match (history.has_key_of_kind(KeyKind::List), history.has_key_of_kind(KeyKind::Register)) {
        (true, true) => "list-append and rw-register",
        (true, false) => "list-append",
        (false, _) => "rw-register",
    }
}

fn describe_verdict(report: &Report, level: Level) -> String {
    let verdict = match report.verdict(level) {
        Verdict::Holds => "holds".to_owned(),
        Verdict::Fails => {
            let names: Vec<String> =
                report.anomalies_ruling_out(level).map(|anomaly| anomaly.kind.to_string()).collect();
            format!("fails: {}", names.join(", "))
        }
        Verdict::Unknown(limit) => format!(
            "is unknown: no anomaly rules it out so far, but the reads leave the order of some writes open, and the \
             search for one reached {limit}. Raise `{}`",
            if matches!(limit, ExceededLimit::Steps(_)) { "--steps" } else { "--memory" }
        ),
    };
    format!("{} {verdict}.", capitalize(level.noun()))
}

/// For example, `Write skew (G2-item), one of 3 found`.
pub fn anomaly_heading(anomaly: &Anomaly) -> String {
    let example = if anomaly.count > 1 { format!(", one of {} found", anomaly.count) } else { String::new() };
    format!("{}{example}", capitalize(&anomaly.kind.to_string()))
}

fn explain(history: &History, anomaly: &Anomaly, steps_max: usize) -> Vec<String> {
    let describer = Describer(history);
    let steps = |cycle: &[Dependency]| truncate_lines(cycle.iter().map(|step| describer.dependency(step)), steps_max);
    match &anomaly.evidence {
        Evidence::Read(read, read_anomaly) => vec![describer.read_anomaly(*read, *read_anomaly)],
        Evidence::Cycle(cycle) => steps(cycle),
        Evidence::Cases(cases) => {
            let indented = |cycle| steps(cycle).into_iter().map(|step| format!("  {step}"));
            cases.iter().flat_map(|case| [describer.case(case)].into_iter().chain(indented(&case.cycle))).collect()
        }
    }
}

fn truncate_lines(lines: impl ExactSizeIterator<Item = String>, max_lines: usize) -> Vec<String> {
    let rest =
        (lines.len() > max_lines).then(|| format!("… and {} more, which `--json` lists", lines.len() - max_lines));
    lines.take(max_lines).chain(rest).collect()
}

#[derive(Serialize)]
struct JsonReport<'n> {
    model: &'static str,
    transactions: usize,
    failed: usize,
    unknown: usize,
    processes: usize,
    keys: usize,
    strongest: Vec<&'static str>,
    verdicts: Vec<JsonVerdict>,
    anomalies: Vec<JsonAnomaly>,
    #[serde(skip_serializing_if = "<[String]>::is_empty")]
    notes: &'n [String],
}

#[derive(Serialize)]
struct JsonVerdict {
    consistency: &'static str,
    verdict: &'static str,
    sentence: String,
}

#[derive(Serialize)]
struct JsonAnomaly {
    name: &'static str,
    code: Option<&'static str>,
    rules_out: Vec<&'static str>,
    /// A lower bound.
    count: usize,
    transactions: Vec<TransactionSummary>,
    /// Empty for an invalid read. Has two cycles if both orders of a pair of writes fail.
    cycles: Vec<Vec<JsonDependency>>,
    explanation: Vec<String>,
}

#[derive(Serialize)]
struct TransactionSummary {
    name: String,
    line: u32,
    end_line: u32,
    process: String,
    outcome: &'static str,
    #[serde(rename = "what")]
    operations: String,
}

impl TransactionSummary {
    fn to_line(&self) -> String {
        let Self { name, line, end_line, process, outcome, operations } = self;
        let lines = if line == end_line { format!("line {line}") } else { format!("lines {line} and {end_line}") };
        format!("{name} ({process}, {lines}, {outcome}): {operations}")
    }
}

#[derive(Serialize)]
struct JsonDependency {
    from: String,
    to: String,
    dependency: &'static str,
    /// `None` for a real-time dependency.
    key: Option<String>,
}

/// Lists the strongest level first, as for single operations, and `derived` last.
///
/// # Errors
/// Fails if serialization does.
pub fn render_json(
    history: &History,
    report: &Report,
    derived: Option<NamedLevel>,
    notes: &[String],
) -> Result<String, serde_json::Error> {
    let levels = || report.levels().rev();
    let to_json_verdict = |level: NamedLevel| JsonVerdict {
        consistency: level.name,
        verdict: match level.verdict(report) {
            Some(Verdict::Holds) => "holds",
            Some(Verdict::Fails) => "fails",
            Some(Verdict::Unknown(_)) => "unknown",
            None => "not judged",
        },
        sentence: if level.is_checked_directly() {
            describe_verdict(report, level.implied_by)
        } else {
            level.explain_verdict(report)
        },
    };
    serde_json::to_string_pretty(&JsonReport {
        model: workload_name(history),
        transactions: history.transactions().len(),
        failed: count_outcome(history, Outcome::Failed),
        unknown: count_outcome(history, Outcome::Unknown),
        processes: history.processes().len(),
        keys: history.key_count(),
        strongest: levels().filter(|&level| report.verdict(level) == Verdict::Holds).take(1).map(Level::name).collect(),
        verdicts: levels().map(NamedLevel::from).chain(derived).map(to_json_verdict).collect(),
        anomalies: report.anomalies.iter().map(|anomaly| to_json_anomaly(history, report, anomaly)).collect(),
        notes,
    })
}

fn to_json_anomaly(history: &History, report: &Report, anomaly: &Anomaly) -> JsonAnomaly {
    let step = |step: &Dependency| JsonDependency {
        from: transaction_name(step.from.transaction),
        to: transaction_name(step.to.transaction),
        dependency: step.conflict.abbreviation(),
        key: (step.conflict != Conflict::RealTime).then(|| history.key_of(step.from).to_string()),
    };
    let cycles = match &anomaly.evidence {
        Evidence::Read(..) => Vec::new(),
        Evidence::Cycle(cycle) => vec![cycle],
        Evidence::Cases(cases) => cases.iter().map(|case| &case.cycle).collect(),
    };
    let (name, code) = anomaly.kind.name_and_code();
    let ruled_out = report.levels().rev().filter(|&level| level >= anomaly.kind.weakest_forbidding_level());
    JsonAnomaly {
        name,
        code,
        rules_out: ruled_out.map(Level::name).collect(),
        count: anomaly.count,
        transactions: anomaly.evidence.transactions().into_iter().map(|index| summarize(history, index)).collect(),
        cycles: cycles.into_iter().map(|cycle| cycle.iter().map(step).collect()).collect(),
        explanation: explain(history, anomaly, usize::MAX),
    }
}

fn summarize(history: &History, index: usize) -> TransactionSummary {
    let transaction = &history.transactions()[index];
    TransactionSummary {
        name: transaction_name(index),
        line: transaction.line,
        end_line: transaction.end_line,
        process: history.processes()[transaction.process].clone(),
        outcome: match transaction.outcome {
            Outcome::Committed => "committed",
            Outcome::Failed => "failed",
            Outcome::Unknown => "unknown",
        },
        operations: Describer(history).operations(index),
    }
}
