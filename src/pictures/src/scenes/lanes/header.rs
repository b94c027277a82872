//! The machines above the lanes, and the links between them.

use model::view::scene::LanesView;
use sim::ProcessId;

use super::ColumnPositions;
use crate::canvas::symbols::PERSON_HALF_SIZE;
use crate::canvas::{Anchor, Label, Point, Rect, point};
use crate::layout::{ProcessArea, Route};
use crate::scenes::machines::REPLICA_RADIUS;
use crate::scenes::scene_canvas::SceneCanvas;

const RADIUS: f32 = 17.0;
/// A database is high enough for a name in two lines.
const DATABASE_HEIGHT: f32 = 36.5;
/// The places of the lock service's servers, from its middle.
const LOCK_SERVER_OFFSETS: [Point; 3] = [point(0.0, -17.0), point(-12.5, 5.5), point(12.5, 5.5)];
/// The least space between two stores, and the least length of a link.
const STORE_GAP: f32 = 5.0;
const LINK_LENGTH_MIN: f32 = 11.0;

/// A database or the lock service.
struct Store<'a> {
    servers: &'a [ProcessId],
    x: f32,
    half_width: f32,
}

/// Places each store above its tracks, or as near to them as the names allow.
fn place_stores<'a>(canvas: &SceneCanvas<'_>, view: &'a LanesView, columns: &ColumnPositions) -> Vec<Store<'a>> {
    let (mut stores, mut shift) = (Vec::<Store<'_>>::new(), 0.0_f32);
    for servers in view.tracks.iter().map(|track| &track.owners[..]) {
        if stores.iter().any(|store| store.servers == servers) {
            continue;
        }
        let own = view.tracks.iter().zip(&columns.tracks).filter(|(track, _)| track.owners == servers).map(|(_, x)| *x);
        let middle = own.clone().sum::<f32>() / own.count() as f32;
        let half_width = match servers {
            [database] => canvas.database_half_width(*database, DATABASE_HEIGHT),
            _ => {
                canvas.replica_stack_half_size(servers).map_or(LOCK_SERVER_OFFSETS[2].x + REPLICA_RADIUS, |half| half.x)
            }
        };
        let x = stores.last().map_or(middle, |last| middle.max(last.x + last.half_width + STORE_GAP + half_width));
        shift = (x - middle) / 2.0;
        stores.push(Store { servers, x, half_width });
    }
    // Where the actors would be short of room, they share what there is.
    if let Some((first, last)) = stores.first().zip(stores.last()) {
        let [left, right] = view.actors.map(|actor| 2.0 * canvas.ring_half_width(actor, RADIUS) + LINK_LENGTH_MIN);
        let (before, after) = (first.x - first.half_width - left, canvas.width - last.x - last.half_width - right);
        shift = if before + after < 0.0 { (before - after) / 2.0 } else { shift.min(before).max(-after) };
    }
    for store in &mut stores {
        store.x -= shift;
    }
    stores
}

/// Draws the header, and returns its lower edge.
pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &LanesView, columns: &ColumnPositions) -> f32 {
    let stores = place_stores(canvas, view, columns);
    let y = RADIUS + if stores.len() > 1 { 22.0 } else { 3.0 };
    for (lane, actor) in view.actors.into_iter().enumerate() {
        // A ring with a long name moves outwards from its lane.
        let (outward, line) = (ColumnPositions::label_direction(lane), columns.lanes[lane]);
        let half = canvas.ring_half_width(actor, RADIUS);
        let overlaps =
            stores.iter().map(|store| outward * (store.x - line) + store.half_width + LINK_LENGTH_MIN + half);
        let x = (line + outward * overlaps.fold(0.0, f32::max)).max(half + 1.0).min(canvas.width - half - 1.0);
        canvas.line("guide", point(x, y + RADIUS), point(line, y + RADIUS + 18.0));
        canvas.draw_service(actor, point(x, y), RADIUS, super::writer_hue(Some(lane)), "");
        draw_clients(canvas, actor, outward);
    }
    for (nth, &Store { servers, x, half_width }) in stores.iter().enumerate() {
        let [database] = *servers else {
            draw_lock_service(canvas, servers, view.actors, point(x, y));
            continue;
        };
        let top = y + RADIUS + 0.5 - DATABASE_HEIGHT;
        canvas.draw_database(database, point(x - half_width, top), point(x + half_width, top + DATABASE_HEIGHT));
        for (lane, actor) in view.actors.into_iter().enumerate() {
            if nth == lane * (stores.len() - 1) {
                canvas.route_straight(actor, database);
            } else {
                let from = point(canvas.process_area(actor).at.x, y - RADIUS - 2.0);
                canvas.route_link(actor, database, from, point(x, top - 2.0), point(0.0, -17.0));
            }
        }
    }
    y + RADIUS
}

fn draw_clients(canvas: &mut SceneCanvas<'_>, actor: ProcessId, outward: f32) {
    let ProcessArea { at, half_size: half } = canvas.process_area(actor);
    let x = at.x + outward * (half.x + canvas.desktop_or_phone(44.0, 30.0));
    let x = x.max(PERSON_HALF_SIZE).min(canvas.width - PERSON_HALF_SIZE);
    // Without room beside its ring, a client goes below it.
    let at =
        point(x, if (x - at.x).abs() < half.x + PERSON_HALF_SIZE { at.y + half.y + PERSON_HALF_SIZE } else { at.y });
    if let [client] = canvas.clients_of(actor)[..]
        && canvas.process_area(client) == ProcessArea::default()
    {
        let person = Rect::around(at, PERSON_HALF_SIZE - 3.0, PERSON_HALF_SIZE + 2.0);
        let beside = if outward < 0.0 { Anchor::left_of(person) } else { Anchor::right_of(person) };
        canvas.label(Label::name(&canvas.process_name(client), "").at(beside).around(person));
    }
    canvas.draw_unplaced_clients(actor, at, point(outward * 2.0 * (PERSON_HALF_SIZE + 2.0), 0.0), false);
}

/// Draws the servers of the lock service around a point. The far actor's route passes over the database.
fn draw_lock_service(canvas: &mut SceneCanvas<'_>, servers: &[ProcessId], [near, far]: [ProcessId; 2], at: Point) {
    let shown = &servers[..servers.len().min(LOCK_SERVER_OFFSETS.len())];
    let (left, top) = if let Some(half) = canvas.replica_stack_half_size(shown) {
        let stack = Rect::around(point(at.x, at.y + RADIUS + 1.0 - half.y), half.x, half.y);
        canvas.draw_replica_stack(shown, stack);
        (point(stack.left, at.y), point(stack.right + 2.0, stack.top + 10.0))
    } else {
        for (&id, offset) in shown.iter().zip(LOCK_SERVER_OFFSETS) {
            let at = point(at.x + offset.x, at.y + offset.y);
            if offset.x < 0.0 {
                canvas.draw_leftmost_replica(id, at);
            } else {
                canvas.draw_replica(id, at);
            }
        }
        (point(at.x - 16.0, at.y - 10.0), point(at.x + 12.0, at.y - 23.0))
    };
    let ends = [
        (near, canvas.edge_point_facing(near, left), left, 0.0),
        (far, point(canvas.process_area(far).at.x, at.y - RADIUS - 2.0), top, -13.0),
    ];
    for (caller, from, to, bend) in ends {
        canvas.arrangement.routes.push(Route { caller, callees: servers.to_vec(), from, to, bend: point(0.0, bend) });
    }
}
