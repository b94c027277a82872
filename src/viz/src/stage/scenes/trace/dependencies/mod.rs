//! The trace of dependencies: each one's faults under its cached answer, above the requests that they cost.

mod description;
mod failures;
mod lanes;

use model::view::scene::dependencies::{DependenciesView, StalledStart};
use model::view::scene::trace::{TraceSpan, TraceSpanKind};
use sim::{Span, Time};

pub(in crate::stage::scenes) use self::description::render_description;
use super::spans::draw_box;
use super::{AXIS_HEIGHT, ROW_PITCH_MIN, Rows, TimeAxis, Trace};
use crate::canvas::{Label, Rect, Scale, TextStyle, point};
use crate::stage::scenes::scene_canvas::SceneCanvas;
use crate::stage::scenes::tallies;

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
        let [durations, causes, lane_extra, footer] = [LINE_HEIGHT, LINE_HEIGHT, 8.0 * lanes, tallies::height(canvas)]
            .map(|wanted| {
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
            if nth + 1 == canvas.view.nodes.len() {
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

pub(in crate::stage::scenes) fn draw(canvas: &mut SceneCanvas<'_>, view: &DependenciesView) {
    let layout = Layout::new(canvas, view);
    let rows = Rows::draw_heads(canvas, &view.trace.rows, &layout.ys);
    let (start, end) = (view.trace.since, axis_end(view, canvas.end));
    let scale = Scale::new((start.0 as f32, end.0 as f32), rows.left + 8.0, canvas.width - 12.0);
    let trace = Trace { view: &view.trace, rows, axis: TimeAxis::linear(start, end, scale.start, scale.end) };
    let step = scale.tick_step(36.0).max(1_000_000);
    canvas.draw_x_axis(scale, layout.axis_y, step, &|us| format!("{} s", us / 1_000_000));
    failures::draw_periods(canvas, view, &trace, &layout);
    for &(_, y) in &trace.rows.all[view.dependencies.len()..] {
        canvas.line("guide", point(scale.start, y), point(scale.end, y));
    }
    for (history, &y) in view.dependencies.iter().zip(&layout.ys) {
        lanes::draw(canvas, history, &trace, lanes::Lane::around(y, layout.lane_height));
    }
    for stall in &view.stalled_starts {
        draw_stalled_start(canvas, &trace, stall, view);
    }
    for span in &view.trace.spans {
        let is_restart =
            span.kind == TraceSpanKind::Down && span.to.is_some_and(|to| to.since(span.from) <= Span::from_secs(1));
        let words = if is_restart { vec!["restart".to_owned()] } else { Vec::new() };
        if let Some(y) = trace.rows.y(span.process) {
            trace.draw_span(canvas, &TraceSpan { words, ..*span }, y);
        }
    }
    trace.draw_cuts(canvas);
    failures::draw_requests(canvas, view, &trace);
    if layout.has_tallies {
        tallies::draw(canvas, scale.start);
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

fn draw_stalled_start(canvas: &mut SceneCanvas<'_>, trace: &Trace<'_>, stall: &StalledStart, view: &DependenciesView) {
    // A service that waits for several dependencies gets one bar, for the longest wait.
    let same_start = view.stalled_starts.iter().filter(|it| (it.service, it.from) == (stall.service, stall.from));
    if same_start.max_by_key(|it| it.to.unwrap_or(view.trace.now)) != Some(stall) {
        return;
    }
    let Some(((left, right), y)) = trace.x_range(stall.from, stall.to).zip(trace.rows.y(stall.service)) else { return };
    let words = format!("can’t start without {}", canvas.process_name(stall.dependency));
    let bounds = Rect { left, top: y - 9.0, right, bottom: y + 9.0 };
    draw_box(canvas, "hollow is-fault", bounds, Label::new(TextStyle::FAULT, &[&words, "can’t start"]));
}
