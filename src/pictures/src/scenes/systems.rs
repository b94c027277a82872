//! The table of the scenes that show a system's own state: its programs, data, sites and members.

use labs::Drawing;
use model::view::scene::SceneView;

use super::SceneSet;
use super::members::MembersScene;
use super::scene::Scene;
use crate::facts::LabFacts;

/// The chunk `scenes`.
pub static SCENES: SceneSet = SceneSet(find);

fn find(facts: &LabFacts<'_>) -> Option<Box<dyn Scene>> {
    if facts.lesson_text.stake.picture == Some(Drawing::Members) {
        return Some(Box::new(MembersScene));
    }
    let kind = facts.lesson_text.stake.scene_anywhere().filter(|kind| !kind.follows_requests())?;
    Some(match facts.run().scene(kind)? {
        SceneView::Lanes(view) => Box::new(view),
        SceneView::Attempts(view) => Box::new(view),
        SceneView::Services(view) => Box::new(view),
        SceneView::Watchers(view) => Box::new(view),
        SceneView::Pipeline(view) => Box::new(view),
        SceneView::Sites(view) => Box::new(view),
        SceneView::Zones(view) => Box::new(view),
        SceneView::Keys(view) => Box::new(view),
        SceneView::Counter(view) => Box::new(view),
        SceneView::List(view) => Box::new(view),
        SceneView::Gossip(view) => Box::new(view),
        SceneView::Topic(view) => Box::new(view),
        SceneView::Commit(view) => Box::new(view),
        // These are in `requests`.
        SceneView::Trace(_)
        | SceneView::Clocks(_)
        | SceneView::Dependencies(_)
        | SceneView::Pages(_)
        | SceneView::CallTree(_)
        | SceneView::Pool(_)
        | SceneView::Queueing(_)
        | SceneView::Curve(_) => return None,
    })
}
