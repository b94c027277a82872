//! The hints on the map for first-time readers.

use maud::{Markup, html};

use super::map;
use crate::canvas::{Anchor, Canvas, Label, Point, TextStyle, Wording, point};
use crate::dom::number::Coord;
use crate::lab::state::LabState;
use crate::lab::viewport::Viewport;
use crate::stage::layout::Scene;

/// Draws each hint that has room, with a line to where it can be tried.
#[must_use]
pub fn draw_usage_hints(state: &LabState, frame: Viewport) -> Markup {
    let hints: [fn(&Scene, &mut Canvas); 2] = [draw_cutting_hint, draw_moving_hint];
    html! {
        @for hint in hints.iter().filter(|_| !frame.is_narrow()) {
            @let svg = map::draw_over_stage(state, frame, "only-wide", hint);
            // The line is dropped with its words.
            @if svg.0.contains("<text") { (svg) }
        }
    }
}

fn draw_cutting_hint(scene: &Scene, canvas: &mut Canvas) {
    let [first, _, _, _, fifth, ..] = scene.positions[..] else { return };
    let link = first.lerp(fifth, 0.5);
    let from = point(link.x - 6.0, link.y + 48.0);
    draw_hint(canvas, ["drag across links", "to cut them"], from, "q-8-20 4-40", point(from.x - 44.0, from.y + 20.0));
}

fn draw_moving_hint(scene: &Scene, canvas: &mut Canvas) {
    let [_, _, _, fourth, _, ..] = scene.positions[..] else { return };
    let from = point(fourth.x + 58.0, fourth.y - 86.0);
    draw_hint(canvas, ["drag a node:", "the farther, the slower"], from, "q-28 8-36 38", point(from.x + 8.0, from.y));
}

fn draw_hint(canvas: &mut Canvas, [first, second]: [&'static str; 2], from: Point, curve: &str, at: Point) {
    let style = TextStyle::NAME.class("muted");
    canvas.path("map-hint-line", &format!("M{} {}{curve}", Coord(from.x), Coord(from.y)));
    let near = |x: f32, y: f32| Anchor::start(point(at.x + x, at.y + y));
    let label = Label::of(Wording::new(style, first).line(style, second));
    canvas
        .label(label.at(near(0.0, 0.0)).at(near(-16.0, 8.0)).at(near(-64.0, -20.0)).at(near(-32.0, -24.0)).required());
}
