//! The font of diagrams. An SVG that is used as a picture can't load the site's fonts, so it is one that readers have.

use merman::svg::TextStyle;

use super::escapes::from_stand_in;

/// The first three have the same widths, and Roboto's are close.
pub(super) const FAMILY: &str = "Arial, Helvetica, Liberation Sans, Roboto, sans-serif";

/// The widths of the characters from the space to the tilde, in percent of the font's size.
const ASCII_WIDTHS: [u8; 95] = [
    28, 28, 35, 56, 56, 89, 67, 19, 33, 33, 39, 58, 28, 33, 28, 28, 56, 56, 56, 56, 56, 56, 56, 56, 56, 56, 28, 28, 58,
    58, 58, 56, 102, 67, 67, 72, 72, 67, 61, 78, 72, 28, 50, 67, 56, 83, 72, 78, 67, 78, 72, 67, 61, 72, 67, 94, 67,
    67, 61, 28, 28, 28, 47, 56, 33, 56, 56, 50, 56, 56, 28, 56, 56, 22, 22, 50, 22, 83, 56, 56, 56, 56, 33, 50, 28, 56,
    50, 72, 50, 50, 50, 33, 26, 33, 58,
];
const BOLD_FACTOR: f64 = 1.1;

/// Returns a line's width in pixels. merman's own estimate is too small, so labels would overflow their boxes.
pub(super) fn width(line: &str, style: &TextStyle) -> f64 {
    let is_monospace = style.font_family.as_deref().is_some_and(|family| family.contains("monospace"));
    let percent = |c: char| match c {
        ' '..='~' if is_monospace => 60,
        ' '..='~' => ASCII_WIDTHS[c as usize - ' ' as usize],
        // Other alphabets.
        ..'\u{2100}' => 62,
        // Emoji.
        '\u{2600}'..'\u{2800}' | '\u{1f000}'.. => 125,
        _ => 100,
    };
    let is_bold = matches!(style.font_weight.as_deref(), Some("bold" | "bolder" | "600" | "700" | "800" | "900"));
    let ems = line.chars().map(from_stand_in).map(|c| f64::from(percent(c))).sum::<f64>() / 100.0;
    ems * style.font_size * if is_bold { BOLD_FACTOR } else { 1.0 }
}
