//! The expected cost of each design by number of teams. The point where two curves cross is the tipping point.

use core::fmt::Write as _;

use maud::html;
use model::view::Figure;
use model::view::scene::{CostCurve, PipelineView};

use super::design_name;
use crate::canvas::{Point, point};
use crate::dom::number::Coord;
use crate::stage::figures::split_currency_sign;
use crate::stage::scenes::scene_canvas::SceneCanvas;

const HUES: [&str; 2] = ["t0", "t3"];

/// The plotted area, from its upper left to its lower right corner, and the values at its upper and right edges.
#[derive(Clone, Copy)]
struct Chart {
    from: Point,
    to: Point,
    most_teams: f32,
    max_cost: f32,
}

impl Chart {
    fn point_for(self, teams: f32, cost: f32) -> Point {
        let Self { from, to, most_teams, max_cost: limit } = self;
        point(
            from.x + (to.x - from.x) * (teams - 1.0).max(0.0) / (most_teams - 1.0),
            to.y - (to.y - from.y) * (cost / limit).min(1.0),
        )
    }
}

/// Returns a curve's cost for a number of teams.
fn cost_at(curve: &CostCurve, teams: f32) -> f32 {
    let next = curve.points.partition_point(|(x, _)| *x < teams).clamp(1, curve.points.len() - 1);
    let ((x0, y0), (x1, y1)) = (curve.points[next - 1], curve.points[next]);
    y0 + (y1 - y0) * (teams - x0) / (x1 - x0)
}

/// Returns the number of teams from which the second curve is the cheaper one, if that changes on the chart.
pub(in crate::stage::scenes) fn break_even_team_count([one, split]: [&CostCurve; 2]) -> Option<f32> {
    let gaps: Vec<(f32, f32)> = one.points.iter().zip(&split.points).map(|((x, a), (_, b))| (*x, a - b)).collect();
    let pair = gaps.windows(2).find(|pair| pair[0].1 < 0.0 && pair[1].1 >= 0.0)?;
    Some(pair[0].0 + (pair[1].0 - pair[0].0) * pair[0].1 / (pair[0].1 - pair[1].1))
}

/// Words an amount briefly: `46`, `27k`, `1.2M`.
pub(super) fn format_amount(value: f32) -> String {
    match (value + 0.5) as u64 {
        whole @ 0..1_000 => whole.to_string(),
        whole @ 1_000..999_500 => format!("{}k", (whole + 500) / 1_000),
        whole => format!("{}.{}M", (whole + 50_000) / 1_000_000, (whole + 50_000) % 1_000_000 / 100_000),
    }
}

/// Draws the chart from a corner to the canvas's right edge, and down to `bottom`. The curves predict the last figure.
pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &PipelineView, figures: &[Figure], corner: Point, bottom: f32) {
    let (Some(last), Some(figure)) = (view.curves.last(), figures.last()) else { return };
    let (usual, most_teams) = (cost_at(last, 5.0).max(1.0), last.points[last.points.len() - 1].0);
    let highest = view.curves.iter().map(|curve| cost_at(curve, view.teams)).fold(0.0, f32::max);
    let chart = Chart {
        from: point(corner.x + 34.0, corner.y + 22.0),
        to: point(canvas.width - 8.0, bottom - 34.0),
        most_teams,
        max_cost: (1.25 * highest).clamp(1.8 * usual, 4.0 * usual),
    };
    let wordings = match split_currency_sign(&canvas.in_lesson_terms(&figure.name)) {
        ("", name) => [format!("{name}, expected"), name.to_owned()],
        (unit, _) => [format!("The average bill, in {unit}"), format!("Bill in {unit}")],
    };
    canvas.old_label("strong", point(corner.x, corner.y + 7.0), canvas.width - corner.x, &wordings);
    match &view.curves[..] {
        [one, split] => shade_cheaper_side(canvas, [one, split], chart),
        _ => shade_overload(canvas, last, chart),
    }
    draw_axes(canvas, chart, view.teams);
    for (curve, hue) in view.curves.iter().zip(if view.curves.len() > 1 { HUES } else { ["t1"; 2] }) {
        canvas.path(&["strand is-heavy ", hue].concat(), &curve_path(curve, chart));
        if cost_at(curve, view.teams) <= chart.max_cost {
            canvas.dot(&["solid ", hue].concat(), chart.point_for(view.teams, cost_at(curve, view.teams)), 5.0);
        }
    }
    match &view.curves[..] {
        [one, split] => draw_curve_names(canvas, [one, split], chart),
        _ => draw_curve_values(canvas, last, chart),
    }
}

/// Returns a curve's path, which ends where it leaves the chart.
fn curve_path(curve: &CostCurve, chart: Chart) -> String {
    let (mut d, mut before) = (String::new(), None::<(f32, f32)>);
    for &(teams, cost) in &curve.points {
        let leaves_at =
            before.filter(|_| cost > chart.max_cost).map(|(x, y)| x + (teams - x) * (chart.max_cost - y) / (cost - y));
        let at = chart.point_for(leaves_at.unwrap_or(teams), cost);
        let _ = write!(d, "{}{} {}", if d.is_empty() { 'M' } else { 'L' }, Coord(at.x), Coord(at.y));
        if cost > chart.max_cost {
            break;
        }
        before = Some((teams, cost));
    }
    d
}

