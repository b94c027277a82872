//! Summarizes a history of single operations.

use check::history::{self, Call, End, History, Op, Report, Witness};
use history_formats::report;
use labs::file_reader_report::{Bar, Judged, Level, Role, Verdict};
use model::words::join_with_and;

use super::strip::{Interval, build_strip};
use super::{exercise, pick_context};

/// A verdict lists at most this many line numbers.
const LISTED_LINES_MAX: usize = 6;

/// `report` must include the verdict on linearizability.
pub(crate) fn summarize_operations(history: &History, report: &Report, notes: Vec<String>) -> Judged {
    let to_interval = |op: &Op| Interval {
        process: op.process as usize,
        from: op.invoked.place,
        to: end_position(op),
        is_write: is_write(op),
    };
    let intervals: Vec<Interval> = history.ops().iter().map(to_interval).collect();
    let mut summary = Judged {
        transactions: false,
        size: report::size(history),
        model: report.kind.to_string(),
        levels: level_verdicts(history, report),
        why: String::new(),
        advice: String::new(),
        notes,
        strip: build_strip(&intervals, history.processes()),
        bars: Vec::new(),
        core: 0,
        anomalies: Vec::new(),
        board: None,
    };
    let mut highlighted = Vec::new();
    let mut failing_key = None;
    if let Some(history::Verdict::Fails(witness)) = report.verdict(history::Level::Linearizable) {
        let diagnosis = history::diagnose(history, report.kind, witness);
        for op in report::listing(history, witness, &diagnosis).shown {
            let role = if witness.core.contains(&op) { Role::Core } else { Role::Cause };
            summary.bars.push(to_bar(history, op as usize, role));
            highlighted.push(op as usize);
        }
        summary.why = witness.sentence.clone();
        summary.advice = diagnosis.told;
        summary.core = witness.core.len();
        summary.board = exercise::from_witness(history, witness);
        failing_key = witness.key;
    }
    let candidates =
        (0..intervals.len()).filter(|&index| failing_key.is_none_or(|key| history.ops()[index].key == key));
    for index in pick_context(candidates, &highlighted) {
        summary.bars.push(to_bar(history, index, Role::Near));
    }
    summary
}

pub(crate) fn level_verdicts(history: &History, report: &Report) -> Vec<Level> {
    let to_level_verdict = |(level, verdict): &(history::Level, history::Verdict)| {
        let (verdict, why) = match verdict {
            history::Verdict::Holds => (Verdict::Holds, String::new()),
            history::Verdict::Fails(witness) if *level == history::Level::Linearizable => {
                (Verdict::Fails, describe_contradiction(history, witness))
            }
            history::Verdict::Fails(witness) => (Verdict::Fails, witness.sentence.clone()),
            history::Verdict::Unknown(bound) => (Verdict::Unknown, format!("the search reached {bound}")),
            history::Verdict::NotJudged { line } => {
                (Verdict::NotJudged, format!("defined here for reads and writes, and line {line} is neither"))
            }
        };
        Level { word: level.word().to_owned(), verdict, why }
    };
    report.verdicts.iter().map(to_level_verdict).collect()
}

/// Names the lines of the file that can't all be true.
fn describe_contradiction(history: &History, witness: &Witness) -> String {
    let line = |op: u32| history.ops()[op as usize].line;
    let Some(last) = witness.last.or(witness.core.last().copied()) else {
        return "no order of the operations fits their answers".to_owned();
    };
    let mut others: Vec<u32> = witness.core.iter().filter(|&&op| op != last).map(|&op| line(op)).collect();
    others.dedup();
    let last = line(last);
    let lines: Vec<String> = others.iter().map(u32::to_string).collect();
    match &lines[..] {
        [] => format!("nothing explains line {last}"),
        _ if others.contains(&last) => format!("operations in line {last} can’t be ordered"),
        [other] => format!("line {last} contradicts line {other}"),
        few if few.len() <= LISTED_LINES_MAX => format!("line {last} contradicts lines {}", join_with_and(few)),
        many => format!("line {last} contradicts {} others, from line {}", many.len(), many[0]),
    }
}

fn to_bar(history: &History, index: usize, role: Role) -> Bar {
    let op = &history.ops()[index];
    let label = report::asked(history, op);
    let is_plain = matches!((&op.call, &op.end), (Call::Read, End::Ok(_)) | (Call::Write(_), _));
    Bar {
        who: history.processes()[op.process as usize].clone(),
        operand: label.split_once(' ').filter(|_| is_plain).map(|(_, operand)| operand.to_owned()),
        // The page's fonts have no arrow.
        what: if matches!(op.call, Call::Cas { .. }) { label.replacen(" → ", " to ", 1) } else { label },
        key: (history.keys() > 1).then(|| history.key(op.key).to_string()),
        line: op.line,
        from: op.invoked.place,
        to: end_position(op),
        open: op.end == End::Unknown,
        writes: is_write(op) && op.end != End::Failed,
        role,
    }
}

fn end_position(op: &Op) -> u32 {
    op.ended.unwrap_or(op.invoked).place
}

fn is_write(op: &Op) -> bool {
    !matches!(op.call, Call::Read | Call::Dequeue)
}
