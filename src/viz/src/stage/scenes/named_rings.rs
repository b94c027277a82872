//! Rings that stretch to hold their names, for scenes with rows or grids of like machines.

use sim::ProcessId;

use super::scene_canvas::SceneCanvas;
use crate::canvas::{Point, TextStyle, Wording, point};
use crate::stage::layout::ProcessArea;

/// The radius of the smallest ring that has a name in it.
pub(super) const NAMED_RADIUS_MIN: f32 = 7.5;
/// The radius at which a ring holds two lines.
pub(super) const TWO_LINE_RADIUS: f32 = 15.0;
/// The space between a round ring and its name.
const INSET: f32 = 1.5;
/// The width from which a name takes two lines, if its ring is tall enough.
const ONE_LINE_WIDTH_MAX: f32 = 60.0;

/// The colour of a name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Tone {
    Plain,
    /// The machine is off or idle.
    Faint,
    /// The machine is in a room without power.
    OnDark,
}

impl Tone {
    pub(super) const fn class(self) -> &'static str {
        match self {
            Self::Plain => "",
            Self::Faint => "faint",
            Self::OnDark => "on-dark",
        }
    }
}

/// The width of the widest of some names.
#[derive(Clone, Copy, Default)]
pub(super) struct NameWidths {
    one_line: f32,
    /// The width if long names take two lines.
    pub wrapped: f32,
}

impl NameWidths {
    pub(super) fn of(canvas: &SceneCanvas<'_>, ids: impl IntoIterator<Item = ProcessId>) -> Self {
        ids.into_iter().fold(Self::default(), |widest, id| {
            let name = canvas.process_name(id);
            let one_line = canvas.text_width(TextStyle::SMALL_NAME, &name);
            let wrapped = if one_line > ONE_LINE_WIDTH_MAX {
                Wording::in_two_lines(TextStyle::SMALL_NAME, &name).size(canvas.metrics).x
            } else {
                one_line
            };
            Self { one_line: widest.one_line.max(one_line), wrapped: widest.wrapped.max(wrapped) }
        })
    }

    /// Whether a taller ring would be narrower.
    pub(super) fn can_wrap(self) -> bool {
        self.wrapped < self.one_line
    }

    /// Returns half the width of a ring that holds any of the names.
    pub(super) fn ring_half_width(self, radius: f32) -> f32 {
        if radius < NAMED_RADIUS_MIN || self.one_line <= 2.0 * (radius - INSET) {
            radius
        } else if self.can_wrap() && radius >= TWO_LINE_RADIUS {
            radius.max(self.wrapped / 2.0 + 8.0)
        } else {
            self.one_line / 2.0 + 6.0
        }
    }

    /// Returns half the size of such a ring, which stretches no further than `width_max`.
    pub(super) fn ring_half_size(self, radius: f32, width_max: f32) -> Point {
        point(self.ring_half_width(radius).min(width_max / 2.0).max(radius), radius)
    }
}

impl SceneCanvas<'_> {
    /// Draws a ring with as much of its name as fits, and returns whether that is all of it. A ring that is smaller than
    /// a finger gets a larger body.
    pub(super) fn draw_toned_ring(&mut self, id: ProcessId, body: ProcessArea, class: &str, tone: Tone) -> bool {
        self.draw_plain_ring(id, body, &[class, " is-disc"].concat());
        self.arrangement.bodies[id.index()].half_size = point(body.half_size.x.max(10.0), body.half_size.y.max(10.0));
        self.draw_name_in_ring(id, body, tone)
    }

    /// Writes as much of a name as fits its ring, and returns whether that is all of it.
    pub(super) fn draw_name_in_ring(&mut self, id: ProcessId, body: ProcessArea, tone: Tone) -> bool {
        let half = body.half_size;
        let room = body.bounds().inflate(-(half.x - half.y).clamp(INSET, 4.0), -INSET);
        half.y >= NAMED_RADIUS_MIN && self.draw_name_in_mark(id, tone.class(), room)
    }
}
