//! The heights of a sequence's rows. If they don't all fit, mere remarks are left out, then the rows close up, and
//! then the databases' asides go. The oldest rows scroll away only if that wouldn't be enough.

use model::view::scene::{CommitLane, CommitSequence, CommitSpan, CommitStep, Tone};

/// The least and the most height of a row, while there is room for all.
const HEIGHT_RANGE: (f32, f32) = (15.0, 46.0);

pub(super) struct Rows {
    pub height: f32,
    /// The numbers of the rows that are drawn, in order.
    shown: Vec<usize>,
    top: f32,
    bottom: f32,
}

/// Whether no message leaves or arrives in a row, and it isn't the last.
fn is_between_messages(sequence: &CommitSequence, row: usize) -> bool {
    row + 1 < sequence.row_count && sequence.arrows.iter().all(|arrow| arrow.from.1 != row && arrow.to.1 != row)
}

/// Whether a row only comments on the databases: it has no message, crash, statement or reason for a statement.
fn is_aside(sequence: &CommitSequence, row: usize) -> bool {
    let is_essential = |step: &CommitStep| match step.lane {
        CommitLane::Middle => step.row == row && step.tone != Tone::Remark,
        _ => (row..=row + 1).contains(&step.row) && step.tone == Tone::Statement,
    };
    is_between_messages(sequence, row)
        && !sequence.steps.iter().any(is_essential)
        && sequence.outages.iter().all(|outage| outage.from != row)
}

impl Rows {
    pub(super) fn fit(sequence: &CommitSequence, top: f32, bottom: f32, line_height: f32) -> Self {
        let room = bottom - top - 20.0;
        let capacity = |height: f32| (room / height + 1.01) as usize;
        let is_mere_remark = |row: usize| {
            is_between_messages(sequence, row)
                && sequence.steps.iter().all(|step| step.row != row || step.tone == Tone::Remark)
        };
        let (mut shown, mut excess) = (Vec::new(), sequence.row_count.saturating_sub(capacity(HEIGHT_RANGE.0)));
        for row in 0..sequence.row_count {
            if excess > 0 && is_mere_remark(row) {
                excess -= 1;
            } else {
                shown.push(row);
            }
        }
        let excess = shown.len().saturating_sub(capacity(line_height));
        let asides: Vec<usize> =
            shown.iter().copied().rev().filter(|row| is_aside(sequence, *row)).take(excess).collect();
        if asides.len() == excess {
            shown.retain(|row| !asides.contains(row));
        } else {
            shown.drain(..excess);
        }
        let height = (room / (shown.len().max(6) - 1) as f32).clamp(line_height, HEIGHT_RANGE.1);
        Self { height, shown, top, bottom }
    }

    pub(super) fn is_shown(&self, row: usize) -> bool {
        self.shown.contains(&row)
    }

    /// Returns a row's height in the picture. One that is left out lies between its neighbours.
    pub(super) fn row_y(&self, row: usize) -> f32 {
        match self.shown.binary_search(&row) {
            Ok(nth) => self.y_at(nth as f32),
            Err(0) => self.top,
            Err(next) => self.y_at(next as f32 - 0.5),
        }
    }

    /// Returns a span's top and bottom. An open one ends just below the last row.
    pub(super) fn span_y_range(&self, span: CommitSpan) -> (f32, f32) {
        let now = self.y_at(self.shown.len() as f32 - 0.4).min(self.bottom);
        (self.row_y(span.from), span.to.map_or(now, |row| self.row_y(row)))
    }

    fn y_at(&self, place: f32) -> f32 {
        self.top + 12.0 + self.height * place
    }
}
