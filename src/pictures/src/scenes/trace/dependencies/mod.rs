//! The trace of dependencies: each one's faults under its cached answer, above the requests that they cost.

mod description;
mod failures;
mod lanes;
mod servers;

use maud::Html;
use model::view::scene::dependencies::DependenciesView;
use sim::{Span, Time};

use super::{AXIS_HEIGHT, ROW_PITCH_MIN, Rows, TimeAxis, Trace, tallies};
use crate::canvas::point;
use crate::facts::LabFacts;
use crate::scenes::scene::Scene;
use crate::scenes::scene_canvas::SceneCanvas;

/// The least height at which a dependency's row holds two lines of words.
const LANE_HEIGHT_MIN: f32 = 27.5;
/// The height of a line of words between rows.
const LINE_HEIGHT: f32 = 17.0;
/// The axis grows by this much at a time.
const AXIS_STEP: Span = Span::from_secs(30);

/// The vertical layout.
struct Layout {
    /// The middle of each row.
    ys: Vec<f32>,
    lane_height: f32,
    /// The top of the first client's row, and the bottom of the last.
    clients: (f32, f32),
    has_durations: bool,
    has_tallies: bool,
    axis_y: f32,
}

impl Layout {
    /// Gives each row its least height, and then spends the rest in order of importance.
    fn new(canvas: &SceneCanvas<'_>, view: &DependenciesView) -> Self {
        let (lanes, rows) = (view.dependencies.len() as f32, view.trace.rows.len() as f32);
        let room = canvas.height - AXIS_HEIGHT - (rows - lanes) * ROW_PITCH_MIN;
        let least_lane = LANE_HEIGHT_MIN.min(room / lanes);
        let mut spare = room - lanes * least_lane;
        let [durations, causes, lane_extra, database_gap, footer] =
            [LINE_HEIGHT, LINE_HEIGHT, 8.0 * lanes, 4.0, tallies::height(canvas)].map(|wanted| {
                let given = if spare >= wanted { wanted } else { 0.0 };
                spare -= given;
                given
            });
        let share = (spare / (rows + 3.0 * lanes)).min(18.0);
        let lane_height = least_lane + lane_extra / lanes + 4.0 * share;
        let (mut ys, mut y, mut clients_top) = (Vec::new(), (spare - share * (rows + 3.0 * lanes)) / 2.0, 0.0);
        for nth in 0..view.trace.rows.len() {
            let height = if nth < view.dependencies.len() { lane_height } else { ROW_PITCH_MIN + share };
            ys.push(y + height / 2.0);
            y += height;
            if nth + 2 == canvas.view.nodes.len() {
                y += database_gap;
            } else if nth + 1 == canvas.view.nodes.len() {
                y += causes;
                clients_top = y;
            }
        }
        Self {
            ys,
            lane_height,
            clients: (clients_top, y),
            has_durations: durations > 0.0,
            has_tallies: footer > 0.0,
            axis_y: y + durations,
        }
    }
}

impl Scene for DependenciesView {
    fn draw(&self, canvas: &mut SceneCanvas<'_>) {
        super::outcomes::set_aside_ledger_footer(canvas);
        let layout = Layout::new(canvas, self);
        let rows = Rows::draw_heads(canvas, &self.trace.rows, &layout.ys);
        canvas.arrangement.has_quiet_links = true;
        let (left, right) = (rows.left + 8.0, canvas.width - 12.0);
        let axis = TimeAxis::linear(self.trace.since, axis_end(self, canvas.end), left, right);
        axis.draw(canvas, &self.trace, layout.axis_y);
        let trace = Trace::new(canvas, &self.trace, rows, axis);
        failures::draw_periods(canvas, self, &trace, &layout);
        for &(_, y) in &trace.rows.all[self.dependencies.len()..] {
            canvas.line("guide", point(left, y), point(right, y));
        }
        for (history, &y) in self.dependencies.iter().zip(&layout.ys) {
            lanes::draw(canvas, self, history, &trace, lanes::Lane::around(y, layout.lane_height));
        }
        servers::draw(canvas, self, &trace);
        trace.draw_cuts(canvas);
        failures::draw_requests(canvas, self, &trace);
        if layout.has_tallies {
            tallies::draw(canvas, left);
        }
    }

    fn describe(&self, facts: &LabFacts<'_>) -> Html {
        description::render_description(facts, self)
    }
}

/// Returns the time at the right of the axis. It moves in large steps, so that the picture holds still.
fn axis_end(view: &DependenciesView, run_end: Time) -> Time {
    let (since, now) = (view.trace.since, view.trace.now);
    let length = if since == Time::ZERO {
        now.0.max((run_end.0 / 2).clamp(1, 2 * AXIS_STEP.0)).next_multiple_of(AXIS_STEP.0)
    } else {
        now.since(since).0.next_power_of_two()
    };
    run_end.min(since + Span(length))
}
