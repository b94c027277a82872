//! Load over time, on the timeline's scale: first attempts, retries stacked on them, and requests answered in time,
//! against the machines' capacity. Their queue is drawn above.

use maud::{Markup, html};
use model::chart::{METRICS_WINDOW, MOVING_AVERAGE_WINDOWS, WindowCounts};
use model::view::Status;
use reactive_graph::prelude::*;
use sim::Time;

use super::{rate_per_second, render_machine_button, with_thousands_separators};
use crate::dom::number::Percent;
use crate::lab::snapshot::Snapshot;
use crate::lab::state::LabState;
use crate::lab::viewport::TimelineScale;
use crate::stage::timeline::path::Path;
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

/// Draws all queued requests, including those for a paused machine.
fn render_queue_bar(state: &LabState) -> Markup {
    let work = state.server_requests();
    let sum = |of: fn(&model::view::RequestCounts) -> u32| work.iter().map(|one| of(&one.queued)).sum::<u32>();
    let (waiting, in_vain) = (sum(|queue| queue.count), sum(|queue| queue.abandoned_by_caller));
    let room = sum(|queue| queue.capacity.unwrap_or(0));
    let share = |count: u32| Percent(count as f32 / room.max(waiting).max(1) as f32);
    html! {
        div.load-queue {
            b { "Queue" }
            svg.bar-svg aria-hidden="true" {
                rect.is-room width="100%" height="100%" {}
                rect width=(share(waiting)) height="100%" {}
                rect.is-in-vain width=(share(in_vain)) height="100%" {}
            }
            span.load-machines { @for node in state.snapshot.get().view.nodes.iter().take(MACHINES_MAX) { (render_machine_button(state, node)) } }
            p {
                (with_thousands_separators(waiting)) " waiting"
                @if in_vain > 0 { ", " (with_thousands_separators(in_vain)) " already timed out" } @else { ", room for " (with_thousands_separators(room)) }
            }
        }
    }
}

fn render_load_chart(state: &LabState, snapshot: &Snapshot, windows: &[WindowCounts]) -> Markup {
    let (scale, nodes) = (TimelineScale::of(state, snapshot), &snapshot.view.nodes);
    let capacity: u32 =
        state.scenario.with(|run| nodes.iter().filter_map(|node| run.protocol.node_capacity_rps(node.id)).sum());
    let each = usize::try_from(scale.end.0 / METRICS_WINDOW.0 / CURVE_POINTS_MAX).unwrap_or(1).max(1);
    let ends = (1..=windows.len()).filter(|end| end % each == 0 || *end == windows.len());
    let at = |end: usize, count| rate_per_second(&windows[..end], CURVE_AVERAGE_WINDOWS, count);
    // Round to half the capacity, so that the scale rarely changes.
    let step = capacity.div_ceil(2).max(1);
    let top = (ends.clone().map(|end| at(end, ALL_ATTEMPTS)).max().unwrap_or(0).div_ceil(step).max(3) * step) as f32;
    let height = |value: u32| 1.0 - value as f32 / top;
    let area = |count| {
        let mut path = Path::default();
        path.move_to(0.0, VIEWBOX_SIZE);
        for (nth, end) in ends.clone().enumerate() {
            let y = height(at(end, count)) * VIEWBOX_SIZE;
            if nth == 0 {
                path.vertical_to(y);
            }
            path.line_to(scale.x_percent(Time(end as u64 * METRICS_WINDOW.0)).0 * VIEWBOX_SIZE, y);
        }
        path.vertical_to(VIEWBOX_SIZE);
        path
    };
    let (all, limit, now) = (area(ALL_ATTEMPTS), Percent(height(capacity)), snapshot.view.at);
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
                path.is-sky d={ (all.d_attribute()) "v9H1009V-9H-9V1000z" } {}
                path.is-first d=(area(FIRST_ATTEMPTS).d_attribute()) {}
                path.is-good d=(area(ANSWERED_IN_TIME).d_attribute()) {}
                path.is-all d=(all.d_attribute()) {}
            }
            svg.load-over aria-hidden="true" {
                g {
                    @for stop in stops {
                        rect x=(scale.x_percent(stop.from)) width=(Percent(scale.x_percent(stop.to.min(now)).0 - scale.x_percent(stop.from).0)) height="100%" {}
                    }
                }
                @if capacity > 0 {
                    line x2="100%" y1=(limit) y2=(limit) {}
                    text x="-6" y=(limit) dy="-3" { "capacity" }
                    text.is-figure x="-6" y=(limit) dy="13" { (with_thousands_separators(capacity)) "/s" }
                }
                text x="-6" y="100%" { "0" }
            }
            p.load-who { @if let [node] = &nodes[..] { "Demand for " (render_process_name(&node.name)) } @else { "Demand for " (nodes.len()) " machines" } }
            @if capacity > 0 { p.vh { "Capacity: " (capacity) " requests a second." } }
        }
    }
}
