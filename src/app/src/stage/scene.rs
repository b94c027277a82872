//! Where everything stands on the stage: pure geometry made from a [`View`]. It knows no element,
//! no colour and no protocol.

use core::cell::Cell;
use core::f32::consts::PI;

use model::View;
use model::view::{CutView, LinkView, MessageView};
use sim::{By, Change, EventId, ProcessId, Time};

use crate::ink::num::{N, sin_cos};
use crate::lab::room::Frame;
use crate::lab::sides::asked;

/// A point on the stage, in user units.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct P {
    /// To the right.
    pub x: f32,
    /// Downwards.
    pub y: f32,
}

/// A point from its coordinates.
#[must_use]
pub(crate) const fn p(x: f32, y: f32) -> P {
    P { x, y }
}

impl P {
    /// The point `t` of the way from here to `to`.
    #[must_use]
    pub(crate) fn toward(self, to: Self, t: f32) -> Self {
        p(self.x + (to.x - self.x) * t, self.y + (to.y - self.y) * t)
    }

    /// How far it is to `to`.
    #[must_use]
    pub(crate) fn distance(self, to: Self) -> f32 {
        ((to.x - self.x) * (to.x - self.x) + (to.y - self.y) * (to.y - self.y)).sqrt()
    }

    /// The direction to `to` in degrees, clockwise from the right.
    #[must_use]
    pub(crate) fn heading(self, to: Self) -> f32 {
        (to.y - self.y).atan2(to.x - self.x) * 180.0 / PI
    }
}

/// The radius of a node's ring.
pub(crate) const RING: f32 = 33.0;
/// The radius of its timer.
pub(crate) const TIMER: f32 = 42.0;
/// The radius that links stop at.
pub(crate) const GROUND: f32 = 45.0;
/// How far a cut keeps from the middle of a client.
const CLIENT: f32 = 20.0;
/// How many servers are drawn with all that they hold. More are a crowd: small rings, and the rest in the panels.
pub(crate) const FEW: usize = 9;

/// Moves the processes of a scene, and the words beside its servers, to where a reader has put them.
pub(crate) type Arrange = fn(Frame, &mut [P], &mut [Beside]);

thread_local! {
    /// Set on the playground, whose lab is drawn as a map.
    pub(crate) static MAP: Cell<Option<Arrange>> = const { Cell::new(None) };
}

impl Frame {
    /// Width and height of the drawing.
    #[must_use]
    pub(crate) const fn size(self) -> (f32, f32) {
        match self {
            Self::Wide => (588.0, 404.0),
            Self::Low => (588.0, 250.0),
            Self::LowNarrow => (354.0, 330.0),
            Self::Narrow => (354.0, 330.0),
            Self::Hero => (800.0, 566.0),
            Self::HeroNarrow => (354.0, 540.0),
            Self::Map => (920.0, 440.0),
            Self::MapNarrow => (354.0, 440.0),
        }
    }

    /// Centre and radii of the ring of nodes.
    const fn ring(self) -> (P, f32, f32) {
        match self {
            Self::Wide => (p(286.0, 206.0), 158.0, 128.0),
            Self::Low => (p(286.0, 106.0), 158.0, 60.0),
            Self::LowNarrow => (p(170.0, 110.0), 112.0, 60.0),
            Self::Narrow => (p(177.0, 167.0), 116.0, 115.0),
            Self::Hero => (p(306.0, 366.0), 254.0, 128.0),
            Self::HeroNarrow => (p(170.0, 330.0), 112.0, 152.0),
            Self::Map => (p(460.0, 226.0), 220.0, 128.0),
            Self::MapNarrow => (p(177.0, 220.0), 116.0, 140.0),
        }
    }

    /// How many cells of a log are drawn beside its node.
    #[must_use]
    pub(crate) const fn cells(self) -> usize {
        match self {
            Self::Hero => 7,
            Self::Wide | Self::Low | Self::Map => 5,
            Self::LowNarrow | Self::HeroNarrow => 3,
            Self::Narrow | Self::MapNarrow => 0,
        }
    }

    /// Between which heights a node has room for its words and its log above and below it: above them a cut is told of.
    const fn room_for_logs(self) -> (f32, f32) {
        let (_, height) = self.size();
        (if self.is_narrow() { 155.0 } else { 121.0 }, height - 101.0)
    }

    /// Whether there is room for rings alone.
    #[must_use]
    pub(crate) const fn is_bare(self) -> bool {
        matches!(self, Self::Narrow | Self::MapNarrow)
    }

    /// Where the word stands on the home page: left end of its baseline, and its size.
    #[must_use]
    pub(crate) const fn word(self) -> Option<(P, u32)> {
        match self {
            Self::Hero => Some((p(8.0, 150.0), 196)),
            Self::HeroNarrow => Some((p(-6.0, 86.0), 112)),
            _ => None,
        }
    }
}

/// Where a node's words and cells stand, relative to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Beside {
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
pub(crate) struct LinkMark {
    /// The processes that it joins.
    pub a: ProcessId,
    /// The other one.
    pub b: ProcessId,
    /// Whether a client is at one end.
    pub client: bool,
    /// Whether the way from `a` to `b` is cut.
    pub ab_cut: bool,
    /// Whether the way back is cut.
    pub ba_cut: bool,
    /// How messages from `a` to `b` and those back are treated, where that was changed.
    pub shapes: (Option<Change>, Option<Change>),
    /// Its ends, at the rings.
    pub from: P,
    /// Its other end.
    pub to: P,
    /// Where the cut goes through it, as a part of the way from `from` to `to`.
    pub crossing: f32,
}

/// A cut as a line through the stage, or around one node that no line can part from the others.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct CutMark {
    /// The event that made it.
    pub event: EventId,
    /// Where the blade went in.
    pub from: P,
    /// Where it stopped: the scissors.
    pub to: P,
    /// Since when it has been in force.
    pub since: Time,
    /// Who cut.
    pub by: By,
    /// If it goes around: the radius; `from` is the middle then.
    pub around: Option<f32>,
    /// If only one direction is cut: where what can't pass would come from.
    pub barred: Option<P>,
}

