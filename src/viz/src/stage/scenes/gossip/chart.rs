//! The chart under the grid: the news of a crash, the false deaths or the size of the lists, over the whole run.

use model::view::scene::{GossipSample, GossipView};
use reactive_graph::prelude::*;
use sim::Time;

use crate::canvas::point;
use crate::dom::number::Coord;
use crate::stage::scenes::scene_canvas::{SceneCanvas, TimeAxis};

/// The height from which the chart labels its time axis.
pub(super) const HEIGHT_WITH_TIMES: f32 = 76.0;

/// A number over time, with its hue and its words.
struct Series {
    value: fn(&GossipSample) -> u8,
    hue: &'static str,
    words: &'static str,
}

const SUSPECTING_SERIES: Series = Series { value: |it| it.suspecting - it.knowing, hue: "t2", words: "suspect it" };
const KNOWING_SERIES: Series = Series { value: |it| it.knowing, hue: "t1", words: "know it" };
const WRONGLY_DEAD_SERIES: Series =
    Series { value: |it| it.wrongly_dead, hue: "is-fault", words: "wrongly dead on others’ lists so far" };
const LISTED_SERIES: Series =
    Series { value: |it| it.listed, hue: "t0", words: "members seen by each node, on average" };

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &GossipView, top: f32) {
    let (count, latest) = (view.nodes.len(), view.history.last().copied().unwrap_or_default());
    let (all, most): (&[Series], _) = match (view.crashed, view.busy) {
        (Some(_), Some(_)) => (&[SUSPECTING_SERIES, KNOWING_SERIES, WRONGLY_DEAD_SERIES], count),
        (Some(_), None) => (&[SUSPECTING_SERIES, KNOWING_SERIES], count),
        (None, Some(_)) => (&[WRONGLY_DEAD_SERIES], (count / 2).max(latest.wrongly_dead.into())),
        (None, None) => (&[LISTED_SERIES], count),
    };
    let axis = TimeAxis { left: 26.0, right: canvas.width - 2.0, span: canvas.end };
    let has_times = canvas.height - top >= HEIGHT_WITH_TIMES;
    let (ceiling, floor) = (top + 20.0, canvas.height - if has_times { 17.0 } else { 5.0 });
    let y = |value: u8| floor - (floor - ceiling) * f32::from(value) / most.max(1) as f32;
    let x = |nth: usize| axis.x_at_time(Time(nth as u64 * GossipSample::INTERVAL.0));
    draw_shaded_periods(canvas, view, axis, ceiling, floor);
    if has_times {
        canvas.old_draw_seconds_axis(point(axis.left, floor), axis.right);
    } else {
        canvas.line("axis", point(axis.left, floor), point(axis.right, floor));
    }
    canvas.old_text("end faint", point(axis.left - 4.0, ceiling + 2.0), &most.to_string());
    canvas.old_text("end faint", point(axis.left - 4.0, floor - 4.0), "0");

    let mut label_x = axis.left;
    for series in all {
        let mut path = format!("M{} {}", Coord(axis.left), Coord(y(view.history.first().map_or(0, series.value))));
        for (nth, pair) in view.history.windows(2).enumerate() {
            if (series.value)(&pair[0]) != (series.value)(&pair[1]) {
                path += &format!("H{}V{}", Coord(x(nth + 1)), Coord(y((series.value)(&pair[1]))));
            }
        }
        canvas.path(
            &["strand is-heavy ", series.hue].concat(),
            &format!("{path}H{}", Coord(axis.x_at_time(canvas.view.at))),
        );
        let text = format!("{} {}", (series.value)(&latest), series.words);
        if label_x + 14.0 + canvas.old_text_width("", &text) <= canvas.width {
            canvas.line(
                &["strand is-heavy ", series.hue].concat(),
                point(label_x, top + 8.0),
                point(label_x + 10.0, top + 8.0),
            );
            canvas.old_text("strong", point(label_x + 14.0, top + 8.0), &text);
            label_x += canvas.old_text_width("", &text) + 24.0;
        }
    }
    if let Some(crashed) = view.crashed {
        canvas.cross(point(axis.x_at_time(canvas.view.nodes[crashed.index()].role_since), floor));
    }
}

/// Shades the times of stalls and cuts, and the time from the first suspicion of a crash to the first verdict.
fn draw_shaded_periods(canvas: &mut SceneCanvas<'_>, view: &GossipView, axis: TimeAxis, ceiling: f32, floor: f32) {
    let (now, at) = (canvas.view.at, |nth: usize| Time(nth as u64 * GossipSample::INTERVAL.0));
    let mut bands: Vec<(Time, Time, &str, &[&str])> = Vec::new();
    let mut start = 0;
    for run in view.history.chunk_by(|one, next| one.is_stalled == next.is_stalled) {
        if run[0].is_stalled {
            bands.push((at(start), at(start + run.len()).min(now), "tinted t2", &["stalled", ""]));
        }
        start += run.len();
    }
    for cut in canvas.state.snapshot.get_untracked().overview.cuts.iter().filter(|cut| cut.from <= now) {
        bands.push((cut.from, cut.to.map_or(now, |to| to.min(now)), "band", &["network cut", "cut", ""]));
    }
    if let Some(first) =
        view.history.iter().position(|it| it.suspecting > 0).filter(|_| view.crashed.is_some() && view.busy.is_none())
    {
        let until = view.history.iter().position(|it| it.knowing > 0).map_or(now, at);
        bands.push((
            at(first),
            until,
            "wash",
            &["waiting out the suspicion timeout", "suspicion timeout", "timeout", ""],
        ));
    }
    let mut free_from = 0.0;
    for (from, to, class, words) in bands {
        let (left, right) = (axis.x_at_time(from), axis.x_at_time(to));
        canvas.rect(class, point(left, ceiling), point(right, floor));
        if left >= free_from {
            let y = if view.busy.is_some() { ceiling + 10.0 } else { floor - 9.0 };
            canvas.old_label("mid muted", point(left.midpoint(right), y), right - left, words);
            free_from = right;
        }
    }
}
