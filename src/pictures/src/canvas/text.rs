//! Text styles, and the width of a text in the shipped fonts.

use super::advances::{self, OTHER_CHARACTERS, UNITS_PER_EM};

/// A font file at one weight. `style/lab/canvas.css` has a class for each.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Face {
    Sans,
    Bold,
    Mono,
    MonoBold,
    Italic,
    Display,
}

impl Face {
    pub(super) const fn class(self) -> &'static str {
        match self {
            Self::Sans => "font-sans",
            Self::Bold => "font-bold",
            Self::Mono => "font-mono",
            Self::MonoBold => "font-mono-bold",
            Self::Italic => "font-italic",
            Self::Display => "font-display",
        }
    }

    /// Returns a character's width in ems. One that the font lacks comes from the reader's system, and gets ample room.
    fn advance(self, letter: char) -> f32 {
        let table = match self {
            Self::Sans => &advances::SANS,
            Self::Bold => &advances::BOLD,
            Self::Mono | Self::MonoBold => &advances::MONO,
            Self::Italic => &advances::ITALIC,
            Self::Display => &advances::DISPLAY,
        };
        let index = match letter {
            ' '..='~' => Some(letter as usize - 0x20),
            _ => OTHER_CHARACTERS.chars().position(|other| other == letter).map(|nth| 0x5f + nth),
        };
        match (index.map_or(0, |index| table[index]), letter) {
            (0, '\u{300}'..='\u{36f}') => 0.0,
            (0, ..'\u{1100}' | '\u{2070}'..='\u{209f}') => 0.72,
            (0, ..'\u{1f000}') => 1.0,
            (0, _) => 1.3,
            (units, _) => f32::from(units) / UNITS_PER_EM,
        }
    }
}

/// A text's font and CSS classes. The classes may set its colour, but nothing that changes its size.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TextStyle {
    pub(super) face: Face,
    /// How many px larger it is than a plain label.
    extra_size: u8,
    /// How many px its baseline is lowered.
    pub(super) baseline_shift: u8,
    pub(super) classes: [&'static str; 3],
}

impl TextStyle {
    pub const PLAIN: Self = Self::of(Face::Sans);
    pub const MUTED: Self = Self::PLAIN.class("muted");
    pub const FAINT: Self = Self::PLAIN.class("faint");
    pub const STRONG: Self = Self::of(Face::Bold);
    /// Harm, once it has happened.
    pub(crate) const FAULT: Self = Self::STRONG.class("is-fault");
    pub(crate) const CODE: Self = Self::of(Face::Mono);
    pub const STRONG_CODE: Self = Self::of(Face::MonoBold);
    /// A process's name, and the same where space is tight.
    pub const NAME: Self = Self::SMALL_NAME.larger(2);
    pub const SMALL_NAME: Self = Self::of(Face::Italic).larger(1);
    /// The number in a name such as `c1`.
    pub(crate) const SUBSCRIPT: Self = Self { baseline_shift: 2, ..Self::SMALL_NAME.class("subscript") };
    /// A name of one letter, in a large mark.
    pub(crate) const INITIAL: Self = Self::NAME.larger(6);
    /// The figure that a picture is about.
    pub(crate) const TOTAL: Self = Self::of(Face::Display).larger(13);

    const fn of(face: Face) -> Self {
        Self { face, extra_size: 0, baseline_shift: 0, classes: [""; 3] }
    }

    pub(crate) const fn larger(self, px: u8) -> Self {
        Self { extra_size: self.extra_size + px, ..self }
    }

    /// Adds the last two classes of another style.
    pub(super) const fn with_classes_of(self, other: Self) -> Self {
        self.class(other.classes[1]).class(other.classes[2])
    }

    /// Adds CSS classes, at most three times.
    pub const fn class(self, class: &'static str) -> Self {
        debug_assert!(class.is_empty() || self.classes[0].is_empty());
        if class.is_empty() { self } else { Self { classes: [self.classes[1], self.classes[2], class], ..self } }
    }
}

/// Measures text. It uses no browser, so a poster and a live lab agree.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Metrics {
    label_size: f32,
}

impl Metrics {
    pub const DESK: Self = Self { label_size: 12.0 };
    pub(crate) const PHONE: Self = Self { label_size: 11.0 };

    pub(crate) fn font_size(self, style: TextStyle) -> f32 {
        self.label_size + f32::from(style.extra_size)
    }

    pub fn width(self, style: TextStyle, text: &str) -> f32 {
        let mut ems = 0.0;
        for letter in text.chars() {
            ems += style.face.advance(letter);
        }
        ems * self.font_size(style)
    }

    /// Returns the first wording that fits a width, or else the last one with an ellipsis.
    pub(crate) fn fit(self, style: TextStyle, width: f32, wordings: &[impl AsRef<str>]) -> String {
        let fitting = wordings.iter().find(|text| self.width(style, text.as_ref()) <= width);
        self.truncate(style, width, fitting.or(wordings.last()).map_or("", AsRef::as_ref))
    }

    /// Returns a text whole if it fits a width, and else its start with an ellipsis, or nothing.
    pub fn truncate(self, style: TextStyle, width: f32, text: &str) -> String {
        if self.width(style, text) <= width {
            return text.to_owned();
        }
        let mut ems_left = width / self.font_size(style) - style.face.advance('…');
        let end = text.find(|letter| {
            ems_left -= style.face.advance(letter);
            ems_left < 0.0
        });
        match text[..end.unwrap_or(0)].trim_ascii_end() {
            "" => String::new(),
            start => [start, "…"].concat(),
        }
    }
}