/// One side of a cluster that is in pieces.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Side {
    /// Who is on it.
    pub members: Vec<ProcessId>,
    /// Where its count stands.
    pub at: P,
    /// Whether the count ends there instead of beginning there.
    pub anchor_end: bool,
}

/// The links to clients that have something on the way.
fn busy(view: &View) -> Vec<(ProcessId, ProcessId)> {
    let streams = view.message_streams.iter().map(|stream| (stream.from, stream.to));
    let ends = view.messages.iter().map(|m| (m.from, m.to)).chain(streams);
    ends.map(|(from, to)| (from.min(to), from.max(to))).filter(|(_, b)| b.index() >= view.nodes.len()).collect()
}

/// The whole stage.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Scene {
    /// Which drawing.
    pub frame: Frame,
    /// Where each process stands, by id: servers, then clients.
    pub at: Vec<P>,
    /// Where each server's words and cells stand.
    pub beside: Vec<Beside>,
    /// The radius of the servers' rings.
    pub ring: f32,
    /// Half of the side of a client's square.
    pub square: f32,
    /// The links.
    pub links: Vec<LinkMark>,
    /// The cuts that a line through the stage can show.
    pub cuts: Vec<CutMark>,
    /// The sides, if the cluster is in pieces.
    pub sides: Vec<Side>,
}

impl Scene {
    /// Arranges a view in a frame.
    #[must_use]
    pub(crate) fn of(view: &View, frame: Frame) -> Self {
        let servers = view.nodes.len();
        let room = Room::beside(view, frame);
        let (mut at, mut beside, ring) =
            if servers > FEW { crowd(servers, frame, room) } else { few(view, frame, room) };
        at.extend(clients(view, &at, frame, room));
        if let Some(arrange) = MAP.get() {
            arrange(frame, &mut at, &mut beside);
        }
        let parts = pieces(view);
        let cuts = cut_lines(view, &at, &parts, frame, ring);
        let mut scene =
            Self { frame, at, beside, ring, square: room.square, links: Vec::new(), cuts, sides: Vec::new() };
        scene.links = scene.drawn_links(view);
        scene.sides = sides(&parts, &scene.at, frame);
        scene
    }

    /// Whether there are so many servers that each is only a small ring.
    #[must_use]
    pub(crate) const fn is_crowd(&self) -> bool {
        self.beside.len() > FEW
    }

    /// The radius that links to a server stop at.
    #[must_use]
    pub(crate) fn ground(&self) -> f32 {
        if self.is_crowd() { self.ring + 5.0 } else { GROUND }
    }

    /// The radius of a server's timer.
    #[must_use]
    pub(crate) fn timer(&self) -> f32 {
        if self.is_crowd() { self.ring + 3.0 } else { TIMER }
    }

    /// Whether what was arranged for one view is so for another: nothing was cut or mended, and clients talk to whom
    /// they talked to.
    pub(crate) fn is_same(old: &View, new: &View) -> bool {
        let hidden = |view: &View| view.nodes.iter().map(|node| node.hidden).collect::<Vec<_>>();
        let asked = |view: &View| view.clients.iter().map(|client| client.target_server).collect::<Vec<_>>();
        busy(old) == busy(new)
            && asked(old) == asked(new)
            && hidden(old) == hidden(new)
            && old.cuts == new.cuts
            && old.links == new.links
    }

    fn drawn_links(&self, view: &View) -> Vec<LinkMark> {
        let servers = view.nodes.len();
        let mut degrees = vec![0_u16; self.at.len()];
        for l in &view.links {
            if let Some(n) = degrees.get_mut(l.b.index()) {
                *n += 1;
            }
        }
        let busy = busy(view);
        // A client that may ask any server is drawn with a link to the one that it would ask, and to those that
        // have something on the way.
        let drawn = |l: &&LinkView| {
            let Some(client) = l.b.index().checked_sub(servers) else { return true };
            let asks = || view.clients.get(client).and_then(|c| c.target_server);
            degrees[l.b.index()] <= 2 || asks() == Some(l.a) || busy.contains(&(l.a, l.b))
        };
        view.links.iter().filter(drawn).filter_map(|l| self.link(l)).collect()
    }

    fn link(&self, l: &LinkView) -> Option<LinkMark> {
        let (a, b) = (*self.at.get(l.a.index())?, *self.at.get(l.b.index())?);
        let length = a.distance(b).max(1.0);
        let (from, to) = (a.toward(b, self.radius(l.a) / length), b.toward(a, self.radius(l.b) / length));
        let (ab_cut, ba_cut) = (l.a_to_b_cut, l.b_to_a_cut);
        let through = |c: &CutMark| intersection(from, to, c.from, c.to);
        let crossing = self.cuts.iter().filter(|_| ab_cut || ba_cut).find_map(through).unwrap_or(0.5);
        let client = l.b.index() >= self.beside.len();
        let shapes = (l.a_to_b_override.as_deref().copied(), l.b_to_a_override.as_deref().copied());
        Some(LinkMark { a: l.a, b: l.b, client, ab_cut, ba_cut, shapes, from, to, crossing })
    }

    /// Where a process stands.
    #[must_use]
    pub(crate) fn place(&self, id: ProcessId) -> P {
        self.at.get(id.index()).copied().unwrap_or_default()
    }

    /// Where a message is that has gone `part` of its way.
    #[must_use]
    pub(crate) fn along(&self, from: ProcessId, to: ProcessId, part: f32) -> P {
        let (a, b) = (self.place(from), self.place(to));
        let length = a.distance(b).max(1.0);
        let (start, stop) = (self.radius(from) / length, 1.0 - self.radius(to) / length);
        a.toward(b, start + (stop - start) * part)
    }

    /// Where a message is drawn at a moment. For those who asked for less motion it stands `still`, in the middle.
    #[must_use]
    pub(crate) fn message(&self, m: &MessageView, now: Time, still: bool) -> P {
        self.along(m.from, m.to, if still { 0.5 } else { part_gone(m, now) })
    }

