//! A log as the picture's cells.

use model::protocol_view::LogSlot;
use model::view::{Assignment, LOG_CELLS_SHOWN, LogCell, LogView};

use crate::{Entry, Log};

/// The tail of a log, with a label for each entry.
pub fn log_view(log: &Log, commit_index: u64, content: &dyn Fn(&Entry) -> CellContent) -> LogView {
    let (first, last) = (log.first_index(), log.last_index());
    let shown = (last + 1).saturating_sub(LOG_CELLS_SHOWN);
    LogView {
        first_index: first,
        last_index: last,
        commit_index,
        cells: in_range(log, commit_index, shown, last, content),
    }
}

/// An entry's label, and the value that it writes.
pub type CellContent = (String, Option<Assignment>);

pub fn in_range(
    log: &Log,
    commit_index: u64,
    from: u64,
    to: u64,
    content: &dyn Fn(&Entry) -> CellContent,
) -> Vec<LogCell> {
    let (from, to) = (from.max(log.first_index()), to.min(log.last_index()));
    let count = usize::try_from((to + 1).saturating_sub(from)).unwrap_or(usize::MAX);
    let cell = |index, epoch, (label, assignment)| LogCell {
        index,
        epoch,
        label,
        committed: index <= commit_index,
        assignment,
    };
    let entries = (from..=to).zip(log.entries_from(from, count));
    entries.map(|(index, entry)| cell(index, entry.term, content(entry))).collect()
}

pub fn slot_at(log: &Log, index: u64) -> LogSlot {
    match log.get(index) {
        Some(entry) => LogSlot::Entry(entry.term),
        None if index < log.first_index() => LogSlot::Snapshot,
        None => LogSlot::Empty,
    }
}
