//! The lasso that puts processes on a side of a cut. It belongs to the side picker, in the chunk `controls`.

use pictures::stage::layout_of;
use pictures::stroke::Stroke;
use sim::ProcessId;

use crate::lab::state::LabState;

/// Adds the enclosed processes to the side being picked. Returns `false` if the line isn't a loop.
pub(crate) fn pick_enclosed_processes(state: &LabState, stroke: &Stroke) -> bool {
    let (from, to) = stroke.ends();
    if from.distance(to) > 0.75 * stroke.length() {
        return false;
    }
    for (&at, id) in layout_of(&state.facts()).positions.iter().zip((0..=u8::MAX).map(ProcessId)) {
        if stroke.encloses(at) {
            state.put_on_side(id);
        }
    }
    true
}
