//! How far a reader has come with a challenge's goals.

use core::mem;

use registry::Run;
use sim::Time;

use crate::facts::{Facts, Finding, QuotedEvents};
use crate::predicate::{Goal, Predicate};

/// Where one goal stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// To be reached, and not reached yet.
    Open,
    /// Reached, first seen then.
    Reached(Time),
    /// To be kept, and kept as far as that is known.
    Kept,
    /// To be kept, and lost for good, first seen then.
    Lost(Time),
}

/// The standing of a challenge's goals over a run.
///
/// Show it the run as time goes on. Going back in time takes back what had not happened yet, so a reader who rewinds and
/// acts differently is judged by the new run. Changing to another branch needs a new one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    goals: Vec<(Mark, Option<Finding>)>,
    quoted_events: QuotedEvents,
}

impl Goal {
    /// What it is about.
    pub fn predicate(&self) -> &Predicate {
        match self {
            Self::Reach(predicate) | Self::Keep(predicate) => predicate,
        }
    }

    fn start(&self) -> Mark {
        match self {
            Self::Reach(_) => Mark::Open,
            Self::Keep(_) => Mark::Kept,
        }
    }
}

impl Progress {
    /// Before anything was seen of a run.
    pub fn new<'g>(goals: impl IntoIterator<Item = &'g Goal>) -> Self {
        let goals = goals.into_iter().map(|goal| (goal.start(), None)).collect();
        Self { goals, quoted_events: QuotedEvents::default() }
    }

    /// Takes note of what a run shows at its cursor. `goals` are those that it was made for.
    pub fn update<'g>(&mut self, goals: impl IntoIterator<Item = &'g Goal> + Clone, run: &Run) {
        let predicates = goals.clone().into_iter().map(Goal::predicate);
        let facts = Facts::gather(run, predicates, mem::take(&mut self.quoted_events));
        let at = facts.at();
        for ((mark, finding), goal) in self.goals.iter_mut().zip(goals) {
            if matches!(mark, Mark::Reached(when) | Mark::Lost(when) if *when > at) {
                *mark = goal.start();
            }
            if matches!(mark, Mark::Reached(_) | Mark::Lost(_)) {
                continue;
            }
            let found = facts.judge(goal.predicate());
            *mark = match (goal, found.holds) {
                (Goal::Reach(_), true) => Mark::Reached(at),
                (Goal::Reach(_), false) => Mark::Open,
                (Goal::Keep(_), false) if found.known => Mark::Lost(at),
                (Goal::Keep(_), _) => Mark::Kept,
            };
            *finding = Some(found);
        }
        self.quoted_events = facts.quoted_events;
    }

    /// Each goal's standing, with what was found last; `None` before the first look.
    pub fn goals(&self) -> &[(Mark, Option<Finding>)] {
        &self.goals
    }

    /// Whether every goal to be reached has been, and all to be kept are: of none of them that is unknown now.
    pub fn passed(&self) -> bool {
        let mut reached = false;
        for (mark, finding) in &self.goals {
            match mark {
                Mark::Open | Mark::Lost(_) => return false,
                Mark::Kept if finding.as_ref().is_some_and(|finding| !finding.known) => return false,
                Mark::Reached(_) => reached = true,
                Mark::Kept => {}
            }
        }
        reached
    }

    /// Whether a goal that had to be kept was lost, so that only going back helps.
    pub fn lost(&self) -> bool {
        self.goals.iter().any(|(mark, _)| matches!(mark, Mark::Lost(_)))
    }
}
