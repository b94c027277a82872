//! What an attack tells as it goes.

use model::view::sequence::{Sequence, Warning};
use registry::Scenario;
use serde::{Deserialize, Serialize};
use sim::{Action, Pick, ProcessId, Target, Targets, Time};

use super::FaultGroup;

/// A piece of news.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Report {
    /// A run has been judged.
    Run(RunReport),
    /// The failure that is being shrunk: at first as it was found, and then whenever it has become smaller.
    Smaller {
        /// Its faults and requests.
        marks: Vec<Mark>,
        /// Its code, at the moment of the violation.
        code: String,
    },
    /// Shrinking is over.
    Shrunk(Counterexample),
    /// A run of a repair, step by step.
    Replayed {
        /// Its code.
        code: String,
        /// Its steps.
        sequence: Sequence,
        /// What went wrong in it, if anything did.
        facts: Option<String>,
    },
    /// The code of a repair's run that has just been judged, without the script.
    Schedule(String),
    /// Likely mistakes in a repair's script. They add to those that have been reported.
    Warnings(Vec<Warning>),
    /// The longest outage and the most requests among the runs that a script has survived.
    Extent(sim::Span, u32),
    /// A script has survived, and in its last run this collection on a disk grew to so many entries and never shrank.
    Growth(String, u32),
    /// A repair's script can't be compiled.
    SyntaxError {
        /// The line, from 1; 0 if none is to blame.
        line: u32,
        /// The character in it, from 1; 0 if it isn't known.
        column: u32,
        /// What is wrong.
        message: String,
    },
    /// The script in a link, which hasn't been run.
    LinkedScript(String),
    /// Something else went wrong, as a clause.
    Failed(String),
    /// There is no more to tell.
    Finished,
}

/// A judged run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunReport {
    /// Its number, from 1.
    pub number: u32,
    /// How it went.
    pub outcome: Outcome,
    /// Its faults and requests.
    pub marks: Vec<Mark>,
}

/// How a run went.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    /// It kept every promise.
    Survived,
    /// It broke one.
    Broken,
    /// It couldn't be judged, for this reason. That doesn't count as surviving.
    Undecided(String),
}

/// A fault or a request, as far as it is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mark {
    /// Its time.
    pub at: Time,
    /// Its kind; `None` for a client's request.
    pub group: Option<FaultGroup>,
    /// The process that it names first, if it names one.
    pub process: Option<ProcessId>,
}

impl Mark {
    /// Returns the marks of a scenario's script. Repairs have none.
    pub(super) fn all_of(scenario: &Scenario) -> Vec<Self> {
        let shown =
            scenario.script.iter().filter(|it| it.action.does_harm() || matches!(it.action, Action::Request { .. }));
        let mark = |scheduled: &model::scenario::Scheduled| {
            let target = match scheduled.action.targets() {
                Targets::Process(target) => Some(target),
                Targets::Links(from, to) => from.or(to),
                Targets::Sides(sides) => sides.iter().min_by_key(|side| side.len()).and_then(|side| side.first()),
                Targets::Message(Pick::Fitting { from, to, .. }) => from.as_ref().or(to.as_ref()),
                Targets::Message(Pick::Id(_)) => None,
            };
            let process = if let Some(Target::Process(id)) = target { Some(*id) } else { None };
            Self { at: scheduled.at, group: FaultGroup::of(&scheduled.action), process }
        };
        shown.map(mark).collect()
    }
}

/// The smallest run that was found to break a promise.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Counterexample {
    /// The number of the run that it was shrunk from.
    pub number: u32,
    /// Its code, at the moment of the violation.
    pub code: String,
    /// The promise's name.
    pub promise: String,
    /// The violated invariant that the lab's caption names at that moment, if any.
    pub invariant: Option<String>,
    /// What went wrong, as a clause.
    pub facts: String,
    /// Its faults and requests.
    pub marks: Vec<Mark>,
    /// Its actions in words, repairs included.
    pub actions: Vec<String>,
}
