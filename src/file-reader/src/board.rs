//! What can't be ordered, as a history that the reader can change ([`labs::board`]).

use check::history::{Answer, Call, Datum, End, History, Level, Op, Verdict, Witness};
use labs::board::{self, ACTS_MAX, Act, Board, Does, PROCESSES_MAX, WORD_MAX};

use labs::file_report;

/// The moment at a board's right end, and how much of that is left free at either end.
const UNTIL: u32 = 100;
const MARGIN: u32 = 8;
/// The longest name that has room before a lane.
const NAME_MAX: usize = 3;

/// The operations of a witness on a board. `None` unless they are a few reads and writes of short values that
/// contradict each other there as they do in the history.
pub(crate) fn of(history: &History, witness: &Witness) -> Option<file_report::Board> {
    let ops: Vec<&Op> = witness.core.iter().map(|&op| &history.ops()[op as usize]).collect();
    let mut processes: Vec<u32> = ops.iter().map(|op| op.process).collect();
    let name = |process: u32| &history.processes()[process as usize];
    processes.sort_by_key(|&process| (name(process).len(), name(process), process));
    processes.dedup();
    if !(2..=ACTS_MAX).contains(&ops.len()) || processes.len() > PROCESSES_MAX {
        return None;
    }
    let answered = |op: &Op| op.ended.filter(|_| op.end != End::Unknown).map(|ended| ended.place);
    let mut places: Vec<u32> = ops.iter().flat_map(|op| [Some(op.invoked.place), answered(op)]).flatten().collect();
    places.sort_unstable();
    let moment = |place: u32| {
        let share = (UNTIL - 2 * MARGIN) as usize * places.binary_search(&place).ok()? / (places.len() - 1);
        Some(MARGIN + u32::try_from(share).ok()?)
    };
    let act = |op: &&Op| {
        let by = u8::try_from(processes.iter().position(|&process| process == op.process)?).ok()?;
        Some(Act { by, does: does(history, op)?, from: moment(op.invoked.place)?, to: answered(op).and_then(moment) })
    };
    let are_short = processes.iter().all(|&process| name(process).chars().count() <= NAME_MAX);
    let lane = |(&process, letter): (&u32, char)| {
        (if are_short { name(process).clone() } else { letter.to_string() }, name(process).clone())
    };
    let lanes: Vec<(String, String)> = processes.iter().zip('A'..).map(lane).collect();
    let board = Board {
        id: "dropped-board".to_owned(),
        title: String::new(),
        number: String::new(),
        caption: String::new(),
        processes: lanes.iter().map(|(lane, _)| lane.clone()).collect(),
        acts: ops.iter().map(act).collect::<Option<_>>()?,
        until: UNTIL,
        ask: Level::ALL.to_vec(),
        aim: None,
    };
    takes_all(&board).then(|| file_report::Board { code: board::encode(&board), lanes })
}

/// Whether it takes all operations of a board to contradict each other. Fewer do if a read's write is not among them.
fn takes_all(board: &Board) -> bool {
    let report = board::report(&board::history(&board.processes, &board.acts), &[Level::Linearizable]);
    match report.as_ref().and_then(|report| report.verdict(Level::Linearizable)) {
        Some(Verdict::Fails(witness)) => witness.core.len() == board.acts.len(),
        _ => false,
    }
}

fn does(history: &History, op: &Op) -> Option<Does> {
    let (writes, value) = match (op.call, op.answer()) {
        (Call::Write(value), _) if *history.value(value) != Datum::Nil => (true, value),
        (Call::Read, Some(Answer::Found(value))) => (false, value),
        _ => return None,
    };
    // All are on one key, so any name will do for one that has no room.
    let key = word(history.key(op.key)).filter(|key| !key.is_empty()).unwrap_or_else(|| "x".to_owned());
    Some(Does { writes, key, value: word(history.value(value))? })
}

/// A key or a value as a board has it, if it can.
fn word(datum: &Datum) -> Option<String> {
    let word = match datum {
        Datum::Nil => String::new(),
        Datum::Text(text) if !text.is_empty() => text.clone(),
        other => other.to_string(),
    };
    (word.chars().count() <= WORD_MAX).then_some(word)
}
