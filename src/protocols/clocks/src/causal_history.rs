//! The true happened-before relation (Lamport 1978), regardless of the stamps.
//!
//! It exists only for the monitor, as an auxiliary variable (Owicki and Gries 1976): it travels with messages, but no
//! broken rule affects it and no process bases a decision on it.

use std::sync::Arc;

use sim::{ProcessId, Time};

/// For each process, its latest step that causally precedes a given step.
///
/// A process's own entry follows its machine's clock, which keeps running through crashes and disk loss.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct CausalHistory(Arc<Vec<u64>>);

impl CausalHistory {
    /// Returns the history before any process has taken a step.
    pub fn empty(process_count: u8) -> Self {
        Self(Arc::new(vec![0; usize::from(process_count)]))
    }

    /// Records a step of `who` at the time `clock` on its machine.
    pub fn record_step(&mut self, who: ProcessId, clock: Time) {
        if let Some(own) = Arc::make_mut(&mut self.0).get_mut(who.index()) {
            *own = (*own + 1).max(clock.0);
        }
    }

    /// Merges another history into this one.
    pub fn join(&mut self, other: &Self) {
        let both = Arc::make_mut(&mut self.0).iter_mut().zip(other.0.iter());
        both.for_each(|(mine, theirs)| *mine = (*mine).max(*theirs));
    }

    /// Returns the latest step of `who` in this history, or 0 if there is none.
    pub fn latest_step_of(&self, who: ProcessId) -> u64 {
        self.0.get(who.index()).copied().unwrap_or(0)
    }

    /// Returns whether the step of `who` with this history happened before the step with the history `other`.
    pub fn happened_before(&self, who: ProcessId, other: &Self) -> bool {
        self != other && self.latest_step_of(who) <= other.latest_step_of(who)
    }
}
