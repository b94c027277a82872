//! The scenes: lanes, maps, pipelines, sites, keys, merges, gossip, topics, commits and members. The page fetches them with the labs that use them.
//!
//! Each module turns one [`SceneView`] into marks on a [`SceneCanvas`]. It also places the processes and routes their links,
//! so that the stage can make them pressable ([`crate::stage::illustration`]).

mod attempts;
mod bars;
mod chain;
mod commit;
mod curve;
mod designs;
pub(crate) mod drawings;
mod fan;
mod fleet;
mod gossip;
mod keys;
mod lanes;
mod machines;
mod members;
mod merge;
mod pipeline;
mod program;
mod queue;
pub(crate) mod replicas;
pub(crate) mod ring;
mod scene_canvas;
mod sites;
#[cfg(test)]
mod tests;
mod topic;
mod traffic;
mod tried;
mod watchers;

use core::cell::RefCell;

use lesson::lab::Drawing;
use maud::{Markup, html};
use model::view::scene::{MapLayout, SceneView};
use reactive_graph::prelude::*;
use scene_data::curve::CurveView;
use scene_data::queue::QueueingView;
use sim::Time;

use self::scene_canvas::SceneCanvas;
use crate::lab::state::LabState;
use crate::lab::viewport::Viewport;
use crate::stage::illustration::Illustration;

/// The marks of the scene that was drawn last, so that its key needn't draw it again during playback.
#[derive(Default)]
struct DrawnMarks {
    at: Option<Time>,
    marks: Vec<(Markup, String)>,
}

/// Draws a lab's scene at its cursor.
pub fn draw_scene(state: &LabState, frame: Viewport) -> Option<Illustration> {
    let illustration = illustrate(state, frame)?;
    let drawn = DrawnMarks { at: Some(state.snapshot.get().view.at), marks: illustration.legend_entries.clone() };
    state.extensions.get_or_default::<RefCell<DrawnMarks>>().replace(drawn);
    Some(illustration)
}

fn illustrate(state: &LabState, frame: Viewport) -> Option<Illustration> {
    let snapshot = state.snapshot.get();
    let mut canvas = SceneCanvas::new(state, &snapshot, frame);
    if state.lesson_text.stake.picture == Some(Drawing::Members) {
        members::draw(&mut canvas);
        return Some(canvas.into_illustration());
    }
    match &current_scene_data(state)? {
        SceneView::Lanes(view) => lanes::draw(&mut canvas, view),
        SceneView::Attempts(view) => attempts::draw(&mut canvas, view),
        SceneView::Services(view) => match view.layout {
            MapLayout::Chain => chain::draw(&mut canvas, view),
            MapLayout::Fan => fan::draw(&mut canvas, view),
            MapLayout::Fleet => fleet::draw(&mut canvas, view),
        },
        SceneView::Watchers(view) => watchers::draw(&mut canvas, view),
        SceneView::Pipeline(view) => pipeline::draw(&mut canvas, view),
        scene if scene.get::<CurveView>().is_some() => curve::draw(&mut canvas, scene.get()?),
        SceneView::Sites(view) => sites::draw(&mut canvas, view),
        SceneView::Zones(view) => sites::draw_zones(&mut canvas, view),
        scene if scene.get::<QueueingView>().is_some() => queue::draw(&mut canvas, scene.get()?),
        SceneView::Keys(view) => keys::draw(&mut canvas, view),
        SceneView::Counter(view) => merge::draw_counter(&mut canvas, view),
        SceneView::List(view) => merge::draw_list(&mut canvas, view),
        SceneView::Gossip(view) => gossip::draw(&mut canvas, view),
        SceneView::Topic(view) => topic::draw(&mut canvas, view),
        SceneView::Commit(view) => commit::draw(&mut canvas, view),
        SceneView::Other(_) => {}
    }
    Some(canvas.into_illustration())
}

fn current_scene_data(state: &LabState) -> Option<SceneView> {
    let kind = state.lesson_text.stake.scene_anywhere()?;
    state.with_run(|run| run.scene(kind))
}

/// Draws the figures under a scene. Where the scene has them itself, they are only for screen readers.
pub fn render_scene_statistics(state: &LabState) -> Markup {
    if state.lesson_text.stake.scene() == Some(model::view::scene::SceneKind::Queue)
        && let Some(view) = current_scene_data(state).as_ref().and_then(SceneView::get::<QueueingView>)
    {
        let names = super::words::process_names(&state.snapshot.get().view);
        return html! {
            @if state.with_run(|run| !run.summary().figures.is_empty()) { (super::figures::render_run_statistics(state)) }
            ul.vh { @for line in queue::describe(view, &names) { li { (line) } } }
        };
    }
    if state.lesson_text.stake.scene() == Some(model::view::scene::SceneKind::Curve)
        && let Some(view) = current_scene_data(state).as_ref().and_then(SceneView::get::<CurveView>)
    {
        return curve::describe(state, view);
    }
    let is_gossip = state.lesson_text.stake.picture == Some(Drawing::Gossip);
    let is_repeated = is_gossip
        && matches!(current_scene_data(state), Some(SceneView::Gossip(view)) if gossip::compares_cluster_sizes(state, &view));
    let figures = super::figures::render_run_statistics(state);
    if is_repeated {
        html! { div.vh { (figures) } }
    } else {
        figures
    }
}

/// Returns the marks that are in the scene, each with its meaning.
pub(crate) fn visible_marks(state: &LabState) -> Vec<(Markup, String)> {
    let drawn = state.extensions.get_or_default::<RefCell<DrawnMarks>>().take();
    if state.playing.get() && drawn.at == Some(state.snapshot.get().view.at) {
        drawn.marks
    } else {
        illustrate(state, state.viewport.get()).map(|illustration| illustration.legend_entries).unwrap_or_default()
    }
}
