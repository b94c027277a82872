//! Places for words.

use super::geometry::{Point, Rect, point};

/// The space between a mark and a label above or below it, and beside it.
const GAP_ABOVE: f32 = 3.0;
const GAP_BESIDE: f32 = 5.0;

/// A place for words.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Anchor {
    pub(super) at: Point,
    /// The point of the words that lies on `at`, as fractions of their width and height.
    pub(super) pivot: Point,
}

impl Anchor {
    /// Words that start at a point. Like those of [`Self::middle`] and [`Self::end`], they are vertically centred on it.
    pub const fn start(at: Point) -> Self {
        Self { at, pivot: point(0.0, 0.5) }
    }

    pub const fn middle(at: Point) -> Self {
        Self { at, pivot: point(0.5, 0.5) }
    }

    pub const fn end(at: Point) -> Self {
        Self { at, pivot: point(1.0, 0.5) }
    }

    /// Puts the top of the words on the point, so that further lines go below.
    pub(crate) const fn by_top(self) -> Self {
        Self { pivot: point(self.pivot.x, 0.0), ..self }
    }

    pub(crate) const fn by_bottom(self) -> Self {
        Self { pivot: point(self.pivot.x, 1.0), ..self }
    }

    pub fn above(mark: Rect) -> Self {
        Self::middle(point(mark.centre().x, mark.top - GAP_ABOVE)).by_bottom()
    }

    pub(crate) fn below(mark: Rect) -> Self {
        Self::middle(point(mark.centre().x, mark.bottom + GAP_ABOVE)).by_top()
    }

    pub(crate) fn left_of(mark: Rect) -> Self {
        Self::end(point(mark.left - GAP_BESIDE, mark.centre().y))
    }

    pub fn right_of(mark: Rect) -> Self {
        Self::start(point(mark.right + GAP_BESIDE, mark.centre().y))
    }

    /// Returns the bounds of words of this size.
    pub(super) fn bounds(self, size: Point) -> Rect {
        let (left, top) = (self.at.x - self.pivot.x * size.x, self.at.y - self.pivot.y * size.y);
        Rect { left, top, right: left + size.x, bottom: top + size.y }
    }
}
