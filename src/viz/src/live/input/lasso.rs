//! The lasso that puts processes on a side of a cut. It belongs to the side picker, in the chunk `controls`.

use sim::ProcessId;

use crate::canvas::Point;
use crate::dom::number::Coord;
use crate::lab::state::LabState;
use crate::stage::handle::LabHandle;
use crate::stage::picture::scene_of;

/// Draws the line through the pointer's points so far.
pub(crate) fn update_path(handle: &LabHandle, points: &[Point]) {
    let mut path = String::new();
    for (nth, at) in points.iter().enumerate() {
        path.push(if nth == 0 { 'M' } else { 'L' });
        path.push_str(&[Coord(at.x).to_string(), Coord(at.y).to_string()].join(" "));
    }
    if let Ok(Some(blade)) = handle.figure.query_selector(".blade") {
        let _ = blade.set_attribute("d", &path);
    }
}

/// Adds the enclosed processes to the side being picked. Returns `false` if the line isn't a loop.
pub(crate) fn pick_enclosed_processes(state: &LabState, points: &[Point], to: Point) -> bool {
    let length: f32 = points.windows(2).map(|pair| pair[0].distance(pair[1])).sum();
    if points[0].distance(to) > 0.75 * length {
        return false;
    }
    for (&at, id) in scene_of(state).positions.iter().zip((0..=u8::MAX).map(ProcessId)) {
        if polygon_contains(points, at) {
            state.put_on_side(id);
        }
    }
    true
}

/// Whether a point is inside a polygon, that is, a ray from it crosses an odd number of edges.
fn polygon_contains(line: &[Point], at: Point) -> bool {
    let mut within = false;
    for (i, &b) in line.iter().enumerate() {
        let a = line[(i + line.len() - 1) % line.len()];
        if (a.y > at.y) != (b.y > at.y) && at.x < a.x + (at.y - a.y) / (b.y - a.y) * (b.x - a.x) {
            within = !within;
        }
    }
    within
}
