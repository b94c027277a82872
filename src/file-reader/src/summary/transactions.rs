//! Summarizes a history of transactions. Positions in it are the file's 0-based line numbers.

use check::transactions::{self, History, Outcome, Report, Transaction, Words, name};
use history_formats::transactions::report::{evidence, heading, model, size};
use labs::file_reader_report::{Anomaly, Bar, Judged, Level, Role, Verdict};

use super::pick_context;
use super::strip::{Interval, build_strip};

/// At most this many of an anomaly's transactions are drawn.
const CORE_BARS_MAX: usize = 12;

/// The enlarged view shows the first anomaly.
pub(crate) fn summarize_transactions(history: &History, report: &Report, notes: Vec<String>) -> Judged {
    let to_interval = |transaction: &Transaction| Interval {
        process: transaction.process,
        from: transaction.line - 1,
        to: transaction.end_line - 1,
        is_write: false,
    };
    let intervals: Vec<Interval> = history.transactions().iter().map(to_interval).collect();
    let first_anomaly = report.anomalies.first();
    let core = first_anomaly.map(|anomaly| anomaly.evidence.transactions()).unwrap_or_default();
    let highlighted = &core[..core.len().min(CORE_BARS_MAX)];
    let context_bars =
        pick_context(0..intervals.len(), highlighted).into_iter().map(|index| to_bar(history, index, Role::Near));
    let describe_anomaly = |anomaly| {
        let [transactions, explanation] = evidence(history, anomaly);
        Anomaly { name: heading(anomaly), transactions, explanation }
    };
    Judged {
        transactions: true,
        size: size(history),
        model: model(history).to_owned(),
        levels: report.levels().rev().map(|level| level_verdict(report, level)).collect(),
        why: first_anomaly.map(|anomaly| heading(anomaly) + ".").unwrap_or_default(),
        advice: String::new(),
        notes,
        strip: build_strip(&intervals, history.processes()),
        bars: highlighted.iter().map(|&index| to_bar(history, index, Role::Core)).chain(context_bars).collect(),
        core: core.len(),
        anomalies: report.anomalies.iter().map(describe_anomaly).collect(),
        board: None,
    }
}

fn level_verdict(report: &Report, level: transactions::Level) -> Level {
    let (verdict, why) = match report.verdict(level) {
        transactions::Verdict::Holds => (Verdict::Holds, String::new()),
        transactions::Verdict::Fails => {
            let names: Vec<String> = report.against(level).map(|anomaly| anomaly.kind.to_string()).collect();
            (Verdict::Fails, names.join(", "))
        }
        transactions::Verdict::Unknown(bound) => (Verdict::Unknown, format!("the search reached {bound}")),
    };
    Level { word: level.word().to_owned(), verdict, why }
}

fn to_bar(history: &History, index: usize, role: Role) -> Bar {
    let transaction = &history.transactions()[index];
    let suffix = if transaction.outcome == Outcome::Failed { ", failed" } else { "" };
    Bar {
        who: history.processes()[transaction.process].clone(),
        what: format!("{}{suffix}: {}", name(index), Words(history).operations(index)),
        operand: None,
        key: None,
        line: transaction.line,
        from: transaction.line - 1,
        to: transaction.end_line - 1,
        open: transaction.outcome == Outcome::Unknown,
        writes: false,
        role,
    }
}