/// Names two curves at their left ends, or else in the key.
fn draw_curve_names(canvas: &mut SceneCanvas<'_>, curves: [&CostCurve; 2], chart: Chart) {
    let starts = curves.map(|curve| chart.point_for(1.0, cost_at(curve, 1.0)));
    for (nth, (curve, hue)) in curves.into_iter().zip(HUES).enumerate() {
        let (at, other, name) = (starts[nth], starts[1 - nth], design_name(curve));
        let is_lower = at.y > other.y || (nth == 0 && at.y >= other.y);
        let y = at.y + if is_lower && chart.to.y - at.y >= 20.0 { 11.0 } else { -13.0 };
        if y >= chart.from.y + 22.0 && (!is_lower || y > at.y || y - other.y >= 10.0) {
            canvas.old_text("strong", point(at.x + 6.0, y), &name);
        } else {
            canvas.add_to_key(html! { path.strand.is-heavy.(hue) d="M-10 0H10" {} }, &name);
        }
    }
}

/// Writes a single curve's value at each number of teams.
fn draw_curve_values(canvas: &mut SceneCanvas<'_>, curve: &CostCurve, chart: Chart) {
    for teams in team_axis_ticks(chart).skip(1).filter(|teams| cost_at(curve, *teams) <= chart.max_cost * 0.9) {
        let at = chart.point_for(teams, cost_at(curve, teams));
        canvas.dot("solid t1", at, 3.5);
        canvas.old_text("strong end", point(at.x - 5.0, at.y - 10.0), &format_amount(cost_at(curve, teams)));
    }
}

/// Shades the numbers of teams that send more changes than a pipeline can release.
fn shade_overload(canvas: &mut SceneCanvas<'_>, curve: &CostCurve, chart: Chart) {
    let x = chart.point_for(curve.capacity, 0.0).x;
    if x < chart.to.x - 16.0 {
        canvas.rect("band", point(x, chart.from.y), chart.to);
        canvas.line("strand absent is-fault", point(x, chart.from.y), point(x, chart.to.y));
        canvas.old_text(
            "mid strong is-fault",
            point(x.midpoint(chart.to.x), chart.from.y.midpoint(chart.to.y)),
            "over",
        );
        canvas.old_text(
            "mid strong is-fault",
            point(x.midpoint(chart.to.x), chart.from.y.midpoint(chart.to.y) + 14.0),
            "100%",
        );
        canvas.explain_cell("band", "overload: more changes than it can release");
    }
}

/// Shades the side of the chart on which splitting is cheaper, and marks the tipping point.
fn shade_cheaper_side(canvas: &mut SceneCanvas<'_>, [one, split]: [&CostCurve; 2], chart: Chart) {
    let Chart { from, to, .. } = chart;
    let crossing = break_even_team_count([one, split]).map(|teams| chart.point_for(teams, cost_at(split, teams)));
    let always = cost_at(split, 1.0) <= cost_at(one, 1.0);
    let x = crossing.map_or(if always { from.x } else { to.x }, |at| at.x);
    canvas.rect("solid t3 is-pale", point(x, from.y), to);
    if to.x - x >= 52.0 {
        canvas.old_label("muted end", point(to.x - 3.0, to.y - 9.0), to.x - x, &["splitting wins", "split"]);
    }
    if x - from.x >= 56.0 {
        canvas.old_label(
            "muted halo",
            point(from.x + 5.0, from.y + 9.0),
            x - from.x - 5.0,
            &["monolith wins", "monolith"],
        );
    }
    let Some(at) = crossing else { return };
    canvas.dot("ring", at, 8.0);
    // Both curves rise, so there is room above on the left, and below on the right.
    if at.x - from.x >= 108.0 && at.y - from.y >= 58.0 {
        canvas.line("axis", point(at.x - 6.0, at.y - 6.0), point(at.x - 18.0, at.y - 24.0));
        canvas.old_text("name end", point(at.x - 14.0, at.y - 33.0), "tipping point");
    } else if to.y - at.y >= 42.0 {
        canvas.old_text(
            "name halo",
            point((at.x + 8.0).clamp(from.x + 76.0, to.x - 90.0), at.y + 18.0),
            "tipping point",
        );
    } else {
        canvas.add_to_key(html! { circle.ring r="7" {} }, "tipping point");
    }
}

/// Returns the numbers of teams that the axis names.
fn team_axis_ticks(chart: Chart) -> impl Iterator<Item = f32> {
    let stride = (chart.most_teams / 10.0).ceil() as usize;
    (1_u16..).map(f32::from).take_while(move |teams| *teams <= chart.most_teams + 0.01).step_by(stride)
}

fn draw_axes(canvas: &mut SceneCanvas<'_>, chart: Chart, chosen: f32) {
    let steps = (0..12).flat_map(|power| [1.0, 2.0, 5.0].map(|factor| factor * 10.0_f32.powi(power)));
    let lines_max = ((chart.to.y - chart.from.y) / 44.0).clamp(2.5, 5.0);
    let step = steps.into_iter().find(|step| chart.max_cost / step <= lines_max).unwrap_or(chart.max_cost);
    for value in (0_u8..).map(|nth| f32::from(nth) * step).take_while(|value| *value <= chart.max_cost) {
        let (from, to) = (chart.point_for(1.0, value), chart.point_for(chart.most_teams, value));
        canvas.line(if value > 0.0 { "guide" } else { "axis" }, from, to);
        canvas.old_text("muted end", point(from.x - 5.0, from.y), &format_amount(value));
    }
    canvas.line("axis absent", chart.point_for(chosen, 0.0), chart.point_for(chosen, chart.max_cost));
    for teams in team_axis_ticks(chart) {
        let (at, class) =
            (chart.point_for(teams, 0.0), if (teams - chosen).abs() < 0.1 { "mid strong" } else { "mid muted" });
        canvas.old_text(class, point(at.x, at.y + 13.0), &format_amount(teams));
    }
    canvas.old_text("mid muted", point(chart.from.x.midpoint(chart.to.x), chart.to.y + 27.0), "teams");
}
