//! Plain shapes. Labels may lie on them, unless their bounds are reserved.

use maud::{Html, html};

use super::{Canvas, Point, line_path, point};
use crate::number::Coord;

/// The continuations of the marks that end at the cursor, on an axis of time that runs right.
pub(crate) struct OpenEnds {
    /// The cursor's x.
    pub(crate) edge: f32,
    /// The length of each continuation. It is drawn left of the edge, from where it will slide out.
    pub(crate) length: f32,
    pub(crate) markup: String,
}

fn draw_rect(class: &str, from: Point, to: Point) -> Html {
    let (width, height) = ((to.x - from.x).max(0.0), (to.y - from.y).max(0.0));
    html! { rect class=(class) x=(Coord(from.x)) y=(Coord(from.y)) width=(Coord(width)) height=(Coord(height)) {} }
}

impl Canvas {
    /// Continues a mark that runs up to `end`, if that is the cursor's x. `draw` takes the x to start from.
    pub(crate) fn continue_mark(&mut self, end: f32, draw: &dyn Fn(f32) -> Html) {
        if let Some(ends) = self.open_ends.as_mut().filter(|ends| ends.edge.to_bits() == end.to_bits()) {
            ends.markup.push_str(&draw(end - ends.length - 2.0).into_string());
        }
    }

    /// The same for a rectangle, which may reach beyond the cursor.
    pub(crate) fn continue_rect(&mut self, end: f32, class: &str, top: f32, corner: Point) {
        self.continue_mark(end, &|left| draw_rect(class, point(left, top), corner));
    }

    pub fn path(&mut self, class: &str, d: &str) {
        self.add_markup(html! { path class=(class) d=(d) {} });
    }

    pub fn line(&mut self, class: &str, from: Point, to: Point) {
        self.path(class, &line_path(from, to));
        if from.y.to_bits() == to.y.to_bits() {
            self.continue_mark(to.x, &|left| html! { path class=(class) d=(line_path(point(left, to.y), to)) {} });
        }
    }

    /// Draws a rectangle between two corners.
    pub(crate) fn rect(&mut self, class: &str, from: Point, to: Point) {
        self.add_markup(draw_rect(class, from, to));
        self.continue_rect(to.x, class, from.y, to);
    }

    /// Draws a path that is written around the origin.
    pub(crate) fn symbol(&mut self, class: &str, at: Point, d: &str) {
        self.add_markup(
            html! { path class=(class) d=(d) transform={ "translate(" (Coord(at.x)) " " (Coord(at.y)) ")" } {} },
        );
    }

    pub(crate) fn dot(&mut self, class: &str, at: Point, radius: f32) {
        self.add_markup(html! { circle class=(class) cx=(Coord(at.x)) cy=(Coord(at.y)) r=(Coord(radius)) {} });
    }
}
