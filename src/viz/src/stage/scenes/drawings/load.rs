//! Load over time, on the timeline's scale: first attempts, retries stacked on them, and requests answered in time,
//! against the machines' capacity. Their queue is drawn above.

use maud::{Markup, html};
use model::chart::{METRICS_WINDOW, MOVING_AVERAGE_WINDOWS, WindowCounts};
use model::view::Status;
use reactive_graph::prelude::*;
use sim::Time;

use super::machine::render_machine_button;
use super::{draw_pinned_text, rate_per_second, with_thousands_separators};
use crate::canvas::symbols::pipe_path;
use crate::canvas::{Anchor, Plot, Point, Rect, Scale, TextStyle, Wording, point};
use crate::dom::number::{Coord, Percent};
use crate::lab::snapshot::Snapshot;
use crate::lab::state::LabState;
use crate::lab::viewport::TimelineScale;
use crate::stage::order::insertion_sort_by_key;
use crate::stage::words::render_process_name;

/// The number of windows in a curve's moving average.
const CURVE_AVERAGE_WINDOWS: usize = 10;
/// The `viewBox` size; the SVG stretches to its container.
const VIEWBOX_SIZE: f32 = 1_000.0;
/// The most machines shown beside the queue.
const MACHINES_MAX: usize = 4;
/// The most points of a curve.
const CURVE_POINTS_MAX: u64 = 200;

type WindowCounter = fn(&WindowCounts) -> u32;
const ALL_ATTEMPTS: WindowCounter = |window| window.requests_started + window.retries_and_fanout;
const FIRST_ATTEMPTS: WindowCounter = |window| window.requests_started;
const ANSWERED_IN_TIME: WindowCounter = |window| window.answered_in_time;

pub(super) fn render_load_picture(state: &LabState) -> Markup {
    let snapshot = state.snapshot.get();
    let windows = state.with_run(|run| run.metrics()).unwrap_or_default().windows;
    let figures: [(&str, &str, WindowCounter); 4] = [
        ("is-first", "requests/s", FIRST_ATTEMPTS),
        ("is-extra", "retries/s", |window| window.retries_and_fanout),
        ("is-good", "in time/s", ANSWERED_IN_TIME),
        ("is-failed", "failed/s", |window| window.refused_or_failed + window.timed_out),
    ];
    html! {
        (render_queue_bar(state))
        p.load-figures {
            @for (class, words, count) in figures {
                span.(class) { strong { (with_thousands_separators(rate_per_second(&windows, MOVING_AVERAGE_WINDOWS, count))) } " " span { (words) } }
            }
        }
        (render_load_chart(state, &snapshot, &windows))
    }
}

/// Draws all queued requests, including those for a paused machine, in a pipe. The oldest are nearest to the machines.
fn render_queue_bar(state: &LabState) -> Markup {
    let work = state.server_requests();
    let sum = |of: fn(&model::view::RequestCounts) -> u32| work.iter().map(|one| of(&one.queued)).sum::<u32>();
    let (waiting, in_vain) = (sum(|queue| queue.count), sum(|queue| queue.abandoned_by_caller));
    let room = sum(|queue| queue.capacity.unwrap_or(0));
    let scale = Scale::new((0.0, room.max(waiting) as f32), 388.0, 5.0);
    html! {
        div.load-queue {
            b { "Queue" }
            svg.bar-svg viewBox="0 0 400 20" preserveAspectRatio="none" aria-hidden="true" {
                path.is-room d=(pipe_path(Rect::between(Point::default(), point(400.0, 20.0)), true)) {}
                @for (count, is_in_vain) in [(waiting, false), (in_vain, true)] {
                    @let x = scale.at(count as f32);
                    rect.is-in-vain[is_in_vain] x=(Coord(x)) y="3.5" width=(Coord(scale.start - x)) height="13" {}
                }
            }
            span.load-machines { @for node in state.snapshot.get().view.nodes.iter().take(MACHINES_MAX) { (render_machine_button(state, node)) } }
            p {
                (with_thousands_separators(waiting)) " waiting"
                @if in_vain > 0 { ", " (with_thousands_separators(in_vain)) " already timed out" } @else { ", room for " (with_thousands_separators(room)) }
            }
        }
    }
}

/// Returns the capacity of the running machines, from the start and from each change so far. `rates` has each machine's.
fn capacity_changes(snapshot: &Snapshot, rates: &[u32]) -> Vec<(Time, u32)> {
    let lanes = &snapshot.overview.server_lanes;
    let capacity_at = |at: Time| {
        let spans = lanes.iter().map(|lane| lane.role_spans.iter().rfind(|span| span.from <= at));
        spans
            .zip(rates)
            .filter(|(span, _)| span.is_none_or(|span| span.status == Status::Up))
            .map(|(_, rate)| rate)
            .sum()
    };
    let starts =
        lanes.iter().flat_map(|lane| &lane.role_spans).map(|span| span.from).filter(|at| *at <= snapshot.view.at);
    let mut changes: Vec<(Time, u32)> =
        [Time::ZERO].into_iter().chain(starts).map(|at| (at, capacity_at(at))).collect();
    insertion_sort_by_key(&mut changes, |change| change.0);
    changes.dedup_by_key(|change| change.1);
    changes
}

