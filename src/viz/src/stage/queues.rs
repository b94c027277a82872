//! An overlay of each server's requests: an arc on its ring for each active one, and a dot for each queued one.
//! Abandoned requests are hollow. It is a separate part, because the stage must be drawn before the later chunks load.

use core::f32::consts::TAU;
use core::fmt::Write as _;

use maud::{Markup, html};
use model::View;
use model::view::{RequestCounts, ServerRequests};
use model::words::join_with_and;
use reactive_graph::prelude::*;

use crate::canvas::{Point, point};
use crate::dom::number::{Coord, sin_cos};
use crate::lab::state::LabState;
use crate::lab::viewport::Viewport;
use crate::stage::layout::{LabelSide, Scene};
use crate::stage::picture as stage;

/// The most arcs on a ring. With a larger capacity, each arc represents several requests.
const ARCS_MAX: u32 = 60;
/// The number of slots on the ring of a server with no concurrency limit. More requests shrink the arcs.
const UNLIMITED_SERVER_SLOTS: u32 = 16;
/// The maximum spacing between dots.
const PITCH_MAX: f32 = 28.0;
/// The maximum size of a dot.
const DOT_MAX: f32 = 10.0;
/// The row counts that a queue can have.
const QUEUE_ROW_COUNTS: [u32; 5] = [1, 2, 5, 10, 20];

/// Draws the overlay for each viewport.
#[must_use]
pub fn draw_request_queues(state: &LabState) -> Markup {
    let (snapshot, all) = (state.snapshot.get(), state.server_requests());
    html! { @for (frame, which) in stage::viewports(state) { (draw_overlay(&all, &snapshot.view, frame, which)) } }
}

/// Draws the overlay for one viewport, or nothing if `all` is empty.
pub(crate) fn draw_overlay(all: &[ServerRequests], view: &View, frame: Viewport, which: &str) -> Markup {
    if all.is_empty() {
        return html! {};
    }
    let scene = Scene::of(view, frame);
    let (width, height) = frame.size();
    html! {
        svg.stage-svg.(which).is-crowd[scene.is_crowd()] viewBox={ "0 0 " (Coord(width)) " " (Coord(height)) } width=(Coord(width)) height=(Coord(height)) aria-hidden="true" {
            @for one in all { (draw_server_requests(one, &scene)) }
        }
    }
}

/// Describes the requests in sentences: `Requests at work: A 7 of 16.`
#[must_use]
pub(crate) fn describe_queues(state: &LabState) -> Vec<String> {
    let (snapshot, all) = (state.snapshot.get(), state.server_requests());
    let up: Vec<(&str, &ServerRequests)> = all
        .iter()
        .filter_map(|one| Some((snapshot.node(one.server).filter(|n| n.status.is_up_or_paused())?.name.as_str(), one)))
        .collect();
    let each = |what: &str, of: &dyn Fn(&ServerRequests) -> Option<String>| {
        let said: Vec<String> = up.iter().filter_map(|(name, one)| Some(format!("{name} {}", of(one)?))).collect();
        (!said.is_empty()).then(|| format!("{what}: {}.", join_with_and(&said)))
    };
    let of =
        |count: u32, room: Option<u32>| room.map_or_else(|| count.to_string(), |room| format!("{count} of {room}"));
    let vain =
        |one: &ServerRequests| Some(one.active.abandoned_by_caller + one.queued.abandoned_by_caller).filter(|n| *n > 0);
    let lists = [
        each("Requests at work", &|one| Some(of(one.active.count, one.active.capacity))),
        each("Requests in the queue", &|one| one.queued.capacity.map(|room| of(one.queued.count, Some(room)))),
        each("In vain, since who asked has given up", &|one| vain(one).map(|n| n.to_string())),
    ];
    lists.into_iter().flatten().collect()
}

fn draw_server_requests(one: &ServerRequests, scene: &Scene) -> Markup {
    let at = scene.position(one.server);
    html! {
        g.work transform={ "translate(" (Coord(at.x)) " " (Coord(at.y)) ")" } { (draw_worker_arcs(one.active, scene)) }
        @if let Some(place) = QueueArea::of(one, scene) { (draw_queue_dots(one.queued, &place)) }
    }
}

/// Draws an arc for each worker slot or, if concurrency is unlimited, for each active request.
fn draw_worker_arcs(at_work: RequestCounts, scene: &Scene) -> Markup {
    let room = at_work.capacity.unwrap_or_else(|| at_work.count.max(UNLIMITED_SERVER_SLOTS)).max(at_work.count);
    let arcs = room.min(ARCS_MAX);
    if arcs == 0 {
        return html! {};
    }
    // Round up, so that even one request gets an arc.
    let share = |count: u32| (count * arcs).div_ceil(room);
    let (vain, busy) = (share(at_work.abandoned_by_caller), share(at_work.count));
    let r = scene.timer_radius() - if scene.is_crowd() { 0.0 } else { 2.5 };
    html! {
        @if at_work.capacity.is_some() { path.work-free d=(arc_path(busy, arcs, arcs, r)) {} }
        path.work-vain d=(arc_path(0, vain, arcs, r)) {}
        path.work-busy d=(arc_path(vain, busy, arcs, r)) {}
    }
}

