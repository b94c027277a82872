//! The sides of a partition, and the lines between them.

use core::f32::consts::PI;

use model::View;
use model::view::{CutView, LinkView};
use sim::ProcessId;

use super::{CutLine, Side};
use crate::canvas::symbols::PERSON_HALF_SIZE;
use crate::canvas::{Point, point, side_of_line};
use crate::number::sin_cos;
use crate::order::insertion_sort_by_key;
use crate::viewport::Viewport;

/// The preferred distance from a cut to a client's centre.
const CUT_TO_CLIENT_DISTANCE: f32 = 20.0;

/// Groups the servers that can still reach each other, directly or not.
pub fn connected_components(view: &View) -> Vec<Vec<ProcessId>> {
    let mut parts = server_groups(view.nodes.len(), &view.links);
    parts.retain(|members| members.iter().any(|id| view.nodes.get(id.index()).is_none_or(|node| !node.hidden)));
    parts
}

pub(super) fn server_groups(servers: usize, links: &[LinkView]) -> Vec<Vec<ProcessId>> {
    let whole = component_ids(servers, links.iter());
    let mut group = component_ids(servers, links.iter().filter(|l| !(l.a_to_b_cut && l.b_to_a_cut)));
    // Servers that were never connected don't count as partitioned.
    for nth in 1..servers {
        if !whole[..nth].contains(&whole[nth]) {
            union_components(&mut group, nth, 0);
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

/// Returns each server's connected component over these links, as an id.
fn component_ids<'l>(servers: usize, links: impl Iterator<Item = &'l LinkView>) -> Vec<usize> {
    let mut group: Vec<usize> = (0..servers).collect();
    for l in links.filter(|l| l.b.index() < servers) {
        union_components(&mut group, l.a.index(), l.b.index());
    }
    group
}

fn union_components(group: &mut [usize], one: usize, other: usize) {
    let (from, to) = (group[one], group[other]);
    if from != to {
        group.iter_mut().filter(|g| **g == from).for_each(|g| *g = to);
    }
}

/// Returns the lines that separate the sides of the active cuts.
pub(super) fn cut_lines(
    view: &View,
    at: &[Point],
    parts: &[Vec<ProcessId>],
    frame: Viewport,
    ring: f32,
) -> Vec<CutLine> {
    let (all, at) = (at, &at[..view.nodes.len()]);
    let mark = |c: &CutView, side: &[ProcessId]| {
        let clients = client_positions_and_sides(view, c, side, all);
        let side: Vec<ProcessId> = side.iter().copied().filter(|id| id.index() < at.len()).collect();
        let (from, to, around) = match (separating_line(at, &side, &clients, frame, ring), side.as_slice()) {
            (Some((from, to)), _) => {
                // The scissors move to the other end if a process is in their way.
                let is_free = |from, to| all.iter().all(|at| at.distance(clip_end(from, to, frame, 14.0)) > 32.0);
                let (from, to) = if !is_free(from, to) && is_free(to, from) { (to, from) } else { (from, to) };
                (clip_end(to, from, frame, -4.0), clip_end(from, to, frame, 14.0), None)
            }
            (None, &[one]) if clients.iter().all(|(_, is_inside)| !is_inside) && !is_reached_by_client(view, one) => {
                (at[one.index()], at[one.index()], Some(ring * 1.2 + 16.0))
            }
            (None, _) => return None,
        };
        Some(CutLine {
            event: c.event,
            from,
            to,
            since: c.since,
            by: c.author,
            loop_radius: around,
            one_way_origin: one_way_origin(c, at),
        })
    };
    let mut marks: Vec<CutLine> = Vec::new();
    for c in view.cuts.iter().filter(|c| !c.links.is_empty()) {
        let servers: Vec<usize> = c.sides.iter().map(|s| s.iter().filter(|id| id.index() < at.len()).count()).collect();
        if servers.iter().filter(|n| **n > 0).count() < 2 || servers.iter().sum::<usize>() != at.len() {
            continue;
        }
        // Two sides need one line. With more, each gets a line that separates it from the rest.
        if let [one, other] = &c.sides[..] {
            marks.extend(mark(c, one).or_else(|| mark(c, other)));
            continue;
        }
        let before = marks.len();
        for side in c.sides.iter().filter(|s| s.iter().any(|id| id.index() < at.len())) {
            let line = mark(c, side).filter(|new| {
                let known = |old: &CutLine| {
                    old.loop_radius == new.loop_radius
                        && old.from.distance(new.from) < 20.0
                        && old.to.distance(new.to) < 20.0
                };
                !marks[before..].iter().any(known)
            });
            marks.extend(line);
        }
        // Two lines are enough for three sides.
        if servers.len() == 3 && marks.len() > before + 2 {
            marks.pop();
        }
    }
    if marks.is_empty() && parts.len() == 2 {
        marks.extend(view.cuts.last().and_then(|c| mark(c, &parts[0])));
    }
    marks
}

fn is_reached_by_client(view: &View, server: ProcessId) -> bool {
    view.links.iter().any(|link| link.a == server && link.b.index() >= view.nodes.len() && !link.is_cut())
}

/// Returns where a line that runs towards `to` comes within `inset` of the picture's edge, or else `to`.
fn clip_end(from: Point, to: Point, frame: Viewport, inset: f32) -> Point {
    let (width, height) = frame.size();
    let part = |start: f32, end: f32, size: f32| match () {
        () if end < inset && inset < start => (inset - start) / (end - start),
        () if start < size - inset && size - inset < end => (size - inset - start) / (end - start),
        () => 1.0,
    };
    from.lerp(to, part(from.x, to.x, width).min(part(from.y, to.y, height)))
}

impl CutLine {
    pub(crate) const fn is_straight(&self) -> bool {
        self.loop_radius.is_none()
    }

    /// Whether it is a straight line between two points.
    pub(crate) fn separates(&self, one: Point, other: Point) -> bool {
        side_of_line(self.from, self.to, one) * side_of_line(self.from, self.to, other) < 0.0
    }
}

/// Returns the position of a blocked sender, if the cut is one-way.
pub(super) fn one_way_origin(cut: &CutView, at: &[Point]) -> Option<Point> {
    let both = cut.links.iter().any(|(from, to)| cut.links.contains(&(*to, *from)));
    let from = cut.links.iter().map(|(from, _)| from).find(|from| from.index() < at.len())?;
    (!both).then(|| at[from.index()])
}

/// Returns the position of each client that has a side, and whether that is `side`. Unless the cut names that side, a
/// client belongs with the servers that it can reach.
fn client_positions_and_sides(view: &View, cut: &CutView, side: &[ProcessId], at: &[Point]) -> Vec<(Point, bool)> {
    let is_named = cut.sides.iter().any(|known| known == side);
    let is_on_side = |id: ProcessId| {
        if is_named && cut.sides.iter().any(|known| known.contains(&id)) {
            return Some(side.contains(&id));
        }
        let reaches =
            |is_member| view.links.iter().any(|l| l.b == id && !l.is_cut() && side.contains(&l.a) == is_member);
        Some(reaches(true)).filter(|inside| *inside != reaches(false))
    };
    view.clients.iter().filter_map(|client| Some((*at.get(client.id.index())?, is_on_side(client.id)?))).collect()
}

/// Returns a straight line that separates `side` from the other servers, as close to vertical as fits. It runs from
/// beyond the top (or right) edge to just inside the bottom (or left) one. It also has to put the clients on their own
/// sides.
pub(super) fn separating_line(
    at: &[Point],
    side: &[ProcessId],
    clients: &[(Point, bool)],
    frame: Viewport,
    ring: f32,
) -> Option<(Point, Point)> {
    let (width, height) = frame.size();
    let mut best: Option<(f32, f32, f32)> = None;
    for i in 0..60 {
        // The angle of the line's normal: 0 gives a vertical line.
        let angle = (i as f32 - 30.0) * PI / 60.0;
        let (sin, cos) = sin_cos(angle);
        let (mut low, mut high) = ((f32::MIN, f32::MAX), (f32::MIN, f32::MAX));
        let along = |at: Point| at.x * cos + at.y * sin;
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
        // Prefer a line that clears all rings and leans a little, like a cut by hand. Failing that, take the widest
        // gap.
        let clear = gap >= 2.0 * ring + 16.0;
        let clears_clients = |middle: f32, distance: f32| {
            clients.iter().all(|(at, mine)| {
                let before = middle - along(*at);
                before.abs() > distance && (before > 0.0) == (*mine == is_first)
            })
        };
        let ways = [middle, from + ring + 8.0, to - ring - 8.0];
        let clear_way = ways.into_iter().find(|way| clear && clears_clients(*way, CUT_TO_CLIENT_DISTANCE));
        let (start, end) = clients.iter().fold((from + ring, to - ring), |(start, end), (at, mine)| {
            if *mine == is_first {
                (start.max(along(*at) + PERSON_HALF_SIZE), end)
            } else {
                (start, end.min(along(*at) - PERSON_HALF_SIZE))
            }
        });
        let (middle, score) = match clear_way {
            Some(way) => (way, 5.0 * width + gap - 2.0 * gap * (angle - 0.11).abs()),
            None => (start.midpoint(end), end - start - width),
        };
        let separates = end - start > -1.5 * ring && clears_clients(middle, PERSON_HALF_SIZE / 2.0);
        if separates && best.is_none_or(|(_, _, s)| score > s) {
            best = Some((angle, middle, score));
        }
    }
    let (angle, middle, _) = best?;
    let (sin, cos) = sin_cos(angle);
    if cos.abs() >= 0.7 {
        let x_at = |y: f32| (middle - y * sin) / cos;
        let top = -4.0;
        Some((point(x_at(top), top), point(x_at(height - 8.0), height - 8.0)))
    } else {
        let y_at = |x: f32| (middle - x * cos) / sin;
        let right = width + 34.0;
        Some((point(right, y_at(right)), point(4.0, y_at(4.0))))
    }
}

/// Returns the mean position of some processes.
pub fn centre_of(members: &[ProcessId], at: &[Point]) -> Point {
    let sum = members.iter().map(|id| at[id.index()]).fold(point(0.0, 0.0), |a, b| point(a.x + b.x, a.y + b.y));
    point(sum.x / members.len() as f32, sum.y / members.len() as f32)
}

/// Places each side's label in the free corner nearest to its members, on their side of the cuts if it can.
pub(super) fn place_side_labels(
    parts: &[Vec<ProcessId>],
    at: &[Point],
    cuts: &[CutLine],
    frame: Viewport,
) -> Vec<Side> {
    if parts.len() < 2 {
        return Vec::new();
    }
    let (width, height) = frame.size();
    let (y, left) = (10.0, 0.0);
    let low = height - 41.0;
    let mut corners = vec![point(left, y), point(width, y), point(left, low), point(width, low)];
    // The largest side chooses first.
    let mut order: Vec<&Vec<ProcessId>> = parts.iter().collect();
    insertion_sort_by_key(&mut order, |members| core::cmp::Reverse(members.len()));
    let mut found = Vec::new();
    for members in order {
        let near = centre_of(members, at);
        let is_low = near.y > centre_of(&parts.concat(), at).y + 1.0;
        let cost = |corner: &Point| {
            let label = [*corner, point(corner.x.max(70.0).min(width - 70.0), corner.y + 20.0)];
            let beyond = label.iter().filter(|end| cuts.iter().any(|cut| cut.separates(near, **end))).count();
            // The top corners are preferred, unless there is no line to show which side a label means.
            let detour = if is_low && !cuts.iter().any(CutLine::is_straight) { low - corner.y } else { corner.y };
            near.distance(*corner) + detour / 2.0 + (width + height) * beyond as f32
        };
        let Some((i, _)) = corners.iter().enumerate().min_by(|a, b| cost(a.1).total_cmp(&cost(b.1))) else { break };
        let at = corners.remove(i);
        found.push(Side { members: members.clone(), at, anchor_end: at.x >= width });
    }
    found
}
