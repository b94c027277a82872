//! The segments of a bar along a time axis.

use super::scene_canvas::SceneCanvas;
use crate::canvas::{Anchor, Rect, TextStyle, Wording, point};

/// Draws a solid segment, with the first wording that fits it. Returns whether one did.
pub(super) fn draw_solid_segment(
    canvas: &mut SceneCanvas<'_>,
    hue: &'static str,
    bounds: Rect,
    wordings: &[&str],
) -> bool {
    draw_segment(canvas, &["solid ", hue].concat(), TextStyle::STRONG.class("on-solid").class(hue), bounds, wordings)
}

/// The same, in any style.
pub(super) fn draw_segment(
    canvas: &mut SceneCanvas<'_>,
    class: &str,
    style: TextStyle,
    bounds: Rect,
    wordings: &[&str],
) -> bool {
    canvas.rect(class, point(bounds.left, bounds.top), point(bounds.right, bounds.bottom));
    let fitting = wordings.iter().map(|text| Wording::new(style, text)).find(|wording| {
        let size = wording.size(canvas.metrics);
        size.x + 1.5 <= bounds.width() && size.y + 1.0 <= bounds.height()
    });
    let Some(wording) = fitting else { return false };
    canvas.styled_text(Anchor::middle(bounds.centre()), &wording);
    true
}
