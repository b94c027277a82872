//! The stage as a map: fitting places into the viewport, and drawing the scale and a process's delays over it.

use core::cell::RefCell;

use maud::{Markup, html};
use registry::Scenario;
use sim::{ProcessId, Span};

use super::places::{self, DISTANCE_STEP, GridPoint, MAP_CENTRE, Places};
use crate::canvas::{Point, line_path, point};
use crate::dom::number::Coord;
use crate::lab::viewport::{Layout, Viewport};
use crate::stage::layout::{LINK_END_RADIUS, LabelSide, MAP_ARRANGEMENT, Scene};

/// A client's radius, for spacing.
const CLIENT_RADIUS: f32 = 16.0;
/// The maximum zoom on a phone.
const PHONE_ZOOM_MAX: f32 = 0.7;

/// The map of the page's lab.
#[derive(Clone, Debug)]
pub struct Map {
    /// Each process's position.
    pub places: Places,
    /// The number of places that are nodes.
    pub(crate) node_count: usize,
    /// Set during a drag, so that the map doesn't shift under the pointer.
    pub frozen_transform: Option<MapTransform>,
}

thread_local! {
    static SHOWN_MAP: RefCell<Option<Map>> = const { RefCell::new(None) };
}

/// Makes labs use the playground's layout: this map, or with `None` the same as in a lesson.
pub fn set_current(map: Option<Map>) {
    MAP_ARRANGEMENT.set(Some(place_processes_and_labels));
    SHOWN_MAP.set(map);
}

/// Returns the map that is shown, if any.
pub fn current() -> Option<Map> {
    SHOWN_MAP.with_borrow(Clone::clone)
}

fn place_processes_and_labels(frame: Viewport, at: &mut [Point], beside: &mut [LabelSide]) {
    let Some(map) = current().filter(|map| frame.layout == Layout::Map && map.node_count == beside.len()) else {
        return;
    };
    let fit = map.transform_to_fit(frame);
    for (at, spot) in at.iter_mut().zip(&map.places.points) {
        *at = fit.to_frame(*spot);
    }
    let around = |(nth, at): (usize, &Point)| Rect::around(*at, map.process_radius(nth));
    let mut taken: Vec<Rect> = at.iter().enumerate().map(around).collect();
    for (beside, at) in beside.iter_mut().zip(at) {
        *beside = clearest_label_side(frame, *at, &taken);
        taken.push(Rect::label_bounds(*at, *beside));
    }
}

/// Returns the side of a node where its label and log overlap the least; on a tie, the outward one.
fn clearest_label_side(frame: Viewport, at: Point, taken: &[Rect]) -> LabelSide {
    let (width, height) = frame.size();
    let within = Rect(point(0.0, -8.0), point(width, height + 8.0));
    let outward = if at.y < height / 2.0 - 10.0 { LabelSide::Above } else { LabelSide::Below };
    let covered = |side: &LabelSide| {
        let words = Rect::label_bounds(at, *side);
        let outside = words.overlap_area(words) - words.overlap_area(within);
        (3.0 * outside + taken.iter().map(|other| words.overlap_area(*other)).sum::<f32>()) as u32 / 100
    };
    [outward, LabelSide::Right, LabelSide::Above, LabelSide::Below].into_iter().min_by_key(covered).unwrap_or(outward)
}

/// A rectangle, by its upper left and lower right corners.
#[derive(Clone, Copy)]
struct Rect(Point, Point);

impl Rect {
    fn around(at: Point, radius: f32) -> Self {
        Self(point(at.x - radius, at.y - radius), point(at.x + radius, at.y + radius))
    }

    /// Returns the bounds of a node's label and log on one side.
    fn label_bounds(at: Point, side: LabelSide) -> Self {
        let (left, top) = match side {
            LabelSide::Above => (-55.0, -107.0),
            LabelSide::Right => (46.0, -20.0),
            LabelSide::Below | LabelSide::BelowRight => (-55.0, 52.0),
        };
        Self(point(at.x + left, at.y + top), point(at.x + left + 105.0, at.y + top + 50.0))
    }

    fn overlap_area(self, other: Self) -> f32 {
        let width = self.1.x.min(other.1.x) - self.0.x.max(other.0.x);
        let height = self.1.y.min(other.1.y) - self.0.y.max(other.0.y);
        width.max(0.0) * height.max(0.0)
    }
}

/// Converts map to viewport coordinates. On a phone it rotates by 90°, so that the long side is upright.
#[derive(Clone, Copy, Debug)]
pub struct MapTransform {
    frame: Viewport,
    /// The map point at the viewport's centre.
    centre: Point,
    zoom: f32,
}

impl MapTransform {
    /// Returns the centred, full-size transform.
    fn unscaled(frame: Viewport) -> Self {
        Self { frame, centre: MAP_CENTRE, zoom: if frame.is_narrow() { PHONE_ZOOM_MAX } else { 1.0 } }
    }

