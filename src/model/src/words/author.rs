//! Names whoever has acted on a run from outside.

use sim::Initiator;

#[derive(Clone, Copy)]
pub(super) enum Author {
    Reader,
    /// With a noun such as `lesson`.
    Scenario(&'static str),
}

impl Author {
    pub(super) const fn new(by: Initiator, scenario_author: &'static str) -> Self {
        match by {
            Initiator::Reader => Self::Reader,
            Initiator::Lesson => Self::Scenario(scenario_author),
        }
    }

    /// Begins a sentence with the author and a verb that agrees with it: `You crash`, `The lesson crashes`.
    pub(super) fn acts(self, verb: &str) -> String {
        let Self::Scenario(noun) = self else { return ["You ", verb].concat() };
        let ending = match verb {
            "can't" => "",
            "crash" => "es",
            _ => "s",
        };
        ["The ", noun, " ", verb, ending].concat()
    }

    /// Names the author within a sentence.
    pub(super) fn name(self) -> String {
        match self {
            Self::Reader => "you".to_owned(),
            Self::Scenario(noun) => ["the ", noun].concat(),
        }
    }
}