fn render_load_chart(state: &LabState, snapshot: &Snapshot, windows: &[WindowCounts]) -> Markup {
    let (scale, nodes) = (TimelineScale::of(state, snapshot), &snapshot.view.nodes);
    let rates: Vec<u32> = state
        .scenario
        .with(|run| nodes.iter().map(|node| run.protocol.node_capacity_rps(node.id).unwrap_or(0)).collect());
    let (full_capacity, changes) = (rates.iter().sum::<u32>(), capacity_changes(snapshot, &rates));
    let capacity = changes.last().map_or(0, |change| change.1);
    let each = usize::try_from(scale.end.0 / METRICS_WINDOW.0 / CURVE_POINTS_MAX).unwrap_or(1).max(1);
    let ends = (1..=windows.len()).filter(|end| end % each == 0 || *end == windows.len());
    let at = |end: usize, count| rate_per_second(&windows[..end], CURVE_AVERAGE_WINDOWS, count);
    // Round to half the capacity, so that the scale rarely changes.
    let step = full_capacity.div_ceil(2).max(1);
    let top = (ends.clone().map(|end| at(end, ALL_ATTEMPTS)).max().unwrap_or(0).div_ceil(step).max(3) * step) as f32;
    let plot = Plot::new(Rect::between(Point::default(), point(VIEWBOX_SIZE, VIEWBOX_SIZE)), scale.end.0 as f32, top);
    let area = |count| {
        let mut values = vec![(0.0, 0.0)];
        values.extend(ends.clone().next().map(|first| (0.0, at(first, count) as f32)));
        values.extend(ends.clone().map(|end| ((end as u64 * METRICS_WINDOW.0) as f32, at(end, count) as f32)));
        plot.line_path(&values) + "V1000"
    };
    let level = |rate: u32| Percent(plot.y.at(rate as f32) / VIEWBOX_SIZE);
    let (all, limit, now) = (area(ALL_ATTEMPTS), level(capacity), snapshot.view.at);
    let beside_axis = Anchor::end(point(-6.0, 0.0));
    let stops = snapshot
        .overview
        .server_lanes
        .iter()
        .flat_map(|lane| &lane.role_spans)
        .filter(|band| band.status != Status::Up && band.from < now);
    html! {
        div.load-chart {
            // The hatched background shows only between first attempts and all attempts.
            svg.load-areas viewBox="0 0 1000 1000" preserveAspectRatio="none" aria-hidden="true" {
                path.is-sky d={ (all) "v9H1009V-9H-9V1000z" } {}
                path.is-first d=(area(FIRST_ATTEMPTS)) {}
                path.is-good d=(area(ANSWERED_IN_TIME)) {}
                path.is-all d=(all) {}
            }
            svg.load-over aria-hidden="true" {
                g {
                    @for stop in stops {
                        rect x=(scale.x_percent(stop.from)) width=(Percent(scale.x_percent(stop.to.min(now)).0 - scale.x_percent(stop.from).0)) height="100%" {}
                    }
                }
                @if full_capacity > 0 {
                    g {
                        @for (nth, &(from, rate)) in changes.iter().enumerate() {
                            @let end = changes.get(nth + 1).map_or(Percent(1.0), |next| scale.x_percent(next.0));
                            line x1=(scale.x_percent(from)) x2=(end) y1=(level(rate)) y2=(level(rate)) {}
                        }
                    }
                    @let anchor = if capacity == 0 { beside_axis.by_bottom() } else { beside_axis };
                    @let figure = with_thousands_separators(capacity) + "/s";
                    (draw_pinned_text((0.0, limit.0), anchor, &Wording::new(TextStyle::MUTED, "capacity").line(TextStyle::STRONG, &figure)))
                }
                // In a low chart, a capacity near the bottom needs this place.
                @if full_capacity == 0 || limit.0 < 0.72 { (draw_pinned_text((0.0, 1.0), beside_axis, &Wording::new(TextStyle::MUTED, "0"))) }
            }
            p.load-who { @if let [node] = &nodes[..] { "Demand for " (render_process_name(&node.name)) } @else { "Demand for " (nodes.len()) " machines" } }
            @if full_capacity > 0 { p.vh { "Capacity: " (capacity) " requests a second." } }
        }
    }
}
