//! The marks that all rows use: cells, and the violation badge.

use maud::{Markup, html};

use super::ReplicaScene;
use crate::dom::number::Coord;

/// The height of the status line above a log.
pub(super) const STATUS_LINE_HEIGHT: f32 = 14.0;
/// Cell heights: for large text, for two lines, and for one line.
pub(super) const LARGE_CELL_HEIGHT: f32 = 42.0;
pub(super) const TALL_CELL_HEIGHT: f32 = 30.0;
pub(super) const LOW_CELL_HEIGHT: f32 = 16.0;
/// The minimum height of a two-line cell.
pub(super) const TWO_LINE_CELL_HEIGHT_MIN: f32 = 26.0;

/// The top and the height of a line of cells.
#[derive(Clone, Copy)]
pub(super) struct CellRow {
    pub(super) top: f32,
    pub(super) height: f32,
}

impl CellRow {
    /// Draws the corner that marks a write whose commit the server hasn't heard of.
    pub(super) fn draw_unheard_commit_corner(self, left: f32) -> Markup {
        html! { path.is-untold d={ "M" (Coord(left + 1.0)) " " (Coord(self.top + 1.0)) "h11l-11 11Z" } {} }
    }

    pub(super) fn rect(self, left: f32, right: f32) -> Markup {
        html! { rect x=(Coord(left + 0.75)) y=(Coord(self.top + 0.75)) width=(Coord((right - left - 4.0).max(0.5))) height=(Coord(self.height - 1.5)) {} }
    }

    /// Draws the lower half of a hollow cell in the colour of its entry's epoch.
    pub(super) fn draw_uncommitted_tint(self, left: f32, right: f32) -> Markup {
        let (top, bottom) = (self.middle_y() + 1.0, self.top + self.height - 1.75);
        html! { path.cell-foot d={ "M" (Coord(left + 1.75)) " " (Coord(top)) "H" (Coord(right - 4.25)) "V" (Coord(bottom)) "H" (Coord(left + 1.75)) "Z" } {} }
    }

    pub(super) fn middle_y(self) -> f32 {
        self.top + self.height / 2.0
    }

    /// Returns the baseline for a single line of text.
    pub(super) fn baseline(self) -> Coord {
        Coord(self.middle_y() + 4.2)
    }

    /// Draws a cell's value and, if it fits, a detail under it.
    pub(super) fn draw_cell_text(self, middle: f32, value: &str, detail: &str, is_large: bool) -> Markup {
        let centre = self.middle_y();
        let spread = if self.height >= LARGE_CELL_HEIGHT {
            3.0
        } else if self.height > TALL_CELL_HEIGHT {
            1.5
        } else {
            0.0
        };
        html! {
            @if self.height >= TWO_LINE_CELL_HEIGHT_MIN && !detail.is_empty() {
                text.is-strong.is-large[is_large] x=(Coord(middle)) y=(Coord(centre - 2.0)) { (value) }
                text x=(Coord(middle)) y=(Coord(centre + 10.0 + spread)) { (detail) }
            } @else {
                text.is-strong.is-large[is_large] x=(Coord(middle)) y=(Coord(centre + if is_large { 5.2 } else { 4.2 })) { (value) }
            }
        }
    }
}

/// Shortens `x = 7` to `x=7`.
pub(super) fn short_label(label: &str) -> String {
    label.replace(" = ", "=")
}

impl ReplicaScene {
    /// Estimates the width of a label in bold.
    pub(super) fn text_width(&self, text: &str) -> f32 {
        let ems = |letter| match letter {
            ' ' | ',' | ':' | '’' | 'i' | 'l' => 0.28,
            'f' | 'r' | 't' => 0.39,
            'm' | 'w' | 'M' | 'W' => 0.88,
            'a'..='z' => 0.57,
            _ => 0.65,
        };
        text.chars().map(ems).sum::<f32>() * if self.scene.viewport.is_narrow() { 11.0 } else { 12.0 }
    }

    pub(super) fn badge_width(&self, text: &str) -> f32 {
        self.text_width(text) + 10.0
    }

    /// Draws text on red, for what must never happen: a lost write, a stale read, two leaders in one term.
    pub(super) fn draw_violation_badge(&self, left: f32, middle: f32, text: &str) -> Markup {
        let width = self.badge_width(text);
        html! {
            g.badge {
                rect x=(Coord(left)) y=(Coord(middle - 7.5)) width=(Coord(width)) height="15" {}
                text x=(Coord(left + width / 2.0)) y=(Coord(middle + 4.2)) { (text) }
            }
        }
    }
}
