//! The marks of processes: a ring runs code, a cylinder holds rows, a pipe holds messages, and a client is a person.

use maud::html;
use model::view::{Role, Status};
use sim::ProcessId;

use super::canvas::Canvas;
use crate::dom::number::Coord;
use crate::stage::name;
use crate::stage::scene::{Point, ProcessArea, point};

/// Half of a person's width and height.
pub(super) const PERSON_HALF_SIZE: f32 = 13.0;
/// The radius of a server of a replicated service.
pub(super) const REPLICA_RADIUS: f32 = 11.0;
const PERSON_PATH: &str = "M-9 12-5-1H5L9 12ZM-5-7a5 5 0 1 0 10 0a5 5 0 1 0-10 0Z";
/// The most letters of a name that are shown.
const NAME_MAX: usize = 10;

impl Canvas<'_> {
    pub(super) fn server_status(&self, id: ProcessId) -> Status {
        self.view.nodes.get(id.index()).map_or(Status::Up, |node| node.status)
    }

    pub(super) fn is_down(&self, id: ProcessId) -> bool {
        self.server_status(id) == Status::Down
    }

    /// Returns half the width of a ring, which is stretched for a long name.
    pub(super) fn ring_half_width(&self, id: ProcessId, radius: f32) -> f32 {
        radius.max(
            self.text_width("name", "n") * self.process_name(id).chars().count().min(NAME_MAX) as f32 / 2.0
                + self.desktop_or_phone(8.0, 6.0),
        )
    }

    /// Returns as much of a name as fits a width.
    fn name_fitting_width(&self, id: ProcessId, width: f32) -> String {
        let name = self.process_name(id);
        if self.text_width("name", &name) <= width {
            return name;
        }
        // One letter less, because an ellipsis is wider than a letter.
        name::abbreviate(&name, (width / self.text_width("name", "n")).max(3.0) as usize - 1, &self.view.nodes)
    }

    /// Draws a service's ring, with its version under its name if it has one.
    pub(super) fn draw_service(&mut self, id: ProcessId, at: Point, radius: f32, class: &str, version: &str) {
        let (half, name) = (point(self.ring_half_width(id, radius), radius), self.process_name(id));
        self.draw_plain_ring(id, ProcessArea { at, half_size: half }, class);
        let style = if name.chars().count() == 1 && radius > 14.0 { "mid name is-large" } else { "mid name" };
        let name = self.name_fitting_width(id, 2.0 * half.x);
        self.text(style, point(at.x, at.y - if version.is_empty() { 0.0 } else { 7.0 }), &name);
        if !version.is_empty() {
            self.label("mid muted", point(at.x, at.y + 9.0), 2.0 * half.x - 8.0, &[version]);
        }
    }

    /// Draws a round ring, with as much of its name as fits. A ring that is smaller than a finger gets a larger body.
    pub(super) fn draw_named_ring(&mut self, id: ProcessId, at: Point, radius: f32, class: &str) {
        self.draw_plain_ring(id, ProcessArea { at, half_size: point(radius, radius) }, &[class, " is-disc"].concat());
        self.arrangement.bodies[id.index()].half_size = point(radius.max(10.0), radius.max(10.0));
        let tone = ["on-dark", "is-off", "is-idle"].into_iter().find(|tone| class.contains(tone)).unwrap_or_default();
        let name = self.process_name(id);
        let size = match (radius, name.chars().count()) {
            (15.0.., 1) => "name is-large",
            (10.0.., 1) => "name",
            _ => "",
        };
        if radius >= 7.5 {
            let letters = (2.0 * radius / self.text_width(size, "n")).max(2.0) as usize - 1;
            let name = name::abbreviate(&name, letters, &self.view.nodes);
            self.text(&["mid ", size, " ", tone].concat(), at, &name);
        }
    }

    /// Draws a server of a replicated service. The leader's ring is heavier.
    pub(super) fn draw_replica(&mut self, id: ProcessId, at: Point) {
        let is_leader = self.view.nodes[id.index()].role == Role::Leader;
        self.draw_plain_ring(
            id,
            ProcessArea { at, half_size: point(REPLICA_RADIUS, REPLICA_RADIUS) },
            if is_leader { "is-plain is-leading" } else { "is-plain" },
        );
        let letters = (2.0 * REPLICA_RADIUS / self.text_width("mid", "n")).max(2.0) as usize;
        self.text("mid", at, &name::abbreviate(&self.process_name(id), letters, &self.view.nodes));
    }

    /// Adds the heavier ring of a replicated service's leader to the key.
    pub(super) fn explain_leader(&mut self) {
        if self.view.nodes.iter().any(|node| node.role == Role::Leader) {
            self.add_to_key(html! { circle.machine-outline.is-plain.is-leading r="7" {} }, "leader");
        }
    }

    /// Draws only the outline of a ring.
    pub(super) fn draw_ring_outline(&mut self, id: ProcessId, body: ProcessArea, class: &str) {
        let ProcessArea { at, half_size: half } = body;
        self.add_markup(&html! {
            rect.machine-outline.(class).is-down[self.is_down(id)] x=(Coord(at.x - half.x)) y=(Coord(at.y - half.y))
                width=(Coord(2.0 * half.x)) height=(Coord(2.0 * half.y)) rx=(Coord(half.y)) {}
        });
    }

    /// Draws a ring without any words.
    pub(super) fn draw_plain_ring(&mut self, id: ProcessId, body: ProcessArea, class: &str) {
        self.draw_ring_outline(id, body, class);
        // A dark zone says by itself that its machines are down.
        if class.contains("on-dark") && body.half_size.y < 15.0 {
            self.arrangement.bodies[id.index()] = body;
        } else {
            self.register_area_and_badge(id, body);
        }
    }

    /// Draws a database between two corners, with its name on its lid if it is large, and else on its side.
    pub(super) fn draw_database(&mut self, id: ProcessId, from: Point, to: Point) {
        let (at, half) = (from.lerp(to, 0.5), point((to.x - from.x) / 2.0, (to.y - from.y) / 2.0));
        let is_large = half.y > 30.0;
        let lid = if is_large { 12.0 } else { 4.5 };
        let arc = format!("a{} {} 0 0 0 ", Coord(half.x), Coord(lid));
        let (width, side) = (Coord(2.0 * half.x), Coord(2.0 * (half.y - lid)));
        let d = format!(
            "M{} {}v{side}{arc}{width} 0v-{side}{arc}-{width} 0{arc}{width} 0",
            Coord(from.x),
            Coord(from.y + lid)
        );
        self.add_markup(&html! { path.machine-outline.is-plain.is-down[self.is_down(id)] d=(d) {} });
        let name = self.name_fitting_width(id, 2.0 * half.x);
        self.text("mid name", point(at.x, if is_large { from.y + lid } else { at.y + 3.0 }), &name);
        self.register_area_and_badge(id, ProcessArea { at, half_size: half });
    }

    /// Draws a pipe between two corners. Its open end, where messages leave, is at the right or at the left.
    pub(super) fn draw_pipe(&mut self, id: ProcessId, from: Point, to: Point, opens_right: bool) {
        const PIPE_END_RADIUS: f32 = 7.0;
        let (at, half) = (from.lerp(to, 0.5), point((to.x - from.x) / 2.0, (to.y - from.y) / 2.0));
        let (arc, length) = (
            format!("a{} {} 0 0 1 0 ", Coord(PIPE_END_RADIUS), Coord(half.y)),
            Coord(2.0 * (half.x - PIPE_END_RADIUS)),
        );
        let (height, x, y) = (Coord(2.0 * half.y), Coord(from.x + PIPE_END_RADIUS), Coord(from.y));
        let mouth = if opens_right { format!("m{length} {height}{arc}-{height}") } else { format!("{arc}{height}") };
        let d = format!("M{x} {y}h{length}{arc}{height}h-{length}{arc}-{height}{mouth}");
        self.add_markup(&html! { path.machine-outline.is-plain.is-down[self.is_down(id)] d=(d) {} });
        self.register_area_and_badge(id, ProcessArea { at, half_size: half });
    }

    /// Draws a client: one person, or a group if it sends requests by itself or has sent many.
    pub(super) fn draw_client(&mut self, id: ProcessId, at: Point) {
        let clients = &self.state.lab().scenario.clients;
        let is_regular = clients.get(id.index() - self.view.nodes.len()).is_some_and(|it| it.op_interval.is_some());
        let is_plural = self.process_name(id).ends_with('s') && self.process_name(id).len() > 4;
        if is_regular || is_plural {
            for side in [-9.0, 9.0] {
                self.add_markup(&html! { path.figure d=(PERSON_PATH) transform={ "translate(" (Coord(at.x + side)) " " (Coord(at.y + 1.0)) ") scale(.8)" } {} });
            }
        }
        self.draw_person_icon(at);
        self.register_area_and_badge(id, ProcessArea { at, half_size: point(PERSON_HALF_SIZE, PERSON_HALF_SIZE) });
    }

    pub(super) fn draw_person_icon(&mut self, at: Point) {
        self.symbol("figure", at, PERSON_PATH);
    }

    /// Draws a client with its name below it, within the canvas.
    pub(super) fn draw_named_client(&mut self, id: ProcessId, at: Point) {
        let name = self.longest_fitting_text("name", 72.0, &[self.process_name(id)]);
        let half = self.text_width("name", &name) / 2.0;
        self.draw_client(id, at);
        self.text("mid name", point(at.x.max(half).min(self.width - half), at.y + 23.0), &name);
    }

    /// Returns the clients that have a link to a server.
    pub(super) fn clients_of(&self, server: ProcessId) -> Vec<ProcessId> {
        let links = self.view.links.iter().filter(|link| link.a == server && link.b.index() >= self.view.nodes.len());
        links.map(|link| link.b).collect()
    }

    /// Draws those clients of a server that have no place yet, in a row that starts at `at`, and routes the first one's link.
    pub(super) fn draw_unplaced_clients(&mut self, server: ProcessId, at: Point, step: Point, is_named: bool) {
        let unplaced =
            self.clients_of(server).into_iter().filter(|id| self.process_area(*id) == ProcessArea::default());
        for (nth, client) in (0_u8..).zip(unplaced.collect::<Vec<_>>()) {
            let at = point(at.x + step.x * f32::from(nth), at.y + step.y * f32::from(nth));
            if is_named && nth == 0 { self.draw_named_client(client, at) } else { self.draw_client(client, at) }
        }
        for client in self.clients_of(server) {
            self.route_straight(client, server);
        }
    }

    /// Records a process's body, and marks a crash or a pause at its upper right.
    fn register_area_and_badge(&mut self, id: ProcessId, body: ProcessArea) {
        self.arrangement.bodies[id.index()] = body;
        self.draw_fault_badge(body, self.server_status(id));
    }

    pub(super) fn draw_fault_badge(&mut self, body: ProcessArea, status: Status) {
        // In a small ring it keeps clear of the name.
        let (radius, inset) = if body.half_size.x < 17.0 { (6.0, 1.0) } else { (7.5, 3.5) };
        let badge = point(body.at.x + body.half_size.x - inset, (body.at.y - body.half_size.y + inset).max(7.0));
        let (d, words) = match status {
            Status::Up => return,
            Status::Paused => ("M-2-3.5v7M2-3.5v7", "paused"),
            Status::Down => ("M-3-3 3 3M3-3-3 3", "crashed"),
        };
        self.dot("solid is-fault", badge, radius);
        self.symbol("on-badge", badge, d);
        self.add_to_key(html! { circle.solid.is-fault r="8" {} path.on-badge d=(d) {} }, words);
    }
}