/// Returns the path of arcs `from..to`, out of `of` around a ring, clockwise from 12 o'clock.
fn arc_path(from: u32, to: u32, of: u32, r: f32) -> String {
    let gap = 1.6 / r;
    let point = |angle: f32| {
        let (sin, cos) = sin_cos(angle);
        point(r * sin, -r * cos)
    };
    let each = TAU / of as f32;
    let mut path = String::new();
    for nth in from..to {
        let (a, b) = (point(each * nth as f32 + gap), point(each * (nth + 1) as f32 - gap));
        let long = u8::from(each > TAU / 2.0);
        let _ = write!(
            path,
            "M{} {}A{r} {r} 0 {long} 1 {} {}",
            Coord(a.x),
            Coord(a.y),
            Coord(b.x),
            Coord(b.y),
            r = Coord(r)
        );
    }
    path
}

/// The grid of slots for a server's queue, filled column by column from the head.
struct QueueArea {
    first_slot: Point,
    /// 1 if the queue grows to the right, otherwise -1.
    direction: f32,
    rows: u32,
    dot_spacing: f32,
    /// The label's position and line count, if there is room for one.
    label_area: Option<(Point, usize)>,
}

impl QueueArea {
    fn of(one: &ServerRequests, scene: &Scene) -> Option<Self> {
        let room = one.queued.capacity?.max(one.queued.count);
        let (at, (width, height)) = (scene.position(one.server), scene.viewport.size());
        if room == 0 {
            return None;
        }
        if scene.is_crowd() {
            let (rows, pitch) = best_rows_and_spacing(room, 2.0 * scene.ring_radius, 9.0);
            let half = pitch * (room.div_ceil(rows) - 1) as f32 / 2.0;
            return Some(Self {
                first_slot: point(at.x - half, at.y + scene.link_end_radius() + 4.0),
                direction: 1.0,
                rows,
                dot_spacing: pitch,
                label_area: None,
            });
        }
        if scene.label_sides.len() == 1 {
            // A lone server has all the space below it.
            let top = at.y + scene.link_end_radius() + 18.0;
            let lines = if scene.viewport.is_narrow() { 2 } else { 1 };
            let (rows, pitch) = best_rows_and_spacing(room, width - 28.0, height - top - 18.0 * lines as f32);
            let foot = top + pitch * rows as f32 + 12.0;
            let head = point(width - 14.0, top);
            return Some(Self {
                first_slot: head,
                direction: -1.0,
                rows,
                dot_spacing: pitch,
                label_area: Some((point(width - 12.0, foot), lines)),
            });
        }
        let (rows, pitch) = best_rows_and_spacing(room, if scene.viewport.is_narrow() { 58.0 } else { 92.0 }, 17.0);
        let (long, ground) = (pitch * (room.div_ceil(rows) - 1) as f32, scene.link_end_radius());
        let head = match scene.label_sides[one.server.index()] {
            LabelSide::Above => point(at.x - long / 2.0, at.y - ground - 25.0 - pitch * rows as f32),
            LabelSide::Below => point(at.x - long / 2.0, at.y + ground + 28.0),
            // The next server may be below it.
            LabelSide::BelowRight if at.x + 62.0 + long < width => {
                point(at.x + ground + 13.0, at.y - pitch * rows as f32 / 2.0)
            }
            LabelSide::Right => point(at.x + ground + 13.0, at.y + 9.0),
            LabelSide::BelowRight => point((at.x - 10.0).min(width - long - 4.0), at.y + ground + 34.0),
        };
        Some(Self { first_slot: head, direction: 1.0, rows, dot_spacing: pitch, label_area: None })
    }

    /// Returns the path of dots `from..to`: one stroke per row, whose dashes are the dots.
    fn dot_path(&self, from: u32, to: u32) -> String {
        let mut path = String::new();
        for row in 0..self.rows {
            let column = |place: u32| (place + self.rows - 1 - row) / self.rows;
            let (first, last) = (column(from), column(to));
            if first < last {
                let x = self.first_slot.x + self.direction * self.dot_spacing * first as f32;
                let long = self.direction * self.dot_spacing * ((last - first) as f32 - 0.7);
                let _ = write!(
                    path,
                    "M{} {}h{}",
                    Coord(x),
                    Coord(self.first_slot.y + self.dot_spacing * row as f32),
                    Coord(long)
                );
            }
        }
        path
    }
}

