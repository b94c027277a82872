//! What a lab knows of the room that it has: which drawing of the stage fits, and how wide those along time are.

use sim::Time;

/// Which drawing: the same cluster in the space that there is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Frame {
    /// Beside the text.
    Wide,
    /// The same for one or two servers and a client, who stand in a line.
    Low,
    /// Those on a phone.
    LowNarrow,
    /// A phone: the sides of a cut stand above each other, so that a finger cuts from side to side.
    Narrow,
    /// The home page, with the word above.
    Hero,
    /// The home page on a phone.
    HeroNarrow,
    /// The playground, where distance is delay.
    Map,
    /// The playground on a phone.
    MapNarrow,
}

impl Frame {
    /// Whether there is only room for the last cells of a log, and none for remarks.
    #[must_use]
    pub(crate) const fn is_narrow(self) -> bool {
        matches!(self, Self::Narrow | Self::LowNarrow | Self::HeroNarrow | Self::MapNarrow)
    }
}

/// The widths that drawings along time have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Width {
    /// Over the text.
    Column,
    /// A phone.
    Narrow,
}

/// What the timeline is measured by: the moment at its end, and its width in px.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Scale {
    /// The moment at its end.
    pub(crate) span: Time,
    /// Its width in px.
    pub(crate) px: f32,
}

impl Scale {
    /// How wide a timeline is taken to be before it has been measured, in px.
    pub(crate) const USUAL_PX: f32 = 460.0;

    /// Of a timeline that has not been drawn yet.
    pub(crate) const UNDRAWN: Self = Self { span: Time::ZERO, px: Self::USUAL_PX };
}
