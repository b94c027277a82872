//! The trace: a row for each process, with time running right. Requests and responses stay where they happened.
//!
//! A picture places its [`Rows`], chooses a [`TimeAxis`], and draws the layers of a [`Trace`] that it needs.

mod axis;
pub(super) mod call_tree;
pub(super) mod clocks;
pub(super) mod dependencies;
mod description;
mod events;
pub(crate) mod marks;
mod messages;
pub(super) mod outcomes;
pub(super) mod pages;
pub(super) mod requests;
mod rows;
mod spans;
pub(super) mod step_row;
pub(super) mod tallies;
mod unstored;

use model::view::scene::trace::TraceView;
use sim::{ProcessId, Time};

pub(super) use self::axis::{AXIS_HEIGHT, TimeAxis};
pub(super) use self::description::render_description;
pub(super) use self::rows::{ROW_PITCH_MIN, Rows};
use super::scene_canvas::SceneCanvas;
use crate::canvas::{Label, Point, TextStyle, Wording, point};
use crate::node::epoch_class;

/// The distance by which a lifeline overshoots each end of the axis.
const LIFELINE_OVERSHOOT: f32 = 8.0;

/// A trace with its rows and its axis.
pub(super) struct Trace<'a> {
    pub view: &'a TraceView,
    pub rows: Rows,
    pub axis: TimeAxis,
}

impl<'a> Trace<'a> {
    /// Creates a trace whose lifelines and open spans grow with the clock.
    pub(super) fn new(canvas: &mut SceneCanvas<'_>, view: &'a TraceView, rows: Rows, axis: TimeAxis) -> Self {
        canvas.grow_along(&|at| axis.x(at));
        Self { view, rows, axis }
    }

    /// Returns the place of a moment on a process's row, if both are in the picture.
    pub(super) fn point(&self, process: ProcessId, at: Time) -> Option<Point> {
        self.rows.y(process).filter(|_| at >= self.axis.start).map(|y| point(self.axis.x(at), y))
    }

    /// Returns the left and the right of a period, if any of it is in the picture. An open one ends at the cursor.
    pub(super) fn x_range(&self, from: Time, to: Option<Time>) -> Option<(f32, f32)> {
        let to = to.unwrap_or(self.view.now);
        (from >= self.axis.start || to > self.axis.start).then(|| (self.axis.x(from), self.axis.x(to)))
    }

    pub(super) fn draw_lifelines(&self, canvas: &mut SceneCanvas<'_>) {
        let (left, right) = (self.axis.left - LIFELINE_OVERSHOOT / 2.0, self.axis.right + LIFELINE_OVERSHOOT);
        for &(id, y) in &self.rows.all {
            canvas.line("guide", point(left, y), point(right, y));
            // A client's row stays faint, because other clients' messages only pass through it.
            if id.index() < canvas.view.nodes.len() {
                marks::draw_lifeline(canvas, point(left, y), point(self.axis.x(self.view.now), y));
            } else {
                canvas.avoid_line(point(left, y), point(right, y));
            }
        }
    }
}

pub(super) fn hue_class(hue: u8) -> &'static str {
    epoch_class(hue.into())
}

/// Makes a label that takes two lines before it takes a shorter wording.
pub(super) fn wrapping_label(style: TextStyle, wordings: &[String]) -> Label {
    wordings.iter().fold(Label::of(Wording::default()), |label, text| {
        label.or(Wording::new(style, text)).or(Wording::in_two_lines(style, text))
    })
}