    /// Where a message was lost. One sent into a severed link ends at the cut.
    #[must_use]
    pub(crate) fn lost_at(&self, message: &MessageView, at: Time) -> P {
        let gone = part_gone(message, at);
        if gone > 0.02 {
            return self.along(message.from, message.to, gone);
        }
        let (a, b) = (message.from.min(message.to), message.from.max(message.to));
        let crossing = self.links.iter().find(|l| l.a == a && l.b == b).map_or(0.5, |l| l.crossing);
        let part = if message.from == a { crossing } else { 1.0 - crossing };
        let (start, stop) = (self.place(message.from), self.place(message.to));
        let short = 20.0 / start.distance(stop).max(1.0);
        self.along(message.from, message.to, (part - short).max(0.05))
    }

    /// Whether there is room above a client for words.
    #[must_use]
    pub(crate) fn is_free_above(&self, client: ProcessId) -> bool {
        let at = self.place(client);
        let others = &self.at[self.beside.len()..];
        !others.iter().any(|other| other.x == at.x && other.y < at.y && at.y - other.y < 60.0)
    }

    fn radius(&self, id: ProcessId) -> f32 {
        if id.index() < self.beside.len() { self.ground() } else { self.square + 2.0 }
    }

    /// The link that is nearest to a place. Where two lie over each other, one between servers is meant.
    #[must_use]
    pub(crate) fn nearest(&self, at: P) -> Option<&LinkMark> {
        let away = |l: &&LinkMark| at.distance(foot(at, l.from, l.to)) + if l.client { 6.0 } else { 0.0 };
        self.links.iter().min_by(|a, b| away(a).total_cmp(&away(b)))
    }

    /// The level link that a stroke runs along, within a finger's width.
    #[must_use]
    pub(crate) fn level_link_along(&self, from: P, to: P) -> Option<&LinkMark> {
        const NEAR: f32 = 36.0;
        let middle = from.toward(to, 0.5);
        let is_level = |l: &LinkMark| (l.from.y - l.to.y).abs() * 4.0 < (l.from.x - l.to.x).abs();
        self.nearest(middle).filter(|l| is_level(l) && middle.distance(foot(middle, l.from, l.to)) < NEAR)
    }

    /// The links that a straight stroke crosses, each with the part of the stroke that lies before it.
    #[must_use]
    pub(crate) fn sliced(&self, from: P, to: P) -> Vec<(f32, ProcessId, ProcessId)> {
        // From middle to middle: a stroke that grazes a ring would otherwise miss a link that it separates.
        let crossing = |l: &LinkMark| intersection(from, to, self.place(l.a), self.place(l.b));
        self.links.iter().filter_map(|l| Some((crossing(l)?, l.a, l.b))).collect()
    }

    /// The straight line that would be drawn between these servers and the others, if there is one.
    #[must_use]
    pub(crate) fn parting(&self, side: &[ProcessId]) -> Option<(P, P)> {
        parting(&self.at[..self.beside.len()], side, &[], self.frame, self.ring)
    }
}

/// On which hand of a line a point lies: positive on one, negative on the other.
#[must_use]
pub(crate) fn side_of(from: P, to: P, at: P) -> f32 {
    (to.x - from.x) * (at.y - from.y) - (to.y - from.y) * (at.x - from.x)
}

/// The place on a segment that is nearest to a point.
fn foot(at: P, from: P, to: P) -> P {
    let (dx, dy) = (to.x - from.x, to.y - from.y);
    let part = ((at.x - from.x) * dx + (at.y - from.y) * dy) / (dx * dx + dy * dy).max(1.0);
    from.toward(to, part.clamp(0.0, 1.0))
}

/// How much of its way a message has gone, from 0 to 1.
#[must_use]
pub(crate) fn part_gone(message: &MessageView, at: Time) -> f32 {
    let whole = message.arrives_at.since(message.sent_at).0.max(1);
    (at.since(message.sent_at).0.min(whole) as f32) / whole as f32
}

/// How far down those stand that have a row of others above them.
const BELOW_ROW: f32 = 284.0;

/// Few nodes: on a ring, and those that nobody draws while nothing ails them in a row above it, so that no link to them
/// passes behind another node. Under that row there is room for two; with more, all stand on the ring.
fn few(view: &View, frame: Frame, room: Room) -> (Vec<P>, Vec<Beside>, f32) {
    let background = view.nodes.iter().filter(|node| node.is_hidden_while_healthy).count();
    let background = if view.nodes.len() - background > 2 { 0 } else { background };
    let logs = view.nodes.iter().any(|node| node.keeps_log);
    let (mut at, mut beside, radius) = ring(view.nodes.len() - background, frame, logs, background == 0);
    if is_chain(view) && !frame.is_narrow() {
        // The clients' words need room before the first.
        at[0].x += 130.0;
        at[1].x += 50.0;
    }
    if background == 0 {
        return (at, beside, radius);
    }
    let (width, _) = frame.size();
    let left = if frame.is_narrow() { 64.0 } else { 110.0 };
    // Clients that stand below need room for their links.
    let height = frame.size().1 - room.taken().1;
    let below = BELOW_ROW.min(if room.below { height * 0.72 } else { height - GROUND - 4.0 });
    at.iter_mut().for_each(|at| at.y = at.y.max(below));
    let mut kept = at.into_iter().zip(beside);
    let mut met = 0.0;
    let placed = view.nodes.iter().map(|node| {
        if !node.is_hidden_while_healthy {
            return kept.next().expect("each of the others stands on the ring");
        }
        met += 1.0;
        (p(left + (width - left) * (met - 0.5) / background as f32, 62.0), Beside::Below)
    });
    (at, beside) = placed.unzip();
    (at, beside, radius)
}

