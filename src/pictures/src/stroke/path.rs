//! The path of a pointer: what it crosses, and what it goes around.

use crate::canvas::{Point, side_of_line};

/// The least distance between two recorded points, which smooths a shaky hand.
const STEP_MIN: f32 = 4.0;
/// A path with this many points is thinned out.
const POINTS_MAX: usize = 300;
/// A path is a loop if the gap between its ends is at most this share of its length.
const LOOP_GAP_SHARE: f32 = 0.2;
/// A distance that leaves any picture.
const FAR: f32 = 10_000.0;

/// The points that a pointer has passed, in the stage's units. There is always at least one.
#[derive(Clone, Debug, PartialEq)]
pub struct Stroke(Vec<Point>);

impl Stroke {
    pub fn starting_at(start: Point) -> Self {
        Self(vec![start])
    }

    pub fn line(from: Point, to: Point) -> Self {
        Self(vec![from, to])
    }

    pub fn extend_to(&mut self, to: Point) {
        if matches!(self.0[..], [.., before, last] if before.distance(last) < STEP_MIN) {
            self.0.pop();
        }
        if self.0.len() >= POINTS_MAX {
            let mut keeps = false;
            self.0.retain(|_| {
                keeps = !keeps;
                keeps
            });
        }
        self.0.push(to);
    }

    pub fn points(&self) -> &[Point] {
        &self.0
    }

    pub fn ends(&self) -> (Point, Point) {
        (self.0[0], self.0[self.0.len() - 1])
    }

    fn segments(&self) -> impl Iterator<Item = (Point, Point)> {
        self.0.windows(2).map(|pair| (pair[0], pair[1]))
    }

    pub fn length(&self) -> f32 {
        self.segments().map(|(from, to)| from.distance(to)).sum()
    }

    /// Returns the path without its last stretch.
    pub(super) fn shortened_by(&self, mut length: f32) -> Self {
        let mut points = self.0.clone();
        while let [.., before, last] = &mut points[..] {
            let step = before.distance(*last);
            if step > length {
                *last = last.lerp(*before, length / step);
                break;
            }
            length -= step;
            points.pop();
        }
        Self(points)
    }

    /// Whether it is as straight as a hand draws a line.
    pub(super) fn is_straight(&self) -> bool {
        let (from, to) = self.ends();
        self.length() <= 1.06 * from.distance(to)
    }

    /// Whether it comes back to its start, or goes all the way around one of these points.
    pub(super) fn is_loop(&self, around: &[Point]) -> bool {
        let (from, to) = self.ends();
        from.distance(to) <= LOOP_GAP_SHARE * self.length()
            || around.iter().any(|at| self.degrees_around(*at).abs() >= 360.0)
    }

    /// Whether a point is inside, once a straight line joins the ends.
    pub fn encloses(&self, at: Point) -> bool {
        self.degrees_around(at).abs() > 180.0
    }

    /// Whether a point is on the right of the path, which continues straight beyond both ends.
    pub(super) fn has_on_its_right(&self, at: Point) -> bool {
        let (from, to) = self.ends();
        let beyond = -FAR / from.distance(to).max(1.0);
        let ends = angle_at(at, from.lerp(to, beyond), from) + angle_at(at, to, to.lerp(from, beyond));
        self.degrees_around(at) + ends > 0.0
    }

    fn degrees_around(&self, at: Point) -> f32 {
        self.segments().map(|(from, to)| angle_at(at, from, to)).sum()
    }

    /// Returns a point where it crosses a line of segments, unless it crosses back just as often.
    pub(super) fn crossing(&self, line: &[(Point, Point)]) -> Option<Point> {
        let (mut balance, mut found) = (0, None);
        for &(start, end) in line {
            for (from, to) in self.segments() {
                // A point exactly on a line belongs to one side, so a crossing at a corner counts once.
                let (before, after) = (side_of_line(start, end, from), side_of_line(start, end, to));
                if (before > 0.0) != (after > 0.0)
                    && (side_of_line(from, to, start) > 0.0) != (side_of_line(from, to, end) > 0.0)
                {
                    balance += if after > 0.0 { 1 } else { -1 };
                    found = Some(from.lerp(to, before / (before - after)));
                }
            }
        }
        found.filter(|_| balance != 0)
    }
}

/// Returns the clockwise angle between two points as seen from `at`, from -180 to 180 degrees.
fn angle_at(at: Point, from: Point, to: Point) -> f32 {
    let dot = (from.x - at.x) * (to.x - at.x) + (from.y - at.y) * (to.y - at.y);
    side_of_line(at, from, to).atan2(dot).to_degrees()
}
