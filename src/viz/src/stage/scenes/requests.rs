//! Chooses among the scenes that follow requests: traces, queues and curves. The first lessons need no others.

use maud::{Markup, html};
use model::view::scene::SceneView;
use reactive_graph::prelude::*;

use super::scene_canvas::SceneCanvas;
use super::{SceneSet, curve, pool, queue, trace};
use crate::lab::state::LabState;
use crate::lab::viewport::Viewport;
use crate::stage::figures::render_run_statistics;
use crate::stage::illustration::Illustration;

/// The chunk `request_scenes`.
pub static SCENES: SceneSet = SceneSet { draw, render_figures, unused_servers: |_| None };

fn current_scene(state: &LabState) -> Option<SceneView> {
    let kind = state.lesson_text.stake.scene_anywhere().filter(|kind| kind.follows_requests())?;
    state.with_run(|run| run.scene(kind))
}

fn draw(state: &LabState, frame: Viewport) -> Option<Illustration> {
    let snapshot = state.snapshot.get();
    let mut canvas = SceneCanvas::new(state, &snapshot, frame);
    match &current_scene(state)? {
        SceneView::Trace(view) => trace::requests::draw(&mut canvas, view),
        SceneView::Clocks(view) => trace::clocks::draw(&mut canvas, view),
        SceneView::Dependencies(view) => {
            trace::outcomes::set_aside_ledger_footer(&mut canvas);
            trace::dependencies::draw(&mut canvas, view);
        }
        SceneView::Pages(view) => trace::pages::draw(&mut canvas, view),
        SceneView::CallTree(view) => trace::call_tree::draw(&mut canvas, view),
        SceneView::Pool(view) => pool::draw(&mut canvas, view),
        SceneView::Queueing(view) => queue::draw(&mut canvas, view),
        SceneView::Curve(view) => curve::draw(&mut canvas, view),
        _ => return None,
    }
    Some(canvas.into_illustration())
}

fn render_figures(state: &LabState) -> Option<Markup> {
    Some(match &current_scene(state)? {
        SceneView::Trace(view) => trace::render_description(state, view),
        SceneView::Clocks(view) => trace::clocks::render_description(state, view),
        SceneView::Dependencies(view) => trace::dependencies::render_description(state, view),
        SceneView::Pages(view) => trace::pages::render_description(view),
        SceneView::CallTree(view) => trace::call_tree::render_description(state, view),
        SceneView::Pool(view) => pool::render_description(state, view),
        SceneView::Queueing(view) => html! {
            @if state.with_run(|run| !run.summary().figures.is_empty()) { (render_run_statistics(state)) }
            ul.vh { @for line in queue::describe(view, &state.snapshot.get().view) { li { (line) } } }
        },
        SceneView::Curve(view) => curve::describe(state, view),
        _ => return None,
    })
}