/// Whether clients reach one of two servers through the other alone, as a database through a service.
fn is_chain(view: &View) -> bool {
    let drawn = view.nodes.iter().filter(|node| !node.is_hidden_while_healthy);
    let asked = |id: ProcessId| view.clients.iter().any(|client| linked(view, client.id).any(|to| to == id));
    let asked: Vec<bool> = drawn.map(|node| asked(node.id)).collect();
    asked == [true, false]
}

/// Nodes on an ellipse, clockwise, the first at the lower left; on a phone, if they are `alone`, at the upper left.
fn ring(count: usize, frame: Frame, logs: bool, alone: bool) -> (Vec<P>, Vec<Beside>, f32) {
    let (mut centre, rx, mut ry) = frame.ring();
    let step = 2.0 * PI / count.max(1) as f32;
    let turned = if frame.is_bare() && count > 2 && alone { PI / 2.0 } else { 0.0 };
    let first = turned + if count == 2 { PI } else { PI - step / 2.0 };
    if logs && (3..=5).contains(&count) && frame == Frame::Wide {
        let ((top, low), (sin, _)) = (frame.room_for_logs(), sin_cos(step / 2.0));
        ry = ry.min((low - top) / 2.0 / sin);
        centre.y = centre.y.min(low - ry * sin).max(top + ry * sin);
    }
    let place = |i: usize| {
        if count == 1 {
            // What waits for it has room between it and its clients, and below.
            let beside = if frame.is_narrow() { Beside::Above } else { Beside::Right };
            return (p(centre.x + rx, centre.y), beside);
        }
        let angle = first + step * i as f32;
        let (sin, cos) = sin_cos(angle);
        let beside = match () {
            // Of eight, the next one stands there.
            () if cos > 0.85 && (count < 8 || logs) => Beside::BelowRight,
            () if cos > 0.2 => Beside::Right,
            () if sin < -0.05 => Beside::Above,
            () => Beside::Below,
        };
        (p(centre.x + rx * cos, centre.y + ry * sin), beside)
    };
    let (at, beside) = (0..count).map(place).unzip();
    (at, beside, RING)
}

/// The room that clients take beside the ring: squares in columns at both sides, or on a phone in rows below.
#[derive(Clone, Copy, Debug)]
struct Room {
    /// Half of a square's side.
    square: f32,
    /// From one square to the next.
    gap: f32,
    /// How many are in a column, or in a row below.
    run: usize,
    /// How many columns there are at each side, or rows below.
    lines: usize,
    /// Whether they stand below.
    below: bool,
}

impl Room {
    fn beside(view: &View, frame: Frame) -> Self {
        let clients = view.clients.len();
        let each = clients.div_ceil(2);
        let (width, height) = frame.size();
        // From the ends of a long row, links to what stands in the background would pass behind the others.
        let asks_background = view.links.iter().any(|l| {
            l.b.index() >= view.nodes.len()
                && view.nodes.get(l.a.index()).is_some_and(|node| node.is_hidden_while_healthy)
        });
        if clients <= if asks_background { 4 } else { 7 } && frame.is_narrow() && is_chain(view) {
            // All of them ask the one that stands where they would.
            return Self {
                square: 15.0,
                gap: if clients > 5 { 50.0 } else { 56.0 },
                run: clients,
                lines: 1,
                below: true,
            };
        }
        if each <= 2 || (each <= 4 && !frame.is_narrow()) {
            return Self { square: 15.0, gap: 84.0, run: each.max(1), lines: usize::from(each > 0), below: false };
        }
        let below = frame.is_narrow();
        let (square, gap) = if clients <= 24 { (10.0, 27.0) } else { (6.5, 18.0) };
        let (all, length) = if below { (clients, width) } else { (each, height - 96.0) };
        let run = (length / gap) as usize;
        Self { square, gap, run: run.min(all), lines: all.div_ceil(run), below }
    }

    /// How much is taken from the ring: at each side, and below.
    fn taken(self) -> (f32, f32) {
        let depth = self.gap * self.lines as f32 + 8.0;
        match (self.lines, self.below) {
            (0, _) => (0.0, 0.0),
            (_, true) => (0.0, depth),
            (_, false) => (if self.gap > 40.0 { 48.0 } else { depth }, 0.0),
        }
    }
}

/// Half of the room that the lowest of a crowd have under them, for what waits there.
const QUEUE: f32 = 7.0;

/// Many servers, on one, two or three rings within each other, in the order of their ids all around: neighbours by id
/// stand near to each other, so that a straight line parts one half from the other.
fn crowd(count: usize, frame: Frame, room: Room) -> (Vec<P>, Vec<Beside>, f32) {
    let (width, height) = frame.size();
    let (side, below) = room.taken();
    let top = if frame.word().is_some() { 190.0 } else { 0.0 };
    let margin = if frame.is_narrow() { 22.0 } else { 34.0 };
    let (rx, ry) = ((width / 2.0 - side - margin).max(60.0), ((height - top - below) / 2.0 - margin - QUEUE).max(60.0));
    let centre = p(width / 2.0, top + (height - top - below) / 2.0 - QUEUE);
    // An ellipse's length, as Ramanujan has it.
    let length = PI * (3.0 * (rx + ry) - ((3.0 * rx + ry) * (rx + 3.0 * ry)).sqrt());
    let enough = if frame.is_narrow() { 13.0 } else { 17.0 };
    let radius = |shares: &[f32]| (length * shares.iter().sum::<f32>() / count as f32 / 2.75).min(26.0);
    let shares = [&[1.0][..], &[1.0, 0.58], &[1.0, 0.66, 0.32]];
    let shares = shares.into_iter().find(|s| radius(s) >= enough).unwrap_or(shares[2]);
    let total: f32 = shares.iter().sum();
    let steps = steps_around(rx, ry);
    let mut placed = [0_usize; 3];
    let mut which = Vec::new();
    for i in 0..count {
        // The ring that lags behind its share.
        let lag = |ring: usize| shares[ring] / total * (i + 1) as f32 - placed[ring] as f32;
        let ring = (0..shares.len()).fold(0, |best, ring| if lag(ring) > lag(best) + 1e-3 { ring } else { best });
        which.push((ring, placed[ring]));
        placed[ring] += 1;
    }
    let place = |&(ring, nth): &(usize, usize)| {
        let part = (nth as f32 + 0.5) / placed[ring] as f32;
        let at = steps[((part * steps.len() as f32) as usize).min(steps.len() - 1)];
        p(centre.x + rx * shares[ring] * at.x, centre.y + ry * shares[ring] * at.y)
    };
    (which.iter().map(place).collect(), vec![Beside::Below; count], radius(shares))
}

