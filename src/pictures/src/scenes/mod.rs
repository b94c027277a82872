//! The scenes. The page fetches each with the labs that use it.
//!
//! Each implements `Scene` for its view, and has one entry in [`chunks`]. It places the processes and routes
//! their links, so that the stage can make them pressable ([`crate::illustration`]).

mod attempts;
mod bars;
mod chain;
pub mod chunks;
mod commit;
mod curve;
mod deployment;
mod designs;
mod fan;
mod gossip;
mod growth;
mod keys;
mod lanes;
mod machines;
mod members;
mod merge;
mod pipeline;
mod pool;
mod program;
mod queue;
pub(crate) mod replicas;
pub mod ring;
mod scene;
mod scene_canvas;
mod services;
mod sites;
pub mod strips;
#[cfg(test)]
mod tests;
mod topic;
pub(crate) mod trace;
mod traffic;
mod tried;
mod watchers;

use core::cell::RefCell;

use labs::Drawing;
use maud::Html;
use model::view::scene::SceneKind;
use sim::{ProcessId, Time};

use self::chunks::{MEMBERS_CHUNK, SceneSet, chunk_of_view};
use self::scene::Scene;
use self::scene_canvas::SceneCanvas;
pub use self::trace::step_row::draw_step_row;
use crate::facts::LabFacts;
use crate::figures::render_run_statistics;
use crate::illustration::Illustration;
use crate::viewport::Viewport;

thread_local! {
    /// The sets that the page has loaded.
    #[cfg(target_arch = "wasm32")]
    static LOADED_SETS: RefCell<Vec<SceneSet>> = const { RefCell::new(Vec::new()) };
    #[cfg(not(target_arch = "wasm32"))]
    static LOADED_SETS: RefCell<Vec<SceneSet>> = RefCell::new(chunks::all_sets());
}

/// Makes a chunk's scenes available to [`draw_scene`].
pub fn add_scenes(set: SceneSet) {
    LOADED_SETS.with_borrow_mut(|sets| sets.push(set));
}

/// The marks of the scene that was drawn last, so that its key needn't draw it again during playback.
#[derive(Default)]
struct DrawnMarks {
    at: Option<Time>,
    marks: Vec<(Html, String)>,
}

/// Draws a lab's scene at its cursor.
pub fn draw_scene(facts: &LabFacts<'_>, frame: Viewport) -> Option<Illustration> {
    let illustration = illustrate(facts, frame)?;
    let drawn = DrawnMarks { at: Some(facts.snapshot.view.at), marks: illustration.legend_entries.clone() };
    facts.memory.get_or_default::<RefCell<DrawnMarks>>().replace(drawn);
    Some(illustration)
}

fn illustrate(facts: &LabFacts<'_>, frame: Viewport) -> Option<Illustration> {
    let scene = find_scene(facts)?;
    let mut canvas = SceneCanvas::new(facts, frame);
    scene.draw(&mut canvas);
    Some(canvas.into_illustration())
}

/// Returns a lab's scene at its cursor, unless its settings allow none.
fn find_scene(facts: &LabFacts<'_>) -> Option<Box<dyn Scene>> {
    let stake = &facts.lesson_text.stake;
    let view =
        if stake.picture == Some(Drawing::Members) { None } else { Some(facts.run().scene(stake.scene_anywhere()?)?) };
    let chunk = view.as_ref().map_or(MEMBERS_CHUNK, chunk_of_view);
    let set = LOADED_SETS.with_borrow(|sets| sets.iter().find(|set| set.chunk == chunk).copied())?;
    (set.scene_of)(view)
}

/// Draws the figures under a scene. Where the scene has them itself, they are only for screen readers.
pub fn render_scene_statistics(facts: &LabFacts<'_>) -> Html {
    if facts.are_figures_drawn_with_stage() {
        return render_run_statistics(facts);
    }
    match find_scene(facts) {
        Some(scene) => scene.describe(facts),
        None if facts.lesson_text.stake.scene().is_some_and(SceneKind::follows_requests) => Html::default(),
        None => render_run_statistics(facts),
    }
}

/// Returns the spare machines that the scene leaves out, because nobody has started them.
pub fn unused_servers(facts: &LabFacts<'_>) -> Vec<ProcessId> {
    find_scene(facts).map_or_default(|scene| scene.unused_servers(facts))
}

/// Returns the marks that are in the scene, each with its meaning.
pub(crate) fn visible_marks(facts: &LabFacts<'_>) -> Vec<(Html, String)> {
    let drawn = facts.memory.get_or_default::<RefCell<DrawnMarks>>().take();
    if facts.playing && drawn.at == Some(facts.snapshot.view.at) {
        drawn.marks
    } else {
        illustrate(facts, facts.viewport).map_or_default(|illustration| illustration.legend_entries)
    }
}
