//! The times at which any instance writes or reads a column, under that column's bar. A migration is safe while reads
//! keep clear of NULLs, and writes of an absent column.

use model::view::scene::{Instance, ServicesView};
use sim::Time;

use super::{Phase, phases};
use crate::panels::scenes::canvas::{Canvas, TimeAxis};
use crate::stage::scene::point;

/// The least height of a row that has room for them.
pub(super) const PITCH_MIN: f32 = 56.0;
/// The height of the column's bar in such a row.
pub(super) const BAR: f32 = 15.0;
const LINE: f32 = 13.0;

/// Draws a line for writes and one for reads, from `top` down.
pub(super) fn draw(canvas: &mut Canvas<'_>, view: &ServicesView, column: &str, axis: TimeAxis, top: f32) {
    for (y, is_read, words) in [(top + LINE * 0.6, false, "written"), (top + LINE * 1.6, true, "read")] {
        let spans =
            merged(view.instances.iter().flat_map(|it| spans_of(it, column, is_read, canvas.view.at)).collect());
        for &(from, to) in spans.iter().filter(|(from, to)| axis.x(*to) - axis.x(*from) >= 12.0) {
            let (left, right) = (axis.x(from), axis.x(to));
            canvas.line("strand is-plain", point(left, y), point(right, y));
            canvas.symbol("strand is-plain", point(left, y), "M0-3V3");
            canvas.symbol("strand is-plain", point(right, y), "M0-3V3");
            canvas.optional_label("mid muted halo", point(left.midpoint(right), y), right - left - 8.0, &[words]);
        }
    }
}

/// Returns the times of an instance's phases that use the column.
fn spans_of(instance: &Instance, column: &str, is_read: bool, now: Time) -> Vec<(Time, Time)> {
    let uses = |version: u8| {
        let nth = instance.versions.iter().position(|(index, _)| *index == version);
        let columns = nth.map_or(&instance.columns, |nth| &instance.columns_by_version[nth]);
        columns.iter().any(|(name, reads)| name == column && *reads == is_read)
    };
    let phases = phases(instance);
    let span = |(nth, phase): (usize, &Phase)| {
        let until = phases.get(nth + 1).map_or(now, |next| next.first.at);
        let is_used = |phase: &Phase| uses(phase.first.version) || uses(phase.last.version);
        let goes_on = phases.get(nth + 1).is_none_or(is_used);
        is_used(phase).then_some((phase.first.at, if goes_on { until } else { phase.last.at }))
    };
    phases.iter().enumerate().filter_map(span).collect()
}

fn merged(mut spans: Vec<(Time, Time)>) -> Vec<(Time, Time)> {
    spans.sort_unstable();
    spans.dedup_by(|next, last| {
        let overlaps = next.0 <= last.1;
        if overlaps {
            last.1 = last.1.max(next.1);
        }
        overlaps
    });
    spans
}
