//! The machines above the lanes, and the links between them.

use model::view::Role;
use model::view::scene::LanesView;
use sim::ProcessId;

use super::ColumnPositions;
use crate::canvas::symbols::PERSON_HALF_SIZE;
use crate::canvas::{Point, point};
use crate::stage::layout::{ProcessArea, Route};
use crate::stage::scenes::scene_canvas::SceneCanvas;

const RADIUS: f32 = 17.0;
/// The radius of a server of the lock service.
const LOCK_SERVER_RADIUS: f32 = 7.0;

/// Draws the header, and returns its lower edge.
pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &LanesView, columns: &ColumnPositions) -> f32 {
    let mut stores: Vec<&[ProcessId]> = Vec::new();
    for track in &view.tracks {
        if !stores.contains(&&track.owners[..]) {
            stores.push(&track.owners);
        }
    }
    let y = RADIUS + if stores.len() > 1 { 22.0 } else { 2.0 };
    for (lane, actor) in view.actors.into_iter().enumerate() {
        canvas.draw_service(actor, point(columns.lanes[lane], y), RADIUS, super::writer_hue(Some(lane)), "");
        draw_clients(canvas, actor, ColumnPositions::label_direction(lane));
    }
    let single: Vec<ProcessId> =
        stores.iter().filter_map(|owners| <[ProcessId; 1]>::try_from(*owners).ok()).flatten().collect();
    for &store in &single {
        let places =
            view.tracks.iter().zip(&columns.tracks).filter(|(track, _)| track.owners == [store]).map(|(_, x)| *x);
        let x = places.clone().sum::<f32>() / places.count() as f32;
        let half = canvas.ring_half_width(store, 20.0);
        canvas.draw_database(store, point(x - half, y - 15.0), point(x + half, y + 16.0));
        for (lane, actor) in view.actors.into_iter().enumerate() {
            if stores.len() == 1 || stores[lane.min(stores.len() - 1)] == [store] {
                canvas.route_straight(actor, store);
            } else {
                canvas.route_link(
                    actor,
                    store,
                    point(columns.lanes[lane], y - RADIUS - 2.0),
                    point(x, y - 18.0),
                    point(0.0, -17.0),
                );
            }
        }
    }
    for servers in stores.iter().filter(|owners| owners.len() > 1) {
        draw_lock_service(canvas, servers, view.actors, point(columns.tracks[0], y));
    }
    y + RADIUS
}

fn draw_clients(canvas: &mut SceneCanvas<'_>, actor: ProcessId, outward: f32) {
    let ProcessArea { at, half_size: half } = canvas.process_area(actor);
    let x = at.x + outward * (half.x + canvas.desktop_or_phone(44.0, 30.0));
    if let [client] = canvas.clients_of(actor)[..]
        && canvas.process_area(client) == ProcessArea::default()
    {
        let (start, name) = (x + outward * (PERSON_HALF_SIZE + 2.0), canvas.process_name(client));
        let (class, room) = if outward < 0.0 { ("name end", start) } else { ("name", canvas.width - start) };
        canvas.old_label(class, point(start, at.y), room, &[name]);
    }
    canvas.draw_unplaced_clients(actor, point(x, at.y), point(outward * 2.0 * (PERSON_HALF_SIZE + 2.0), 0.0), false);
}

/// Draws the servers of the lock service around a point, without their names. The far actor's route passes over the store.
fn draw_lock_service(canvas: &mut SceneCanvas<'_>, servers: &[ProcessId], [near, far]: [ProcessId; 2], at: Point) {
    let places = [point(at.x, at.y - 11.0), point(at.x - 10.0, at.y + 8.0), point(at.x + 10.0, at.y + 8.0)];
    for (nth, &place) in places.iter().enumerate().take(servers.len()) {
        let next = places[(nth + 1) % servers.len()];
        canvas.line("axis", place, next);
    }
    for (&id, at) in servers.iter().zip(places) {
        let class = if canvas.view.nodes[id.index()].role == Role::Leader { "is-plain is-leading" } else { "is-plain" };
        canvas.draw_plain_ring(id, ProcessArea { at, half_size: point(LOCK_SERVER_RADIUS, LOCK_SERVER_RADIUS) }, class);
        canvas.arrangement.bodies[id.index()].half_size = point(10.0, 10.0);
    }
    let (left, top) = (point(at.x - 11.0, at.y - 5.0), point(at.x + 7.0, at.y - 19.0));
    let ends = [
        (near, canvas.edge_point_facing(near, left), left, 0.0),
        (far, point(canvas.process_area(far).at.x, at.y - RADIUS - 2.0), top, -15.0),
    ];
    for (caller, from, to, bend) in ends {
        canvas.arrangement.routes.push(Route { caller, callees: servers.to_vec(), from, to, bend: point(0.0, bend) });
    }
}
