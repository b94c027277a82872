//! Points and segments.

use core::f32::consts::PI;

use crate::dom::number::Coord;

/// A point on the stage, in user units.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    /// To the right.
    pub x: f32,
    /// Downwards.
    pub y: f32,
}

/// Returns the point at these coordinates.
#[must_use]
pub const fn point(x: f32, y: f32) -> Point {
    Point { x, y }
}

impl Point {
    /// Returns the point at fraction `t` of the way to `to`.
    #[must_use]
    pub(crate) fn lerp(self, to: Self, t: f32) -> Self {
        point(self.x + (to.x - self.x) * t, self.y + (to.y - self.y) * t)
    }

    #[must_use]
    pub(crate) fn distance(self, to: Self) -> f32 {
        ((to.x - self.x) * (to.x - self.x) + (to.y - self.y) * (to.y - self.y)).sqrt()
    }

    /// Returns the direction to `to` in degrees, clockwise from the right.
    #[must_use]
    pub(crate) fn direction_degrees(self, to: Self) -> f32 {
        (to.y - self.y).atan2(to.x - self.x) * 180.0 / PI
    }
}

/// Returns a number whose sign says which side of a line a point is on.
#[must_use]
pub(crate) fn side_of_line(from: Point, to: Point, at: Point) -> f32 {
    (to.x - from.x) * (at.y - from.y) - (to.y - from.y) * (at.x - from.x)
}

pub(super) fn closest_on_segment(at: Point, from: Point, to: Point) -> Point {
    let (dx, dy) = (to.x - from.x, to.y - from.y);
    let part = ((at.x - from.x) * dx + (at.y - from.y) * dy) / (dx * dx + dy * dy).max(1.0);
    from.lerp(to, part.clamp(0.0, 1.0))
}

/// Returns where two segments cross, as a fraction of the first.
pub(super) fn intersection_fraction(a: Point, b: Point, c: Point, d: Point) -> Option<f32> {
    let cross = |u: Point, v: Point| u.x * v.y - u.y * v.x;
    let (r, s, w) = (point(b.x - a.x, b.y - a.y), point(d.x - c.x, d.y - c.y), point(c.x - a.x, c.y - a.y));
    let scale = cross(r, s);
    if scale.abs() < 1e-3 {
        return None;
    }
    let (t, u) = (cross(w, s) / scale, cross(w, r) / scale);
    ((0.0..=1.0).contains(&t) && (0.0..=1.0).contains(&u)).then_some(t)
}

/// Returns the SVG path of a straight line.
#[must_use]
pub(crate) fn line_path(from: Point, to: Point) -> String {
    format!("M{} {}L{} {}", Coord(from.x), Coord(from.y), Coord(to.x), Coord(to.y))
}
