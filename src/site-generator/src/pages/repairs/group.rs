//! The two groups of repairs, which are listed and numbered separately.

use course::repair::Repair;

use crate::components::context::Context;
use crate::paths;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Group {
    Repairs,
    /// The stages of *Write your own Raft*.
    Raft,
}

impl Group {
    pub(crate) const fn of(repair: &Repair) -> Self {
        if repair.exercise.attack.raft_stage.is_some() { Self::Raft } else { Self::Repairs }
    }

    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Repairs => "Repairs",
            Self::Raft => "Write your own Raft",
        }
    }

    pub(super) fn url(self, context: &Context) -> String {
        context.links.to(paths::REPAIRS) + if self == Self::Raft { "#raft" } else { "" }
    }

    /// Returns the course's repairs in this group. A stage keeps its number, even if the course leaves others out.
    pub(super) fn numbered<'a>(self, context: &Context<'a>) -> Vec<(usize, &'a Repair)> {
        let members = context.course.repairs.iter().filter(|repair| Self::of(repair) == self);
        let number = |nth, repair: &Repair| repair.exercise.attack.raft_stage.map_or(nth, |it| it.number().into());
        (1..).zip(members).map(|(nth, repair)| (number(nth, repair), repair)).collect()
    }

    pub(super) fn is_empty(self, context: &Context) -> bool {
        self.numbered(context).is_empty()
    }
}

pub(super) fn repair_url(context: &Context, repair: &Repair) -> String {
    context.links.to(&paths::repair(&repair.id))
}
