//! The bottleneck's past: its backlog, and its calls and answers against its capacity. Or else the tail latency.

use model::headline::format_span;
use model::view::Status;
use model::view::scene::queue::{Flow, QueueingView, Traffic};
use reactive_graph::prelude::*;
use sim::Time;

use super::episodes::{self, Episode};
use super::marks::push;
use super::{number, timeout_backlog};
use crate::canvas::{Anchor, Label, Plot, Priority, Rect, Scale, TextStyle, Wording, point};
use crate::lab::viewport::TimelineScale;
use crate::stage::order::insertion_sort_by_key;
use crate::stage::scenes::scene_canvas::SceneCanvas;

/// A rate is the mean from this long before a moment to this long after it, in µs.
const SMOOTHING_US: u64 = 500_000;
/// The height from which the backlog has a chart too.
const TWO_CHARTS_HEIGHT: f32 = 84.0;
/// The share of the backlog's chart that is below the timeout. The rest has its own scale.
const BELOW_TIMEOUT: f32 = 0.42;
/// A capacity of more than this many times the load is left out, because it would flatten the chart.
const CAPACITY_RATIO_MAX: f32 = 10.0;
const HATCH_PITCH: f32 = 4.0;

/// Times in µs, each with a value.
type Series = Vec<(f32, f32)>;

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &QueueingView, room: Rect) {
    let left = room.left + canvas.desktop_or_phone(70.0, 58.0);
    let mut area = Rect { left, top: room.top + 16.0, right: room.right - 1.0, bottom: room.bottom - 17.0 };
    let end = TimelineScale::of(canvas.state, &canvas.state.snapshot.get()).end.max(canvas.view.at);
    let (time, episodes) = (Scale::until(end, area.left, area.right), episodes::find(canvas, view));
    episodes::draw(canvas, &episodes, time, area);
    canvas.draw_seconds_axis(time, area.bottom);
    if !view.tail_latency.is_empty() {
        return draw_tail_latency(canvas, view, time, area);
    }
    let tier = &view.tiers[view.bottleneck];
    if let ([server], [_]) = (&tier.servers[..], &view.tiers[..]) {
        episodes::draw_recovery(canvas, view, &episodes, time, area.top);
        let has_room = area.height() >= TWO_CHARTS_HEIGHT;
        if let Some(limit) = timeout_backlog(tier, server).filter(|it| has_room && *it <= 10 * tier.queue_limit) {
            let bottom = area.top + 0.36 * area.height();
            draw_backlog(canvas, view, limit, time, Rect { top: area.top + 5.0, bottom, ..area });
            area.top = bottom;
        }
    }
    draw_load(canvas, view, &episodes, time, Rect { top: area.top + 5.0, ..area });
}

fn fill(canvas: &mut SceneCanvas<'_>, class: &str, plot: Plot, series: &Series) {
    let mut d = plot.line_path(series);
    if let Some((start, _)) = series.first() {
        push(&mut d, 'V', &[plot.y.start]);
        push(&mut d, 'H', &[plot.x.at(*start)]);
    }
    canvas.path(class, &d);
}

fn label_axis(canvas: &mut SceneCanvas<'_>, label: Label, area: Rect, y: f32) {
    let anchor = Anchor::end(point(area.left - 5.0, y));
    canvas.label(label.at(anchor).at(anchor.by_bottom()).at(anchor.by_top()));
}

fn draw_tail_latency(canvas: &mut SceneCanvas<'_>, view: &QueueingView, time: Scale, area: Rect) {
    let Some(&(now, latest)) = view.tail_latency.last() else { return };
    let worst = view.tail_latency.iter().fold(latest, |worst, (_, it)| worst.max(*it));
    let plot = Plot { x: time, y: Scale::new((0.0, worst.0 as f32), area.bottom, area.top + 3.0) };
    let start = (Time::ZERO, view.tail_latency[0].1);
    let series: Series =
        [&start].into_iter().chain(&view.tail_latency).map(|(at, p99)| (at.0 as f32, p99.0 as f32)).collect();
    fill(canvas, "tinted t1", plot, &series);
    canvas.path("strand t1", &plot.line_path(&series));
    let top = Wording::new(TextStyle::MUTED, "p99 ").then(TextStyle::STRONG, &format_span(worst));
    label_axis(canvas, Label::of(top).or(Wording::new(TextStyle::STRONG, &format_span(worst))), area, plot.y.end);
    let end = plot.point(now.0 as f32, latest.0 as f32);
    canvas.dot("solid t1", end, 3.0);
    let (label, dot) =
        (Label::new(TextStyle::STRONG, &[format!("p99 now {}", format_span(latest))]), Rect::around(end, 3.0, 3.0));
    canvas.label(
        label
            .at(Anchor::above(dot))
            .at(Anchor::right_of(dot))
            .at(Anchor::below(dot))
            .within(area.inflate(0.0, 4.0))
            .sliding(),
    );
}