/// Points at even distances around an ellipse, clockwise from its lower left, as parts of its radii.
fn steps_around(rx: f32, ry: f32) -> Vec<P> {
    const FINE: usize = 720;
    let turn = |i: usize| {
        let (sin, cos) = sin_cos(PI * 0.75 + 2.0 * PI * i as f32 / FINE as f32);
        p(cos, sin)
    };
    let step = |i: usize| p(turn(i).x * rx, turn(i).y * ry).distance(p(turn(i + 1).x * rx, turn(i + 1).y * ry));
    let whole: f32 = (0..FINE).map(step).sum();
    let (mut gone, mut even) = (0.0, Vec::new());
    for i in 0..FINE {
        while gone >= whole * even.len() as f32 / FINE as f32 && even.len() < FINE {
            even.push(turn(i));
        }
        gone += step(i);
    }
    even
}

/// Clients stand outside the ring, on the side of the servers that they are near to.
fn clients(view: &View, servers: &[P], frame: Frame, room: Room) -> Vec<P> {
    let (width, height) = frame.size();
    let (centre, ..) = frame.ring();
    if room.below {
        let first = (width - room.gap * (room.run as f32 - 1.0)) / 2.0;
        // Under those that are large enough to be people there is room for a name.
        let top = height - if room.square > 12.0 { 15.0 } else { 6.0 } - room.gap * (room.lines as f32 - 0.5);
        let place = |i: usize| p(first + room.gap * (i % room.run) as f32, top + room.gap * (i / room.run) as f32);
        return (0..view.clients.len()).map(place).collect();
    }
    let few = room.gap > 40.0;
    if few && frame.is_bare() && !is_chain(view) && view.nodes.iter().all(|node| !node.is_hidden_while_healthy) {
        return in_corners(view, servers, frame);
    }
    let on_right: Vec<bool> = view
        .clients
        .iter()
        .enumerate()
        .map(|(i, client)| {
            if few {
                !is_chain(view) && is_near_right(view, client.id, servers, centre.x).unwrap_or(i % 2 == 1)
            } else {
                i % 2 == 1
            }
        })
        .collect();
    // From top to bottom as those that they ask, so that their links don't cross.
    let height_of = |i: &usize| {
        let asked = linked(view, view.clients[*i].id).filter_map(|id| servers.get(id.index())).map(|at| at.y);
        let (sum, count) = asked.fold((0.0, 0.0), |(sum, count), y| (sum + y, count + 1.0));
        if few { sum / f32::max(count, 1.0) } else { 0.0 }
    };
    // On a phone the rightmost node stands at the edge: clients keep above it.
    let is_at_edge = |at: &P| at.x > centre.x && (at.y - centre.y).abs() < GROUND;
    let above = if frame.is_narrow() && servers.iter().any(is_at_edge) { 108.0 } else { 0.0 };
    let mut order: Vec<usize> = (0..on_right.len()).collect();
    order.sort_by(|a, b| height_of(a).total_cmp(&height_of(b)));
    let right = on_right.iter().filter(|right| **right).count();
    let counts = [on_right.len() - right, right];
    let mut placed = [0_usize; 2];
    let mut at = vec![P::default(); on_right.len()];
    for i in order {
        let right = on_right[i];
        let side = usize::from(right);
        let (run, nth) = (if few { counts[side] } else { room.run }, placed[side]);
        placed[side] += 1;
        let (line, nth) = (nth / run.max(1), nth % run.max(1));
        let here = run.min(counts[side] - line * run);
        let gap = if few { room.gap.min(300.0 / here as f32) } else { room.gap };
        let y = centre.y + gap * (nth as f32 - (here as f32 - 1.0) / 2.0);
        let y = if right { y - above } else { y };
        let x = room.square + 2.0 + room.gap * line as f32;
        at[i] = p(if right { width - x } else { x }, y);
    }
    at
}

/// On a phone clients stand in the corners, each on the side of a cut where the servers are that it is near to.
fn in_corners(view: &View, servers: &[P], frame: Frame) -> Vec<P> {
    let ((width, height), (centre, ..)) = (frame.size(), frame.ring());
    let corners =
        [p(width - 17.0, 20.0), p(17.0, 84.0), p(width - 17.0, height - 22.0), p(width - 77.0, height - 22.0)];
    let mut free = corners.to_vec();
    let mut place = |nth: usize, client: ProcessId| {
        let whole = view.links.iter().filter(|l| l.b == client && !(l.a_to_b_cut && l.b_to_a_cut));
        let near: Vec<P> = whole.filter_map(|l| servers.get(l.a.index()).copied()).collect();
        let mean = |of: fn(&P) -> f32| near.iter().map(of).sum::<f32>() / near.len() as f32;
        let has_side = (1..asked(view)).contains(&near.len()) || near.len() == 1 && servers.len() > 2;
        let low = if has_side { mean(|at| at.y) > centre.y } else { nth % 2 == 1 };
        let level = |corner: &P| (corner.y > centre.y) == low;
        let left = has_side && !low && mean(|at| at.x) < centre.x - RING;
        let nth = if left { free.iter().rposition(level) } else { free.iter().position(level) }.unwrap_or(0);
        if free.is_empty() { corners[0] } else { free.remove(nth) }
    };
    view.clients.iter().enumerate().map(|(nth, client)| place(nth, client.id)).collect()
}

