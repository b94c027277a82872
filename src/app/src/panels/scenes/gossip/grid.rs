//! The places of the nodes, and the borders that cuts draw between them.

use maud::html;
use model::collections::members::Members;
use sim::ProcessId;

use crate::dom::number::Coord;
use crate::panels::scenes::canvas::Canvas;
use crate::stage::scene::{Point, line_path, point};

/// The most cut links that are drawn one by one.
const SINGLE_CUTS_MAX: usize = 6;

/// Rows of nodes, in the order of their ids.
#[derive(Clone, Copy)]
pub(super) struct Grid {
    pub radius: f32,
    count: usize,
    columns: usize,
    /// The upper left corner.
    origin: Point,
    /// The size of a cell.
    cell: Point,
}

impl Grid {
    /// Fits a number of nodes between two corners, preferring full rows of five or ten.
    pub(super) fn fit(count: usize, from: Point, to: Point) -> Self {
        let cell =
            |columns: usize| point((to.x - from.x) / columns as f32, (to.y - from.y) / count.div_ceil(columns) as f32);
        let score = |columns: &usize| {
            let is_round = count.is_multiple_of(*columns) && columns.is_multiple_of(5);
            cell(*columns).x.min(cell(*columns).y) * if is_round { 1.25 } else { 1.0 }
        };
        let columns = (1..=count.min(25)).max_by(|a, b| score(a).total_cmp(&score(b))).unwrap_or(1);
        let cell = cell(columns);
        let pitch = cell.x.min(cell.y);
        Self {
            radius: (pitch * 0.3).max(pitch / 2.0 - 1.5).min((pitch * 0.3).clamp(11.0, 19.0)),
            count,
            columns,
            origin: from,
            cell,
        }
    }

    pub(super) fn ids(self) -> impl Iterator<Item = ProcessId> + Clone {
        (0..=u8::MAX).map(ProcessId).take(self.count)
    }

    pub(super) fn centre(self, id: ProcessId) -> Point {
        let (column, row) = ((id.index() % self.columns) as f32, (id.index() / self.columns) as f32);
        point(self.origin.x + self.cell.x * (column + 0.5), self.origin.y + self.cell.y * (row + 0.5))
    }

    /// Returns the ends of a line between two rings.
    pub(super) fn between(self, one: ProcessId, other: ProcessId) -> (Point, Point) {
        let (from, to) = (self.centre(one), self.centre(other));
        let inset = (self.radius + 1.5) / from.distance(to).max(1.0);
        (from.lerp(to, inset), to.lerp(from, inset))
    }

    /// Draws an arrow between two nodes. Along a row it swerves, so that it doesn't thread the nodes in between.
    pub(super) fn draw_arrow(self, canvas: &mut Canvas<'_>, hue: &str, one: ProcessId, other: ProcessId) {
        let (class, row) = (["strand is-fine ", hue].concat(), one.index() / self.columns);
        if row != other.index() / self.columns || one.0.abs_diff(other.0) < 2 {
            let (from, to) = self.between(one, other);
            canvas.line(&class, from, to);
            return canvas.arrowhead(hue, from, to);
        }
        let (start, end) = (self.centre(one), self.centre(other));
        let y = start.y + self.cell.y / if row == 0 { 2.0 } else { -2.0 };
        let step = (self.cell.x / 2.0).copysign(end.x - start.x);
        let corners = [point(start.x + step, y), point(end.x - step, y)];
        let rim = |centre: Point, corner: Point| centre.lerp(corner, (self.radius + 1.5) / centre.distance(corner));
        let (from, to) = (rim(start, corners[0]), rim(end, corners[1]));
        canvas.path(
            &class,
            &[line_path(from, corners[0]), line_path(corners[0], corners[1]), line_path(corners[1], to)].concat(),
        );
        canvas.arrowhead(hue, corners[1], to);
    }

    /// Returns the point at which the line between two nodes first leaves the sender's side, if that direction is cut.
    pub(super) fn cut_between(self, canvas: &Canvas<'_>, sender: ProcessId, receiver: ProcessId) -> Option<Point> {
        const SAMPLES: u8 = 60;
        let links = canvas.view.links.iter();
        let cut = links.filter(|link| (link.a == sender && link.a_to_b_cut) || (link.b == sender && link.b_to_a_cut));
        let beyond: Members = cut.map(|link| if link.a == sender { link.b } else { link.a }).collect();
        let is_beyond = |at: &Point| {
            let (column, row) = ((at.x - self.origin.x) / self.cell.x, (at.y - self.origin.y) / self.cell.y);
            beyond.contains(ProcessId((row as usize * self.columns + column as usize).min(self.count - 1) as u8))
        };
        let (from, to) = (self.centre(sender), self.centre(receiver));
        let mut samples = (1..=SAMPLES).map(|nth| from.lerp(to, f32::from(nth) / f32::from(SAMPLES)));
        beyond.contains(receiver).then(|| samples.find(is_beyond)).flatten()
    }

    /// Tints the ground under some nodes.
    pub(super) fn tint(self, canvas: &mut Canvas<'_>, hue: &str, members: &[ProcessId]) {
        let cell = |id: &ProcessId| {
            let (at, half) = (self.centre(*id), point(self.cell.x / 2.0, self.cell.y / 2.0));
            let (left, top, right, bottom) = (at.x - half.x, at.y - half.y, at.x + half.x + 0.3, at.y + half.y + 0.3);
            format!("M{} {}H{}V{}H{0}Z", Coord(left), Coord(top), Coord(right), Coord(bottom))
        };
        canvas.path(&["island ", hue].concat(), &members.iter().map(cell).collect::<Vec<_>>().concat());
    }

    /// Draws a few cut links as lines, and many as a border between the neighbours that can't reach each other.
    pub(super) fn draw_cuts(self, canvas: &mut Canvas<'_>) {
        let cut: Vec<_> = canvas.view.links.iter().filter(|link| link.is_cut()).map(|link| (link.a, link.b)).collect();
        if cut.len() <= SINGLE_CUTS_MAX {
            return cut.into_iter().for_each(|(a, b)| _ = canvas.route_straight(a, b));
        }
        let mut cut_from = vec![Members::EMPTY; self.count];
        for (a, b) in cut {
            cut_from[a.index()] = cut_from[a.index()].with(b);
        }
        let mut border = String::new();
        for id in self.ids() {
            let corner = point(self.centre(id).x + self.cell.x / 2.0, self.centre(id).y + self.cell.y / 2.0);
            let is_cut_from = |step: usize| cut_from[id.index()].contains(ProcessId((id.index() + step) as u8));
            if (id.index() + 1) % self.columns != 0 && is_cut_from(1) {
                border += &line_path(corner, point(corner.x, corner.y - self.cell.y));
            }
            if is_cut_from(self.columns) {
                border += &line_path(corner, point(corner.x - self.cell.x, corner.y));
            }
        }
        canvas.add(&html! { path.border d=(border) {} path.border-hit data-heal d=(border) {} });
        canvas.add_to_key(html! { path.border d="M-9 0H9" {} }, "cut");
    }
}
