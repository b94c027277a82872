//! Timestamped writes: each replica's row is the ruler of its own clock, in the colour of the value that it holds.

mod counts;
mod description;
mod durations;
mod messages;
mod values;
mod vectors;
mod wall_clocks;

use model::view::scene::clocks::{ClocksView, StampEvidence};
use model::view::scene::trace::TraceView;
use sim::ProcessId;

pub(in crate::stage::scenes) use self::description::render_description;
use super::requests::story_hops;
use super::{AXIS_HEIGHT, LIFELINE_OVERSHOOT, ROW_PITCH_MIN, Rows, TimeAxis, Trace};
use crate::canvas::Rect;
use crate::stage::scenes::scene_canvas::SceneCanvas;

/// The distance from the outer rows to the edges of their area.
const MARGIN: f32 = 15.0;
/// The hops of a story's first exchange, and those of an axis that also has room for its last card.
const OPENING_HOPS: (f32, f32) = (8.0, 11.0);

pub(in crate::stage::scenes) fn draw(canvas: &mut SceneCanvas<'_>, view: &ClocksView) {
    let wanted = match view.evidence {
        StampEvidence::Durations(_) => durations::HEIGHT,
        StampEvidence::Vectors { .. } => vectors::TABLE_HEIGHT,
        StampEvidence::Counts(_) => 0.0,
    };
    // A low picture gives up its axis, and then its footer.
    let pitch = |taken: f32| (canvas.height - taken - 2.0 * MARGIN) / (view.trace.rows.len().max(2) - 1) as f32;
    let (has_footer, has_axis) =
        (pitch(wanted) >= 27.0, pitch(wanted + AXIS_HEIGHT) >= if wanted > 0.0 { 70.0 } else { 47.0 });
    let footer = Rect { top: canvas.height - if has_footer { wanted } else { 0.0 }, ..canvas.bounds() };
    let bottom = footer.top - if has_axis { AXIS_HEIGHT + 3.0 } else { 0.0 };
    let rows = Rows::draw_heads(canvas, &view.trace.rows, &row_ys(view, bottom));
    let has_rulers = matches!(view.evidence, StampEvidence::Durations(_));
    let left = wall_clocks::draw_faces(canvas, has_rulers).max(rows.left) + LIFELINE_OVERSHOOT;
    let right = values::draw_current(canvas, view, &rows) - LIFELINE_OVERSHOOT - 2.0;
    let axis = TimeAxis::shortened(&view.trace, axis_hops(canvas, &view.trace), left, right);
    if has_axis {
        let y = footer.top - AXIS_HEIGHT;
        axis.draw(canvas, &view.trace, y);
        canvas.reserve(Rect { left, top: y - 2.0, right, bottom: y + 2.0 });
    }
    canvas.reserve(footer);
    let trace = Trace { view: &view.trace, rows, axis };
    if let StampEvidence::Vectors { writes, .. } = &view.evidence {
        vectors::draw_pasts(canvas, &trace, writes);
    }
    trace.draw_lifelines(canvas);
    values::draw_bands(canvas, &trace, view);
    if has_rulers {
        wall_clocks::draw_rulers(canvas, &trace, view);
    }
    trace.draw_cuts(canvas);
    trace.draw_spans(canvas);
    let trace = messages::draw(canvas, trace, view);
    trace.draw_events(canvas);
    values::draw_cards(canvas, &trace, view);
    match &view.evidence {
        StampEvidence::Counts(counts) => counts::draw(canvas, &trace, view, counts),
        StampEvidence::Durations(durations) if has_footer => durations::draw(canvas, footer, durations),
        StampEvidence::Vectors { writes, verdict } if has_footer => {
            vectors::draw_table(canvas, footer, writes, verdict);
        }
        _ => {}
    }
}

/// Returns each row's y. Neighbouring replicas get the most room, and the rows from the third replica on the least.
fn row_ys(view: &ClocksView, bottom: f32) -> Vec<f32> {
    let rows = &view.trace.rows;
    let is_replica = |nth: usize| rows[nth].process.index() < view.replicas.len();
    let weight = |nth: usize| match (is_replica(nth - 1), is_replica(nth)) {
        (true, true) => 2.4,
        (false, false) => 0.2,
        (true, false) if rows[nth - 1].process.0 >= 2 => 0.5,
        (false, true) if rows[nth].process.0 > 0 => 0.9,
        _ => 1.0,
    };
    let [above, below] = [0, rows.len() - 1].map(|nth| MARGIN + if is_replica(nth) { 5.0 } else { 0.0 });
    let spare = bottom - above - below - ROW_PITCH_MIN * (rows.len() - 1) as f32;
    let total: f32 = (1..rows.len()).map(weight).sum();
    let mut ys = vec![above];
    for nth in 1..rows.len() {
        ys.push(ys[nth - 1] + ROW_PITCH_MIN + spare * weight(nth) / total);
    }
    ys
}

/// Returns 1 if the side of a replica's row that has no clients is below it, and else -1.
fn quiet_side(replica: ProcessId) -> f32 {
    if replica.0 == 0 { 1.0 } else { -1.0 }
}

/// Returns the hops that the axis has room for. A long story's first exchange is enlarged, until the next one begins.
fn axis_hops(canvas: &SceneCanvas<'_>, view: &TraceView) -> f32 {
    let story = story_hops(canvas.state, view.hop);
    let is_opening = view.cuts.is_empty() && TimeAxis::hops_needed(view) <= OPENING_HOPS.0;
    if is_opening && !canvas.is_narrow && story > 1.3 * OPENING_HOPS.1 { OPENING_HOPS.1 } else { story }
}
