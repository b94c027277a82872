//! What an attack on a lab and an attack on a script have in common: the worker, the tiles, and the shrinking.

mod shrinking;
mod tiles;
mod worker;

use labs::attack::{Counterexample, FaultGroup, Mark, Outcome, Report, RunReport};
use leptos::prelude::*;
use model::words::with_commas;

pub(super) use self::shrinking::{MarkIcon, ShrinkRows};
pub(super) use self::tiles::Tiles;
pub(super) use self::worker::AttackWorker;

/// What has been reported of an attack.
#[derive(Clone, Default)]
pub(super) struct Progress {
    /// The number of runs that were asked for.
    pub(super) total: u32,
    /// The checked runs, from the first on.
    pub(super) runs: Vec<RunReport>,
    /// The versions of the failure that is being shrunk, each with its code.
    pub(super) smaller: Vec<(Vec<Mark>, String)>,
    pub(super) found: Option<Counterexample>,
    pub(super) is_running: bool,
    /// Why it couldn't go on, as a clause.
    pub(super) failure: Option<String>,
}

impl Progress {
    pub(super) fn started(total: u32) -> Self {
        Self { total, is_running: true, ..Self::default() }
    }

    /// Takes in a report. Those about a script are ignored.
    pub(super) fn add_report(&mut self, report: Report) {
        match report {
            Report::Run(run) => self.runs.push(run),
            Report::Smaller { marks, code } => self.smaller.push((marks, code)),
            Report::Shrunk(found) => self.found = Some(found),
            Report::Failed(why) => self.failure = Some(why),
            Report::Finished => self.is_running = false,
            Report::Replayed { .. }
            | Report::Schedule(_)
            | Report::Warnings(_)
            | Report::Coverage(..)
            | Report::Growth(..)
            | Report::SyntaxError { .. }
            | Report::LinkedScript(_) => {}
        }
    }

    pub(super) fn forget_failure(&mut self) {
        (self.smaller, self.found, self.failure) = (Vec::new(), None, None);
    }

    pub(super) fn outcome_count(&self, outcome: &Outcome) -> usize {
        self.runs.iter().filter(|run| run.outcome == *outcome).count()
    }

    /// Whether every run that was asked for has survived.
    pub(super) fn has_survived(&self) -> bool {
        self.total > 0 && self.outcome_count(&Outcome::Survived) == self.total as usize
    }

    pub(super) fn fault_count(&self, group: FaultGroup) -> usize {
        self.runs.iter().flat_map(|run| &run.marks).filter(|mark| mark.group == Some(group)).count()
    }

    /// Returns a sentence on the runs that couldn't be checked, if there are any.
    pub(super) fn undecided_note(&self) -> Option<String> {
        let mut reasons = self.runs.iter().filter_map(|run| match &run.outcome {
            Outcome::Undecided(why) => Some(why),
            Outcome::Survived | Outcome::Broken => None,
        });
        let (why, count) = (reasons.next()?, reasons.count() + 1);
        Some(format!("{} undecided, which doesn’t count as surviving: {why}.", count_with_noun(count, "run")))
    }
}

/// Formats a count with its noun: `1 run`, `2,000 runs`.
pub(super) fn count_with_noun(count: usize, noun: &str) -> String {
    format!("{} {noun}{}", with_commas(count as u64), if count == 1 { "" } else { "s" })
}

/// Returns the number of faults among some marks, which leaves out the requests.
pub(super) fn count_faults(marks: &[Mark]) -> usize {
    marks.iter().filter(|mark| mark.group.is_some()).count()
}

/// Renders text in which backticks hold code.
pub(super) fn inline_code_view(text: &str) -> AnyView {
    let piece = |(nth, piece): (usize, &str)| {
        let piece = piece.to_owned();
        if nth % 2 == 1 { view! { <code>{piece}</code> }.into_any() } else { piece.replace('\'', "’").into_any() }
    };
    text.split('`').enumerate().map(piece).collect_view().into_any()
}
