//! A repair: a script with a planted bug, which the reader fixes until it survives an attack.

use std::path::Path;

use model::view::sequence::Warning;

use crate::problem::Problem;
use crate::saved;
use labs::attack::repair::{self, Exercise, Task};
use labs::attack::{Outcome, RUN_COUNTS, Report};

/// A repair, as its file describes it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repair {
    /// Its file's name without the ending, and the last step of its address.
    pub id: String,
    /// The file that it was read from.
    pub file: String,
    /// Its title, plain text.
    pub title: String,
    /// What is wrong, and what to achieve. This and the other texts can have `code` and *names*.
    pub task: String,
    /// What clients ask, a line each.
    pub requests: Vec<String>,
    /// Help, a step at a time.
    pub hints: Vec<String>,
    /// What to take away, once it is solved; may be empty.
    pub debrief: String,
    /// Its scripts and its runs.
    pub exercise: Exercise,
}

/// What came of an attack on a script.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AttackResult {
    /// The outcome of each run, the traps first.
    pub outcomes: Vec<Outcome>,
    /// The first failure, shrunk, as a story, or why the script can't be run; empty if no run failed.
    pub story: Vec<String>,
    /// What went wrong in that failure.
    pub facts: Option<String>,
    /// The code of its run.
    pub code: Option<String>,
    /// Likely mistakes in the script.
    pub warnings: Vec<Warning>,
}

impl AttackResult {
    /// Returns the number of runs with this outcome.
    pub fn count(&self, outcome: &Outcome) -> usize {
        self.outcomes.iter().filter(|other| *other == outcome).count()
    }

    /// Whether every run was judged, and none failed.
    pub fn has_survived(&self) -> bool {
        !self.outcomes.is_empty() && self.count(&Outcome::Survived) == self.outcomes.len()
    }
}

impl Repair {
    /// Reads a repair's file.
    ///
    /// # Errors
    /// Everything that is wrong with it.
    pub fn read(path: &Path) -> Result<Self, Vec<Problem>> {
        let id = path.file_stem().unwrap_or_default().to_string_lossy();
        Self::parse(&id, &path.display().to_string(), &saved::text(path).map_err(|problem| vec![problem])?)
    }

    /// Attacks a script as the page does.
    pub fn attack(&self, source: &str) -> AttackResult {
        self.attack_with_runs(source, RUN_COUNTS[0])
    }

    /// Attacks a script with another number of runs.
    pub fn attack_with_runs(&self, source: &str, runs: u32) -> AttackResult {
        self.attack_and_warn(source, runs, &mut |_| {})
    }

    /// Attacks a script, and passes each warning on as soon as it is known.
    pub fn attack_and_warn(&self, source: &str, runs: u32, warn: &mut dyn FnMut(Warning)) -> AttackResult {
        let mut result = AttackResult::default();
        let failure = repair::run(&self.exercise.schedules, source, &Task::Attack(runs), &mut |report| match report {
            Report::Run(run) => result.outcomes.push(run.outcome),
            Report::Replayed { code, sequence, facts } => {
                result.story = sequence.story.into_iter().map(|(_, line)| line).collect();
                (result.code, result.facts) = (Some(code), facts);
            }
            Report::SyntaxError { line, message, .. } => result.facts = Some(format!("line {line}: {message}")),
            Report::Warnings(more) => repair::add_warnings(&mut result.warnings, more).into_iter().for_each(&mut *warn),
            _ => {}
        });
        result.facts = failure.err().or(result.facts);
        result
    }
}
