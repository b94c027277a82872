//! Working links that pass a cut's line. A cut between servers often leaves a client linked to both sides.
//!
//! Between rows such a link goes around the end of the line, and on a ring the line has a gap for it.

use model::View;

use super::{CutLine, LinkGeometry};
use crate::canvas::{Point, intersection_fraction, point};

/// The x of the first client's detour, and the distance to the second's.
const DETOUR_X: f32 = 33.0;
const DETOUR_PITCH: f32 = 5.0;
/// The x at which a line between rows begins, if it has to leave room for detours.
pub(super) const SHORTENED_CUT_X: f32 = 47.0;
/// The size of a detour's corners.
const CORNER: f32 = 11.0;
/// The distance from a working link to each end of its gap.
const GAP_HALF_WIDTH: f32 = 12.0;

/// The points of a link that goes around the end of a cut, from the server to the client.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Detour(pub(super) [Point; 5]);

impl Detour {
    /// Returns the way between a server's edge and the nth client's centre, which ends `clearance` before that.
    pub(super) fn between(server_edge: Point, client: Point, nth: usize, clearance: f32) -> Self {
        let (x, turn) = (DETOUR_X + DETOUR_PITCH * (nth % 2) as f32, CORNER.copysign(client.y - server_edge.y));
        let (corner, last) = (point((x + CORNER).min(server_edge.x), server_edge.y), point(x, client.y - turn));
        let end = client.lerp(last, clearance / client.distance(last).max(clearance));
        Self([server_edge, corner, point(x, server_edge.y + turn), last, end])
    }

    /// Returns the point at a fraction of the way.
    pub(super) fn point_at(self, part: f32) -> Point {
        let mut left = part * self.0.windows(2).map(|leg| leg[0].distance(leg[1])).sum::<f32>();
        for leg in self.0.windows(2) {
            let length = leg[0].distance(leg[1]);
            if left < length {
                return leg[0].lerp(leg[1], left / length);
            }
            left -= length;
        }
        self.0[4]
    }
}

/// Whether a client has a working link to a server on the other side of a horizontal line.
pub(super) fn is_passed_by_client(view: &View, at: &[Point], y: f32) -> bool {
    let mut working = view.links.iter().filter(|link| link.b.index() >= view.nodes.len() && !link.is_cut());
    working.any(|link| (at[link.a.index()].y < y) != (at[link.b.index()].y < y))
}

impl CutLine {
    /// Returns the parts of a straight line that are left between the gaps for working clients' links.
    pub(crate) fn strokes_between(&self, links: &[LinkGeometry]) -> Vec<(Point, Point)> {
        let half = GAP_HALF_WIDTH / self.from.distance(self.to).max(1.0);
        let working = links.iter().filter(|link| link.is_client_link && !link.ab_cut && !link.ba_cut);
        let mut gaps: Vec<f32> = Vec::new();
        for (from, to) in working.flat_map(LinkGeometry::segments) {
            if let Some(part) = intersection_fraction(self.from, self.to, from, to) {
                gaps.insert(gaps.partition_point(|other| *other < part), part);
            }
        }
        let (mut start, mut strokes) = (0.0, Vec::new());
        for gap in gaps.into_iter().chain([1.0 + half]) {
            if start < gap - half {
                strokes.push((self.from.lerp(self.to, start), self.from.lerp(self.to, gap - half)));
            }
            start = gap + half;
        }
        strokes
    }
}
