//! Throughput against machines, beside the machines and under the cost of one request.

use model::view::scene::curve::CurveView;
use model::words::{count_with_noun, with_commas};

use super::dots::{self, Dot};
use super::plotting::{
    Axis, CHART_HEIGHT_MIN, draw_axes, draw_curve, draw_dot, draw_level, draw_upright, explain_theory, label_dot,
    label_room,
};
use super::{cluster, cost, number, theory};
use crate::canvas::{Anchor, Label, Plot, Point, Priority, Rect, TextStyle, Wording, point};
use crate::lab::state::LabState;
use crate::stage::scenes::scene_canvas::SceneCanvas;

const CURVE_SEGMENTS: u8 = 32;

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &CurveView) {
    let (dots, whole) = (comparable_dots(canvas.state, view), canvas.bounds());
    let usual = canvas.state.lab().scenario.nodes.len() as u32;
    let most = dots.iter().map(|dot| dot.machines).fold(view.machines.max(2 * usual).max(4), u32::max);
    let is_summed = !dots.is_empty() || !canvas.state.withholds_answer();
    cost::draw(canvas, view, most - 1, is_summed);
    let area = Rect { top: cost::HEIGHT + (0.08 * (whole.height() - 170.0)).clamp(4.0, 20.0), ..whole };
    let chart = if canvas.is_narrow {
        let height = (26.0 * (view.peers / 8 + 1) as f32 + 4.0).min(area.height() - CHART_HEIGHT_MIN - 5.0);
        Rect { top: cluster::draw(canvas, view, Rect { bottom: area.top + height, ..area }, false) + 3.0, ..area }
    } else {
        let right = 0.35 * whole.width();
        cluster::draw(canvas, view, Rect { right, ..area }, true);
        Rect { left: right + 14.0, ..area }
    };
    if chart.height() >= CHART_HEIGHT_MIN {
        draw_chart(canvas, view, &dots, chart, usual, most);
    } else if let Some(dot) = dots.last().filter(|dot| dot.is_current) {
        canvas.label(Label::new(TextStyle::STRONG, &[sentence(dot)]).at(Anchor::middle(chart.centre())));
    }
}

fn demand(view: &CurveView) -> Option<u32> {
    view.trials.last()?.rate
}

fn comparable_dots(state: &LabState, view: &CurveView) -> Vec<Dot> {
    let mut dots = dots::record_and_list(state, view, None);
    dots.retain(|dot| (dot.cores, dot.rate) == (view.cores, demand(view)));
    dots
}

fn machines(count: u32) -> String {
    count_with_noun(count.into(), "machine")
}

/// Draws up to `most` machines, on a scale that holds the ideal for the `usual` number.
fn draw_chart(canvas: &mut SceneCanvas<'_>, view: &CurveView, dots: &[Dot], area: Rect, usual: u32, most: u32) {
    let (count, x_max) = (view.machines as f32, most as f32);
    let mut y_max =
        1.1 * theory::ideal_capacity(view, usual as f32).unwrap_or(10.0).max(demand(view).unwrap_or(0) as f32);
    while dots.iter().any(|dot| dot.throughput > y_max) {
        y_max *= 2.0;
    }
    let x = Axis { title: "machines", max: x_max, format: &with_commas };
    let y = Axis { title: "requests served a second", max: y_max, format: &with_commas };
    let plot = draw_axes(canvas, area, &x, most.div_ceil(4).next_power_of_two().into(), &y);
    if let Some(ideal) = theory::ideal_capacity(view, x_max) {
        let line = draw_curve(canvas, plot, "strand t0", &mut [(0.0, 0.0), (x_max, ideal)].into_iter());
        label_ideal(canvas, view, plot, line[line.len() - 1]);
    }
    if !canvas.state.withholds_answer() && theory::capacity(view, count).is_some() {
        let counts = (0..=CURVE_SEGMENTS).map(|nth| 1.0 + (x_max - 1.0) * f32::from(nth) / f32::from(CURVE_SEGMENTS));
        draw_curve(canvas, plot, "strand t1", &mut counts.map_while(|it| Some((it, theory::capacity(view, it)?))));
        explain_theory(
            canvas,
            if view.disturbance.is_some() { "capacity without faults" } else { "capacity, in theory" },
        );
        if dots.last().is_some_and(|dot| dot.is_current && dot.disturbance.is_none()) {
            draw_loss(canvas, view, plot);
        }
    }
    if let Some(rate) = demand(view) {
        let label = Label::new(TextStyle::MUTED.class("halo"), &["demand"]);
        draw_level(canvas, plot, rate as f32, label, false);
    }
    if !dots.iter().any(|dot| dot.machines == view.machines) {
        let words = machines(view.machines) + ": ?";
        draw_upright(canvas, plot, count, &words, plot.y.start - 16.0);
    }
    for dot in dots {
        let mark = draw_dot(canvas, plot, dot, (dot.machines as f32, dot.throughput), "t1");
        let (value, plain) = (number(dot.throughput), TextStyle::PLAIN.class("halo"));
        let label = if dot.is_current {
            let strong = if dot.disturbance.is_some() { TextStyle::FAULT } else { TextStyle::STRONG }.class("halo");
            let (large, on) = (Wording::new(strong.larger(6), &value), format!("with {}", machines(dot.machines)));
            let small = Wording::new(strong, &value);
            let one_line = small.clone().then(plain, &[" ", &on, dot.caveat()].concat());
            let has_room_below = plot.y.start - mark.bottom > 34.0;
            let two_lines = has_room_below.then(|| large.then(plain, dot.caveat()).line(plain, &on));
            Label::of(two_lines.unwrap_or_default()).or(one_line).or(small)
        } else {
            Label::new(plain, &[value])
        };
        let corner = Anchor::start(point(mark.right, mark.bottom)).by_top();
        label_dot(canvas, plot, dot, mark, label.at(corner).at(Anchor::right_of(mark)));
    }
}

