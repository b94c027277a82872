//! Decides what a stroke across the picture cuts.
//!
//! It cuts the links that its path crosses. Crossing back undoes a crossing, so a reader can retreat, and a curve
//! spares a link that it only dips over. A loop cuts off the processes inside it.

mod path;
#[cfg(test)]
mod tests;

use model::View;
use sim::ProcessId;

pub use self::path::Stroke;
use crate::canvas::Point;
use crate::layout::{Layout, LinkGeometry};

/// A stroke shorter than this cuts one link unless it makes a partition, even if it crosses more.
const SHORT_STROKE_LENGTH: f32 = 90.0;
/// A finger has to go this far beyond a link to cut it.
const FINGER_OVERSHOOT: f32 = 12.0;

/// The effect of a stroke.
pub struct StrokeCut<'a> {
    /// The working links in the picture that it cuts, each with the place of the cut.
    pub links: Vec<(&'a LinkGeometry, Point)>,
    /// The number of links that it crossed.
    pub crossed_count: usize,
    /// The processes on each side, if the stroke separates them and more than one link joins them.
    pub sides: Option<[Vec<ProcessId>; 2]>,
}

/// Returns what a stroke would cut.
pub fn plan_cut<'a>(view: &'a View, layout: &'a Layout, stroke: &Stroke, is_touch: bool) -> StrokeCut<'a> {
    if stroke.is_loop(&layout.positions) {
        let inside = enclosed_processes(layout, stroke);
        if inside.contains(&true) {
            return Crossings::of(view, layout, stroke).cut_between(&inside);
        }
    }
    let mut stroke = stroke.shortened_by(if is_touch { FINGER_OVERSHOOT } else { 0.0 });
    let ((from, to), is_straight) = (stroke.ends(), stroke.is_straight());
    let extended = layout.extend_stroke(from, to);
    if is_straight && extended != (from, to) {
        stroke = Stroke::line(extended.0, extended.1);
    }
    let crossings = Crossings::of(view, layout, &stroke);
    if let Some(sides) = crossings.sides(&stroke) {
        return crossings.cut_between(&sides);
    }
    let (mut links, middle): (Vec<_>, _) = (crossings.crossed().collect(), from.lerp(to, 0.5));
    // Vertical swipes scroll, so a straight swipe can't cross a horizontal link. It goes along the link instead.
    if links.is_empty() && is_touch && is_straight {
        let along = layout.horizontal_link_along(from, to).filter(|link| is_working(link));
        links.extend(along.map(|link| (link, link.from.lerp(link.to, 0.5))));
    }
    let crossed_count = links.len();
    if stroke.length() < SHORT_STROKE_LENGTH {
        // As with a click, links between servers take priority over a client's.
        let rank = |(link, at): &(&LinkGeometry, Point)| {
            at.distance(middle) + if link.is_client_link { SHORT_STROKE_LENGTH } else { 0.0 }
        };
        let best = links.iter().map(rank).fold(f32::MAX, f32::min);
        links.retain(|link| rank(link) <= best);
    }
    StrokeCut { links, crossed_count, sides: None }
}

/// Whether all servers are linked without lines, so that a stroke separates those on its two sides.
pub fn is_mesh(layout: &Layout) -> bool {
    layout.arrangement.as_ref().is_some_and(|arrangement| arrangement.is_mesh)
}

const fn is_working(link: &LinkGeometry) -> bool {
    !link.ab_cut && !link.ba_cut
}

/// Returns whether each process is inside a loop. An illustration may leave some out, and those are outside.
fn enclosed_processes(layout: &Layout, stroke: &Stroke) -> Vec<bool> {
    let is_drawn = |nth: usize| layout.arrangement.as_ref().is_none_or(|it| it.bodies[nth].half_size.x > 0.0);
    layout.positions.iter().enumerate().map(|(nth, at)| is_drawn(nth) && stroke.encloses(*at)).collect()
}

/// Returns a link as it is drawn. Between rings it runs on to their centres, so that a stroke may graze a ring.
fn outline(layout: &Layout, link: &LinkGeometry) -> Vec<(Point, Point)> {
    let (start, end) = match layout.arrangement {
        Some(_) => (link.from, link.to),
        None => (layout.position(link.a), layout.position(link.b)),
    };
    if link.is_straight() {
        return vec![(start, end)];
    }
    let mut segments = vec![(start, link.from), (link.to, end)];
    segments.extend(link.segments());
    segments
}

