//! Timestamped writes: each replica's row has the colour of the value that it holds, above a table of the stamps.

mod counts;
mod description;
mod durations;
mod events;
mod messages;
mod stamps;
mod values;
mod vectors;
mod wall_clocks;

use maud::Html;
use model::view::scene::clocks::{ClocksView, StampEvidence};
use model::view::scene::trace::TraceView;
use sim::ProcessId;

use super::requests::story_hops;
use super::{AXIS_HEIGHT, LIFELINE_OVERSHOOT, ROW_PITCH_MIN, Rows, TimeAxis, Trace};
use crate::canvas::Rect;
use crate::facts::LabFacts;
use crate::scenes::scene::Scene;
use crate::scenes::scene_canvas::SceneCanvas;

/// The distance from the outer rows to the edges of their area.
const MARGIN: f32 = 15.0;
/// The least average distance between rows that a footer leaves.
const PITCH_ABOVE_FOOTER_MIN: f32 = 26.0;
/// The hops of a story's first exchange, and those of an axis that also has room for its last card.
const OPENING_HOPS: (f32, f32) = (8.0, 11.0);

impl Scene for ClocksView {
    fn draw(&self, canvas: &mut SceneCanvas<'_>) {
        let gaps = (self.trace.rows.len().max(2) - 1) as f32;
        let spare = canvas.height - 2.0 * MARGIN - PITCH_ABOVE_FOOTER_MIN * gaps;
        // A low picture gives up its axis, then its bars, and then its table.
        let (table, bars) = match self.evidence {
            StampEvidence::Durations(_) => (stamps::height(canvas, spare), durations::HEIGHT),
            StampEvidence::Vectors { .. } => (vectors::table_height(spare), 0.0),
            StampEvidence::Counts(_) => (0.0, 0.0),
        };
        let has_table = table > 0.0 && table <= spare;
        let bars = if table + bars + 6.0 * gaps <= spare { bars } else { 0.0 };
        let footer = Rect { top: canvas.height - if has_table { table + bars } else { 0.0 }, ..canvas.bounds() };
        let has_axis = spare - footer.height() - AXIS_HEIGHT >= gaps * if has_table { 44.0 } else { 21.0 };
        let bottom = footer.top - if has_axis { AXIS_HEIGHT + 3.0 } else { 0.0 };
        let rows = Rows::draw_heads(canvas, &self.trace.rows, &row_ys(self, bottom));
        let uses_wall_clocks = matches!(self.evidence, StampEvidence::Durations(_));
        let left = wall_clocks::draw_faces(canvas, uses_wall_clocks).max(rows.left) + LIFELINE_OVERSHOOT;
        let right = values::draw_current(canvas, self, &rows) - LIFELINE_OVERSHOOT - 2.0;
        let axis = TimeAxis::shortened(&self.trace, axis_hops(canvas, &self.trace), left, right);
        if has_axis {
            let y = footer.top - AXIS_HEIGHT;
            axis.draw(canvas, &self.trace, y);
            canvas.reserve(Rect { left, top: y - 2.0, right, bottom: y + 2.0 });
        }
        canvas.reserve(footer);
        let trace = Trace::new(canvas, &self.trace, rows, axis);
        if let StampEvidence::Vectors { writes, .. } = &self.evidence {
            vectors::draw_pasts(canvas, &trace, writes);
        }
        trace.draw_lifelines(canvas);
        values::draw_bands(canvas, &trace, self);
        if uses_wall_clocks {
            wall_clocks::draw_jumps(canvas, &trace, self);
        }
        trace.draw_cuts(canvas);
        trace.draw_spans(canvas);
        let drawn = TraceView {
            now: self.trace.now,
            hop: self.trace.hop,
            events: self.trace.events.clone(),
            messages: messages::draw_blocked(canvas, &trace, self),
            ..TraceView::default()
        };
        let trace = Trace { view: &drawn, ..trace };
        trace.draw_messages(canvas);
        events::draw(canvas, &trace);
        values::draw_cards(canvas, &trace, self, !has_table);
        match &self.evidence {
            StampEvidence::Counts(counts) => counts::draw(canvas, &trace, self, counts),
            _ if !has_table => {}
            StampEvidence::Durations(durations) => {
                stamps::draw(canvas, Rect { bottom: footer.top + table, ..footer }, &self.writes);
                if bars > 0.0 {
                    durations::draw(canvas, footer, durations);
                }
            }
            StampEvidence::Vectors { writes, verdict } => vectors::draw_table(canvas, footer, writes, verdict),
        }
    }

    fn describe(&self, facts: &LabFacts<'_>) -> Html {
        description::render_description(facts, self)
    }
}

/// Returns each row's y. Neighbouring replicas get the most room, and the rows from the third replica on the least.
fn row_ys(view: &ClocksView, bottom: f32) -> Vec<f32> {
    let rows = &view.trace.rows;
    let is_replica = |nth: usize| rows[nth].process.index() < view.replicas.len();
    let weight = |nth: usize| match (is_replica(nth - 1), is_replica(nth)) {
        (true, true) => 2.0,
        (false, false) => 0.2,
        (true, false) if rows[nth - 1].process.0 >= 2 => 0.5,
        (false, true) if rows[nth].process.0 > 0 => 0.9,
        _ => 1.0,
    };
    let has_room_for_labels = bottom > 36.0 * rows.len() as f32;
    let [above, below] = [0, rows.len() - 1].map(|nth| {
        MARGIN
            + if has_room_for_labels {
                7.0
            } else if is_replica(nth) {
                5.0
            } else {
                0.0
            }
    });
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
    let story = story_hops(canvas.facts, view.hop);
    let is_opening = view.cuts.is_empty() && TimeAxis::hops_needed(view) <= OPENING_HOPS.0;
    if is_opening && !canvas.is_narrow && story > 1.3 * OPENING_HOPS.1 { OPENING_HOPS.1 } else { story }
}
