//! The table of the scenes that follow requests: traces, queues and curves. The first lessons need no others.

use model::view::scene::SceneView;

use super::SceneSet;
use super::scene::Scene;
use crate::facts::LabFacts;

/// The chunk `request_scenes`.
pub static SCENES: SceneSet = SceneSet(find);

fn find(facts: &LabFacts<'_>) -> Option<Box<dyn Scene>> {
    let kind = facts.lesson_text.stake.scene_anywhere().filter(|kind| kind.follows_requests())?;
    Some(match facts.run().scene(kind)? {
        SceneView::Trace(view) => Box::new(view),
        SceneView::Clocks(view) => view,
        SceneView::Dependencies(view) => view,
        SceneView::Pages(view) => Box::new(view),
        SceneView::CallTree(view) => Box::new(view),
        SceneView::Pool(view) => Box::new(view),
        SceneView::Queueing(view) => Box::new(view),
        SceneView::Curve(view) => view,
        _ => return None,
    })
}