/// Whether the servers that a client has links to stand to the right, if it does not have links to all. Nobody asks a
/// monitor, so three others are all.
fn is_near_right(view: &View, client: ProcessId, servers: &[P], middle: f32) -> Option<bool> {
    let near: Vec<f32> = linked(view, client).filter_map(|id| servers.get(id.index())).map(|at| at.x).collect();
    if near.is_empty() || near.len() == servers.len() || (near.len() > 2 && near.len() == asked(view)) {
        return None;
    }
    Some(near.iter().sum::<f32>() / near.len() as f32 > middle)
}

/// The servers that a process has links to.
fn linked(view: &View, id: ProcessId) -> impl Iterator<Item = ProcessId> + '_ {
    view.links.iter().filter_map(move |l| if l.a == id { Some(l.b) } else { (l.b == id).then_some(l.a) })
}

/// The servers in groups that can still talk to each other, directly or not.
#[must_use]
pub(crate) fn pieces(view: &View) -> Vec<Vec<ProcessId>> {
    let mut parts = parts(view.nodes.len(), &view.links);
    parts.retain(|members| members.iter().any(|id| view.nodes.get(id.index()).is_none_or(|node| !node.hidden)));
    parts
}

fn parts(servers: usize, links: &[LinkView]) -> Vec<Vec<ProcessId>> {
    let whole = grouped(servers, links.iter());
    let mut group = grouped(servers, links.iter().filter(|l| !(l.a_to_b_cut && l.b_to_a_cut)));
    // Servers that never had a link to each other were not parted by anything.
    for nth in 1..servers {
        if !whole[..nth].contains(&whole[nth]) {
            join(&mut group, nth, 0);
        }
    }
    let mut parts: Vec<(usize, Vec<ProcessId>)> = Vec::new();
    for (g, id) in group.iter().zip((0..=u8::MAX).map(ProcessId)) {
        match parts.iter_mut().find(|(name, _)| name == g) {
            Some((_, members)) => members.push(id),
            None => parts.push((*g, vec![id])),
        }
    }
    parts.into_iter().map(|(_, members)| members).collect()
}

/// For each server a number that those share with it that it reaches over these links.
fn grouped<'l>(servers: usize, links: impl Iterator<Item = &'l LinkView>) -> Vec<usize> {
    let mut group: Vec<usize> = (0..servers).collect();
    for l in links.filter(|l| l.b.index() < servers) {
        join(&mut group, l.a.index(), l.b.index());
    }
    group
}

fn join(group: &mut [usize], one: usize, other: usize) {
    let (from, to) = (group[one], group[other]);
    if from != to {
        group.iter_mut().filter(|g| **g == from).for_each(|g| *g = to);
    }
}

/// The lines that part the sides of the cuts in force.
fn cut_lines(view: &View, at: &[P], parts: &[Vec<ProcessId>], frame: Frame, ring: f32) -> Vec<CutMark> {
    let (all, at) = (at, &at[..view.nodes.len()]);
    let mark = |c: &CutView, side: &[ProcessId]| {
        let clients = clients_parted(c, side, all, at.len());
        let side: Vec<ProcessId> = side.iter().copied().filter(|id| id.index() < at.len()).collect();
        let (from, to, around) = match (parting(at, &side, &clients, frame, ring), side.as_slice()) {
            (Some((from, to)), _) => (from, to, None),
            (None, &[one]) => (at[one.index()], at[one.index()], Some(ring * 1.2 + 16.0)),
            (None, _) => return None,
        };
        Some(CutMark { event: c.event, from, to, since: c.since, by: c.author, around, barred: barred(c, at) })
    };
    let mut marks: Vec<CutMark> = Vec::new();
    for c in view.cuts.iter().filter(|c| !c.links.is_empty()) {
        let servers: Vec<usize> = c.sides.iter().map(|s| s.iter().filter(|id| id.index() < at.len()).count()).collect();
        if servers.iter().filter(|n| **n > 0).count() < 2 || servers.iter().sum::<usize>() != at.len() {
            continue;
        }
        // Two sides have one line between them; of more, each is parted from all the others.
        let lines = if servers.len() == 2 { 1 } else { servers.len() };
        let before = marks.len();
        for side in c.sides.iter().take(lines).filter(|s| s.iter().any(|id| id.index() < at.len())) {
            let line = mark(c, side).filter(|new| {
                let known = |old: &CutMark| {
                    old.around == new.around && old.from.distance(new.from) < 20.0 && old.to.distance(new.to) < 20.0
                };
                !marks[before..].iter().any(known)
            });
            marks.extend(line);
        }
        // What two lines part needs no third.
        if servers.len() == 3 && marks.len() > before + 2 {
            marks.pop();
        }
    }
    if marks.is_empty() && parts.len() == 2 {
        marks.extend(view.cuts.last().and_then(|c| mark(c, &parts[0])));
    }
    marks
}

/// Where from a cut of one direction bars the way, if it is one.
fn barred(cut: &CutView, at: &[P]) -> Option<P> {
    let both = cut.links.iter().any(|(from, to)| cut.links.contains(&(*to, *from)));
    let from = cut.links.iter().map(|(from, _)| from).find(|from| from.index() < at.len())?;
    (!both).then(|| at[from.index()])
}

/// The clients that a cut parts with its sides: where each stands, and whether it is on this side.
fn clients_parted(cut: &CutView, side: &[ProcessId], at: &[P], servers: usize) -> Vec<(P, bool)> {
    let sides = cut.sides.iter().filter(|_| cut.sides.iter().any(|known| known == side));
    let clients = sides.flatten().filter(|id| id.index() >= servers);
    clients.filter_map(|id| Some((*at.get(id.index())?, side.contains(id)))).collect()
}

