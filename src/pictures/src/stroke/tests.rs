use labs::Size;

use super::*;
use crate::canvas::point;
use crate::fixture::{course_labs, start_lab_with_settings, two_leaders_lab, unscripted_lab};
use crate::illustration::ILLUSTRATE;
use crate::layout::{Arrangement, ProcessArea, Route};
use crate::scenes::draw_scene;
use crate::stage::{layout_of, narrow_viewport};
use crate::viewport::{LayoutKind, Viewport};

fn five_servers() -> View {
    unscripted_lab(two_leaders_lab(Size::Small)).snapshot().view.clone()
}

fn layouts(view: &View) -> [Layout; 5] {
    let phone_rows = Viewport::NARROW.with_layout(LayoutKind::Rows, 354, 300);
    [Viewport::WIDE, Viewport::NARROW, Viewport::MAP, Viewport::HERO, phone_rows].map(|it| Layout::of(view, it))
}

fn through(points: &[Point]) -> Stroke {
    let mut stroke = Stroke::starting_at(points[0]);
    for at in &points[1..] {
        stroke.extend_to(*at);
    }
    stroke
}

fn arc(centre: Point, radius: f32, from_degrees: f32, degrees: f32) -> Stroke {
    let at = |step: u16| {
        let (sin, cos) = (from_degrees + degrees * f32::from(step) / 900.0).to_radians().sin_cos();
        point(centre.x + radius * cos, centre.y + radius * sin)
    };
    through(&(0..=900).map(at).collect::<Vec<_>>())
}

/// Returns the servers on the side that has fewer.
fn cut_off(view: &View, cut: &StrokeCut<'_>) -> Vec<u8> {
    let servers =
        |side: &Vec<ProcessId>| side.iter().filter(|id| id.index() < view.nodes.len()).map(|id| id.0).collect();
    cut.sides.iter().flatten().map(servers).min_by_key(Vec::len).unwrap_or_default()
}

fn illustration(view: &View, routes: Vec<Route>) -> Layout {
    let body = |nth: u8| ProcessArea {
        at: point(50.0 + 100.0 * f32::from(nth % 3), 50.0 + 100.0 * f32::from(nth / 3)),
        half_size: point(10.0, 10.0),
    };
    let (bodies, is_mesh) = ((0..6).map(body).collect(), routes.is_empty());
    Layout::from_arrangement(view, Viewport::WIDE, Arrangement { bodies, routes, is_mesh, ..Arrangement::default() })
}

#[test]
fn a_loop_isolates_a_server_even_if_it_falls_short_or_overshoots() {
    let view = five_servers();
    for layout in layouts(&view).into_iter().chain([illustration(&view, Vec::new())]) {
        for (id, start) in (0..5).flat_map(|id| [0.0, 100.0, 270.0].map(|start| (id, start))) {
            for (degrees, is_touch) in [(360.0, false), (-320.0, true), (500.0, true), (-3_600.0, false)] {
                let stroke = arc(layout.position(ProcessId(id)), 38.0, start, degrees);
                let cut = plan_cut(&view, &layout, &stroke, is_touch);
                assert_eq!(cut_off(&view, &cut), [id], "{degrees}° from {start}° in {:?}", layout.viewport);
            }
        }
    }
}

#[test]
fn an_arc_across_a_servers_links_isolates_it() {
    let view = five_servers();
    for layout in layouts(&view) {
        let sum = layout.positions[..5].iter().fold(Point::default(), |sum, at| point(sum.x + at.x, sum.y + at.y));
        for id in 0..5 {
            let at = layout.position(ProcessId(id));
            let stroke = arc(at, 30.0, at.direction_degrees(point(sum.x / 5.0, sum.y / 5.0)) - 120.0, 240.0);
            assert_eq!(cut_off(&view, &plan_cut(&view, &layout, &stroke, false)), [id], "{:?}", layout.viewport);
        }
    }
}

#[test]
fn a_stroke_that_retreats_or_goes_around_everything_cuts_nothing() {
    let view = five_servers();
    for layout in layouts(&view) {
        let (width, height) = layout.viewport.size();
        let (left, right) = (point(0.0, height * 0.45), point(width, height * 0.45));
        assert!(plan_cut(&view, &layout, &through(&[left, right]), true).sides.is_some());
        let detour = through(&[left, point(0.0, -9.0), point(width, -9.0), right]);
        for stroke in [through(&[left, right, left]), detour, arc(left, 2_000.0, 0.0, 360.0), through(&[left])] {
            let cut = plan_cut(&view, &layout, &stroke, false);
            assert!(cut.links.is_empty() && cut.sides.is_none(), "{stroke:?}");
        }
    }
}

#[test]
fn a_curved_link_is_cut_where_it_is_drawn() {
    let view = five_servers();
    let mut ring = Layout::of(&view, Viewport::WIDE);
    ring.links.truncate(1);
    let LinkGeometry { a, b, from, to, .. } = ring.links[0];
    let bend = point((to.y - from.y) * 0.5, (from.x - to.x) * 0.5);
    ring.links[0].bend = bend;
    for layout in [ring, illustration(&view, vec![Route { caller: a, callees: vec![b], from, to, bend }])] {
        let base = from.lerp(to, 0.45);
        let at = |share: f32| point(base.x + bend.x * share, base.y + bend.y * share);
        let count = |stroke: Stroke| Crossings::of(&view, &layout, &stroke).crossed().count();
        assert_eq!([count(through(&[at(-0.3), at(0.3)])), count(through(&[at(0.7), at(1.3)]))], [0, 1]);
    }
}

#[test]
fn a_mesh_splits_along_the_path() {
    let view = five_servers();
    let layout = illustration(&view, Vec::new());
    let dip = [(0.0, 100.0), (100.0, 100.0), (100.0, 200.0), (200.0, 200.0), (200.0, 100.0), (300.0, 100.0)];
    assert_eq!(cut_off(&view, &plan_cut(&view, &layout, &through(&dip.map(|(x, y)| point(x, y))), true)), [3]);
}

#[test]
fn in_every_lab_a_loop_cuts_all_links_that_are_drawn_to_a_machine() {
    ILLUSTRATE.set(Some(draw_scene));
    for block in course_labs() {
        let state = start_lab_with_settings(block, &[]);
        state.viewport.set(narrow_viewport(&state.facts()));
        let (snapshot, layout) = (state.snapshot(), layout_of(&state.facts()));
        for link in layout.links.iter().filter(|link| state.facts().allows_cuts() && is_working(link)).take(12) {
            for id in [link.a, link.b] {
                let cut = plan_cut(&snapshot.view, &layout, &arc(layout.position(id), 12.0, 0.0, 350.0), true);
                assert!(cut.links.iter().any(|(it, _)| *it == link), "{id:?} in {}", block.lab.id);
            }
        }
    }
}
