//! Draws a stroke with a preview of its cut, and makes the cut. [`crate::stage::stroke`] has the geometry.

use reactive_graph::prelude::*;
use sim::{Action, ProcessId};

use crate::canvas::{Point, line_path, point};
use crate::dom::events::process_id_attribute;
use crate::dom::number::Coord;
use crate::dom::page::{document, for_each_match, set_boolean_attribute};
use crate::lab::state::LabState;
use crate::stage::handle::LabHandle;
use crate::stage::layout::{LinkGeometry, Scene};
use crate::stage::picture::scene_of;
use crate::stage::stroke::{Stroke, StrokeCut, is_mesh, plan_cut};

/// Draws the line through the pointer's points so far.
pub(super) fn draw_path(handle: &LabHandle, points: &[Point]) {
    let mut path = String::new();
    for at in points {
        path.push(if path.is_empty() { 'M' } else { 'L' });
        path.push_str(&[Coord(at.x).to_string(), Coord(at.y).to_string()].join(" "));
    }
    if let Some(blade) = handle.find(".blade") {
        let _ = blade.set_attribute("d", &path);
    }
}

/// Shows what a stroke would cut.
pub(super) fn preview(handle: &LabHandle, stroke: &Stroke, is_touch: bool) {
    let (snapshot, scene) = (handle.state.snapshot.get_untracked(), scene_of(&handle.state));
    mark_links(handle, &plan_cut(&snapshot.view, &scene, stroke, is_touch).links);
}

/// Removes the stroke and its preview.
pub(super) fn clear(handle: &LabHandle) {
    draw_path(handle, &[]);
    mark_links(handle, &[]);
}

/// Cuts the links that a stroke crossed: as one partition if it splits the cluster, or else one by one.
pub(super) fn cut(state: &LabState, stroke: &Stroke, is_touch: bool) {
    let (snapshot, scene) = (state.snapshot.get_untracked(), scene_of(state));
    let StrokeCut { links, crossed_count, sides } = plan_cut(&snapshot.view, &scene, stroke, is_touch);
    let refusal = match sides {
        Some(sides) => return state.partition(&sides),
        None if is_mesh(&scene) => "To split the nodes, draw a longer stroke between them.",
        None if crossed_count == 0 => "That stroke crossed no working link. To cut one link, press it.",
        None if state.would_waste_faults(links.len(), crossed_count) => {
            "This stroke separates nobody and would use up your faults: nothing is cut. To cut one link, press it."
        }
        None => {
            for (nth, (link, _)) in links.iter().enumerate() {
                // A scene may draw a link twice, and a second toggle would heal it.
                if !links[..nth].iter().any(|(other, _)| (other.a, other.b) == (link.a, link.b)) {
                    toggle_link(state, &scene, link.a, link.b);
                }
            }
            return;
        }
    };
    state.notice.set(refusal.to_owned());
}

/// Cuts or heals a link. A link to a replicated service represents the links to all its servers.
pub(super) fn toggle_link(state: &LabState, scene: &Scene, a: ProcessId, b: ProcessId) {
    let Some(route) = scene.bundled_route(a, b) else { return state.toggle_link(a, b) };
    if scene.links.iter().any(|link| (link.a, link.b) == (a, b) && !link.ab_cut && !link.ba_cut) {
        return state.partition(&[vec![route.caller], route.callees.clone()]);
    }
    for &callee in &route.callees {
        state.apply_action(Action::Heal { from: route.caller.into(), to: callee.into(), both_ways: true });
    }
}

/// Highlights links, and draws break marks where they would be cut.
fn mark_links(handle: &LabHandle, cuts: &[(&LinkGeometry, Point)]) {
    let state = &handle.state;
    let links: Vec<_> = cuts.iter().map(|(link, _)| (link.a, link.b)).collect();
    for_each_match(&handle.figure, "[data-link]", |link| {
        let ends = process_id_attribute(link, "data-a").zip(process_id_attribute(link, "data-b"));
        set_boolean_attribute(link, "data-would", ends.is_some_and(|ends| links.contains(&ends)));
    });
    if state.cut_preview.with_untracked(|old| *old != links) {
        state.cut_preview.set(links);
        state.notice.set(match cuts.len() {
            0 => String::new(),
            1 => "Let go to cut this link, or drag back to cancel.".to_owned(),
            n => ["Let go to cut these ", &n.to_string(), " links, or drag back to cancel."].concat(),
        });
    }
    let marks = handle.find(".would").or_else(|| {
        let blade = handle.find(".blade")?;
        let path = document().create_element_ns(blade.namespace_uri().as_deref(), "path").ok()?;
        let _ = path.set_attribute("class", "break is-preview would");
        let _ = blade.after_with_node_1(&path);
        Some(path)
    });
    let mut path = String::new();
    for (link, at) in cuts {
        let scale = 4.5 / link.from.distance(link.to).max(1.0);
        let (dx, dy) = ((link.to.x - link.from.x) * scale, (link.to.y - link.from.y) * scale);
        for (x, y) in [(at.x - dx, at.y - dy), (at.x + dx, at.y + dy)] {
            path.push_str(&line_path(point(x + dy, y - dx), point(x - dy, y + dx)));
        }
    }
    if let Some(marks) = marks {
        let _ = marks.set_attribute("d", &path);
    }
}
