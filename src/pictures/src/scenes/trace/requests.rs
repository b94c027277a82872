//! Requests on their way from clients to a store and back, beside what each side has in the end.

use core::cell::OnceCell;

use maud::Html;
use model::view::scene::trace::{RowOutcome, TraceView};
use model::view::scene::{SceneKind, SceneView};
use sim::{Span, Time};

use super::outcomes::{self, COLUMN_WIDTH, FOOTER_HEIGHT};
use super::spans::{VALUE_BOTTOM, VALUE_TOP};
use super::{AXIS_HEIGHT, LIFELINE_OVERSHOOT, ROW_PITCH_MIN, Rows, TimeAxis, Trace};
use crate::canvas::Rect;
use crate::facts::LabFacts;
use crate::scenes::scene::Scene;
use crate::scenes::scene_canvas::SceneCanvas;

/// The least and the most hops that an axis starts with.
const HOPS_RANGE: (f32, f32) = (9.0, 90.0);
/// The hops of a lab whose story is up to the reader: room for a request and two retries.
const OPEN_ENDED_HOPS: f32 = 13.0;
/// The longest story that is played in advance.
const STORY_END_MAX: Time = Time(20_000_000);
/// The height of the words under the last row's values.
const REMARK_HEIGHT: f32 = 21.0;

/// The hops that the lesson's own story takes.
#[derive(Default)]
struct StoryHops(OnceCell<f32>);

impl Scene for TraceView {
    fn draw(&self, canvas: &mut SceneCanvas<'_>) {
        let figures: Vec<RowOutcome> = match outcomes::ledger_totals(canvas, self.events.iter().any(|it| it.is_harm)) {
            Some(totals) => totals.into(),
            None => self.rows.last().and_then(|row| row.outcome.clone()).into_iter().collect(),
        };
        let (has_column, has_footer) = (!canvas.is_narrow, figures.len() > 1 && canvas.is_narrow);
        let bottom = canvas.height - if has_footer { FOOTER_HEIGHT } else { 0.0 };
        // A low picture gives up its margin, then its axis, and then the words under its values.
        let mut spare = bottom - VALUE_BOTTOM - ROW_PITCH_MIN * self.rows.len() as f32 - 44.0;
        let [remarks, axis_height, margin] = [REMARK_HEIGHT, AXIS_HEIGHT + 6.0, 10.0].map(|wanted| {
            spare -= wanted;
            if spare >= 0.0 { wanted } else { 0.0 }
        });
        let first = if remarks > 0.0 { 23.0 + margin } else { 20.0 };
        let last = bottom - axis_height - remarks - VALUE_BOTTOM - 1.0;
        let ys = Rows::spread(canvas, &self.rows, first, last);
        let rows = Rows::draw_heads(canvas, &self.rows, &ys);
        let right = canvas.width - LIFELINE_OVERSHOOT - if has_column { COLUMN_WIDTH } else { 1.0 };
        let axis = TimeAxis::shortened(self, story_hops(canvas.facts, self.hop), rows.left + LIFELINE_OVERSHOOT, right);
        if axis_height > 0.0 {
            let y = bottom - AXIS_HEIGHT;
            axis.draw(canvas, self, y);
            canvas.reserve(Rect { left: axis.left, top: y - 2.0, right, bottom: y + 2.0 });
        }
        if has_footer {
            outcomes::draw_footer(canvas, &figures);
        } else if has_column {
            let last_client = ys.get(canvas.view.clients.len().saturating_sub(1)).copied().unwrap_or(first);
            let places = [last + VALUE_TOP, first.midpoint(last_client).max(44.0)];
            for (outcome, y) in figures.iter().rev().zip(places) {
                outcomes::draw_at_row_end(canvas, outcome, y);
            }
        }
        let trace = Trace::new(canvas, self, rows, axis);
        trace.draw_lifelines(canvas);
        trace.draw_cuts(canvas);
        trace.draw_spans(canvas);
        trace.draw_events(canvas);
        trace.draw_unstored_writes(canvas);
        trace.draw_messages(canvas);
    }

    fn describe(&self, facts: &LabFacts<'_>) -> Html {
        super::render_description(facts, self)
    }
}

/// Plays the lesson's own run once, out of sight, so that its story fills the axis without a change of scale.
pub(super) fn story_hops(facts: &LabFacts<'_>, hop: Span) -> f32 {
    *facts.memory.get_or_default::<StoryHops>().0.get_or_init(|| {
        let lab = facts.lab;
        // In a page, the challenge comes apart from the lab and is decoded later.
        if facts.has_challenge {
            return OPEN_ENDED_HOPS;
        }
        let mut run = lab.start();
        // The last sentence may come before the last response has made its two hops.
        let end = facts.lesson_text.sentences.last().map_or(lab.scenario.until, |sentence| sentence.at + hop + hop);
        run.seek(end.min(STORY_END_MAX));
        let hops = match run.scene(SceneKind::Trace) {
            Some(SceneView::Clocks(view)) => Some(TimeAxis::hops_needed(&view.trace)),
            Some(SceneView::Trace(view)) => Some(TimeAxis::hops_needed(&view)),
            _ => None,
        };
        hops.filter(|hops| *hops <= HOPS_RANGE.1).map_or(OPEN_ENDED_HOPS, |hops| hops.max(HOPS_RANGE.0))
    })
}