/// Returns the row count that spreads `room` dots widest in an area, and their spacing. The spacing is rounded down to
/// tenths, like every coordinate.
fn best_rows_and_spacing(room: u32, width: f32, height: f32) -> (u32, f32) {
    let pitch = |rows: u32| (width / room.div_ceil(rows) as f32).min(height / rows as f32).min(PITCH_MAX);
    let rows = QUEUE_ROW_COUNTS.into_iter().fold(1, |best, rows| if pitch(rows) > pitch(best) { rows } else { best });
    (rows, (pitch(rows) * 10.0).floor() / 10.0)
}

/// Draws a dot for each queued request, and a faint one for each free slot.
fn draw_queue_dots(queue: RequestCounts, place: &QueueArea) -> Markup {
    let room = queue.capacity.unwrap_or(0).max(queue.count);
    let dot = |part: f32| Coord(part * place.dot_spacing.min(DOT_MAX / 0.76));
    html! {
        g.queue stroke-dasharray={ "0 " (Coord(place.dot_spacing)) } {
            path.queue-free stroke-width=(dot(0.3)) d=(place.dot_path(queue.count, room)) {}
            path.queue-dot stroke-width=(dot(0.76)) d=(place.dot_path(0, queue.count)) {}
            @if queue.abandoned_by_caller > 0 { path.queue-hole stroke-width=(dot(0.4)) d=(place.dot_path(0, queue.abandoned_by_caller)) {} }
        }
        @if let Some((at, lines)) = place.label_area {
            @let (waits, vain) = queue_label_lines(queue);
            text.role x=(Coord(at.x)) y=(Coord(at.y)) text-anchor="end" {
                (waits)
                @if lines > 1 { tspan x=(Coord(at.x)) dy="16" { (vain) } } @else { " " (vain) }
            }
        }
    }
}

fn queue_label_lines(queue: RequestCounts) -> (String, String) {
    let vain = match queue.abandoned_by_caller {
        0 => String::new(),
        n => format!("{n} already timed out."),
    };
    (format!("{} waiting, room for {}.", queue.count, queue.capacity.unwrap_or(0)), vain)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dots_stand_as_far_apart_as_there_is_room() {
        assert_eq!(best_rows_and_spacing(20, 560.0, 80.0), (1, 28.0), "in a line, if they can");
        assert_eq!(best_rows_and_spacing(50, 560.0, 80.0), (2, 22.4));
        assert_eq!(best_rows_and_spacing(1_000, 560.0, 80.0), (10, 5.6));
        let (rows, pitch) = best_rows_and_spacing(100, 92.0, 17.0);
        assert!(pitch * rows as f32 <= 17.0 && pitch * (100 / rows) as f32 <= 92.0);
    }

    #[test]
    fn no_queue_stands_on_another_server() {
        for count in 2..=9_u8 {
            let mut scenario = crate::lab::fixture::two_leaders_lab(lesson::Size::Full).scenario;
            scenario.nodes = (0..count).map(|i| char::from(b'A' + i).to_string()).collect();
            (scenario.clients, scenario.script) = (Vec::new(), Vec::new());
            let scene = Scene::of(&scenario.start().unwrap().view(), Viewport::WIDE);
            for id in (0..count).map(sim::ProcessId) {
                let queue = RequestCounts { capacity: Some(100), ..RequestCounts::default() };
                let place = QueueArea::of(
                    &ServerRequests { server: id, active: RequestCounts::default(), queued: queue },
                    &scene,
                )
                .unwrap();
                let (long, high) =
                    (place.dot_spacing * (100 / place.rows) as f32, place.dot_spacing * place.rows as f32);
                for other in (0..count).map(sim::ProcessId) {
                    let at = scene.position(other);
                    let near = point(
                        at.x.clamp(place.first_slot.x, place.first_slot.x + long),
                        at.y.clamp(place.first_slot.y, place.first_slot.y + high),
                    );
                    assert!(
                        near.distance(at) > scene.ring_radius,
                        "{count} servers: the queue of {id:?} and {other:?}"
                    );
                }
            }
        }
    }

    #[test]
    fn a_queue_fills_column_by_column() {
        let place =
            QueueArea { first_slot: point(0.0, 0.0), direction: -1.0, rows: 2, dot_spacing: 10.0, label_area: None };
        assert_eq!(place.dot_path(0, 3), "M0 0h-13M0 10h-3", "two in the first row, one in the second");
        assert_eq!(place.dot_path(3, 4), "M-10 10h-3");
        assert_eq!(place.dot_path(4, 4), "");
    }

    #[test]
    fn a_ring_has_an_arc_for_each_place() {
        assert_eq!(arc_path(0, 16, 16, 40.0).matches('A').count(), 16);
        assert_eq!(arc_path(3, 3, 4, 40.0), "");
    }
}