    fn to_frame(self, spot: GridPoint) -> Point {
        let ((width, height), at) = (self.frame.size(), spot.point());
        let (x, y) = ((at.x - self.centre.x) * self.zoom, (at.y - self.centre.y) * self.zoom);
        let (x, y) = if self.frame.is_narrow() { (-y, x) } else { (x, y) };
        point(width / 2.0 + x, height / 2.0 + y)
    }

    fn to_map_point(self, at: Point) -> GridPoint {
        let (width, height) = self.frame.size();
        let (x, y) = self.to_map_offset(point((at.x - width / 2.0) / self.zoom, (at.y - height / 2.0) / self.zoom));
        GridPoint::nearest(point(self.centre.x + x, self.centre.y + y))
    }

    /// Rotates a screen vector into a map vector.
    const fn to_map_offset(self, way: Point) -> (f32, f32) {
        if self.frame.is_narrow() { (way.y, -way.x) } else { (way.x, way.y) }
    }
}

impl Map {
    /// Returns the map of a scenario.
    pub const fn of(places: Places, scenario: &Scenario) -> Self {
        Self { places, node_count: scenario.nodes.len(), frozen_transform: None }
    }

    /// Returns a frozen map with a scene's positions, or `None` if it has too many nodes.
    pub fn from_scene(scene: &Scene, scenario: &Scenario) -> Option<Self> {
        let fit = MapTransform::unscaled(scene.viewport);
        let spots: Vec<GridPoint> =
            scene.positions.iter().take(places::placed_count(scenario)).map(|at| fit.to_map_point(*at)).collect();
        (!spots.is_empty())
            .then(|| Self { frozen_transform: Some(fit), ..Self::of(Places::from_points(scenario, spots), scenario) })
    }

    /// Fits the map into a viewport, at full size if all of it is visible.
    pub fn transform_to_fit(&self, frame: Viewport) -> MapTransform {
        if let Some(held) = self.frozen_transform.filter(|held| held.frame == frame) {
            return held;
        }
        let (plain, spots) = (MapTransform::unscaled(frame), &self.places.points);
        let is_within = |(nth, spot): (usize, &GridPoint)| {
            let at = plain.to_frame(*spot);
            clamp_to_frame(frame, at, self.process_radius(nth)).distance(at) < 2.0
        };
        if !frame.is_narrow() && spots.iter().enumerate().all(is_within) {
            return plain;
        }
        let (mut low, mut high) = (point(f32::MAX, f32::MAX), point(0.0, 0.0));
        for at in spots.iter().map(|spot| spot.point()) {
            (low, high) = (point(low.x.min(at.x), low.y.min(at.y)), point(high.x.max(at.x), high.y.max(at.y)));
        }
        let (width, height) = frame.size();
        let (along, across) = plain.to_map_offset(point(width - 2.0 * LINK_END_RADIUS, height - 2.0 * LINK_END_RADIUS));
        let zoom = (along / (high.x - low.x).max(1.0)).min(across.abs() / (high.y - low.y).max(1.0));
        MapTransform { frame, centre: low.lerp(high, 0.5), zoom: zoom.min(plain.zoom) }
    }

    const fn process_radius(&self, nth: usize) -> f32 {
        if nth < self.node_count { LINK_END_RADIUS } else { CLIENT_RADIUS }
    }

    /// Moves a process to a viewport point, or as near as the others allow, and freezes the transform.
    pub fn drag_process(&mut self, id: ProcessId, frame: Viewport, to: Point) {
        let fit = *self.frozen_transform.insert(self.transform_to_fit(frame));
        // On a phone the map fills the viewport, and zooms out when a node is dropped at the edge.
        let edge = if frame.is_narrow() { CLIENT_RADIUS } else { self.process_radius(id.index()) };
        let mut to = clamp_to_frame(frame, to, edge);
        for (other, spot) in self.places.points.iter().enumerate().filter(|(other, _)| *other != id.index()) {
            let (there, least) = (fit.to_frame(*spot), self.min_distance(id, other) * fit.zoom + 2.0);
            if there.distance(to) < least {
                to = there.lerp(to, least / there.distance(to).max(1.0));
            }
        }
        self.try_move_process(id, fit.to_map_point(clamp_to_frame(frame, to, edge)));
    }

    /// Moves a process by `steps`, right and down on the screen. Returns whether there was room.
    pub fn nudge_process(&mut self, id: ProcessId, frame: Viewport, steps: Point) -> bool {
        let Some(from) = self.places.points.get(id.index()).map(|spot| spot.point()) else { return false };
        let ((x, y), step) = (MapTransform::unscaled(frame).to_map_offset(steps), f32::from(DISTANCE_STEP));
        self.try_move_process(id, GridPoint::nearest(point(from.x + x * step, from.y + y * step)))
    }

    /// Returns the closest allowed distance, in map units.
    fn min_distance(&self, id: ProcessId, other: usize) -> f32 {
        self.process_radius(id.index()) + self.process_radius(other) + 10.0
    }

