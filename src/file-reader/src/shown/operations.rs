//! A history of single operations.

use check::history::{self, Call, End, History, Op, Report, Witness};
use history_formats::report;
use model::words::join_with_and;

use super::near;
use super::strip::{Span, strip};
use crate::board;
use labs::file_report::{Bar, Judged, Level, Role, Verdict};

/// The most lines that a level's verdict names.
const LINES_MAX: usize = 6;

/// All that is shown of a history, by a report on linearizability.
pub(crate) fn operations(history: &History, report: &Report, notes: Vec<String>) -> Judged {
    let span = |op: &Op| Span { process: op.process as usize, from: op.invoked.place, to: end(op), writes: writes(op) };
    let spans: Vec<Span> = history.ops().iter().map(span).collect();
    let mut judged = Judged {
        transactions: false,
        size: report::size(history),
        model: report.kind.to_string(),
        levels: levels(history, report),
        why: String::new(),
        advice: String::new(),
        notes,
        strip: strip(&spans, history.processes()),
        bars: Vec::new(),
        core: 0,
        anomalies: Vec::new(),
        board: None,
    };
    let (mut drawn, mut key) = (Vec::new(), None);
    if let Some(history::Verdict::Fails(witness)) = report.verdict(history::Level::Linearizable) {
        let diagnosis = history::diagnose(history, report.kind, witness);
        for op in report::listing(history, witness, &diagnosis).shown {
            let role = if witness.core.contains(&op) { Role::Core } else { Role::Cause };
            judged.bars.push(bar(history, op as usize, role));
            drawn.push(op as usize);
        }
        (judged.why, judged.advice) = (witness.sentence.clone(), diagnosis.told);
        (judged.core, judged.board, key) = (witness.core.len(), board::of(history, witness), witness.key);
    }
    let of_key = (0..spans.len()).filter(|&op| key.is_none_or(|key| history.ops()[op].key == key));
    judged.bars.extend(near(of_key, &drawn).into_iter().map(|op| bar(history, op, Role::Near)));
    judged
}

/// The verdict on each level that was judged.
pub(crate) fn levels(history: &History, report: &Report) -> Vec<Level> {
    let level = |(level, verdict): &(history::Level, history::Verdict)| {
        let (verdict, why) = match verdict {
            history::Verdict::Holds => (Verdict::Holds, String::new()),
            history::Verdict::Fails(witness) if *level == history::Level::Linearizable => {
                (Verdict::Fails, contradiction(history, witness))
            }
            history::Verdict::Fails(witness) => (Verdict::Fails, witness.sentence.clone()),
            history::Verdict::Unknown(bound) => (Verdict::Unknown, format!("the search met {bound}")),
            history::Verdict::NotJudged { line } => {
                (Verdict::NotJudged, format!("defined here for reads and writes, and line {line} is neither"))
            }
        };
        Level { word: level.word().to_owned(), verdict, why }
    };
    report.verdicts.iter().map(level).collect()
}

/// Which lines can't all be true.
fn contradiction(history: &History, witness: &Witness) -> String {
    let line = |op: u32| history.ops()[op as usize].line;
    let Some(last) = witness.last.or(witness.core.last().copied()) else {
        return "no order of the operations fits their answers".to_owned();
    };
    let mut others: Vec<u32> = witness.core.iter().filter(|&&op| op != last).map(|&op| line(op)).collect();
    others.dedup();
    let (last, lines) = (line(last), others.iter().map(u32::to_string).collect::<Vec<_>>());
    match &lines[..] {
        [] => format!("nothing explains line {last}"),
        _ if others.contains(&last) => format!("operations in line {last} can’t be ordered"),
        [one] => format!("line {last} contradicts line {one}"),
        few if few.len() <= LINES_MAX => format!("line {last} contradicts lines {}", join_with_and(few)),
        many => format!("line {last} contradicts {} others, from line {}", many.len(), many[0]),
    }
}

fn bar(history: &History, index: usize, role: Role) -> Bar {
    let op = &history.ops()[index];
    let what = report::asked(history, op);
    let is_plain = matches!((&op.call, &op.end), (Call::Read, End::Ok(_)) | (Call::Write(_), _));
    Bar {
        who: history.processes()[op.process as usize].clone(),
        operand: what.split_once(' ').filter(|_| is_plain).map(|(_, operand)| operand.to_owned()),
        // The page's fonts have no arrow.
        what: if matches!(op.call, Call::Cas { .. }) { what.replacen(" → ", " to ", 1) } else { what },
        key: (history.keys() > 1).then(|| history.key(op.key).to_string()),
        line: op.line,
        from: op.invoked.place,
        to: end(op),
        open: op.end == End::Unknown,
        writes: writes(op) && op.end != End::Failed,
        role,
    }
}

fn end(op: &Op) -> u32 {
    op.ended.unwrap_or(op.invoked).place
}

fn writes(op: &Op) -> bool {
    !matches!(op.call, Call::Read | Call::Dequeue)
}
