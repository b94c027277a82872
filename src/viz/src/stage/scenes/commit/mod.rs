//! Two-phase commit: the coordinator between two databases, above one transfer's steps or a table of several.

mod sequence;
mod table;

use maud::html;
use model::view::MessageShape;
use model::view::scene::{CommitLane, CommitLayout, CommitView};

use super::machines::REPLICA_RADIUS;
use super::scene_canvas::SceneCanvas;
use crate::canvas::{Point, point};
use crate::dom::number::Coord;
use crate::stage::layout::Route;
use crate::stage::message::draw_message_shape;

/// The height of the machines' centres.
const MACHINES_Y: f32 = 32.0;
/// The height at which the lanes begin.
const LANES_TOP: f32 = 54.0;
/// The distance between two coordinators that stand one above the other.
const COORDINATOR_SPACING: f32 = 28.0;
const PADLOCK_PATH: &str = "M-5-1H5V7H-5ZM-3-1V-3.5a3 3 0 0 1 6 0V-1";

/// The three columns.
#[derive(Clone, Copy)]
struct Lanes {
    middle: f32,
    /// The distance from the middle to each database.
    spread: f32,
    /// The height at which they begin.
    top: f32,
}

impl Lanes {
    fn lane_x(self, lane: CommitLane) -> f32 {
        match lane {
            CommitLane::Left => self.middle - self.spread,
            CommitLane::Middle => self.middle,
            CommitLane::Right => self.middle + self.spread,
        }
    }
}

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &CommitView) {
    let middle = canvas.width / 2.0;
    let spread = match view.layout {
        CommitLayout::Sequence(_) => (middle - 168.0).max(middle * 0.52).min(190.0),
        CommitLayout::Table(_) => middle * 0.67,
    };
    let lanes = Lanes { middle, spread, top: LANES_TOP + if has_stacked_coordinators(view) { 18.0 } else { 0.0 } };
    draw_machines(canvas, view, lanes);
    match &view.layout {
        CommitLayout::Sequence(sequence) => sequence::draw(canvas, sequence, lanes),
        CommitLayout::Table(rows) => table::draw(canvas, rows, lanes),
    }
    for (shape, words) in [(MessageShape::Request, "request"), (MessageShape::Reply, "vote or decision")] {
        canvas.add_to_key(html! { g transform="scale(.7)" { (draw_message_shape(&shape, 0.0, true)) } }, words);
    }
}

/// Returns whether there are two separate coordinators, with room for one above the other.
fn has_stacked_coordinators(view: &CommitView) -> bool {
    !view.is_replicated && view.coordinators.len() == 2 && matches!(view.layout, CommitLayout::Table(_))
}

fn draw_machines(canvas: &mut SceneCanvas<'_>, view: &CommitView, lanes: Lanes) {
    let y = MACHINES_Y + if has_stacked_coordinators(view) { 10.0 } else { 0.0 };
    for (id, lane) in view.databases.into_iter().zip([CommitLane::Left, CommitLane::Right]) {
        let (x, half) = (lanes.lane_x(lane), canvas.ring_half_width(id, 20.0).min(lanes.spread * 0.3));
        canvas.draw_database(id, point(x - half, y - 17.0), point(x + half, y + 17.0));
    }
    if has_stacked_coordinators(view) {
        draw_stacked_coordinators(canvas, view, point(lanes.middle, y));
    } else {
        draw_coordinator_row(canvas, view, lanes);
    }
    let titles: &[&str] = match (view.is_replicated, view.coordinators.len()) {
        (true, _) => &["coordinator, replicated by Raft", "replicated coordinator"],
        (false, 1) => &["coordinator"],
        (false, _) => &["coordinators"],
    };
    if view.has_peer_link {
        let [from, to] = [CommitLane::Left, CommitLane::Right].map(|lane| point(lanes.lane_x(lane), y - 19.0));
        canvas.route_link(view.databases[0], view.databases[1], from, to, point(0.0, 4.0 - from.y));
    } else {
        canvas.old_label("mid muted", point(lanes.middle, 7.0), 2.0 * lanes.spread, titles);
    }
}

/// Draws two coordinators one above the other, each with its own links to the databases.
fn draw_stacked_coordinators(canvas: &mut SceneCanvas<'_>, view: &CommitView, middle: Point) {
    for (&id, side) in view.coordinators.iter().zip([-0.5, 0.5]) {
        canvas.draw_named_ring(
            id,
            point(middle.x, middle.y + side * COORDINATOR_SPACING),
            COORDINATOR_SPACING / 2.0 - 2.0,
            "is-plain t0",
        );
        for database in view.databases {
            canvas.route_straight(database, id);
        }
    }
}

/// Draws the coordinators side by side, with one link to each database for all of them.
fn draw_coordinator_row(canvas: &mut SceneCanvas<'_>, view: &CommitView, lanes: Lanes) {
    let count = view.coordinators.len() as f32;
    let step = (lanes.spread * 1.1 / count).clamp(2.0 * REPLICA_RADIUS + 2.0, 40.0);
    if view.is_replicated {
        // The replicas act as one, with one lifeline.
        let half = point(step * (count - 1.0) / 2.0 + REPLICA_RADIUS + 5.0, REPLICA_RADIUS + 5.0);
        canvas.add_markup(&html! {
            rect.tinted.t1 x=(Coord(lanes.middle - half.x)) y=(Coord(MACHINES_Y + 2.0 - half.y)) width=(Coord(2.0 * half.x)) height=(Coord(2.0 * half.y)) rx=(Coord(half.y)) {}
        });
        canvas.add_to_key(html! { circle.machine-outline.is-plain.is-leading r="6" {} }, "leader");
    }
    for (nth, &id) in view.coordinators.iter().enumerate() {
        let at = point(lanes.middle + step * (nth as f32 - (count - 1.0) / 2.0), MACHINES_Y + 2.0);
        if view.is_replicated {
            canvas.draw_replica(id, at);
        } else {
            canvas.draw_named_ring(id, at, (step / 2.0 - 3.0).clamp(REPLICA_RADIUS, 17.0), "is-plain t0");
        }
    }
    let ends = [view.coordinators[0], view.coordinators[view.coordinators.len() - 1]];
    for (database, nearest) in view.databases.into_iter().zip(ends) {
        let (from, to) = (
            canvas.edge_point_facing(nearest, canvas.process_area(database).at),
            canvas.edge_point_facing(database, canvas.process_area(nearest).at),
        );
        let route =
            Route { caller: database, callees: view.coordinators.clone(), from: to, to: from, bend: Point::default() };
        canvas.arrangement.routes.push(route);
    }
}

fn draw_padlock(canvas: &mut SceneCanvas<'_>, at: Point) {
    canvas.symbol("padlock", at, PADLOCK_PATH);
    canvas.add_to_key(html! { path.padlock d=(PADLOCK_PATH) {} }, "account locked");
}
