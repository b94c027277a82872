//! The columns that all logs share. The most informative entries get a full cell, and the rest are folded.

/// The width of a folded entry, if there is room.
const FOLDED_ENTRY_WIDTH: f32 = 5.0;
/// The minimum width of a run of folded entries.
const FOLDED_RUN_MIN: f32 = 17.0;

/// One entry with a full cell, or a run of folded entries.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Column {
    pub(super) first: u64,
    pub(super) last: u64,
    pub(super) is_full: bool,
    pub(super) left: f32,
    pub(super) width: f32,
}

impl Column {
    /// Returns the width of each of its entries.
    fn entry_width(&self) -> f32 {
        self.width / (self.last + 1 - self.first) as f32
    }

    /// Returns where an entry of this column begins.
    pub(super) fn entry_x(&self, index: u64) -> f32 {
        self.left + self.entry_width() * (index - self.first) as f32
    }
}

/// Lays out the entries from 1 to `last` between `left` and `right`. As many of `wanted` as fit get a cell, best first.
pub(super) fn lay_out(wanted: &[u64], last: u64, cell: f32, left: f32, right: f32) -> Vec<Column> {
    let mut best = columns_with_full_cells(&[], last);
    let mut chosen: Vec<u64> = Vec::new();
    let needs = |all: &[Column]| all.iter().map(|one| if one.is_full { cell } else { FOLDED_RUN_MIN }).sum::<f32>();
    for &index in wanted.iter().filter(|index| (1..=last).contains(index)) {
        let place = chosen.partition_point(|other| *other < index);
        chosen.insert(place, index);
        let columns = columns_with_full_cells(&chosen, last);
        if needs(&columns) > right - left {
            break;
        }
        best = columns;
    }
    let more = |one: &Column| {
        if one.is_full {
            0.0
        } else {
            ((one.last + 1 - one.first).min(5) as f32 * FOLDED_ENTRY_WIDTH - FOLDED_RUN_MIN).max(0.0)
        }
    };
    let share = ((right - left - needs(&best)) / best.iter().map(more).sum::<f32>().max(1.0)).min(1.0);
    let mut x = left;
    for column in &mut best {
        column.left = x;
        column.width = if column.is_full { cell } else { FOLDED_RUN_MIN + more(column) * share };
        x += column.width;
    }
    best
}

fn columns_with_full_cells(indexes: &[u64], last: u64) -> Vec<Column> {
    let mut columns = Vec::new();
    let mut add = |first, last, is_full| {
        if first <= last {
            columns.push(Column { first, last, is_full, left: 0.0, width: 0.0 });
        }
    };
    let mut next = 1;
    for &index in indexes {
        add(next, index - 1, false);
        add(index, index, true);
        next = index + 1;
    }
    add(next, last, false);
    columns
}

/// Returns the extent of the entries from `first` to `last`, if any of them has a column.
pub(super) fn entries_x_range(columns: &[Column], first: u64, last: u64) -> Option<(f32, f32)> {
    let from = columns.iter().find(|column| column.last >= first).filter(|_| first <= last)?;
    let to = columns.iter().rfind(|column| column.first <= last)?;
    Some((from.entry_x(first.max(from.first)), to.entry_x(last.min(to.last) + 1)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ranges(columns: &[Column]) -> Vec<(u64, u64, bool)> {
        columns.iter().map(|column| (column.first, column.last, column.is_full)).collect()
    }

    #[test]
    fn the_best_entries_get_cells_and_every_entry_has_a_place_within_the_room() {
        let columns = lay_out(&[9, 400, 10, 399, 398], 400, 50.0, 100.0, 290.0);
        let expected = [(1, 8, false), (9, 9, true), (10, 10, true), (11, 399, false), (400, 400, true)];
        assert_eq!(ranges(&columns), expected);
        let (left, right) = entries_x_range(&columns, 1, 400).unwrap();
        assert!((left - 100.0).abs() < 0.1 && right < 290.1, "{left} to {right}");
    }

    #[test]
    fn a_short_log_is_not_folded() {
        assert_eq!(ranges(&lay_out(&[2, 1], 2, 50.0, 0.0, 180.0)), [(1, 1, true), (2, 2, true)]);
        assert_eq!(lay_out(&[], 0, 50.0, 0.0, 180.0), []);
    }
}