/// A straight line with `side` on one hand and all others on the other, as near to upright as there is room for;
/// from beyond the plate's upper (or right) edge to inside its lower (or left) one. Best is one that has the clients on
/// their hands, too.
fn parting(at: &[P], side: &[ProcessId], clients: &[(P, bool)], frame: Frame, ring: f32) -> Option<(P, P)> {
    let (width, height) = frame.size();
    let mut best: Option<(f32, f32, f32)> = None;
    for i in 0..60 {
        // The normal's direction: a line of normal 0 is upright.
        let angle = (i as f32 - 30.0) * PI / 60.0;
        let (sin, cos) = sin_cos(angle);
        let (mut low, mut high) = ((f32::MIN, f32::MAX), (f32::MIN, f32::MAX));
        let along = |at: P| at.x * cos + at.y * sin;
        for (i, place) in at.iter().enumerate() {
            let d = along(*place);
            let mine = side.iter().any(|id| id.index() == i);
            let range = if mine { &mut low } else { &mut high };
            // `low` becomes (max, min) of this side, `high` of the others.
            *range = (range.0.max(d), range.1.min(d));
        }
        let is_first = high.1 - low.0 > low.1 - high.0;
        let (from, to) = if is_first { (low.0, high.1) } else { (high.0, low.1) };
        let (gap, middle) = (to - from, f32::midpoint(from, to));
        // A line that keeps clear of all rings, a little off the upright, as a hand cuts; if there is none, the
        // widest way through.
        let clear = gap >= 2.0 * ring + 16.0;
        let parts = |middle: &f32| {
            clients.iter().all(|(at, mine)| {
                let before = middle - along(*at);
                before.abs() > CLIENT && (before > 0.0) == (*mine == is_first)
            })
        };
        let ways = [middle, from + ring + 8.0, to - ring - 8.0];
        let best_way = ways.into_iter().filter(|_| clear).find(parts);
        let middle = best_way.unwrap_or(middle);
        let score = if clear { width + gap - 2.0 * gap * (angle - 0.11).abs() } else { gap - width };
        let score = if best_way.is_some() { score + 4.0 * width } else { score };
        if gap > ring / 2.0 && best.is_none_or(|(_, _, s)| score > s) {
            best = Some((angle, middle, score));
        }
    }
    let (angle, middle, _) = best?;
    let (sin, cos) = sin_cos(angle);
    if cos.abs() >= 0.7 {
        let x_at = |y: f32| (middle - y * sin) / cos;
        let top = if frame.word().is_some() { -68.0 } else { -4.0 };
        Some((p(x_at(top), top), p(x_at(height - 8.0), height - 8.0)))
    } else {
        let y_at = |x: f32| (middle - x * cos) / sin;
        let right = width + 34.0;
        Some((p(right, y_at(right)), p(4.0, y_at(4.0))))
    }
}

/// Each side's count stands in the corner of the stage that is nearest to its members and still free.
fn sides(parts: &[Vec<ProcessId>], at: &[P], frame: Frame) -> Vec<Side> {
    if parts.len() < 2 {
        return Vec::new();
    }
    let mean = |members: &[ProcessId]| {
        let sum = members.iter().map(|id| at[id.index()]).fold(p(0.0, 0.0), |a, b| p(a.x + b.x, a.y + b.y));
        p(sum.x / members.len() as f32, sum.y / members.len() as f32)
    };
    let (width, height) = frame.size();
    let (y, left) = match frame {
        Frame::Hero => (190.0, 0.0),
        Frame::HeroNarrow => (118.0, 0.0),
        _ => (10.0, 0.0),
    };
    let low = height - 41.0;
    let mut corners = vec![p(left, y), p(width, y), p(left, low), p(width, low)];
    if let [a, b] = parts {
        // Two sides keep to the upper corners, unless one stands above the other.
        let beside = (mean(a).x - mean(b).x).abs() >= 40.0 || frame.word().is_some();
        corners = vec![p(left, y), if beside { p(width, y) } else { p(left, low) }];
    }
    // The largest chooses first.
    let mut order: Vec<&Vec<ProcessId>> = parts.iter().collect();
    order.sort_by_key(|members| core::cmp::Reverse(members.len()));
    let mut found = Vec::new();
    for members in order {
        let near = mean(members);
        let Some((i, _)) =
            corners.iter().enumerate().min_by(|a, b| near.distance(*a.1).total_cmp(&near.distance(*b.1)))
        else {
            break;
        };
        let at = corners.remove(i);
        found.push(Side { members: members.clone(), at, anchor_end: at.x >= width });
    }
    found
}

/// Where two segments cross, as a part of the first.
fn intersection(a: P, b: P, c: P, d: P) -> Option<f32> {
    let cross = |u: P, v: P| u.x * v.y - u.y * v.x;
    let (r, s, w) = (p(b.x - a.x, b.y - a.y), p(d.x - c.x, d.y - c.y), p(c.x - a.x, c.y - a.y));
    let scale = cross(r, s);
    if scale.abs() < 1e-3 {
        return None;
    }
    let (t, u) = (cross(w, s) / scale, cross(w, r) / scale);
    ((0.0..=1.0).contains(&t) && (0.0..=1.0).contains(&u)).then_some(t)
}

/// A path between two points.
#[must_use]
pub(crate) fn stroke(from: P, to: P) -> String {
    format!("M{} {}L{} {}", N(from.x), N(from.y), N(to.x), N(to.y))
}

#[cfg(test)]
mod tests {
    use super::*;
    use model::scenario::{ClientConfig, Scheduled};
    use protocol_app::{AppConfig, Dependency, DependencyCaller, LookupSchedule};
    use registry::ProtocolConfig;
    use registry::Scenario;
    use sim::{Action, Span};

    fn ids(list: &[u8]) -> Vec<ProcessId> {
        list.iter().copied().map(ProcessId).collect()
    }