/// Draws the queue's length against `limit`, the most requests that can be served within the timeout.
fn draw_backlog(canvas: &mut SceneCanvas<'_>, view: &QueueingView, limit: u32, time: Scale, area: Rect) {
    let (tier, plot) =
        (&view.tiers[view.bottleneck], Plot { x: time, y: Scale::new((0.0, 1.0), area.bottom, area.top) });
    let top = tier.servers[0].peak_queue.max(2 * limit);
    let low = Scale::new((0.0, limit as f32), 0.0, BELOW_TIMEOUT);
    let high = Scale::new((limit as f32, top as f32), 0.0, 1.0 - BELOW_TIMEOUT);
    let level = |backlog: u32| low.at(backlog as f32) + high.at(backlog as f32);
    let all: Series =
        (1..).zip(&view.history).map(|(nth, it)| ((nth * view.step.0) as f32, level(it.backlog))).collect();
    let (y, name) = (plot.y.at(BELOW_TIMEOUT), Wording::new(TextStyle::MUTED, "queue"));
    if tier.is_lifo {
        fill(canvas, "tinted t1", plot, &all);
    } else {
        fill(canvas, "wasted", plot, &all);
        fill(canvas, "tinted t1", plot, &all.iter().map(|(at, level)| (*at, level.min(BELOW_TIMEOUT))).collect());
        canvas.line("limit", point(area.left, y), point(area.right, y));
        let wordings = [format!("timeout at {}", number(limit))];
        let label = Label::new(TextStyle::MUTED, &wordings).at(Anchor::end(point(area.right, y - 2.0)).by_bottom());
        canvas.label(label.priority(Priority::Low));
    }
    canvas.path("strand is-fine is-plain", &plot.line_path(&all));
    canvas.line("axis", point(area.left, area.bottom), point(area.right, area.bottom));
    label_axis(canvas, Label::of(name.line(TextStyle::MUTED, "length")), area, area.centre().y);
}

/// Returns a rate over time. No mean reaches across the start or the end of an episode, so those edges stay sharp.
fn rates(view: &QueueingView, episodes: &[Episode], count: fn(&Traffic) -> u32) -> Series {
    let (step, length) = (view.step.0, view.history.len());
    let (reach, mut series) = (SMOOTHING_US.div_ceil(step) as usize, Series::with_capacity(length));
    let edges = || episodes.iter().flat_map(|it| [it.from, it.to]).map(|at| (at.0 / step) as usize);
    let mut start = 0;
    while start < length {
        let end = edges().filter(|edge| *edge > start).fold(length, usize::min);
        for nth in (start..end).step_by(2).chain([end]) {
            let samples = &view.history[nth.saturating_sub(reach).max(start)..end.min(nth + reach)];
            let sum: u32 = samples.iter().map(|it| count(&it.calls)).sum();
            series.push(((nth as u64 * step) as f32, sum as f32 * 1e6 / (samples.len() as u64 * step) as f32));
        }
        start = end;
    }
    series
}

/// Returns the capacity of the bottleneck's running servers, from the start and from each change.
fn capacities(canvas: &SceneCanvas<'_>, view: &QueueingView, episodes: &[Episode]) -> Series {
    let mut moments: Vec<Time> = episodes.iter().flat_map(|it| [it.from, it.to]).chain([Time::ZERO]).collect();
    insertion_sort_by_key(&mut moments, |at| *at);
    let capacity = |at: Time| {
        let is_running = |id| match at < canvas.view.at {
            true => !episodes.iter().any(|it| it.stopped == Some(id) && (it.from..it.to).contains(&at)),
            false => canvas.server_status(id) == Status::Up,
        };
        let running = view.tiers[view.bottleneck].servers.iter().filter(|server| is_running(server.id));
        (at.0 as f32, running.map(|server| server.capacity.unwrap_or(0) as f32).sum())
    };
    moments.into_iter().map(capacity).collect()
}

