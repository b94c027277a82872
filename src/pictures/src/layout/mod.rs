//! The stage's layout: pure geometry computed from a [`View`], independent of elements, colours and protocols.

mod arrangement;
mod detour;
mod groups;
pub(crate) mod names;
mod partition;
mod ring;
mod rows;
mod topology;

use core::cell::Cell;

use model::View;
use model::view::{LinkView, MessageView};
use sim::{EventId, Initiator, LinkOverride, ProcessId, Time};

use self::arrangement::point_on_bent_line;
pub(crate) use self::arrangement::{Arrangement, ProcessArea, Route};
use self::detour::Detour;
pub use self::partition::{centre_of, connected_components};
use self::partition::{cut_lines, place_side_labels};
use self::ring::{ClientLayout, fitted_radius, place_clients, place_crowd, place_nodes_on_ring};
pub use self::rows::SERVERS_CUT_OFF;
pub(crate) use self::rows::{RowLayout, TWO_LINE_HEADER};
pub(crate) use self::topology::{count_client_facing_servers, linked_majority};
use crate::canvas::{Point, closest_on_segment, intersection_fraction, point};
use crate::viewport::{LayoutKind, Viewport};

/// The radius of a node's ring.
pub const RING_RADIUS: f32 = 33.0;
/// The radius of its timer.
pub(crate) const TIMER_RADIUS: f32 = 42.0;
/// The radius that links stop at.
pub const LINK_END_RADIUS: f32 = 45.0;
/// The most servers that are drawn in detail. More form a crowd: small rings, with the details in the panels.
pub const DETAILED_NODES_MAX: usize = 9;

/// Moves the processes and server labels to where the reader has put them.
pub(crate) type Arrange = fn(Viewport, &mut [Point], &mut [LabelSide]);

thread_local! {
    /// Set on the playground, whose lab is drawn as a map.
    pub static MAP_ARRANGEMENT: Cell<Option<Arrange>> = const { Cell::new(None) };
}

impl Viewport {
    /// Whether space is so tight that servers get smaller rings.
    pub(crate) const fn is_compact(self) -> bool {
        match self.layout_kind {
            LayoutKind::Line => self.height < 230,
            LayoutKind::Map if self.is_narrow() => self.height < 400,
            _ if self.is_narrow() => self.height < 300,
            LayoutKind::Map => self.height < 400 || self.width < 860,
            LayoutKind::Ring => self.height < 350 || self.width < 540,
            LayoutKind::Rows | LayoutKind::Illustrated => self.height < 390 || self.width < 560,
        }
    }

    /// Returns the greatest radius of a server's ring, and the radius that links stop at.
    pub const fn ring_and_link_radii(self) -> (f32, f32) {
        if self.is_compact() { (25.0, 34.0) } else { (RING_RADIUS, LINK_END_RADIUS) }
    }

    /// Returns the centre and radii of the servers' ellipse.
    fn ring_ellipse(self) -> (Point, f32, f32) {
        let ((width, height), (_, ground)) = (self.size(), self.ring_and_link_radii());
        let (x, y) = (width / 2.0, height / 2.0);
        // Leave room for a server's label above and below.
        let high = y - ground - 20.0;
        match (self.layout_kind, self.is_narrow()) {
            (LayoutKind::Line, is_narrow) => (
                point(x - 8.0, (height * 0.424).max(ground + 26.0)),
                width * if is_narrow { 0.316 } else { 0.269 },
                60.0,
            ),
            (LayoutKind::Map, false) => (point(x, y + 6.0), width * 0.239, high.min((height * 0.29).max(128.0))),
            (LayoutKind::Map, true) => (point(x, y), x - 61.0, (high + 15.0).min(140.0)),
            (_, false) => (
                point(x - 8.0, y + if self.is_compact() { 0.0 } else { 4.0 }),
                width * 0.269,
                high.min((height * 0.316).max(128.0)),
            ),
            (_, true) => (point(x, y + 2.0), x - 61.0, y - ground - 5.0),
        }
    }

    /// Whether log cells fit beside the servers.
    pub(crate) const fn has_room_for_logs(self) -> bool {
        !self.fits_only_rings()
            && !self.is_compact()
            && (self.height >= 390 || matches!(self.layout_kind, LayoutKind::Line))
    }

    /// Returns the y range in which a node's label and log fit above or below it, clear of the cut label at the top.
    const fn y_range_for_logs(self) -> (f32, f32) {
        (121.0, self.size().1 - 101.0)
    }

