//! Sentences and headlines about a run of a scripted Raft.

mod violations;

use model::headline::{Narrate, Narration, NarrationContext};
use model::words::{Describe, Names};
use protocol_scripts::Scripts;
use sim::{Event, ProcessId, Time, World};

use crate::invariants::Violation;
use crate::{Note, OwnRaft, progress};

impl Describe for OwnRaft {
    fn describe_violation(names: &Names, violation: &Violation) -> String {
        violations::describe_violation(names, violation)
    }

    fn describe_note(names: &Names, who: ProcessId, Note::Script(note): &Note) -> String {
        Scripts::describe_note(names, who, note)
    }

    fn describe_unanswered(names: &Names, world: &World<Self>) -> Option<String> {
        progress::find_stall(world).map(|stall| violations::describe_stall(names, &stall))
    }
}

impl Narrate for OwnRaft {
    fn narrate_note(_scene: &NarrationContext<'_, Self>, _event: &Event<Self>, _note: &Note) -> Option<Narration> {
        None
    }

    fn narrate_violation(scene: &NarrationContext<'_, Self>, _at: Time, violation: &Violation) -> String {
        Self::describe_violation(scene.names, violation) + "."
    }
}
