//! Chooses among the scenes of a system's own state: its programs, data, sites and members.

use labs::Drawing;
use maud::{Markup, html};
use model::view::scene::{MapLayout, SceneKind, SceneView};
use reactive_graph::prelude::*;
use sim::ProcessId;

use super::scene_canvas::SceneCanvas;
use super::{
    SceneSet, attempts, chain, commit, fan, fleet, gossip, keys, lanes, members, merge, pipeline, sites, topic,
    watchers,
};
use crate::lab::state::LabState;
use crate::lab::viewport::Viewport;
use crate::stage::figures::render_run_statistics;
use crate::stage::illustration::Illustration;

/// The chunk `scenes`.
pub static SCENES: SceneSet = SceneSet { draw, render_figures, unused_servers };

fn current_scene(state: &LabState) -> Option<SceneView> {
    let kind = state.lesson_text.stake.scene_anywhere().filter(|kind| !kind.follows_requests())?;
    state.with_run(|run| run.scene(kind))
}

fn draw(state: &LabState, frame: Viewport) -> Option<Illustration> {
    let snapshot = state.snapshot.get();
    let mut canvas = SceneCanvas::new(state, &snapshot, frame);
    if state.lesson_text.stake.picture == Some(Drawing::Members) {
        members::draw(&mut canvas);
        return Some(canvas.into_illustration());
    }
    match &current_scene(state)? {
        SceneView::Lanes(view) => lanes::draw(&mut canvas, view),
        SceneView::Attempts(view) => attempts::draw(&mut canvas, view),
        SceneView::Services(view) => match view.layout {
            MapLayout::Chain => chain::draw(&mut canvas, view),
            MapLayout::Fan => fan::draw(&mut canvas, view),
            MapLayout::Fleet => fleet::draw(&mut canvas, view),
        },
        SceneView::Watchers(view) => watchers::draw(&mut canvas, view),
        SceneView::Pipeline(view) => pipeline::draw(&mut canvas, view),
        SceneView::Sites(view) => sites::draw(&mut canvas, view),
        SceneView::Zones(view) => sites::draw_zones(&mut canvas, view),
        SceneView::Keys(view) => keys::draw(&mut canvas, view),
        SceneView::Counter(view) => merge::draw_counter(&mut canvas, view),
        SceneView::List(view) => merge::draw_list(&mut canvas, view),
        SceneView::Gossip(view) => gossip::draw(&mut canvas, view),
        SceneView::Topic(view) => topic::draw(&mut canvas, view),
        SceneView::Commit(view) => commit::draw(&mut canvas, view),
        _ => return None,
    }
    Some(canvas.into_illustration())
}

fn render_figures(state: &LabState) -> Option<Markup> {
    let kind = state.lesson_text.stake.scene();
    if kind.is_some_and(SceneKind::follows_requests) {
        return None;
    }
    let is_repeated = kind == Some(SceneKind::Gossip)
        && matches!(current_scene(state), Some(SceneView::Gossip(view)) if gossip::compares_cluster_sizes(state, &view));
    let figures = render_run_statistics(state);
    Some(if is_repeated {
        html! { div.vh { (figures) } }
    } else {
        figures
    })
}

fn unused_servers(state: &LabState) -> Option<Vec<ProcessId>> {
    let SceneView::Zones(view) = current_scene(state)? else { return None };
    let machines = || view.zones.iter().flat_map(|zone| &zone.machines).map(|machine| machine.load.id);
    let snapshot = state.snapshot.get();
    // The zones show only the tier behind the load balancer. A server's epoch is its tier.
    let tier = snapshot.node(machines().next()?)?.epoch;
    let pool = snapshot.view.nodes.iter().filter(|node| node.epoch == tier).map(|node| node.id);
    Some(pool.filter(|id| machines().all(|used| used != *id)).collect())
}