    /// Whether there is room only for the rings.
    pub(crate) const fn fits_only_rings(self) -> bool {
        self.is_narrow() && matches!(self.layout_kind, LayoutKind::Ring | LayoutKind::Map)
    }
}

/// The position of a node's label and log cells, relative to the node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LabelSide {
    /// Above it, centred.
    Above,
    /// Below it, centred.
    Below,
    /// To its right.
    Right,
    /// Below it, from its middle to the right.
    BelowRight,
}

/// A link as it is drawn.
#[derive(Clone, Debug, PartialEq)]
pub struct LinkGeometry {
    /// The process at one end.
    pub a: ProcessId,
    /// The process at the other end.
    pub b: ProcessId,
    /// Whether a client is at one end.
    pub is_client_link: bool,
    /// Whether the direction from `a` to `b` is cut.
    pub ab_cut: bool,
    /// Whether the direction from `b` to `a` is cut.
    pub ba_cut: bool,
    /// Overrides of the link's quality, from `a` to `b` and back.
    pub quality_overrides: (Option<LinkOverride>, Option<LinkOverride>),
    /// The end at `a`'s ring.
    pub from: Point,
    /// The end at `b`'s ring.
    pub to: Point,
    /// The point where the cut crosses it, as a fraction from `from` to `to`.
    pub cut_position: f32,
    /// The offset of its middle from the straight line.
    pub bend: Point,
    /// Its way around the end of a cut that doesn't sever it.
    pub(crate) detour: Option<Detour>,
}

impl LinkGeometry {
    /// Returns a straight link between two ends.
    fn of(link: &LinkView, servers: usize, from: Point, to: Point) -> Self {
        let (ab_cut, ba_cut, client) = (link.a_to_b_cut, link.b_to_a_cut, link.b.index() >= servers);
        let shapes = (link.a_to_b_override.as_deref().copied(), link.b_to_a_override.as_deref().copied());
        Self {
            a: link.a,
            b: link.b,
            is_client_link: client,
            ab_cut,
            ba_cut,
            quality_overrides: shapes,
            from,
            to,
            cut_position: 0.5,
            bend: Point::default(),
            detour: None,
        }
    }

    /// Approximates it with four straight segments.
    pub(crate) fn segments(&self) -> impl Iterator<Item = (Point, Point)> {
        let at = |quarter: u8| match &self.detour {
            Some(detour) => detour.0[usize::from(quarter)],
            None => point_on_bent_line(self.from, self.to, self.bend, f32::from(quarter) / 4.0),
        };
        (0..4).map(move |quarter| (at(quarter), at(quarter + 1)))
    }

    pub(crate) fn is_straight(&self) -> bool {
        self.bend == Point::default() && self.detour.is_none()
    }
}

/// A cut, drawn as a line across the stage, or as a loop around a node that no line can separate.
#[derive(Clone, Debug, PartialEq)]
pub struct CutLine {
    /// The event that made it.
    pub event: EventId,
    /// The start of the line.
    pub from: Point,
    /// The end of the line, where the scissors are.
    pub to: Point,
    /// The time of the cut.
    pub since: Time,
    /// The author of the cut.
    pub by: Initiator,
    /// The radius, if it is a loop. `from` is then the centre.
    pub loop_radius: Option<f32>,
    /// For a one-way cut, the position of a blocked sender.
    pub one_way_origin: Option<Point>,
}

/// One side of a partitioned cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct Side {
    /// Its servers.
    pub members: Vec<ProcessId>,
    /// The position of its label.
    pub at: Point,
    /// Whether the label ends at `at` instead of starting there.
    pub anchor_end: bool,
}

/// Returns the client links that have messages in flight.
fn busy_client_links(view: &View) -> Vec<(ProcessId, ProcessId)> {
    let streams = view.message_streams.iter().map(|stream| (stream.from, stream.to));
    let ends = view.messages.iter().map(|m| (m.from, m.to)).chain(streams);
    ends.map(|(from, to)| (from.min(to), from.max(to))).filter(|(_, b)| b.index() >= view.nodes.len()).collect()
}

/// The layout of the whole stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    /// The viewport that it was laid out for.
    pub viewport: Viewport,
    /// Each process's position, by id: servers, then clients.
    pub positions: Vec<Point>,
    /// The position of each server's label and log cells.
    pub label_sides: Vec<LabelSide>,
    /// The radius of the servers' rings.
    pub ring_radius: f32,
    /// Half of a client's size.
    pub client_half_size: f32,
    /// The links.
    pub links: Vec<LinkGeometry>,
    /// The cuts that a line through the stage can show.
    pub cuts: Vec<CutLine>,
    /// The sides, if the cluster is partitioned.
    pub sides: Vec<Side>,
    /// The rows, if each server has one for its log. Otherwise the servers are on a ring.
    pub rows: Option<RowLayout>,
    /// The positions and routes, if an illustration has chosen them.
    pub arrangement: Option<Arrangement>,
}

