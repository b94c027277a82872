//! The scenes. The page fetches them with the labs that use them, in two chunks: [`requests`] and [`systems`].
//!
//! Each module turns one `SceneView` into marks on a `SceneCanvas`. It also places the processes and routes their links,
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
mod pool;
mod program;
mod queue;
pub(crate) mod replicas;
pub mod requests;
pub(crate) mod ring;
mod scene_canvas;
mod sites;
pub mod systems;
#[cfg(test)]
mod tests;
mod topic;
pub(crate) mod trace;
mod traffic;
mod tried;
mod watchers;

use core::cell::RefCell;

use maud::Markup;
use reactive_graph::prelude::*;
use sim::{ProcessId, Time};

pub use self::trace::step_row::draw_step_row;
use crate::lab::state::LabState;
use crate::lab::viewport::Viewport;
use crate::stage::illustration::{Illustrate, Illustration};

/// The scenes of one chunk. Its functions return `None` for a lab whose scene is in another.
pub struct SceneSet {
    draw: Illustrate,
    render_figures: fn(&LabState) -> Option<Markup>,
    unused_servers: fn(&LabState) -> Option<Vec<ProcessId>>,
}

thread_local! {
    /// The sets that the page has loaded.
    #[cfg(target_arch = "wasm32")]
    static LOADED_SETS: RefCell<Vec<&'static SceneSet>> = const { RefCell::new(Vec::new()) };
    #[cfg(not(target_arch = "wasm32"))]
    static LOADED_SETS: RefCell<Vec<&'static SceneSet>> = RefCell::new(vec![&requests::SCENES, &systems::SCENES]);
}

/// Makes a chunk's scenes available to [`draw_scene`].
pub fn add_scenes(set: &'static SceneSet) {
    LOADED_SETS.with_borrow_mut(|sets| sets.push(set));
}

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
    LOADED_SETS.with_borrow(|sets| sets.iter().find_map(|set| (set.draw)(state, frame)))
}

/// Draws the figures under a scene. Where the scene has them itself, they are only for screen readers.
pub fn render_scene_statistics(state: &LabState) -> Markup {
    // It has to follow the run even while the settings allow no scene.
    state.snapshot.track();
    LOADED_SETS.with_borrow(|sets| sets.iter().find_map(|set| (set.render_figures)(state))).unwrap_or_default()
}

/// Returns the spare machines that the scene leaves out, because nobody has started them.
pub(crate) fn unused_servers(state: &LabState) -> Vec<ProcessId> {
    LOADED_SETS.with_borrow(|sets| sets.iter().find_map(|set| (set.unused_servers)(state))).unwrap_or_default()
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