/// The working links of a picture, each with the point where a stroke crosses it. A list of sides has a flag for each
/// process, by id.
struct Crossings<'a> {
    view: &'a View,
    layout: &'a Layout,
    links: Vec<(&'a LinkGeometry, Option<Point>)>,
}

impl<'a> Crossings<'a> {
    fn of(view: &'a View, layout: &'a Layout, stroke: &Stroke) -> Self {
        let working = layout.links.iter().filter(|link| is_working(link));
        Self { view, layout, links: working.map(|link| (link, stroke.crossing(&outline(layout, link)))).collect() }
    }

    fn crossed(&self) -> impl Iterator<Item = (&'a LinkGeometry, Point)> {
        self.links.iter().filter_map(|&(link, at)| Some((link, at?)))
    }

    /// Returns the sides, if an open stroke crosses exactly the links between two groups.
    fn sides(&self, stroke: &Stroke) -> Option<Vec<bool>> {
        let by_position: Vec<_> = self.layout.positions.iter().map(|at| stroke.has_on_its_right(*at)).collect();
        if self.layout.arrangement.is_some() {
            // Other illustrations omit links, so a stroke there cuts only those that it visibly crosses.
            let (from, to) = stroke.ends();
            return (is_mesh(self.layout) && from.distance(to) >= SHORT_STROKE_LENGTH).then_some(by_position);
        }
        let is_exact = |sides: &Vec<bool>| {
            self.links.iter().all(|(link, at)| link.is_client_link || at.is_some() == separates(sides, link.a, link.b))
        };
        match self.crossed().filter(|(link, _)| !link.is_client_link).count() {
            0 => self.clients_cut_off(),
            _ if stroke.is_straight() && is_exact(&by_position) => Some(by_position),
            1 => None,
            _ => Some(self.sides_along_links(stroke)).filter(is_exact),
        }
    }

    /// Not all links of a client are drawn. A stroke through those that are cuts it off.
    fn clients_cut_off(&self) -> Option<Vec<bool>> {
        let mut sides = vec![false; self.layout.positions.len()];
        for (link, _) in self.crossed() {
            sides[link.b.index()] = true;
        }
        let spares_a_link = self.links.iter().any(|(link, at)| at.is_none() && sides[link.b.index()]);
        (sides.contains(&true) && !spares_a_link).then_some(sides)
    }

    /// Spreads out from the first server, and changes sides at each crossed link. A process that no link leads to is
    /// reached in a straight line.
    fn sides_along_links(&self, stroke: &Stroke) -> Vec<bool> {
        let positions = &self.layout.positions;
        let mut sides = vec![None; positions.len()];
        while let Some(next) = sides.iter().position(Option::is_none) {
            let linked =
                self.links.iter().find_map(|(link, at)| match (sides[link.a.index()], sides[link.b.index()]) {
                    (Some(side), None) => Some((link.b.index(), side != at.is_some())),
                    (None, Some(side)) if !link.is_client_link => Some((link.a.index(), side != at.is_some())),
                    _ => None,
                });
            let (nth, side) =
                linked.unwrap_or_else(|| (next, stroke.crossing(&[(positions[0], positions[next])]).is_some()));
            sides[nth] = Some(side);
        }
        sides.iter().map(|side| *side == Some(true)).collect()
    }

    fn cut_between(&self, sides: &[bool]) -> StrokeCut<'a> {
        let between = self.links.iter().filter(|(link, _)| separates(sides, link.a, link.b));
        let links: Vec<_> =
            between.map(|&(link, at)| (link, at.unwrap_or_else(|| link.from.lerp(link.to, 0.5)))).collect();
        let count = self.view.links.iter().filter(|link| !link.is_cut() && separates(sides, link.a, link.b)).count();
        let members = if is_mesh(self.layout) { self.view.nodes.len() } else { sides.len() };
        let (one, other): (Vec<_>, Vec<_>) =
            (0..=u8::MAX).map(ProcessId).take(members).partition(|id| sides[id.index()]);
        let is_partition = (is_mesh(self.layout) || count > links.len().min(1)) && !one.is_empty() && !other.is_empty();
        StrokeCut { crossed_count: links.len(), links, sides: is_partition.then_some([one, other]) }
    }
}

fn separates(sides: &[bool], a: ProcessId, b: ProcessId) -> bool {
    sides.get(a.index()) != sides.get(b.index())
}