impl Layout {
    /// Lays out a view in a viewport.
    pub fn of(view: &View, frame: Viewport) -> Self {
        let servers = view.nodes.len();
        if frame.layout_kind == LayoutKind::Rows && servers <= DETAILED_NODES_MAX {
            let mut layout = rows::lay_out(view, frame);
            layout.links = layout.drawn_links(view);
            return layout;
        }
        let room = ClientLayout::around_ring(view, frame);
        let (mut at, mut beside, ring) = match servers {
            _ if !view.groups.is_empty() => groups::place_in_groups(view, frame),
            ..=DETAILED_NODES_MAX => place_nodes_on_ring(view, frame, room),
            _ => place_crowd(view, frame, room),
        };
        if view.groups.is_empty() {
            at.extend(place_clients(view, &at, frame, room));
        }
        if let Some(arrange) = MAP_ARRANGEMENT.get() {
            arrange(frame, &mut at, &mut beside);
        }
        let ring = if servers > DETAILED_NODES_MAX || !view.groups.is_empty() {
            ring
        } else {
            let most = fitted_radius(&at, servers, RING_RADIUS);
            names::radius_for_names(view, frame, ring.min(most), most)
        };
        let parts = connected_components(view);
        let cuts = cut_lines(view, &at, &parts, frame, ring);
        let mut layout = Self {
            viewport: frame,
            positions: at,
            label_sides: beside,
            ring_radius: ring,
            client_half_size: room.client_half_size,
            links: Vec::new(),
            cuts,
            sides: Vec::new(),
            rows: None,
            arrangement: None,
        };
        layout.links = layout.drawn_links(view);
        layout.sides = place_side_labels(&parts, &layout.positions, &layout.cuts, frame);
        layout
    }

    /// Lays out the rows without their network, to go beside a map.
    pub(crate) fn rows_only(view: &View, frame: Viewport) -> Self {
        rows::lay_out_rows_only(view, frame)
    }

    /// Whether there are so many servers that each is only a small ring.
    pub const fn is_crowd(&self) -> bool {
        self.label_sides.len() > DETAILED_NODES_MAX && self.arrangement.is_none()
    }

    /// Whether the servers are on a ring, which leaves room for labels on the links.
    pub(crate) const fn has_ring(&self) -> bool {
        self.rows.is_none() && self.arrangement.is_none()
    }

    /// Returns the radius at which links to a server stop.
    pub(crate) fn link_end_radius(&self) -> f32 {
        if self.is_crowd() || self.rows.is_some() {
            self.ring_radius + 5.0
        } else {
            self.ring_radius * LINK_END_RADIUS / RING_RADIUS
        }
    }

    pub fn timer_radius(&self) -> f32 {
        if self.rows.is_some() {
            self.ring_radius + 4.0
        } else if self.is_crowd() {
            self.ring_radius + 3.0
        } else {
            self.ring_radius * TIMER_RADIUS / RING_RADIUS
        }
    }

    /// Whether two views have the same layout: nothing was cut or healed, and clients talk to the same
    /// servers.
    pub(crate) fn has_same_layout(old: &View, new: &View) -> bool {
        let hidden = |view: &View| view.nodes.iter().map(|node| node.hidden).collect::<Vec<_>>();
        let asked = |view: &View| view.clients.iter().map(|client| client.target_server).collect::<Vec<_>>();
        busy_client_links(old) == busy_client_links(new)
            && asked(old) == asked(new)
            && hidden(old) == hidden(new)
            && old.groups == new.groups
            && old.cuts == new.cuts
            && old.links == new.links
    }

    fn drawn_links(&self, view: &View) -> Vec<LinkGeometry> {
        let servers = view.nodes.len();
        let mut degrees = vec![0_u16; self.positions.len()];
        for l in &view.links {
            if let Some(n) = degrees.get_mut(l.b.index()) {
                *n += 1;
            }
        }
        let busy = busy_client_links(view);
        // If a client can use any server, draw only the link to its current target and those with messages in flight.
        let drawn = |l: &&LinkView| {
            let Some(client) = l.b.index().checked_sub(servers) else { return true };
            let asks = || view.clients.get(client).and_then(|c| c.target_server);
            degrees[l.b.index()] <= 2 || asks() == Some(l.a) || busy.contains(&(l.a, l.b))
        };
        view.links.iter().filter(drawn).filter_map(|l| self.link_geometry(l)).collect()
    }

