//! Tracks a reader's progress towards the goals of a challenge.

use core::mem;

use registry::Run;
use sim::{Span, Time};

use crate::facts::{Facts, QuotedEvents};
use crate::finding::Finding;
use crate::predicate::{Goal, Predicate};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GoalState {
    /// A [`Goal::Reach`] that hasn't held yet.
    Open,
    /// A [`Goal::Reach`] that was first seen to hold at this time.
    Reached(Time),
    /// A [`Goal::Keep`] that isn't known to have failed.
    Kept,
    /// A [`Goal::Keep`] that was first seen to fail at this time.
    Lost(Time),
}

/// The state of each goal on one branch of a run.
///
/// Call [`Self::update`] whenever the cursor moves. Rewinding undoes later results, so a reader can go back and try
/// something else. After switching to another branch, start with a new value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GoalProgress {
    goals: Vec<(GoalState, Option<Finding>)>,
    quoted_events: QuotedEvents,
}

impl Goal {
    pub fn predicate(&self) -> &Predicate {
        match self {
            Self::Reach(predicate) | Self::Keep(predicate) => predicate,
        }
    }

    fn state_given(&self, finding: &Finding, at: Time) -> GoalState {
        match (self, finding.holds) {
            (Self::Reach(_), true) => GoalState::Reached(at),
            (Self::Keep(_), false) if finding.is_known => GoalState::Lost(at),
            _ => self.initial_state(),
        }
    }

    fn initial_state(&self) -> GoalState {
        match self {
            Self::Reach(_) => GoalState::Open,
            Self::Keep(_) => GoalState::Kept,
        }
    }
}

impl GoalProgress {
    pub fn new<'g>(goals: impl IntoIterator<Item = &'g Goal>) -> Self {
        let goals = goals.into_iter().map(|goal| (goal.initial_state(), None)).collect();
        Self { goals, quoted_events: QuotedEvents::default() }
    }

    /// Evaluates the goals at the run's cursor. `goals` must be those passed to [`Self::new`].
    pub fn update<'g>(&mut self, goals: impl IntoIterator<Item = &'g Goal> + Clone, run: &Run) {
        let predicates = goals.clone().into_iter().map(Goal::predicate);
        let facts = Facts::gather(run, predicates, mem::take(&mut self.quoted_events));
        let at = facts.at();
        for ((state, latest_finding), goal) in self.goals.iter_mut().zip(goals) {
            if matches!(state, GoalState::Reached(decided_at) | GoalState::Lost(decided_at) if *decided_at > at) {
                *state = goal.initial_state();
            }
            if matches!(state, GoalState::Reached(_) | GoalState::Lost(_)) {
                continue;
            }
            let finding = facts.evaluate(goal.predicate());
            *state = goal.state_given(&finding, at);
            *latest_finding = Some(finding);
        }
        self.quoted_events = facts.quoted_events;
    }

    /// After an update that followed a jump from `since`, bisects the jump for the multiple of `step` at which each newly
    /// decided goal became so. No verdict changes, and the cursor ends where it was.
    pub fn backdate<'g>(&mut self, goals: impl IntoIterator<Item = &'g Goal>, run: &mut Run, since: Time, step: Span) {
        let now = run.cursor_time();
        for ((state, _), goal) in self.goals.iter_mut().zip(goals) {
            if !matches!(*state, GoalState::Reached(at) | GoalState::Lost(at) if at == now) {
                continue;
            }
            let (mut undecided, mut decided) = (since.0 / step.0, now.0.div_ceil(step.0));
            while undecided + 1 < decided {
                let middle = undecided.midpoint(decided);
                run.seek(Time(middle * step.0));
                let facts = Facts::gather(run, [goal.predicate()], QuotedEvents::default());
                let earlier = goal.state_given(&facts.evaluate(goal.predicate()), facts.at());
                if earlier == goal.initial_state() {
                    undecided = middle;
                } else {
                    (decided, *state) = (middle, earlier);
                }
            }
            run.seek(now);
        }
    }

    /// Returns each goal's state and its latest finding, which is `None` before the first update.
    pub fn goals(&self) -> &[(GoalState, Option<Finding>)] {
        &self.goals
    }

    /// Whether every `Reach` goal is reached and every `Keep` goal is known to hold. At least one must be reached.
    pub fn is_passed(&self) -> bool {
        let mut has_reached_any = false;
        for (state, finding) in &self.goals {
            match state {
                GoalState::Open | GoalState::Lost(_) => return false,
                GoalState::Kept if finding.as_ref().is_some_and(|finding| !finding.is_known) => return false,
                GoalState::Reached(_) => has_reached_any = true,
                GoalState::Kept => {}
            }
        }
        has_reached_any
    }

    /// Whether a `Keep` goal has failed, so that the reader has to rewind.
    pub fn is_lost(&self) -> bool {
        self.goals.iter().any(|(state, _)| matches!(state, GoalState::Lost(_)))
    }
}
