//! The places of logs and queues. They depend only on the layout, so the stage and the queues' overlay agree on them.

use super::log::LOG_SIZE;
use super::server::outer_bounds;
use crate::canvas::{Point, Rect, point};
use crate::stage::layout::{LabelSide, Scene};

/// The room for one line of words.
pub(super) const LINE_HEIGHT: f32 = 18.0;

/// Gives each server the first of its places that is free. A crowd has room for none.
fn assign(scene: &Scene, places_around: &dyn Fn(Rect, LabelSide) -> Vec<Rect>) -> Vec<Option<Rect>> {
    if scene.is_crowd() {
        return Vec::new();
    }
    let mut canvas = scene.viewport.canvas();
    for (nth, at) in scene.positions.iter().enumerate() {
        // A client needs room for its name.
        let client = Rect::around(point(at.x, at.y + 8.0), scene.client_half_size, scene.client_half_size + 12.0);
        canvas.reserve(if nth < scene.label_sides.len() { outer_bounds(*at, scene) } else { client });
    }
    let servers = scene.positions.iter().zip(&scene.label_sides);
    servers.map(|(at, side)| canvas.reserve_first_free(&places_around(outer_bounds(*at, scene), *side))).collect()
}

/// Places each log so that the server's label fits between the two, or above the log.
pub(super) fn for_logs(scene: &Scene) -> Vec<Option<Rect>> {
    assign(scene, &|server, side| {
        let (Point { x, y }, half) = (server.centre(), point(LOG_SIZE.x / 2.0, LOG_SIZE.y / 2.0));
        let above = point(x, server.top - LINE_HEIGHT - half.y);
        let below = point(x, server.bottom + LINE_HEIGHT + half.y);
        let [right, left] = [server.right + half.x, server.left - half.x].map(|x| point(x, y + half.y + 8.0));
        let preferred = match side {
            LabelSide::Above => above,
            LabelSide::Below => below,
            LabelSide::Right => right,
            LabelSide::BelowRight => point(x + half.x - 24.0, below.y),
        };
        [preferred, right, left, below, above].map(|at| Rect::around(at, half.x, half.y)).to_vec()
    })
}

/// Places each queue with one end at its server: below it if the servers are in a line, and else beside it.
pub(super) fn for_queues(scene: &Scene) -> Vec<Option<Rect>> {
    let ((width, height), count) = (scene.viewport.size(), scene.label_sides.len());
    assign(scene, &|server, _| {
        let (Point { x, y }, mut places) = (server.centre(), Vec::new());
        if count <= 2 && height - server.bottom > 44.0 {
            let depth = if count == 1 { (height * 0.36).max(110.0) } else { 56.0 };
            let (top, bottom) = (server.bottom, (server.bottom + depth).min(height));
            let lefts = if count == 1 { [4.0, 72.0] } else { [x - width * 0.3, x - width * 0.2] };
            places.extend(lefts.map(|left| Rect { left, top, right: x + 4.0, bottom }));
        }
        let half = (scene.ring_radius * 0.33).max(6.0);
        let mut sides = [(server.right, 1.0), (server.left, -1.0)];
        if x < width / 2.0 - 10.0 {
            sides.reverse();
        }
        for (edge, direction) in sides {
            let longest = if scene.viewport.is_narrow() { 2.0 } else { 2.5 };
            let lengths = [longest, 1.6, 1.2].map(|radii| radii * scene.ring_radius * direction);
            places.extend(lengths.map(|length| Rect::between(point(edge, y - half), point(edge + length, y + half))));
        }
        places
    })
}
