//! The marks of processes: a ring runs code, a cylinder holds rows, a pipe holds messages, and a client is a person.

use maud::html;
use model::Op;
use model::view::{Role, Status};
use sim::{Action, ProcessId};

use super::scene_canvas::SceneCanvas;
use crate::canvas::symbols::{self, PERSON_HALF_SIZE, PERSON_PATH, cylinder_path, fault_badge_circle, pipe_path};
use crate::canvas::{Anchor, Label, Point, Priority, Rect, TextStyle, Wording, point};
use crate::dom::number::Coord;
use crate::stage::layout::ProcessArea;

/// The radius of a server of a replicated service.
pub(super) const REPLICA_RADIUS: f32 = 11.0;
/// The greatest width that a mark stretches to for a name. A longer one takes two lines.
const NAME_WIDTH_MAX: f32 = 64.0;
/// The same for a name that can't take two lines.
const ONE_LINE_NAME_WIDTH_MAX: f32 = 88.0;
/// The distance between the servers of a replicated service, where they are stacked.
const STACKED_REPLICA_SPACING: f32 = 18.0;

impl SceneCanvas<'_> {
    pub(super) fn server_status(&self, id: ProcessId) -> Status {
        self.view.nodes.get(id.index()).map_or(Status::Up, |node| node.status)
    }

    pub(super) fn is_down(&self, id: ProcessId) -> bool {
        self.server_status(id) == Status::Down
    }

    /// Returns half the width of a ring, which is stretched for a long name.
    pub(super) fn ring_half_width(&self, id: ProcessId, radius: f32) -> f32 {
        let (name, padding) = (self.process_name(id), self.desktop_or_phone(8.0, 6.0));
        let fitted = self.metrics.fit_name(&name, "", point(NAME_WIDTH_MAX, 2.0 * radius - 4.0));
        radius.max(fitted.map_or(NAME_WIDTH_MAX, |it| it.size(self.metrics).x) / 2.0 + padding)
    }

    /// Returns the width that a whole name needs within a height.
    fn whole_name_width(&self, id: ProcessId, height: f32) -> f32 {
        let name = self.process_name(id);
        let in_one_line = || (self.text_width(TextStyle::SMALL_NAME, &name) + 0.5).min(ONE_LINE_NAME_WIDTH_MAX);
        let fitted = self.metrics.fit_name(&name, "", point(NAME_WIDTH_MAX, height));
        fitted.map_or_else(in_one_line, |it| it.size(self.metrics).x)
    }

    /// Returns half the width of a ring that [`Self::draw_service_in_row`] draws.
    pub(super) fn row_ring_half_width(&self, id: ProcessId, radius: f32) -> f32 {
        radius.max(self.whole_name_width(id, 2.0 * radius - 4.0) / 2.0 + self.desktop_or_phone(8.0, 6.0))
    }

    /// Returns half the width that a small database needs for its name.
    pub(super) fn database_half_width(&self, id: ProcessId, height: f32) -> f32 {
        (self.whole_name_width(id, height - 10.0) / 2.0 + 4.0).max(21.0)
    }

    /// Writes a name in its mark, abbreviated if `room` is too small. Returns whether it is whole.
    pub(super) fn draw_name_in_mark(&mut self, id: ProcessId, class: &'static str, room: Rect) -> bool {
        let (name, style) = (self.process_name(id), TextStyle::SMALL_NAME.class(class));
        let whole = self.metrics.fit_name(&name, class, point(room.width(), room.height()));
        let is_whole = whole.is_some();
        let abbreviated =
            || Wording::new(style, &self.metrics.abbreviate(style, room.width(), &name, &self.view.nodes));
        let wording = whole.unwrap_or_else(abbreviated);
        self.styled_text(Anchor::middle(room.centre()), &wording);
        is_whole
    }

    /// Writes a name in its mark, and in full beside the mark if it has to be abbreviated there.
    pub(super) fn draw_name(&mut self, id: ProcessId, class: &'static str, room: Rect) {
        if !self.draw_name_in_mark(id, class, room) {
            let label = Label::name(&self.process_name(id), if class.is_empty() { "halo" } else { class });
            let label = label.around(self.process_area(id).bounds()).priority(Priority::High);
            self.label(label);
        }
    }

    /// Draws a service's ring in a row. If that is too low for a name in two lines, the ring stretches further.
    pub(super) fn draw_service_in_row(&mut self, id: ProcessId, at: Point, radius: f32, class: &str) {
        let half = point(self.row_ring_half_width(id, radius), radius);
        self.draw_plain_ring(id, ProcessArea { at, half_size: half }, class);
        self.draw_name(id, "", Rect::around(at, half.x - 4.5, radius - 2.0));
    }

    /// Draws a service's ring, with its version under its name if it has one.
    pub(super) fn draw_service(&mut self, id: ProcessId, at: Point, radius: f32, class: &str, version: &str) {
        let half = point(self.ring_half_width(id, radius), radius);
        self.draw_plain_ring(id, ProcessArea { at, half_size: half }, class);
        if version.is_empty() {
            self.draw_name(id, "", Rect::around(at, half.x - 3.0, radius - 2.0));
        } else {
            let room = Rect::around(point(at.x, at.y - 6.0), half.x - 3.0, 13.5);
            let name = self.metrics.fit_name(&self.process_name(id), "", point(room.width(), room.height()));
            let below = point(at.x, at.y + 2.0 + name.map_or(7.0, |it| it.size(self.metrics).y / 2.0));
            self.draw_name(id, "", room);
            self.fitted_text(TextStyle::MUTED, Anchor::middle(below), 2.0 * half.x - 8.0, &[version]);
        }
    }

    /// Draws a round ring with its name. A ring that is smaller than a finger gets a larger body.
    pub(super) fn draw_named_ring(&mut self, id: ProcessId, at: Point, radius: f32, class: &str) {
        self.draw_plain_ring(id, ProcessArea { at, half_size: point(radius, radius) }, &[class, " is-disc"].concat());
        self.arrangement.bodies[id.index()].half_size = point(radius.max(10.0), radius.max(10.0));
        if radius >= 7.5 {
            self.draw_name(id, "", Rect::around(at, radius - 1.5, radius - 1.5));
        }
    }

    /// Draws a server of a replicated service. The leader's ring is heavier.
    pub(super) fn draw_replica(&mut self, id: ProcessId, at: Point) {
        let room = self.draw_replica_ring(id, at, point(REPLICA_RADIUS, REPLICA_RADIUS));
        self.draw_name(id, "", room);
    }

    /// The same without its name. Returns the room for that.
    pub(super) fn draw_replica_ring(&mut self, id: ProcessId, at: Point, half_size: Point) -> Rect {
        self.draw_plain_ring(id, ProcessArea { at, half_size }, self.replica_class(id));
        Rect::around(at, half_size.x - 2.0, 6.5)
    }

    /// Draws a server of a replicated service with its badge on the left, because it has neighbours on the right.
    pub(super) fn draw_leftmost_replica(&mut self, id: ProcessId, at: Point) {
        let body = ProcessArea { at, half_size: point(REPLICA_RADIUS, REPLICA_RADIUS) };
        self.draw_ring_outline(id, body, self.replica_class(id));
        self.register_area(id, body);
        self.draw_name(id, "", Rect::around(at, REPLICA_RADIUS - 2.0, 6.5));
        let shifted = ProcessArea { at: point(at.x - 2.0 * (REPLICA_RADIUS - 1.0), at.y), ..body };
        self.draw_fault_badge(shifted, self.server_status(id));
    }

    fn replica_class(&self, id: ProcessId) -> &'static str {
        if self.view.nodes[id.index()].role == Role::Leader { "is-plain is-leading" } else { "is-plain" }
    }

    /// Returns half the size of a stack of these servers, if their names are too long for round rings.
    pub(super) fn replica_stack_half_size(&self, servers: &[ProcessId]) -> Option<Point> {
        let widths = servers.iter().map(|id| self.text_width(TextStyle::SMALL_NAME, &self.process_name(*id)));
        let half = widths.fold(0.0, f32::max).min(ONE_LINE_NAME_WIDTH_MAX) / 2.0;
        (half > REPLICA_RADIUS - 2.0).then(|| point(half + 6.0, STACKED_REPLICA_SPACING * servers.len() as f32 / 2.0))
    }

    /// Draws the servers of a replicated service one below the other.
    pub(super) fn draw_replica_stack(&mut self, servers: &[ProcessId], bounds: Rect) {
        for (nth, &id) in servers.iter().enumerate() {
            let at = point(bounds.centre().x, bounds.top + STACKED_REPLICA_SPACING * (nth as f32 + 0.5));
            let room = self.draw_replica_ring(id, at, point(bounds.width() / 2.0, STACKED_REPLICA_SPACING / 2.0 - 1.0));
            self.draw_name_in_mark(id, "", room.inflate(-3.5, -0.4));
            self.arrangement.bodies[id.index()].half_size.y = 10.0;
        }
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
        self.register_area_and_badge(id, body);
    }

    /// Draws a database between two corners, with its name on its lid if it is large, and else on its side.
    pub(super) fn draw_database(&mut self, id: ProcessId, from: Point, to: Point) {
        let (at, half) = (from.lerp(to, 0.5), point((to.x - from.x) / 2.0, (to.y - from.y) / 2.0));
        let is_large = half.y > 30.0;
        let lid = if is_large { 12.0 } else { 4.5 };
        let d = cylinder_path(Rect::between(from, to), lid);
        self.add_markup(&html! { path.machine-outline.is-plain.is-down[self.is_down(id)] d=(d) {} });
        self.register_area_and_badge(id, ProcessArea { at, half_size: half });
        let (top, bottom) =
            if is_large { (from.y, from.y + 2.0 * lid) } else { (from.y + 2.0 * lid - 1.0, to.y - 2.0) };
        self.draw_name(id, "", Rect { left: from.x + 2.0, top, right: to.x - 2.0, bottom });
    }

    /// Draws a pipe between two corners. Its open end, where messages leave, is at the right or at the left.
    pub(super) fn draw_pipe(&mut self, id: ProcessId, from: Point, to: Point, opens_right: bool) {
        let (at, half) = (from.lerp(to, 0.5), point((to.x - from.x) / 2.0, (to.y - from.y) / 2.0));
        let d = pipe_path(Rect::between(from, to), opens_right);
        self.add_markup(&html! { path.machine-outline.is-plain.is-down[self.is_down(id)] d=(d) {} });
        self.register_area_and_badge(id, ProcessArea { at, half_size: half });
    }

    /// Whether a client stands for many people: it sends requests by itself, or its script sends several at once.
    fn is_crowd(&self, id: ProcessId) -> bool {
        let scenario = &self.state.lab().scenario;
        let sends_several = |action: &Action<Op>| matches!(action, Action::Request { to, op: Op::Take { count: 2.., .. } } if *to == sim::Target::from(id));
        scenario.clients.get(id.index() - self.view.nodes.len()).is_some_and(|it| it.op_interval.is_some())
            || scenario.script.iter().any(|step| sends_several(&step.action))
    }

    /// Draws a client as one person, or as a crowd.
    pub(super) fn draw_client(&mut self, id: ProcessId, at: Point) {
        if self.is_crowd(id) {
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

    /// Draws a client with its name beside it.
    pub(super) fn draw_named_client(&mut self, id: ProcessId, at: Point) {
        self.draw_client(id, at);
        let label = Label::name(&self.process_name(id), "halo").around(self.process_area(id).bounds());
        self.label(label.priority(Priority::High));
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

    pub(super) fn register_area(&mut self, id: ProcessId, body: ProcessArea) {
        self.arrangement.bodies[id.index()] = body;
        self.reserve_process(body.bounds());
    }

    /// Records a process's body, and marks a crash or a pause at its upper right.
    fn register_area_and_badge(&mut self, id: ProcessId, body: ProcessArea) {
        self.register_area(id, body);
        self.draw_fault_badge(body, self.server_status(id));
    }

    pub(super) fn draw_fault_badge(&mut self, body: ProcessArea, status: Status) {
        let words = match status {
            Status::Up => return,
            Status::Paused => "paused",
            Status::Down => "crashed",
        };
        let (at, radius) = fault_badge_circle(body.bounds());
        let at = point(at.x.min(self.width - radius), at.y.max(radius));
        self.add_markup(&symbols::draw_fault_badge(status, (at, radius)));
        // Only the part that sticks out, because the rest is within the machine's bounds.
        self.reserve(Rect::between(at, point(at.x + radius, at.y - radius)));
        self.add_to_key(symbols::draw_fault_badge(status, (Point::default(), 8.0)), words);
    }
}
