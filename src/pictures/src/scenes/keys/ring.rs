//! The map of keys as a ring around the client that uses it.

use core::f32::consts::TAU;
use core::fmt::Write as _;

use model::view::scene::{KeysView, Placement};
use sim::ProcessId;

use crate::canvas::{Anchor, Label, Point, Priority, Rect, TextStyle, Wording, point};
use crate::number::{Coord, sin_cos};
use crate::scenes::scene_canvas::SceneCanvas;

/// How far the keys that have moved stand out of the ring.
const MOVED_KEY_OFFSET: f32 = 6.0;

/// The ring's place.
#[derive(Clone, Copy)]
pub(super) struct Ring {
    pub centre: Point,
    pub radius: f32,
    /// Half of the width and the height of the client in it.
    pub client_half_size: Point,
}

impl Ring {
    pub(super) fn lay_out(canvas: &SceneCanvas<'_>, floor: f32) -> Self {
        let radius = (canvas.width * 0.115).min(floor / 2.0 - 44.0).clamp(36.0, 72.0);
        Self {
            centre: point(radius + MOVED_KEY_OFFSET + 7.0, floor / 2.0 + 6.0),
            radius,
            client_half_size: point(20.0, (radius * 0.4).min(22.0)),
        }
    }

    /// Returns the right edge.
    pub(super) fn right_edge_x(self) -> f32 {
        self.centre.x + self.radius + MOVED_KEY_OFFSET + 5.0
    }

    fn bounds(self) -> Rect {
        let half = self.radius + MOVED_KEY_OFFSET + 4.5;
        Rect::around(self.centre, half, half)
    }

    /// Draws the client in the middle, and returns its id.
    pub(super) fn draw_client(self, canvas: &mut SceneCanvas<'_>) -> ProcessId {
        let id = canvas.draw_traffic_source(point(self.centre.x, self.centre.y - 6.0));
        let name = Label::name(&canvas.process_name(id), "halo").at(Anchor::below(canvas.process_area(id).bounds()));
        let (left, right) = (self.centre.x - self.radius + 7.0, self.centre.x + self.client_half_size.x - 1.0);
        canvas.label(name.within(Rect { left, right, ..self.bounds() }).or_truncated().priority(Priority::High));
        id
    }

    fn point_at_turn(self, turn: f32, radius: f32) -> Point {
        let (sin, cos) = sin_cos(turn * TAU);
        point(self.centre.x + radius * sin, self.centre.y - radius * cos)
    }

    /// Draws the ring with its title. `hue` gives the class of a piece, by its first and present owner.
    pub(super) fn draw(self, canvas: &mut SceneCanvas<'_>, view: &KeysView, hue: impl Fn(u8, u8) -> (String, bool)) {
        let Some(Placement { title, has_arcs, ring, .. }) = &view.placement else { return };
        let mut paths: Vec<(String, String)> = Vec::new();
        let turn = |nth: usize| nth as f32 / ring.len() as f32;
        // Where the pieces are only a sample, fewer are easier to read.
        let each = if *has_arcs { 1 } else { 2 };
        for (nth, &(first, now)) in ring.iter().enumerate().step_by(each) {
            let (class, is_lifted) = hue(first, now);
            let radius = self.radius + if is_lifted { MOVED_KEY_OFFSET } else { 0.0 };
            let gap = if *has_arcs && ring.get(nth + 1) == ring.get(nth) { -0.001 } else { 0.0015 * each as f32 };
            let (from, to) =
                (self.point_at_turn(turn(nth), radius), self.point_at_turn(turn(nth + each) - gap, radius));
            let index = paths.iter().position(|(other, _)| *other == class).unwrap_or_else(|| {
                paths.push((class, String::new()));
                paths.len() - 1
            });
            let _ = write!(paths[index].1, "M{} {}L{} {}", Coord(from.x), Coord(from.y), Coord(to.x), Coord(to.y));
        }
        for (class, d) in paths {
            canvas.path(&["arc ", &class].concat(), &d);
        }
        canvas.reserve(self.bounds());
        let rule = Wording::new(TextStyle::STRONG.class("halo"), &title[0]);
        let label = Label::of(rule.clone().line(TextStyle::MUTED.class("halo"), &title[1])).or(rule);
        let at_edge = Anchor::start(point(0.0, self.bounds().top - 3.0)).by_bottom();
        canvas.label(label.at(Anchor::above(self.bounds())).at(at_edge).sliding().required());
    }

    /// Writes a caption of two lines under the ring, or else a short one.
    pub(super) fn draw_caption(self, canvas: &mut SceneCanvas<'_>, [first, second]: [&str; 2], short: &str) {
        let style = TextStyle::STRONG.class("halo");
        let label = Label::of(Wording::new(style, first).line(style, second)).or(Wording::new(style, short));
        let at_edge = Anchor::start(point(0.0, self.bounds().bottom + 3.0)).by_top();
        canvas.label(label.at(Anchor::below(self.bounds())).at(at_edge).sliding().required());
    }
}
