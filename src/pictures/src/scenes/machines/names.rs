//! Names in marks: how far a mark stretches for a name, and how the name is written in it.

use sim::ProcessId;

use crate::canvas::{Anchor, Label, Point, Priority, Rect, TextStyle, Wording, point};
use crate::layout::ProcessArea;
use crate::scenes::scene_canvas::SceneCanvas;

/// The radius of the smallest ring that has a name in it.
pub(in crate::scenes) const NAMED_RADIUS_MIN: f32 = 7.5;
/// The radius below which a ring takes only the small font, which keeps clear of its outline.
const SMALL_FONT_RADIUS: f32 = 12.0;
/// The radius at which a ring holds two lines on any screen. A larger ring also stretches for the usual font.
pub(in crate::scenes) const TWO_LINE_RADIUS: f32 = 15.0;
/// The share of its diameter that a name may take before a small ring stretches.
const ROUND_NAME_SHARE: f32 = 0.8;
/// The least space between a ring and its name.
const INSET: Point = point(1.5, 1.75);
/// The width from which a name takes two lines, if its mark is tall enough.
const ONE_LINE_WIDTH_MAX: f32 = 60.0;
/// The width from which a name is abbreviated, even in a wide picture.
const NAME_WIDTH_MAX: f32 = 104.0;

/// The colour of a name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::scenes) enum Tone {
    Plain,
    /// The machine is off or idle.
    Faint,
    /// The machine is in a room without power.
    OnDark,
}

impl Tone {
    pub(in crate::scenes) const fn class(self) -> &'static str {
        match self {
            Self::Plain => "",
            Self::Faint => "faint",
            Self::OnDark => "on-dark",
        }
    }
}

/// The width of the widest of some names, in each form that they can take.
#[derive(Clone, Copy, Default)]
pub(in crate::scenes) struct NameWidths {
    /// In the small font.
    one_line: f32,
    /// The same, with long names in two lines.
    wrapped: f32,
    /// The same, with short names in the usual font.
    roomy: f32,
    two_line_height: f32,
    /// The space at each end of a tall ring.
    tall_padding: f32,
}

impl NameWidths {
    pub(in crate::scenes) fn of(canvas: &SceneCanvas<'_>, ids: impl IntoIterator<Item = ProcessId>) -> Self {
        let none = Self { tall_padding: canvas.desktop_or_phone(8.0, 6.0), ..Self::default() };
        ids.into_iter().fold(none, |widths, id| widths.including(canvas, &canvas.process_name(id)))
    }

    fn including(self, canvas: &SceneCanvas<'_>, name: &str) -> Self {
        let [usual, small] = [TextStyle::NAME, TextStyle::SMALL_NAME].map(|style| canvas.text_width(style, name));
        let wrapped = if small > ONE_LINE_WIDTH_MAX {
            Wording::in_two_lines(TextStyle::SMALL_NAME, name).size(canvas.metrics)
        } else {
            point(small, 0.0)
        };
        let roomy = if usual > canvas.desktop_or_phone(ONE_LINE_WIDTH_MAX, 48.0) { wrapped.x } else { usual };
        // Large marks stand side by side, so each gets a smaller share of the picture.
        let [small_max, large_max] = [0.28, 0.2].map(|share| NAME_WIDTH_MAX.min(share * canvas.width));
        Self {
            one_line: self.one_line.max(small.min(small_max)),
            wrapped: self.wrapped.max(wrapped.x.min(small_max)),
            roomy: self.roomy.max(roomy.min(large_max)),
            two_line_height: self.two_line_height.max(wrapped.y),
            ..self
        }
    }

    /// Whether a taller mark would be narrower.
    pub(in crate::scenes) fn can_wrap(self) -> bool {
        self.wrapped < self.one_line
    }

    /// Returns the width that the names need on a flat side of some height.
    pub(super) fn within_height(self, height: f32) -> f32 {
        if height >= self.two_line_height { self.roomy } else { self.one_line }
    }

    /// Returns half the width of a ring that holds any of the names.
    pub(in crate::scenes) fn ring_half_width(self, radius: f32) -> f32 {
        if radius > TWO_LINE_RADIUS {
            radius.max(self.roomy / 2.0 + self.tall_padding)
        } else if radius < NAMED_RADIUS_MIN || self.one_line <= ROUND_NAME_SHARE * 2.0 * radius {
            radius
        } else if self.can_wrap() && self.two_line_height <= 2.0 * (radius - INSET.y) {
            self.wrapped / 2.0 + self.tall_padding
        } else {
            self.one_line / 2.0 + 6.0
        }
    }

    /// Returns half the size of such a ring, which stretches no further than `width_max`.
    pub(in crate::scenes) fn ring_half_size(self, radius: f32, width_max: f32) -> Point {
        point(self.ring_half_width(radius).min(width_max / 2.0).max(radius), radius)
    }
}

fn room_in_ring(ProcessArea { at, half_size: half }: ProcessArea) -> Rect {
    let half_width = half.x - (half.x - half.y).clamp(INSET.x, 4.0);
    Rect::around(at, half_width, if half.y < SMALL_FONT_RADIUS { 6.2 } else { half.y - INSET.y })
}

impl SceneCanvas<'_> {
    /// Writes a name in its mark, abbreviated if `room` is too small. Returns whether it is whole.
    pub(in crate::scenes) fn draw_name_in_mark(&mut self, id: ProcessId, class: &'static str, room: Rect) -> bool {
        let (name, style) = (self.process_name(id), TextStyle::SMALL_NAME.class(class));
        let whole = self.metrics.fit_name(&name, class, point(room.width(), room.height()));
        let is_whole = whole.is_some();
        let abbreviated =
            || Wording::new(style, &self.metrics.abbreviate(style, room.width(), &name, &self.view.nodes));
        let wording = whole.unwrap_or_else(abbreviated);
        self.styled_text(Anchor::middle(room.centre()), &wording);
        is_whole
    }

    /// Writes as much of a name as fits its ring, and returns whether that is all of it.
    pub(in crate::scenes) fn draw_name_in_ring(&mut self, id: ProcessId, body: ProcessArea, tone: Tone) -> bool {
        body.half_size.y >= NAMED_RADIUS_MIN && self.draw_name_in_mark(id, tone.class(), room_in_ring(body))
    }

    /// Whether a ring has room for a whole name.
    pub(in crate::scenes) fn ring_holds_name(&self, id: ProcessId, half_size: Point) -> bool {
        let room = room_in_ring(ProcessArea { at: Point::default(), half_size });
        self.metrics.fit_name(&self.process_name(id), "", point(room.width(), room.height())).is_some()
    }

    /// Writes a whole name beside its mark.
    pub(super) fn draw_name_beside(&mut self, id: ProcessId) {
        let label = Label::name(&self.process_name(id), "halo").around(self.process_area(id).bounds());
        self.label(label.priority(Priority::High));
    }
}
