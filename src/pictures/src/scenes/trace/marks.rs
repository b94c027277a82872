//! The marks of a sequence diagram. They take points, so time can run right or down.

use maud::Html;
use model::view::Status;

use crate::canvas::symbols::draw_fault_badge;
use crate::canvas::{Canvas, Point, Rect, point};
use crate::timeline::path::PathsByStyle;

const HEAD_LENGTH: f32 = 8.0;
const HEAD_HALF_WIDTH: f32 = 3.6;
const CROSS_HALF_SIZE: f32 = 5.0;
/// Half of the thickness of an outage's band, which is also the radius of its badge.
pub(crate) const OUTAGE_HALF_WIDTH: f32 = 7.0;
const WAIT_HALF_WIDTH: f32 = 4.0;

pub(crate) fn draw_lifeline(canvas: &mut Canvas, from: Point, to: Point) {
    canvas.line("lifeline", from, to);
    canvas.avoid_line(from, to);
}

/// Draws a crash or a pause over a stretch of a lifeline, with its badge at the start. Returns its reserved bounds.
pub(crate) fn draw_outage(canvas: &mut Canvas, status: Status, from: Point, to: Point) -> Rect {
    let band = draw_outage_band(canvas, from, to);
    let badge = from.lerp(to, (OUTAGE_HALF_WIDTH / from.distance(to).max(1.0)).min(0.5));
    canvas.add_markup(draw_fault_badge(status, (badge, OUTAGE_HALF_WIDTH)));
    let half = |length: f32| (length / 2.0).max(OUTAGE_HALF_WIDTH);
    let bounds = Rect::around(band.centre(), half(band.width()), half(band.height()));
    canvas.reserve(bounds);
    bounds
}

/// Draws a stretch of an outage without its badge. Returns its bounds, which aren't reserved.
pub(crate) fn draw_outage_band(canvas: &mut Canvas, from: Point, to: Point) -> Rect {
    let band = band_around(from, to, OUTAGE_HALF_WIDTH);
    for class in ["backdrop", "band"] {
        canvas.rect(class, point(band.left, band.top), point(band.right, band.bottom));
    }
    canvas.line("lifeline is-down", from, to);
    band
}

/// Hatches the stretch of a lifeline in which its process waits. Returns its reserved bounds.
pub(crate) fn draw_wait(canvas: &mut Canvas, hue: &str, from: Point, to: Point) -> Rect {
    let bounds = band_around(from, to, WAIT_HALF_WIDTH);
    canvas.rect(&["tinted ", hue].concat(), point(bounds.left, bounds.top), point(bounds.right, bounds.bottom));
    canvas.line(&["trace-wait ", hue].concat(), from, to);
    canvas.reserve(bounds);
    bounds
}

fn band_around(from: Point, to: Point, half_width: f32) -> Rect {
    let line = Rect::between(from, to);
    if line.height() > line.width() { line.inflate(half_width, 0.0) } else { line.inflate(0.0, half_width) }
}

/// Arrows that share one path for each style. Labels avoid them.
#[derive(Default)]
pub(crate) struct Arrows(PathsByStyle);

impl Arrows {
    /// Adds an arrow whose tip is at `to`.
    pub(crate) fn arrow(&mut self, canvas: &mut Canvas, hue: &'static str, from: Point, to: Point) {
        let [base, one, other] = self.add_arrow(hue, from, to);
        canvas.avoid_line(from, base);
        canvas.avoid_line(one, other);
    }

    /// The same, unknown to any labels. Returns the middle and the corners of its head's base.
    pub(super) fn add_arrow(&mut self, hue: &'static str, from: Point, to: Point) -> [Point; 3] {
        let length = from.distance(to).max(HEAD_LENGTH);
        let (base, spread) = (to.lerp(from, HEAD_LENGTH / length), HEAD_HALF_WIDTH / length);
        let (dx, dy) = ((to.y - from.y) * spread, (from.x - to.x) * spread);
        let (one, other) = (point(base.x + dx, base.y + dy), point(base.x - dx, base.y - dy));
        self.0.path_for("strand", hue).move_to(from.x, from.y).line_to(base.x, base.y);
        let head = self.0.path_for("solid", hue).move_to(to.x, to.y);
        head.line_to(one.x, one.y).line_to(other.x, other.y).push_relative("z");
        [base, one, other]
    }

    /// Adds a message that ends in a cross at `at`. Returns the cross's reserved bounds.
    pub(crate) fn lost(&mut self, canvas: &mut Canvas, hue: &'static str, from: Point, at: Point) -> Rect {
        let gap = CROSS_HALF_SIZE + 2.0;
        self.line(canvas, "strand", hue, from, at.lerp(from, gap / from.distance(at).max(gap)));
        let bounds = Rect::around(at, CROSS_HALF_SIZE, CROSS_HALF_SIZE);
        let cross = self.0.path_for("cross", "is-heavy");
        cross.move_to(bounds.left, bounds.top).line_to(bounds.right, bounds.bottom);
        cross.move_to(bounds.right, bounds.top).line_to(bounds.left, bounds.bottom);
        canvas.reserve(bounds);
        bounds
    }

    /// Adds a part of a message's way, without a head.
    pub(crate) fn line(&mut self, canvas: &mut Canvas, class: &'static str, hue: &'static str, from: Point, to: Point) {
        self.0.path_for(class, hue).move_to(from.x, from.y).line_to(to.x, to.y);
        canvas.avoid_line(from, to);
    }

    pub(crate) fn draw(&self, canvas: &mut Canvas) {
        canvas.add_markup(self.markup());
    }

    pub(super) fn markup(&self) -> Html {
        self.0.draw()
    }
}
