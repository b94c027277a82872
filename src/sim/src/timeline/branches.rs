//! Listing, switching, naming, comparing and deleting the branches of a timeline.

use super::{BRANCHES_MAX, Branch, Timeline};
use crate::error::ActionError;
use crate::id::EventId;
use crate::process::Protocol;
use crate::time::Time;
use crate::trace::Trace;

/// The longest name of a branch, in bytes.
pub const BRANCH_NAME_MAX: usize = 64;

impl<P: Protocol> Timeline<P> {
    /// Returns each branch's parent index and fork time. Branch 0 is the original run, and is its own parent.
    pub fn branches(&self) -> impl Iterator<Item = (usize, Time)> {
        self.branches.iter().map(|branch| (branch.parent, branch.forked_at))
    }

    pub fn current_branch(&self) -> usize {
        self.current
    }

    /// Moves the cursor to another branch, at the same time or at that branch's frontier if it is earlier.
    ///
    /// # Panics
    /// If there is no such branch.
    pub fn switch_branch(&mut self, branch: usize) {
        assert!(branch < self.branches.len(), "there are {} branches", self.branches.len());
        let now = self.now();
        self.current = branch;
        self.past_world = None;
        self.seek(now.min(self.frontier()));
    }

    /// Returns a branch's trace up to its frontier.
    pub fn branch_trace(&self, branch: usize) -> Option<&Trace<P>> {
        Some(&self.branches.get(branch)?.trace)
    }

    pub fn branch_name(&self, branch: usize) -> Option<&str> {
        self.branches.get(branch)?.name.as_deref()
    }

    /// Sets or clears a branch's name.
    ///
    /// # Errors
    /// If there is no such branch, or the name is longer than [`BRANCH_NAME_MAX`].
    pub fn rename_branch(&mut self, branch: usize, name: Option<String>) -> Result<(), ActionError> {
        if name.as_ref().is_some_and(|name| name.len() > BRANCH_NAME_MAX) {
            return Err(ActionError::BranchNameTooLong);
        }
        self.branches.get_mut(branch).ok_or(ActionError::NoSuchBranch)?.name = name;
        Ok(())
    }

    /// Deletes a branch. Its children become children of its parent, and higher indexes shift down by one.
    ///
    /// # Errors
    /// If there is no such branch, or it is the original or the current one.
    pub fn delete_branch(&mut self, branch: usize) -> Result<(), ActionError> {
        if branch >= self.branches.len() {
            return Err(ActionError::NoSuchBranch);
        }
        if branch == 0 {
            return Err(ActionError::CannotDeleteOriginalBranch);
        }
        if branch == self.current {
            return Err(ActionError::CannotDeleteCurrentBranch);
        }
        let Branch { parent, forked_at, .. } = self.branches.remove(branch);
        for other in &mut self.branches {
            if other.parent == branch {
                // The child diverges from its new parent no later than the deleted branch did.
                other.parent = parent;
                other.forked_at = other.forked_at.min(forked_at);
            }
            if other.parent > branch {
                other.parent -= 1;
            }
        }
        if self.current > branch {
            self.current -= 1;
        }
        self.checkpoints.remove_branch(branch);
        Ok(())
    }

    /// Returns the first event at which two branches differ, which may exist in only one of them. Returns `None` if
    /// they agree as far as both have been simulated.
    ///
    /// # Panics
    /// If either branch doesn't exist.
    pub fn first_difference(&self, a: usize, b: usize) -> Option<EventId> {
        let (a, b) = (&self.branches[a], &self.branches[b]);
        let common_frontier = a.frontier_world.now().min(b.frontier_world.now());
        let id = a.trace.first_difference(&b.trace)?;
        let has_event = |branch: &Branch<P>| branch.trace.get(id).is_some_and(|event| event.at <= common_frontier);
        (has_event(a) || has_event(b)).then_some(id)
    }

    pub(super) fn check_branch_limit(&self) -> Result<(), ActionError> {
        if self.branches.len() < BRANCHES_MAX { Ok(()) } else { Err(ActionError::TooManyBranches) }
    }
}