fn draw_load(canvas: &mut SceneCanvas<'_>, view: &QueueingView, episodes: &[Episode], time: Scale, area: Rect) {
    let tier = &view.tiers[view.bottleneck];
    let (sent, first) = (rates(view, episodes, Traffic::sent), rates(view, episodes, |it| it[Flow::First]));
    let in_time = rates(view, episodes, |it| it[Flow::InTime]);
    let answered = rates(view, episodes, |it| it[Flow::InTime] + it[Flow::Late] + it[Flow::Error]);
    let full: f32 = tier.servers.iter().map(|server| server.capacity.unwrap_or(0) as f32).sum();
    let usual = view.settings.first().map_or(0.0, |it| it.1.rate as f32);
    let has_capacity = full > 0.0 && full <= CAPACITY_RATIO_MAX * sent.iter().fold(usual, |peak, it| peak.max(it.1));
    // The scale grows by quarters, so that it rarely changes.
    let unit = (if has_capacity { full } else { usual } / 4.0).max(1.0);
    let top = (sent.iter().fold(5.0 * unit, |top, it| top.max(it.1)) / unit).ceil() * unit;
    let plot = Plot { x: time, y: Scale::new((0.0, top), area.bottom, area.top) };
    if tier.totals.repeats() > 0 {
        fill(canvas, "tinted t2", plot, &sent);
        draw_hatching(canvas, plot, &sent);
    }
    for (class, series) in [("tinted is-plain", &first), ("wasted", &answered), ("solid t1", &in_time)] {
        fill(canvas, class, plot, series);
    }
    canvas.path("strand is-fine is-plain", &plot.line_path(&sent));
    let capacities = capacities(canvas, view, episodes);
    if let Some(&(_, capacity)) = capacities.last().filter(|_| has_capacity) {
        canvas.path("limit", &plot.step_path(&capacities, f32::MAX));
        canvas.avoid_line(plot.point(0.0, capacity), plot.point(f32::MAX, capacity));
        let words =
            Wording::new(TextStyle::MUTED, "capacity").line(TextStyle::STRONG, &(number(capacity as u32) + "/s"));
        label_axis(canvas, Label::of(words).priority(Priority::High), area, plot.y.at(capacity));
    } else {
        canvas.label_y_value(plot, top, &(number(top as u32) + "/s"));
    }
    let (totals, strong) = (&tier.totals, TextStyle::STRONG);
    let harm: &[&str] = match totals[Flow::Error] > totals[Flow::Late] {
        true => &["errors"],
        false => &["wasted work: answered too late", "answered too late", "too late"],
    };
    let repeats = if totals[Flow::Hedge] > totals[Flow::Retry] { "hedges" } else { "retries" };
    let is_behind_cache = view.tiers[..view.bottleneck].last().is_some_and(|it| it.servers[0].cache.is_some());
    let is_refused = totals[Flow::Refused] + totals[Flow::Shed] > 0
        && totals[Flow::Late] == 0
        && episodes.iter().all(|it| it.stopped.is_none());
    let excess = if is_behind_cache {
        "cache misses"
    } else if is_refused {
        "refused"
    } else {
        "unanswered"
    };
    label_band(canvas, plot, &Series::new(), &in_time, strong.class("on-solid t1"), &["answered in time", "in time"]);
    let under_demand = answered.iter().zip(&sent).map(|(one, other)| (one.0, one.1.min(other.1))).collect();
    label_band(canvas, plot, &in_time, &under_demand, strong, harm);
    let under_repeats = answered.iter().zip(&first).map(|(one, other)| (one.0, one.1.max(other.1))).collect();
    label_band(canvas, plot, &under_repeats, &sent, strong.class("halo"), &[repeats]);
    label_band(canvas, plot, &answered, &first, TextStyle::PLAIN, &[excess]);
    label_demand(canvas, view, plot, &sent);
}

/// Names the line of all calls, at its end.
fn label_demand(canvas: &mut SceneCanvas<'_>, view: &QueueingView, plot: Plot, sent: &Series) {
    let (tier, Some(&(now, _))) = (&view.tiers[view.bottleneck], sent.last()) else { return };
    let name = match &tier.servers[..] {
        _ if view.tiers.len() == 1 => "requests".to_owned(),
        [server] => format!("calls to {}", canvas.process_name(server.id)),
        _ => format!("calls to tier {}", view.bottleneck + 1),
    };
    let end = plot.point(now, tier.rates.sent() as f32);
    let label = Label::new(TextStyle::PLAIN.class("halo"), &[name]);
    let label =
        [0.0, 13.0, -13.0].iter().fold(label, |it, down| it.at(Anchor::start(point(end.x + 5.0, end.y + down))));
    canvas.label(if view.tiers.len() == 1 { label } else { label.at(Anchor::end(point(plot.x.end, plot.y.end))) });
}

/// Hatches the area under a series.
fn draw_hatching(canvas: &mut SceneCanvas<'_>, plot: Plot, series: &Series) {
    let (mut d, mut x) = (String::new(), plot.x.start);
    for pair in series.windows(2) {
        let [from, to] = [pair[0], pair[1]].map(|(at, rate)| plot.point(at, rate));
        while x < to.x {
            push(&mut d, 'M', &[x, plot.y.start, x, from.lerp(to, (x - from.x) / (to.x - from.x)).y]);
            x += HATCH_PITCH;
        }
    }
    canvas.path("hatching", &d);
}

/// Writes the longest wording that fits between two series, at the first roomy place, or else the first tight one.
fn label_band(
    canvas: &mut SceneCanvas<'_>,
    plot: Plot,
    low: &Series,
    high: &Series,
    style: TextStyle,
    wordings: &[&str],
) {
    for (text, height) in wordings.iter().flat_map(|text| [(text, 26.0), (text, 13.0)]) {
        let width = canvas.text_width(style, text) + 10.0;
        for start in 0..high.len() {
            let left = plot.x.at(high[start].0);
            let mut room = Rect { left, right: left, ..plot.area() };
            for (nth, (at, rate)) in high.iter().enumerate().skip(start) {
                room.right = plot.x.at(*at);
                room.top = room.top.max(plot.y.at(*rate));
                room.bottom = room.bottom.min(plot.y.at(low.get(nth).map_or(0.0, |it| it.1)));
                if room.height() < height {
                    break;
                }
                if room.width() >= width {
                    return canvas.label(Label::new(style, &[text]).at(Anchor::middle(room.centre())));
                }
            }
        }
    }
}