    fn link_geometry(&self, l: &LinkView) -> Option<LinkGeometry> {
        let (a, b) = (*self.positions.get(l.a.index())?, *self.positions.get(l.b.index())?);
        let servers = self.label_sides.len();
        let is_working_client_link = l.b.index() >= servers && !l.is_cut();
        if self.rows.is_some() && is_working_client_link && self.cuts.iter().any(|cut| cut.separates(a, b)) {
            // It arrives on the client's side of the ring's middle, clear of the notes at the picture's edges.
            let edge =
                point(a.x - 0.8 * self.link_end_radius(), a.y + (0.6 * self.link_end_radius()).copysign(b.y - a.y));
            let detour = Detour::between(edge, b, l.b.index() - servers, self.link_end_radius_of(l.b));
            return Some(LinkGeometry { detour: Some(detour), ..LinkGeometry::of(l, servers, edge, detour.0[4]) });
        }
        let length = a.distance(b).max(1.0);
        let (from, to) =
            (a.lerp(b, self.link_end_radius_of(l.a) / length), b.lerp(a, self.link_end_radius_of(l.b) / length));
        let (ab_cut, ba_cut) = (l.a_to_b_cut, l.b_to_a_cut);
        let through = |c: &CutLine| intersection_fraction(from, to, c.from, c.to);
        let crossing = self.cuts.iter().filter(|_| ab_cut || ba_cut).find_map(through).unwrap_or(0.5);
        Some(LinkGeometry {
            cut_position: crossing,
            bend: self.client_link_bend(l.a, l.b),
            ..LinkGeometry::of(l, servers, from, to)
        })
    }

    /// Returns a process's position.
    pub fn position(&self, id: ProcessId) -> Point {
        self.positions.get(id.index()).copied().unwrap_or_default()
    }

    /// Returns the position of a message at fraction `part` of its link.
    pub fn point_on_link(&self, from: ProcessId, to: ProcessId, part: f32) -> Point {
        if let Some(detour) = self.detour_between(from, to) {
            // A message keeps clear of both ends.
            return detour.point_at(0.05 + 0.9 * if from < to { part } else { 1.0 - part });
        }
        let (a, b) = (self.position(from), self.position(to));
        let length = a.distance(b).max(1.0);
        // A message keeps clear of the processes, so that it doesn't cover their text.
        let free = length - self.link_end_radius_of(from) - self.link_end_radius_of(to);
        let clear = (free / 4.0).clamp(0.0, if self.rows.is_some() { 12.0 } else { 7.0 });
        let (start, stop) =
            ((self.link_end_radius_of(from) + clear) / length, 1.0 - (self.link_end_radius_of(to) + clear) / length);
        let (at, bend) = (a.lerp(b, start + (stop - start) * part), self.client_link_bend(from, to));
        let of_link = (clear + (free - 2.0 * clear) * part) / free.max(1.0);
        let share = 4.0 * of_link * (1.0 - of_link);
        point(at.x + bend.x * share, at.y + bend.y * share)
    }

    fn detour_between(&self, one: ProcessId, other: ProcessId) -> Option<Detour> {
        self.rows?;
        self.links.iter().find(|link| (link.a, link.b) == (one.min(other), one.max(other)))?.detour
    }

    /// Returns how far the middle of a client's link is moved aside, so that it doesn't pass behind another server.
    fn client_link_bend(&self, one: ProcessId, other: ProcessId) -> Point {
        const BEND_MAX: f32 = 44.0;
        let (server, client) = (one.min(other), one.max(other));
        if self.rows.is_none() || client.index() < self.label_sides.len() {
            return Point::default();
        }
        let (from, to, clearance) = (self.position(client), self.position(server), self.link_end_radius() + 5.0);
        let mut others = self.positions.iter().take(self.label_sides.len()).filter(|at| **at != to);
        let Some(ring) = others.find(|at| at.distance(closest_on_segment(**at, from, to)) < clearance) else {
            return Point::default();
        };
        let (near, length) = (closest_on_segment(*ring, from, to), from.distance(to).max(1.0));
        let part = (from.distance(near) / length).clamp(0.2, 0.8);
        let far = ((clearance - ring.distance(near)) / (4.0 * part * (1.0 - part))).min(BEND_MAX);
        let (x, y) = ((from.y - to.y) / length, (to.x - from.x) / length);
        let side = if x * (near.x - ring.x) + y * (near.y - ring.y) < 0.0 { -far } else { far };
        point(x * side, y * side)
    }

