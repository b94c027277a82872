//! An illustration's layout: the positions of the processes, and the routes of the links between them.

use model::View;
use model::view::scene::Move;
use model::view::{LinkView, MessageShape, MessageView};
use sim::ProcessId;

use super::{LabelSide, Layout, LinkGeometry};
use crate::canvas::{Point, Rect, point};
use crate::viewport::Viewport;

/// Half of the length of a message's mark.
const MESSAGE_HALF_LENGTH: f32 = 9.0;

/// A process's clickable area.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct ProcessArea {
    /// Its centre.
    pub at: Point,
    /// Half of its width and of its height.
    pub half_size: Point,
}

/// A link as it is drawn. Requests go from `from` to `to`, and responses come back.
#[derive(Clone, Debug, PartialEq)]
pub struct Route {
    /// The process at `from`.
    pub caller: ProcessId,
    /// The process at `to`, or all the servers of a replicated service that is drawn as one.
    pub callees: Vec<ProcessId>,
    pub from: Point,
    pub to: Point,
    /// The offset of its middle from the straight line.
    pub bend: Point,
}

/// The processes' areas, by id, and the routes. A link without a route is not drawn, nor are its messages.
#[derive(Clone, Debug, Default, PartialEq)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
pub struct Arrangement {
    pub bodies: Vec<ProcessArea>,
    pub routes: Vec<Route>,
    /// Whether the illustration draws streams, so that a link needs a line only while it is cut.
    pub has_streams: bool,
    /// Whether all servers are linked without lines, so that a stroke separates those on its two sides.
    pub is_mesh: bool,
    /// Whether the illustration is a trace, whose links are at the left of its rows.
    pub is_trace: bool,
    /// Whether its links would be a tangle, so that whole ones show only while the reader could cut them.
    pub has_quiet_links: bool,
    /// The servers whose messages aren't drawn, because the illustration shows them in its own way.
    pub summarised: Vec<ProcessId>,
    /// The moves that dragging a process can make, each with its drop area.
    pub moves: Vec<(Move, ProcessArea)>,
}

impl ProcessArea {
    pub(crate) fn bounds(self) -> Rect {
        Rect::around(self.at, self.half_size.x, self.half_size.y)
    }

    pub fn contains(self, at: Point) -> bool {
        (at.x - self.at.x).abs() <= self.half_size.x && (at.y - self.at.y).abs() <= self.half_size.y
    }
}

impl Route {
    fn connects(&self, one: ProcessId, other: ProcessId) -> bool {
        (self.caller == one && self.callees.contains(&other)) || (self.caller == other && self.callees.contains(&one))
    }

    /// Returns its link. A route to several servers is cut only if all its links are.
    fn link_geometry(&self, view: &View) -> Option<LinkGeometry> {
        let links = || view.links.iter().filter(|link| self.connects(link.a, link.b));
        let is_whole = |link: &&LinkView| !link.a_to_b_cut && !link.b_to_a_cut;
        let link = links().find(is_whole).or_else(|| links().next())?;
        let (from, to) = if link.a == self.caller { (self.from, self.to) } else { (self.to, self.from) };
        Some(LinkGeometry { bend: self.bend, ..LinkGeometry::of(link, view.nodes.len(), from, to) })
    }
}

impl Arrangement {
    /// Returns a message's position at fraction `part` of its route, if it is drawn. Routine traffic is not.
    pub(super) fn message_point_at(&self, message: &MessageView, part: f32) -> Option<Point> {
        if self.summarised.iter().any(|id| [message.from, message.to].contains(id)) {
            return None;
        }
        let is_routine = message.shape == MessageShape::Heartbeat;
        let routes = || self.routes.iter().filter(|route| !is_routine && route.connects(message.from, message.to));
        let is_request = message.shape == MessageShape::Request;
        let route = routes().find(|route| (route.caller == message.from) == is_request).or_else(|| routes().next())?;
        if message.shape == MessageShape::Ack && route.callees.len() > 1 {
            return None;
        }
        // It stays clear of the processes at both ends.
        let margin = (MESSAGE_HALF_LENGTH / route.from.distance(route.to).max(1.0)).min(0.5);
        let part = margin + part * (1.0 - 2.0 * margin);
        Some(point_on_bent_line(
            route.from,
            route.to,
            route.bend,
            if route.caller == message.from { part } else { 1.0 - part },
        ))
    }
}

/// Returns the point at fraction `part` of a line whose middle is offset by `bend`.
pub(super) fn point_on_bent_line(from: Point, to: Point, bend: Point, part: f32) -> Point {
    let (at, share) = (from.lerp(to, part), 4.0 * part * (1.0 - part));
    point(at.x + bend.x * share, at.y + bend.y * share)
}

impl Layout {
    /// Builds the layout that an illustration has arranged.
    pub(crate) fn from_arrangement(view: &View, frame: Viewport, arrangement: Arrangement) -> Self {
        Self {
            viewport: frame,
            positions: arrangement.bodies.iter().map(|body| body.at).collect(),
            label_sides: vec![LabelSide::Below; view.nodes.len()],
            ring_radius: 0.0,
            client_half_size: 0.0,
            links: arrangement.routes.iter().filter_map(|route| route.link_geometry(view)).collect(),
            cuts: Vec::new(),
            sides: Vec::new(),
            rows: None,
            arrangement: Some(arrangement),
        }
    }

    /// Returns a link's route, if that route represents links to several servers.
    pub fn bundled_route(&self, a: ProcessId, b: ProcessId) -> Option<&Route> {
        self.arrangement.as_ref()?.routes.iter().find(|route| route.callees.len() > 1 && route.connects(a, b))
    }

    /// Returns the moves that dragging a process can make, each with its drop area.
    pub fn moves_of(&self, id: ProcessId) -> impl Iterator<Item = &(Move, ProcessArea)> {
        self.arrangement.iter().flat_map(|arrangement| &arrangement.moves).filter(move |(it, _)| it.from == id)
    }

    /// Whether a message is drawn.
    pub(crate) fn shows_message(&self, message: &MessageView) -> bool {
        self.arrangement.as_ref().is_none_or(|arrangement| arrangement.message_point_at(message, 0.0).is_some())
    }
}
