//! A customer's request: an order is the queue scene's draining disc, and a read is a page.

use maud::html;
use model::view::scene::pool::PooledRequest;

use crate::canvas::{Anchor, Point, TextStyle, point};
use crate::stage::scenes::queue::{Marks, explain};
use crate::stage::scenes::scene_canvas::SceneCanvas;

pub(super) const ORDER_HUE: &str = "t1";
pub(super) const READ_HUE: &str = "t3";
const PAGE_PATH: &str = "M-5.5-7H2L5.5-3.5V7H-5.5ZM-3-1.5H3M-3 1H3M-3 3.5H3";

pub(super) const fn noun(is_read: bool) -> &'static str {
    if is_read { "page request" } else { "order" }
}

pub(super) fn draw_page(canvas: &mut SceneCanvas<'_>, at: Point) {
    canvas.symbol(&["request ", READ_HUE].concat(), at, PAGE_PATH);
}

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, request: &PooledRequest, at: Point, radius: f32) {
    if request.is_read {
        draw_page(canvas, at);
        return canvas.add_to_key(html! { path.request.(READ_HUE) d=(PAGE_PATH) {} }, noun(true));
    }
    let mut marks = Marks::new(radius);
    marks.request(at, request.mark);
    marks.draw(canvas);
    let mut sample = request.mark;
    let words = match (sample.patience, sample.is_repeat) {
        (0, _) => "abandoned order",
        (_, true) => "retry",
        (_, false) => "order (empty at its timeout)",
    };
    sample.patience = 60 * sample.patience.min(1);
    explain(canvas, sample, words);
}

fn radius_in_column(width: f32) -> f32 {
    (0.28 * width).clamp(7.0, 11.0)
}

pub(super) fn draw_empty_place(canvas: &mut SceneCanvas<'_>, at: Point, width: f32) {
    canvas.dot("wash", point(at.x, at.y - 7.0), radius_in_column(width));
}

/// Draws a request with its customer's name under it, in a column of some width.
pub(super) fn draw_named(canvas: &mut SceneCanvas<'_>, request: &PooledRequest, at: Point, width: f32) {
    let radius = radius_in_column(width);
    draw(canvas, request, point(at.x, at.y - 7.0), radius);
    let name = canvas.metrics.abbreviate(TextStyle::SMALL_NAME, width - 0.5, &canvas.process_name(request.client), &[]);
    canvas.text(TextStyle::SMALL_NAME, Anchor::middle(point(at.x, at.y + radius + 1.5)), &name);
}