/// Marks the ideal for the present number of machines, or else names its line at the end.
fn label_ideal(canvas: &mut SceneCanvas<'_>, view: &CurveView, plot: Plot, end: Point) {
    let ideal = theory::ideal_capacity(view, view.machines as f32).unwrap_or(0.0);
    let (at, style) = (plot.point(view.machines as f32, ideal), TextStyle::MUTED.class("halo"));
    let is_near_end = plot.y.unclamped(ideal) >= plot.y.end && at.distance(end) < 0.25 * plot.area().width();
    let (label, mark) = if is_near_end {
        canvas.dot("solid t0", at, 2.5);
        let (total, each) = (number(ideal), number(ideal / view.machines as f32));
        (Label::new(style, &[format!("ideal: {} × {each} = {total}", view.machines), format!("ideal: {total}")]), at)
    } else {
        (Label::new(style, &[format!("ideal: {} each", number(ideal / view.machines as f32)), "ideal".to_owned()]), end)
    };
    let mark = Rect::around(point(mark.x, mark.y + 3.0), 6.0, 3.0);
    canvas.label(
        label.at(Anchor::right_of(mark)).at(Anchor::left_of(mark)).within(label_room(plot)).priority(Priority::High),
    );
}

/// Measures the gap between the ideal and the capacity.
fn draw_loss(canvas: &mut SceneCanvas<'_>, view: &CurveView, plot: Plot) {
    let count = view.machines as f32;
    let Some((ideal, capacity)) = theory::ideal_capacity(view, count).zip(theory::capacity(view, count)) else {
        return;
    };
    let (from, to) = (plot.point(count, ideal), plot.point(count, capacity));
    if to.y - from.y < 22.0 {
        return;
    }
    canvas.line("tail is-fault", from, to);
    if plot.y.unclamped(ideal) < plot.y.end {
        canvas.draw_arrowhead("is-fault", to, point(from.x, from.y - 7.0));
    }
    canvas.reserve(Rect::between(from, to).inflate(2.0, 0.0));
    let (lost, style) = (number(ideal - capacity) + " lost", TextStyle::FAULT.class("halo"));
    let label = Label::new(style, &[[&lost, " to coordination"].concat()])
        .or(Wording::new(style, &lost).line(style, "to coordination"));
    let mut label = label.or(Wording::new(style, &lost)).within(label_room(plot));
    for side in [Anchor::right_of, Anchor::left_of] {
        for part in [0.45, 0.6] {
            label = label.at(side(Rect::around(from.lerp(to, part), 2.0, 0.0)));
        }
    }
    canvas.label(label.priority(Priority::High));
}

fn sentence(dot: &Dot) -> String {
    format!("{} served {} a second{}.", machines(dot.machines), number(dot.throughput), dot.caveat())
}

pub(super) fn describe(state: &LabState, view: &CurveView) -> Vec<String> {
    let count = view.machines as f32;
    let mut lines = vec![format!("A request takes {} of work, plus {} for each peer.", view.work, view.cost_per_peer)];
    lines.extend(demand(view).map(|rate| format!("The demand is {} a second.", number(rate as f32))));
    lines.extend(comparable_dots(state, view).iter().map(sentence));
    if let Some((ideal, capacity)) = theory::ideal_capacity(view, count).zip(theory::capacity(view, count))
        && !state.withholds_answer()
    {
        let (machines, capacity, ideal) = (machines(view.machines), number(capacity), number(ideal));
        lines.push(format!("In theory, {machines} can serve {capacity} a second, or {ideal} without coordination."));
    }
    lines
}