    #[test]
    fn a_pointer_means_the_nearest_link() {
        let link = |a: u8, b: u8, client, from, to| LinkMark {
            a: ProcessId(a),
            b: ProcessId(b),
            client,
            ab_cut: false,
            ba_cut: false,
            shapes: (None, None),
            from,
            to,
            crossing: 0.5,
        };
        let links = vec![
            link(0, 1, false, p(100.0, 0.0), p(100.0, 100.0)),
            link(0, 5, true, p(0.0, 48.0), p(200.0, 52.0)),
            link(2, 3, false, p(190.0, 0.0), p(190.0, 100.0)),
        ];
        let scene = Scene { links, ..Scene::of(&View::default(), Frame::Wide) };
        let meant = |x, y| scene.nearest(p(x, y)).map(|l| (l.a.0, l.b.0));
        assert_eq!(
            [meant(101.0, 50.0), meant(185.0, 20.0), meant(40.0, 50.0)],
            [Some((0, 1)), Some((2, 3)), Some((0, 5))]
        );
    }

    #[test]
    fn five_nodes_stand_as_in_the_drawing() {
        let (at, beside, _) = ring(5, Frame::Wide, true, true);
        let near = |a: P, x: f32, y: f32| assert!(a.distance(p(x, y)) < 1.0, "{a:?} is not near {x}, {y}");
        near(at[0], 158.2, 281.2);
        near(at[1], 158.2, 130.8);
        near(at[3], 444.0, 206.0);
        assert_eq!(beside, [Beside::Below, Beside::Above, Beside::Right, Beside::BelowRight, Beside::Right]);
    }

    #[test]
    fn a_line_parts_two_neighbours_from_the_rest_in_every_frame() {
        for frame in [Frame::Wide, Frame::Narrow, Frame::Hero, Frame::HeroNarrow] {
            for n in 2..=9_u8 {
                let (at, ..) = ring(usize::from(n), frame, true, true);
                let (from, to) =
                    parting(&at, &ids(&[0]), &[], frame, RING).expect("one node can always be parted from the rest");
                let side = |q: P| (to.x - from.x) * (q.y - from.y) - (to.y - from.y) * (q.x - from.x) > 0.0;
                for other in &at[1..] {
                    assert_ne!(side(at[0]), side(*other), "{frame:?}, {n} nodes");
                }
            }
        }
    }

    #[test]
    fn no_straight_line_parts_every_other_node() {
        let (at, ..) = ring(6, Frame::Wide, true, true);
        assert_eq!(parting(&at, &ids(&[0, 2, 4]), &[], Frame::Wide, RING), None);
    }

    /// A service, its database, so many browsers, and dependencies that are all down: the first is the browsers' own.
    fn shop(browsers: u8, dependencies: u8) -> View {
        let need = |nth| {
            let by = if nth == 0 { DependencyCaller::Browser } else { DependencyCaller::Service };
            Dependency { called_by: by, ..Dependency::with_schedule(LookupSchedule::EachRequest) }
        };
        let browser = |nth| model::testing::client(&format!("c{nth}"), 1_000);
        let crash = |nth| Scheduled { at: Time(1), by: By::Lesson, action: Action::Crash(ProcessId(nth).into()) };
        let scenario = Scenario {
            protocol: ProtocolConfig::App(AppConfig {
                dependencies: (0..dependencies).map(need).collect(),
                ..AppConfig::default()
            }),
            nodes: (0..dependencies + 2).map(|nth| format!("n{nth}")).collect(),
            clients: (0..browsers).map(browser).collect(),
            seed: 1,
            network: sim::Network::default(),
            script: (2..dependencies + 2).map(crash).collect(),
            until: Time(1_000_000),
        };
        let mut run = scenario.start().unwrap();
        run.seek(Time(1_000));
        run.view()
    }

    #[test]
    fn in_a_shop_nobody_stands_on_another_or_in_the_way_of_a_link() {
        for (browsers, dependencies) in (1..=7).flat_map(|browsers| (0..=3).map(move |more| (browsers, more))) {
            let view = shop(browsers, dependencies);
            let low = [Frame::Low, Frame::LowNarrow].into_iter().filter(|_| browsers == 1 && dependencies == 0);
            for frame in [Frame::Wide, Frame::Narrow].into_iter().chain(low) {
                let scene = Scene::of(&view, frame);
                let room = |i| if i < scene.beside.len() { RING } else { scene.square };
                for (i, at) in scene.at.iter().enumerate() {
                    let what = format!("{frame:?}, {browsers} browsers, {dependencies} dependencies: {i}");
                    for (j, other) in scene.at.iter().enumerate().filter(|(j, _)| *j != i) {
                        assert!(at.distance(*other) > room(i) + room(j), "{what} stands on {j}");
                    }
                    for link in scene.links.iter().filter(|link| link.a.index() != i && link.b.index() != i) {
                        let free = |part: u8| link.from.toward(link.to, f32::from(part) / 50.0).distance(*at) > room(i);
                        assert!((0..=50).all(free), "{what} stands between {:?} and {:?}", link.a, link.b);
                    }
                }
            }
        }
    }

    #[test]
    fn machines_that_are_not_in_use_push_none_of_the_others_onto_each_other() {
        let mut view = View { nodes: vec![shop(1, 0).nodes.remove(0); FEW], ..View::default() };
        for used in 1..=FEW {
            view.nodes.iter_mut().enumerate().for_each(|(nth, node)| node.is_hidden_while_healthy = nth >= used);
            for frame in [Frame::Wide, Frame::Narrow] {
                let at = &Scene::of(&view, frame).at[..used];
                for (nth, one) in at.iter().enumerate() {
                    assert!(
                        at[..nth].iter().all(|other| one.distance(*other) > 2.0 * RING),
                        "{frame:?}: {used} in use"
                    );
                }
            }
        }
    }

    #[test]
    fn links_cut_one_by_one_come_to_pieces() {
        let link = |a, b, cut| LinkView {
            a: ProcessId(a),
            b: ProcessId(b),
            a_to_b_cut: cut,
            b_to_a_cut: cut,
            a_to_b_override: None,
            b_to_a_override: None,
        };
        let mut links = vec![link(0, 1, false), link(0, 2, true), link(1, 2, false)];
        assert_eq!(parts(3, &links), [ids(&[0, 1, 2])]);
        links[2] = link(1, 2, true);
        assert_eq!(parts(3, &links), [ids(&[0, 1]), ids(&[2])]);
    }
}
