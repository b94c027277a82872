//! Headlines for [`model::headline`].

use model::headline::{CompletedOp, Narrate, Narration, NarrationContext, first_fitting_text, narrate_completion};
use model::op::Outcome;
use model::words::{Describe as _, count_with_noun};
use sim::{Event, Time};

use crate::{Merge, Note, Violation};

type Context<'a> = NarrationContext<'a, Merge>;

impl Narrate for Merge {
    fn narrate_note(context: &Context<'_>, event: &Event<Self>, note: &Note) -> Option<Narration> {
        let who = event.process?;
        let me = context.name(who);
        let sentence = || {
            first_fitting_text([Self::describe_note(context.names, who, note) + ".", format!("{me}'s copy changes.")])
        };
        match note {
            Note::UpdateApplied(_) | Note::StateMerged { first_changed_key: Some(_), .. } => {
                Narration::turning_point(sentence())
            }
            Note::InsufficientCapacity { requested, available: left } => {
                let left =
                    if *left == 0 { "no places".to_owned() } else { count_with_noun(left.unsigned_abs(), "place") };
                Narration::turning_point(format!("{me} has {left} left, so it turns down a request for {requested}."))
            }
            _ => None,
        }
    }

    fn narrate_violation(context: &Context<'_>, _at: Time, violation: &Violation) -> String {
        first_fitting_text([
            Self::describe_violation(context.names, violation) + ".",
            format!("{}'s copy is wrong.", context.name(violation.replica)),
        ])
    }

    /// A write's outcome is already narrated by the replica's note.
    fn narrate_completion(context: &Context<'_>, event: &Event<Self>, end: &CompletedOp<'_>) -> Option<Narration> {
        let already_narrated = matches!(end.outcome, Outcome::Written | Outcome::ConditionFailed(_));
        if already_narrated { None } else { narrate_completion(context, event, end) }
    }
}
