//! Turns a linearizability violation into a history exercise, whose operations the user can drag around.

use check::history::{Call, Completion, Datum, History, Level, Op, Response, Verdict, Witness};
use labs::file_reader_report;
use labs::history_exercise::{
    self, Access, HistoryExercise, KEY_VALUE_CHARS_MAX, OPERATIONS_MAX, Operation, PROCESSES_MAX,
};

/// The length of the exercise's time axis.
const UNTIL: u32 = 100;
/// The time left empty at each end of the axis.
const MARGIN: u32 = 8;
/// The longest process name that fits in front of a lane.
const NAME_CHARS_MAX: usize = 3;

/// Returns `None` unless the witness consists of a few reads and writes of short values, which still contradict each
/// other without the rest of the history.
pub(super) fn from_witness(history: &History, witness: &Witness) -> Option<file_reader_report::EncodedExercise> {
    let ops: Vec<&Op> = witness.counterexample.iter().map(|&index| &history.ops()[index as usize]).collect();
    let name = |process: u32| history.processes()[process as usize].as_str();
    let mut processes: Vec<u32> = ops.iter().map(|op| op.process).collect();
    // Sorting by length first puts `C2` before `C10`.
    processes.sort_by_key(|&process| (name(process).len(), name(process), process));
    processes.dedup();
    if !(2..=OPERATIONS_MAX).contains(&ops.len()) || processes.len() > PROCESSES_MAX {
        return None;
    }

    let names: Vec<&str> = processes.iter().copied().map(name).collect();
    let lanes = label_lanes(&names);
    let exercise = HistoryExercise {
        id: "dropped-board".to_owned(),
        title: String::new(),
        number: String::new(),
        caption: String::new(),
        processes: lanes.iter().map(|(label, _)| label.clone()).collect(),
        operations: lay_out_operations(history, &ops, &processes)?,
        until: UNTIL,
        levels: Level::ALL.to_vec(),
        challenge: None,
    };
    is_minimal_violation(&exercise)
        .then(|| file_reader_report::EncodedExercise { code: history_exercise::encode(&exercise), lanes })
}

/// Returns `(label, name)` for each process. If any name is too long, all lanes are labelled with letters.
fn label_lanes(names: &[&str]) -> Vec<(String, String)> {
    let all_fit = names.iter().all(|name| name.chars().count() <= NAME_CHARS_MAX);
    let mut lanes = Vec::new();
    for (&name, letter) in names.iter().zip('A'..) {
        let label = if all_fit { name.to_owned() } else { letter.to_string() };
        lanes.push((label, name.to_owned()));
    }
    lanes
}

/// Spreads the requests and responses evenly over the time axis, in their original order.
fn lay_out_operations(history: &History, ops: &[&Op], processes: &[u32]) -> Option<Vec<Operation>> {
    let response_position =
        |op: &Op| op.ended.filter(|_| op.completion != Completion::Unknown).map(|ended| ended.position);
    let mut positions = Vec::new();
    for op in ops {
        positions.push(op.invoked.position);
        positions.extend(response_position(op));
    }
    positions.sort_unstable();
    let time_at = |position: u32| {
        let rank = positions.binary_search(&position).ok()?;
        let offset = (UNTIL - 2 * MARGIN) as usize * rank / (positions.len() - 1);
        Some(MARGIN + u32::try_from(offset).ok()?)
    };

    let mut operations = Vec::new();
    for op in ops {
        let lane = processes.iter().position(|&process| process == op.process)?;
        operations.push(Operation {
            process: u8::try_from(lane).ok()?,
            access: to_access(history, op)?,
            from: time_at(op.invoked.position)?,
            to: response_position(op).and_then(time_at),
        });
    }
    Some(operations)
}

/// Whether the violation involves every operation. It doesn't if a read's write was left out, because that read then
/// fails on its own.
fn is_minimal_violation(exercise: &HistoryExercise) -> bool {
    let history = history_exercise::to_history(&exercise.processes, &exercise.operations);
    let report = history_exercise::check_levels(&history, &[Level::Linearizable]);
    match report.as_ref().and_then(|report| report.verdict(Level::Linearizable)) {
        Some(Verdict::Fails(witness)) => witness.counterexample.len() == exercise.operations.len(),
        _ => false,
    }
}

fn to_access(history: &History, op: &Op) -> Option<Access> {
    let (is_write, value) = match (op.call, op.response()) {
        (Call::Write(value), _) if *history.value(value) != Datum::Nil => (true, value),
        (Call::Read, Some(Response::Found(value))) => (false, value),
        _ => return None,
    };
    // All operations in a witness have the same key, so it is safe to rename one that doesn't fit.
    let key = to_short_text(history.key(op.key)).filter(|key| !key.is_empty()).unwrap_or_else(|| "x".to_owned());
    Some(Access { is_write, key, value: to_short_text(history.value(value))? })
}

/// Returns `None` if the key or value is too long for an exercise.
fn to_short_text(datum: &Datum) -> Option<String> {
    let text = match datum {
        Datum::Nil => String::new(),
        Datum::Text(text) if !text.is_empty() => text.clone(),
        other => other.to_string(),
    };
    (text.chars().count() <= KEY_VALUE_CHARS_MAX).then_some(text)
}