    /// Returns a message's position at `now`. With `still` (reduced motion), it stays in the middle.
    pub fn message_position(&self, m: &MessageView, now: Time, still: bool) -> Point {
        self.message_point(m, if still { 0.5 } else { fraction_travelled(m, now) })
    }

    /// Returns a message's position after a fraction of its trip.
    pub(crate) fn message_point(&self, m: &MessageView, part: f32) -> Point {
        match &self.arrangement {
            Some(arrangement) => arrangement.message_point_at(m, part).unwrap_or_default(),
            None => self.point_on_link(m.from, m.to, part),
        }
    }

    /// Returns the point where a message was lost. One sent into a cut link ends at the cut.
    pub(crate) fn loss_point(&self, message: &MessageView, at: Time) -> Point {
        let gone = fraction_travelled(message, at);
        if let Some(arrangement) = &self.arrangement {
            return arrangement.message_point_at(message, if gone > 0.02 { gone } else { 0.5 }).unwrap_or_default();
        }
        if gone > 0.02 || self.detour_between(message.from, message.to).is_some() {
            return self.point_on_link(message.from, message.to, gone);
        }
        let (a, b) = (message.from.min(message.to), message.from.max(message.to));
        let link = self.links.iter().find(|l| l.a == a && l.b == b);
        let crossing = link.map_or(0.5, |l| l.cut_position);
        if let Some(link) = link.filter(|_| self.rows.is_some()) {
            return link.from.lerp(link.to, crossing);
        }
        let part = if message.from == a { crossing } else { 1.0 - crossing };
        let (start, stop) = (self.position(message.from), self.position(message.to));
        let short = if self.rows.is_some() { 0.0 } else { 20.0 } / start.distance(stop).max(1.0);
        self.point_on_link(message.from, message.to, (part - short).max(0.05))
    }

    fn link_end_radius_of(&self, id: ProcessId) -> f32 {
        if id.index() < self.label_sides.len() { self.link_end_radius() } else { self.client_half_size + 2.0 }
    }

    /// Returns the link nearest to a point. Where two overlap, a link between servers wins.
    pub fn nearest_link(&self, at: Point) -> Option<&LinkGeometry> {
        let distance = |l: &LinkGeometry| {
            l.segments().map(|(from, to)| at.distance(closest_on_segment(at, from, to))).fold(f32::MAX, f32::min)
        };
        let away = |l: &&LinkGeometry| distance(l) + if l.is_client_link { 6.0 } else { 0.0 };
        self.links.iter().min_by(|a, b| away(a).total_cmp(&away(b)))
    }

    /// Returns the horizontal link that a stroke runs along, within a finger's width.
    pub(crate) fn horizontal_link_along(&self, from: Point, to: Point) -> Option<&LinkGeometry> {
        const NEAR_LINK_DISTANCE: f32 = 36.0;
        let middle = from.lerp(to, 0.5);
        let is_level = |l: &LinkGeometry| (l.from.y - l.to.y).abs() * 4.0 < (l.from.x - l.to.x).abs();
        self.nearest_link(middle)
            .filter(|l| is_level(l) && middle.distance(closest_on_segment(middle, l.from, l.to)) < NEAR_LINK_DISTANCE)
    }

    /// Extends a horizontal stroke through logs or a trace across the network beside them, as the reader intends.
    pub(crate) fn extend_stroke(&self, from: Point, to: Point) -> (Point, Point) {
        let (run, rise) = ((to.x - from.x).abs(), (to.y - from.y).abs());
        let trace_left = self.arrangement.as_ref().filter(|it| it.is_trace).map(|_| 0.0);
        match self.rows.map(|rows| rows.log_left).or(trace_left) {
            Some(rows_left) if run > 40.0 && rise * 3.0 < run && from.x.max(to.x) > rows_left + 20.0 => {
                let (left, right) = if from.x < to.x { (from, to) } else { (to, from) };
                if left.x < 40.0 && trace_left.is_none() {
                    (from, to)
                } else {
                    (point(0.0, left.y), point(right.x, left.y))
                }
            }
            _ => (from, to),
        }
    }
}

/// Returns the fraction of its trip that a message has completed, from 0 to 1.
pub(crate) fn fraction_travelled(message: &MessageView, at: Time) -> f32 {
    let whole = message.arrives_at.since(message.sent_at).0.max(1);
    (at.since(message.sent_at).0.min(whole) as f32) / whole as f32
}

#[cfg(test)]
mod tests;