    /// Moves a process unless it would get too close to another. Returns whether it moved.
    fn try_move_process(&mut self, id: ProcessId, to: GridPoint) -> bool {
        let Some(&from) = self.places.points.get(id.index()) else { return false };
        let has_room = |(other, spot): (usize, &GridPoint)| {
            let away = |one: GridPoint| one.point().distance(spot.point());
            other == id.index() || away(to) >= self.min_distance(id, other).min(away(from))
        };
        let moves = to != from && self.places.points.iter().enumerate().all(has_room);
        if moves {
            self.places.points[id.index()] = to;
        }
        moves
    }
}

/// Clamps a point to at least `edge` from the viewport's edges.
fn clamp_to_frame(frame: Viewport, at: Point, edge: f32) -> Point {
    let (width, height) = frame.size();
    point(at.x.max(edge).min(width - edge), at.y.max(edge).min(height - edge))
}

/// Returns the delay to each linked process: from the map during a drag, or else from the scenario.
pub fn link_delays_from(scenario: &Scenario, from: ProcessId) -> Vec<(ProcessId, Span)> {
    let held = current().filter(|map| map.frozen_transform.is_some());
    let others = places::linked_pairs(scenario).into_iter().filter(|(a, b)| *a == from || *b == from);
    let others = others.map(|(a, b)| if a == from { b } else { a });
    let delay = |to| {
        let by_map = held.as_ref().and_then(|map| map.places.delay_between(from, to));
        (to, by_map.unwrap_or_else(|| places::typical_delay(places::initial_link_latency(scenario, from, to))))
    };
    others.filter(|to| to.index() < places::placed_count(scenario)).map(delay).collect()
}

/// Draws the scale, if the delays match the map, and the delays of the process `about`.
pub fn draw_overlay(scenario: &Scenario, scene: &Scene, about: Option<ProcessId>, which: &str) -> Markup {
    let map = current().filter(|map| map.frozen_transform.is_some() || map.places.matches_delays(scenario));
    let inside = html! {
        @if let Some(map) = map { (draw_scale_bar(&map, scene)) }
        @if let Some(from) = about.filter(|from| from.index() < places::placed_count(scenario)) {
            @for (to, delay) in link_delays_from(scenario, from) {
                // The stage draws only a client's link to the node that it is using.
                @if from.max(to).index() >= scenario.nodes.len() {
                    path.map-guide d=(line_path(scene.point_on_link(from, to, 0.0), scene.point_on_link(from, to, 1.0))) {}
                }
                @let at = delay_label_position(scene, from, to);
                text.map-delay x=(Coord(at.x)) y=(Coord(at.y + 4.0)) data-delay=(to.0) { (delay) }
            }
        }
    };
    draw_overlay_svg(scene.viewport, which, &inside)
}

/// Positions a link's delay label near its far end, but not on a node that the link passes behind.
fn delay_label_position(scene: &Scene, from: ProcessId, to: ProcessId) -> Point {
    let spots = [0.68, 0.85, 0.5, 0.3].map(|part| scene.point_on_link(from, to, part));
    let is_free = |spot: &Point| {
        scene.positions[..scene.label_sides.len()].iter().all(|node| node.distance(*spot) > scene.link_end_radius())
    };
    spots.into_iter().find(is_free).unwrap_or(spots[0])
}

/// Returns an SVG that exactly covers the stage.
pub(crate) fn draw_overlay_svg(frame: Viewport, which: &str, inside: &Markup) -> Markup {
    let (width, height) = frame.size();
    html! { svg.map-svg.(which) viewBox={ "0 0 " (Coord(width)) " " (Coord(height)) } aria-hidden="true" translate="no" { (inside) } }
}

/// Draws the scale at the emptiest edge. The corners are kept for a partition's node counts.
fn draw_scale_bar(map: &Map, scene: &Scene) -> Markup {
    const SCALE_BAR_UNITS: u16 = 10 * DISTANCE_STEP;
    let ((width, height), length) =
        (scene.viewport.size(), f32::from(SCALE_BAR_UNITS) * map.transform_to_fit(scene.viewport).zoom);
    let (right, low) = (width - length - 1.0, height - 64.0);
    let places = [point(1.0, low), point(1.0, 80.0), point(right, low), point(right, 80.0)];
    let covered = |at: &Point| {
        let own = Rect(point(at.x, at.y - 24.0), point(at.x + length.max(50.0), at.y));
        scene.positions.iter().map(|other| own.overlap_area(Rect::around(*other, LINK_END_RADIUS))).sum::<f32>() as u32
    };
    let at = places.into_iter().min_by_key(covered).unwrap_or(places[0]);
    html! {
        path.map-scale d={ "M" (Coord(at.x)) " " (Coord(at.y - 6.0)) "v6h" (Coord(length)) "v-6" } {}
        text.map-scale-n x=(Coord(at.x + length / 2.0)) y=(Coord(at.y - 10.0)) data-scale { (map.places.delay_for_units(SCALE_BAR_UNITS.into())) }
    }
}
