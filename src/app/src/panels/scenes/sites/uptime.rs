//! The service's uptime under each design, as on a status page: a cell for every few days.

use core::fmt::Write as _;

use maud::html;
use model::view::scene::Design;
use sim::Time;

use crate::dom::number::Coord;
use crate::panels::scenes::canvas::{Canvas, TimeAxis};
use crate::panels::scenes::designs::{DesignComparison, draw_free_slot};
use crate::stage::scene::point;

/// The least and the most height of a design's row, with its heading.
pub(super) const ROW: (f32, f32) = (29.0, 58.0);
const HEADING: f32 = 16.0;
/// The least downtime that fills a cell, in minutes.
const LONG: u32 = 180;

/// Draws a row for each design from `top` on, and a free slot in the rest of the room.
pub(super) fn draw(
    canvas: &mut Canvas<'_>,
    comparison: &DesignComparison,
    axis: TimeAxis,
    [top, floor]: [f32; 2],
    pitch: f32,
) {
    let mut y = top;
    for (design, is_current) in comparison.designs() {
        let (class, heading) = (if is_current { "strong" } else { "muted" }, y + HEADING / 2.0 + (pitch - ROW.0) / 4.0);
        let result = comparison.result_in_full(design);
        let room = axis.right - axis.left - canvas.text_width("", &result) - 8.0;
        canvas.label(class, point(axis.left, heading), room, &[comparison.name(design)]);
        canvas.text(&["end ", class].concat(), point(axis.right, heading), &result);
        let strip = [heading + HEADING / 2.0, y + pitch - 1.0];
        draw_strip(canvas, design, axis, strip);
        if is_current {
            canvas.text("strong", point(0.0, strip[0].midpoint(strip[1])), "Service");
        }
        y += pitch;
    }
    draw_free_slot(canvas, point(axis.left, y + 12.0), point(axis.right, floor - 3.0));
    canvas.add_to_key(html! { rect.tinted.t3 x="-3" y="-7" width="6" height="14" {} }, "up");
    canvas.add_to_key(html! { rect.solid.is-fault x="-3" y="-7" width="6" height="14" {} }, "outage");
    if comparison.designs().any(|(design, _)| design.history.iter().any(|minutes| (1..LONG).contains(minutes))) {
        canvas.add_to_key(html! { rect.solid.t2 x="-3" y="1" width="6" height="6" {} }, "short outage");
    }
}

/// Draws one design's cells between two heights. A short outage fills only the foot of its cell.
pub(super) fn draw_strip(canvas: &mut Canvas<'_>, design: &Design, axis: TimeAxis, [top, bottom]: [f32; 2]) {
    let end = axis.x(Time::ZERO + design.duration);
    canvas.rect("wash", point(end, top), point(axis.right, bottom));
    let step = axis.x(Time::ZERO + design.history_step) - axis.left;
    let [mut up, mut short, mut long] = [String::new(), String::new(), String::new()];
    for (nth, &minutes) in design.history.iter().enumerate() {
        let (x, width) = (Coord(axis.left + step * nth as f32), Coord(step * 0.8));
        let border = match minutes {
            0 => bottom,
            LONG.. => top,
            _ => bottom - (bottom - top) * 0.4,
        };
        let down = if minutes < LONG { &mut short } else { &mut long };
        for (d, from, to) in [(&mut up, top, border), (down, border, bottom)] {
            if from < to {
                let _ = write!(d, "M{x} {}h{width}V{}h-{width}Z", Coord(from), Coord(to));
            }
        }
    }
    canvas.path("tinted t3", &up);
    canvas.path("solid t2", &short);
    canvas.path("solid is-fault", &long);
}
