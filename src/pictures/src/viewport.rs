//! The space available to a lab: the stage's layout and size, and the widths of charts and the timeline.

use model::view::Calendar;
use sim::Time;

use crate::canvas::{Canvas, Metrics};

/// The arrangement of the processes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LayoutKind {
    /// Servers on an ellipse, and clients around them.
    Ring,
    /// One or two servers and a client, in a line.
    Line,
    /// A row for each server, with its log or its values.
    Rows,
    /// The playground, where distance is delay.
    Map,
    /// A scene of programs, which places the processes itself.
    Illustrated,
}

/// A layout and its size. A live lab measures its space, so that labels keep their size.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Viewport {
    pub layout_kind: LayoutKind,
    pub width: u16,
    pub height: u16,
    /// Whether it is for a phone. The sides of a cut are then stacked, so that a finger cuts sideways.
    is_narrow: bool,
    /// Whether the rows leave a gap for the cut that the home page invites.
    pub(crate) invites_cut: bool,
}

impl Viewport {
    /// Beside the text.
    pub const WIDE: Self =
        Self { layout_kind: LayoutKind::Ring, width: 588, height: 404, is_narrow: false, invites_cut: false };
    /// On a phone.
    pub const NARROW: Self =
        Self { layout_kind: LayoutKind::Ring, width: 354, height: 330, is_narrow: true, invites_cut: false };
    /// The playground's map, and the same on a phone.
    pub const MAP: Self = Self::WIDE.with_layout(LayoutKind::Map, 920, 440);
    pub const MAP_NARROW: Self = Self::NARROW.with_layout(LayoutKind::Map, 354, 440);
    /// The home page's rows. Beside the title they keep this size, because a cut extends into it.
    pub const HERO: Self = Self::WIDE.with_layout(LayoutKind::Rows, 700, 410);

    /// Returns another layout and size for the same kind of screen.
    #[must_use]
    pub const fn with_layout(self, layout_kind: LayoutKind, width: u16, height: u16) -> Self {
        Self { layout_kind, width, height, ..self }
    }

    /// Returns the same viewport, with or without the gap for an invited cut.
    #[must_use]
    pub(crate) const fn inviting_cut(self, invites_cut: bool) -> Self {
        Self { invites_cut, ..self }
    }

    /// Whether it is for a phone.
    pub const fn is_narrow(self) -> bool {
        self.is_narrow
    }

    pub(crate) const fn metrics(self) -> Metrics {
        if self.is_narrow { Metrics::PHONE } else { Metrics::DESK }
    }

    /// Returns an empty canvas of its size.
    pub fn canvas(self) -> Canvas {
        Canvas::new(self.size(), self.metrics())
    }

    /// Returns the drawing's width and height.
    pub const fn size(self) -> (f32, f32) {
        (self.width as f32, self.height as f32)
    }
}

/// The width of drawings with a time axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChartWidth {
    /// The text column.
    Column,
    /// A phone.
    Narrow,
}

/// The mapping from time to position on the timeline.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TimelineScale {
    /// The time at its right end.
    pub end: Time,
    /// Its width in px.
    pub(crate) width_px: f32,
    /// The years that the run represents, if it shows time as dates.
    pub(crate) calendar: Option<Calendar>,
}

impl TimelineScale {
    /// The timeline's assumed width before it is measured, in px.
    pub const DEFAULT_WIDTH_PX: f32 = 460.0;

    /// The scale before the timeline is first drawn.
    pub const UNDRAWN: Self = Self { end: Time::ZERO, width_px: Self::DEFAULT_WIDTH_PX, calendar: None };
}
