//! A label before it is placed: what it can say, where it can stand, and how much it matters.

use std::rc::Rc;

use super::anchor::Anchor;
use super::geometry::{Rect, point};
use super::text::TextStyle;
use super::wording::Wording;

/// The order in which labels get their places.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Priority {
    /// The picture makes no sense without it. The layout test fails if it has no room.
    Required,
    High,
    Normal,
    /// It repeats or decorates, like a figure on an axis.
    Low,
}

/// Words that the canvas places. It takes the first wording that fits at any anchor, and drops the label if none does.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    /// Shared, because the stage copies its unchanged labels into each frame.
    pub(super) wordings: Rc<Vec<Wording>>,
    pub(super) anchors: Vec<Anchor>,
    pub(super) priority: Priority,
    pub(super) area: Option<Rect>,
    pub(super) max_width: f32,
    pub(super) spare_width: f32,
    pub(super) can_truncate: bool,
    pub(super) can_slide: bool,
    pub(super) shrinks_for_lines: bool,
    pub(super) is_badge: bool,
    pub(super) data: Option<String>,
    pub(super) counter: Option<u8>,
    pub(super) key: u64,
}

impl Label {
    /// Makes a label with wordings of one line and one style, longest first.
    pub fn new(style: TextStyle, wordings: &[impl AsRef<str>]) -> Self {
        wordings.iter().fold(Self::of(Wording::default()), |label, text| label.or(Wording::new(style, text.as_ref())))
    }

    pub fn of(wording: Wording) -> Self {
        let label = Self {
            wordings: Rc::default(),
            anchors: Vec::new(),
            priority: Priority::Normal,
            area: None,
            max_width: f32::MAX,
            spare_width: 0.0,
            can_truncate: false,
            can_slide: false,
            shrinks_for_lines: false,
            is_badge: false,
            data: None,
            counter: None,
            key: 0,
        };
        label.or(wording)
    }

    /// Adds a wording, for where the earlier ones don't fit.
    pub(crate) fn or(mut self, wording: Wording) -> Self {
        if !wording.is_empty() {
            Rc::make_mut(&mut self.wordings).push(wording);
        }
        self
    }

    /// Adds the same words in two lines, which it takes if one line would cross a line of the picture.
    pub(crate) fn or_wrapped(self, style: TextStyle, text: &str) -> Self {
        Self { shrinks_for_lines: true, ..self.or(Wording::in_two_lines(style, text)) }
    }

    /// Cuts the last wording with an ellipsis, if it is wider than the label's area or its greatest width.
    pub fn or_truncated(self) -> Self {
        Self { can_truncate: true, ..self }
    }

    /// Adds an anchor. Earlier ones are preferred.
    pub fn at(mut self, anchor: Anchor) -> Self {
        self.anchors.push(anchor);
        self
    }

    /// Adds anchors on all sides of a mark: centred on each, and then flush with its corners.
    pub fn around(mut self, mark: Rect) -> Self {
        self.anchors.extend([Anchor::below(mark), Anchor::above(mark), Anchor::right_of(mark), Anchor::left_of(mark)]);
        for side in [Anchor::below(mark), Anchor::above(mark)] {
            for (x, pivot) in [(mark.left, 0.0), (mark.right, 1.0)] {
                self.anchors.push(Anchor { at: point(x, side.at.y), pivot: point(pivot, side.pivot.y) });
            }
        }
        self
    }

    pub fn priority(self, priority: Priority) -> Self {
        Self { priority, ..self }
    }

    pub fn required(self) -> Self {
        self.priority(Priority::Required)
    }

    /// Keeps it inside an area. It may lie on a mark that contains that area.
    pub fn within(self, area: Rect) -> Self {
        Self { area: Some(area), ..self }
    }

    pub fn max_width(self, max_width: f32) -> Self {
        Self { max_width, ..self }
    }

    /// Keeps some space free beyond its words, on the side that is away from its anchor.
    pub(crate) fn spare_width(self, spare_width: f32) -> Self {
        Self { spare_width, ..self }
    }

    /// Lets it move sideways from an anchor, to stay inside the picture or its area.
    pub fn sliding(self) -> Self {
        Self { can_slide: true, ..self }
    }

    /// Puts it on red, for what must never happen.
    pub(crate) fn badge(self) -> Self {
        Self { is_badge: true, ..self }
    }

    /// Marks it as holding a number that the animation updates between drawings. `id` says whose.
    pub(crate) fn counter(self, id: u8) -> Self {
        Self { counter: Some(id), ..self }
    }

    /// Sets its `data-label`, for code that finds it in the page.
    pub fn data(self, value: String) -> Self {
        Self { data: Some(value), ..self }
    }

    /// Identifies it from frame to frame. A label needs a key only if more than its numbers can change.
    pub fn key(self, key: u64) -> Self {
        Self { key: key.wrapping_add(1), ..self }
    }
}
