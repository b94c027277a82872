//! Points, segments and rectangles.

use core::f32::consts::PI;

use crate::number::Coord;

/// A point in a picture, in user units.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    /// To the right.
    pub x: f32,
    /// Downwards.
    pub y: f32,
}

/// Returns the point at these coordinates.
pub const fn point(x: f32, y: f32) -> Point {
    Point { x, y }
}

impl Point {
    /// Returns the point at fraction `t` of the way to `to`.
    #[must_use]
    pub fn lerp(self, to: Self, t: f32) -> Self {
        point(self.x + (to.x - self.x) * t, self.y + (to.y - self.y) * t)
    }

    pub fn distance(self, to: Self) -> f32 {
        ((to.x - self.x) * (to.x - self.x) + (to.y - self.y) * (to.y - self.y)).sqrt()
    }

    /// Returns the direction to `to` in degrees, clockwise from the right.
    pub(crate) fn direction_degrees(self, to: Self) -> f32 {
        (to.y - self.y).atan2(to.x - self.x) * 180.0 / PI
    }
}

/// Returns a number whose sign says which side of a line a point is on.
pub fn side_of_line(from: Point, to: Point, at: Point) -> f32 {
    (to.x - from.x) * (at.y - from.y) - (to.y - from.y) * (at.x - from.x)
}

pub fn closest_on_segment(at: Point, from: Point, to: Point) -> Point {
    let (dx, dy) = (to.x - from.x, to.y - from.y);
    let part = ((at.x - from.x) * dx + (at.y - from.y) * dy) / (dx * dx + dy * dy).max(1.0);
    from.lerp(to, part.clamp(0.0, 1.0))
}

/// Returns where two segments cross, as a fraction of the first.
pub fn intersection_fraction(a: Point, b: Point, c: Point, d: Point) -> Option<f32> {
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
pub fn line_path(from: Point, to: Point) -> String {
    format!("M{} {}L{} {}", Coord(from.x), Coord(from.y), Coord(to.x), Coord(to.y))
}

/// An upright rectangle.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    pub left: f32,
    pub top: f32,
    pub right: f32,
    pub bottom: f32,
}

impl Rect {
    /// Edges that are closer than this only touch.
    const TOLERANCE: f32 = 0.05;

    /// Returns the rectangle between two opposite corners.
    pub fn between(a: Point, b: Point) -> Self {
        Self { left: a.x.min(b.x), top: a.y.min(b.y), right: a.x.max(b.x), bottom: a.y.max(b.y) }
    }

    pub fn new(left: f32, top: f32, width: f32, height: f32) -> Self {
        Self { left, top, right: left + width, bottom: top + height }
    }

    pub fn around(centre: Point, half_width: f32, half_height: f32) -> Self {
        Self::between(centre, centre).inflate(half_width, half_height)
    }

    pub fn width(self) -> f32 {
        self.right - self.left
    }

    pub fn height(self) -> f32 {
        self.bottom - self.top
    }

    pub fn centre(self) -> Point {
        point((self.left + self.right) * 0.5, (self.top + self.bottom) * 0.5)
    }

    /// Moves each edge outwards.
    pub fn inflate(self, x: f32, y: f32) -> Self {
        Self { left: self.left - x, top: self.top - y, right: self.right + x, bottom: self.bottom + y }
    }

    pub(crate) fn translate(self, by: Point) -> Self {
        Self { left: self.left + by.x, top: self.top + by.y, right: self.right + by.x, bottom: self.bottom + by.y }
    }

    pub(crate) fn intersection(self, other: Self) -> Self {
        Self {
            left: self.left.max(other.left),
            top: self.top.max(other.top),
            right: self.right.min(other.right),
            bottom: self.bottom.min(other.bottom),
        }
    }

    /// Returns the width of the gap to another rectangle, which is negative if they overlap.
    pub fn distance(self, to: Self) -> f32 {
        (to.left - self.right).max(self.left - to.right).max(to.top - self.bottom).max(self.top - to.bottom)
    }

    pub fn shared_area(self, other: Self) -> f32 {
        let shared = self.intersection(other);
        shared.width().max(0.0) * shared.height().max(0.0)
    }

    pub(crate) fn overlaps(&self, other: &Self) -> bool {
        self.top + Self::TOLERANCE < other.bottom
            && other.top + Self::TOLERANCE < self.bottom
            && self.left + Self::TOLERANCE < other.right
            && other.left + Self::TOLERANCE < self.right
    }

    pub(crate) fn contains(&self, other: &Self) -> bool {
        self.left - Self::TOLERANCE <= other.left
            && other.right <= self.right + Self::TOLERANCE
            && self.top - Self::TOLERANCE <= other.top
            && other.bottom <= self.bottom + Self::TOLERANCE
    }

    /// Whether a segment passes through it.
    pub(crate) fn is_crossed_by(&self, from: Point, to: Point) -> bool {
        let side = |x, y| side_of_line(from, to, point(x, y));
        self.overlaps(&Self::between(from, to))
            && (side(self.left, self.top) * side(self.right, self.bottom) < 0.0
                || side(self.right, self.top) * side(self.left, self.bottom) < 0.0)
    }
}
