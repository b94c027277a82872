//! A history of transactions. Its places are the lines of the file, from 0.

use check::transactions::{self, History, Outcome, Report, Transaction, Words, name};
use history_formats::transactions::report::{evidence, heading, model, size};

use super::near;
use super::strip::{Span, strip};
use labs::file_report::{Anomaly, Bar, Judged, Level, Role, Verdict};

/// The most transactions of an anomaly that are drawn.
const CORE_MAX: usize = 12;

/// All that is shown of it. The first anomaly is enlarged.
pub(crate) fn transactions(history: &History, report: &Report, notes: Vec<String>) -> Judged {
    let span =
        |one: &Transaction| Span { process: one.process, from: one.line - 1, to: one.end_line - 1, writes: false };
    let spans: Vec<Span> = history.transactions().iter().map(span).collect();
    let first = report.anomalies.first();
    let core = first.map(|anomaly| anomaly.evidence.transactions()).unwrap_or_default();
    let drawn = &core[..core.len().min(CORE_MAX)];
    let others = near(0..spans.len(), drawn).into_iter().map(|index| bar(history, index, Role::Near));
    let anomaly = |anomaly| {
        let [transactions, explanation] = evidence(history, anomaly);
        Anomaly { name: heading(anomaly), transactions, explanation }
    };
    Judged {
        transactions: true,
        size: size(history),
        model: model(history).to_owned(),
        levels: report.levels().rev().map(|of| level(report, of)).collect(),
        why: first.map(|anomaly| heading(anomaly) + ".").unwrap_or_default(),
        advice: String::new(),
        notes,
        strip: strip(&spans, history.processes()),
        bars: drawn.iter().map(|&index| bar(history, index, Role::Core)).chain(others).collect(),
        core: core.len(),
        anomalies: report.anomalies.iter().map(anomaly).collect(),
        board: None,
    }
}

fn level(report: &Report, level: transactions::Level) -> Level {
    let (verdict, why) = match report.verdict(level) {
        transactions::Verdict::Holds => (Verdict::Holds, String::new()),
        transactions::Verdict::Fails => {
            let names: Vec<String> = report.against(level).map(|anomaly| anomaly.kind.to_string()).collect();
            (Verdict::Fails, names.join(", "))
        }
        transactions::Verdict::Unknown(bound) => (Verdict::Unknown, format!("the search met {bound}")),
    };
    Level { word: level.word().to_owned(), verdict, why }
}

fn bar(history: &History, index: usize, role: Role) -> Bar {
    let transaction = &history.transactions()[index];
    let failed = if transaction.outcome == Outcome::Failed { ", failed" } else { "" };
    Bar {
        who: history.processes()[transaction.process].clone(),
        what: format!("{}{failed}: {}", name(index), Words(history).operations(index)),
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
