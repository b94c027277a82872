//! The places of logs and queues. They depend only on the layout, so the stage and the queues' overlay agree on them.

use super::log::LOG_SIZE;
use super::server::outer_bounds;
use crate::canvas::{Point, Rect, point};
use crate::layout::{LabelSide, Layout};

/// The room for one line of words.
pub(super) const LINE_HEIGHT: f32 = 18.0;

/// Gives each server the first of its places that is free. A crowd has room for none.
fn assign(layout: &Layout, places_around: &dyn Fn(Rect, LabelSide) -> Vec<Rect>) -> Vec<Option<Rect>> {
    if layout.is_crowd() {
        return Vec::new();
    }
    let mut canvas = layout.viewport.canvas();
    for (nth, at) in layout.positions.iter().enumerate() {
        // A client needs room for its name.
        let client = Rect::around(point(at.x, at.y + 8.0), layout.client_half_size, layout.client_half_size + 12.0);
        canvas.reserve(if nth < layout.label_sides.len() { outer_bounds(*at, layout) } else { client });
    }
    let servers = layout.positions.iter().zip(&layout.label_sides);
    servers.map(|(at, side)| canvas.reserve_first_free(&places_around(outer_bounds(*at, layout), *side))).collect()
}

/// Places each log so that the server's label fits between the two, or above the log.
pub(super) fn for_logs(layout: &Layout) -> Vec<Option<Rect>> {
    assign(layout, &|server, side| {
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

/// The least room under a server for a queue with its label.
const ROOM_BELOW_MIN: f32 = 44.0;
/// A lone server's queue takes this share of the picture's height, and at least so many px.
const LONE_DEPTH_SHARE: f32 = 0.36;
const LONE_DEPTH_MIN: f32 = 110.0;
/// Where it may start: at the picture's edge, or clear of the client.
const LONE_LEFTS: [f32; 2] = [4.0, 72.0];
/// The height for each of two servers' queues, and its lengths as shares of the picture's width.
const PAIR_DEPTH: f32 = 56.0;
const PAIR_LENGTH_SHARES: [f32; 2] = [0.3, 0.2];
/// How far a queue below a server reaches past its centre, for the arrow that leads up to it.
const OUTLET_OVERHANG: f32 = 4.0;
/// Half the height of a queue beside a server, in radii of its ring, and at least so many px.
const SIDE_HALF_HEIGHT_RADII: f32 = 0.33;
const SIDE_HALF_HEIGHT_MIN: f32 = 6.0;
/// Its lengths in radii, longest first.
const DESK_LENGTHS_RADII: [f32; 3] = [2.5, 1.6, 1.2];
const PHONE_LENGTHS_RADII: [f32; 3] = [2.0, 1.6, 1.2];
/// A server this near the middle counts as on the right.
const MIDDLE_TOLERANCE: f32 = 10.0;

/// Places each queue with one end at its server: below it if the servers are in a line, and else beside it.
///
/// For example, a server with a radius of 20 px on the left of a desk's ring tries 50, 32 and 24 px to its left, and
/// then the same to its right.
pub(super) fn for_queues(layout: &Layout) -> Vec<Option<Rect>> {
    let ((width, height), count) = (layout.viewport.size(), layout.label_sides.len());
    assign(layout, &|server, _| {
        let (Point { x, y }, mut places) = (server.centre(), Vec::new());
        if count <= 2 && height - server.bottom > ROOM_BELOW_MIN {
            let depth = if count == 1 { (height * LONE_DEPTH_SHARE).max(LONE_DEPTH_MIN) } else { PAIR_DEPTH };
            let (top, bottom) = (server.bottom, (server.bottom + depth).min(height));
            let lefts = if count == 1 { LONE_LEFTS } else { PAIR_LENGTH_SHARES.map(|share| x - width * share) };
            places.extend(lefts.map(|left| Rect { left, top, right: x + OUTLET_OVERHANG, bottom }));
        }
        let half = (layout.ring_radius * SIDE_HALF_HEIGHT_RADII).max(SIDE_HALF_HEIGHT_MIN);
        let mut sides = [(server.right, 1.0), (server.left, -1.0)];
        if x < width / 2.0 - MIDDLE_TOLERANCE {
            sides.reverse();
        }
        for (edge, direction) in sides {
            let lengths = if layout.viewport.is_narrow() { PHONE_LENGTHS_RADII } else { DESK_LENGTHS_RADII };
            let lengths = lengths.map(|radii| radii * layout.ring_radius * direction);
            places.extend(lengths.map(|length| Rect::between(point(edge, y - half), point(edge + length, y + half))));
        }
        places
    })
}
