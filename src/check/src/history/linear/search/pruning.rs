//! Recognizes configurations that aren't worth expanding, by lookahead, memoization and dominance.

use super::{Configuration, Search};
use crate::history::bits::WORD_BITS;
use crate::history::model::{Model, State};

/// The number of upcoming requirements that are checked for a writer.
const LOOKAHEAD_DEPTH: usize = 4;

impl<M: Model> Search<M> {
    /// Fills `upcoming_values` with the values that operations require before the next unavoidable blind write.
    /// Call it before `visit` and `is_observable`.
    pub(super) fn look_ahead(&mut self, urgent: u32) {
        self.upcoming_values.clear();
        self.observes_any_state = false;
        if !self.lookahead.has_blind_writes {
            return;
        }
        let completed = &self.items[..self.completed_count as usize];
        // A blind write that hasn't been invoked yet comes after the next move, and hides it from every operation
        // invoked after that write returns.
        let overwrite_deadline =
            self.lookahead.next_overwrite[self.lookahead.invoked_before_deadline[urgent as usize] as usize];
        let head = self.remaining.head().unwrap_or(self.completed_count);
        for (item, index) in completed[head as usize..].iter().zip(head..) {
            if item.invoked > overwrite_deadline {
                break;
            }
            if self.is_linearized(index) {
                continue;
            }
            match self.model.required_value(item) {
                Some(value) => self.upcoming_values.push(value),
                // This item can observe any state, so the individual values no longer matter.
                None if !item.may_mutate() => {
                    self.observes_any_state = true;
                    return;
                }
                None => {}
            }
        }
        for (class, &used_count) in self.pending_classes.iter().zip(&self.used_counts) {
            let next = class.get(used_count as usize).map(|&item| &self.items[item as usize]);
            let next = next.filter(|item| item.invoked < overwrite_deadline && !self.model.is_unconditional(item));
            match next.map(|item| self.model.required_value(item)) {
                Some(Some(value)) => self.upcoming_values.push(value),
                Some(None) => self.observes_any_state = true,
                None => {}
            }
        }
        self.upcoming_values.sort_unstable();
        self.upcoming_values.dedup();
    }

    /// Whether an operation may observe `state`, possibly extended by appends, before it is overwritten.
    pub(super) fn is_observable(&self, state: State) -> bool {
        self.observes_any_state
            || !self.lookahead.has_blind_writes
            || self.upcoming_values.iter().any(|&value| self.model.can_reach(state, value))
    }

    /// Marks the configuration as visited. Returns `false` if it, or one that dominates it, was visited before.
    pub(super) fn visit(&mut self, configuration: &Configuration, urgent: u32) -> bool {
        let invoked_count = self.lookahead.invoked_before_deadline[urgent as usize] as usize;
        let head = self.remaining.head().unwrap_or(0);
        // `hide_before` only matters for the remaining candidates.
        let can_hide = |&&item: &&u32| {
            let op = &self.items[item as usize];
            op.invoked < configuration.hide_before && self.model.is_unconditional(op)
        };
        let hideable_end = self.candidates.iter().rev().find(can_hide).map_or(0, |&item| item + 1);
        // All unobservable states are equivalent.
        let state = if self.is_observable(configuration.state) { configuration.state.0 } else { u32::MAX };
        let state_without_pending = configuration.state_without_pending.map_or(0, |state| u64::from(state.0) + 1);
        self.key.clear();
        self.key.extend([u64::from(head) | (u64::from(state) << 32), state_without_pending]);
        // Only this part of the bitset varies: all items before the head are linearized, and none that were invoked
        // after the urgent deadline.
        let first_word = head as usize / WORD_BITS;
        let end_word = invoked_count.div_ceil(WORD_BITS).max(first_word);
        self.key.extend_from_slice(&self.linearized[first_word..end_word]);
        // A configuration is worse if it can hide fewer writes, or has used more pending operations.
        self.cost.clear();
        self.cost.push(u32::MAX - hideable_end);
        self.cost.extend_from_slice(&self.used_counts);
        self.visited.insert_with_cost(&self.key, &self.cost)
    }

    /// Whether each of the next few required values is stored already or can still be written in time.
    /// Also advances `met_requirement_count`.
    pub(super) fn can_meet_requirements(&self, configuration: &mut Configuration) -> bool {
        let requirements = &self.lookahead.requirements;
        let mut index = configuration.met_requirement_count as usize;
        while index < requirements.len() && self.is_linearized(requirements[index].item) {
            index += 1;
        }
        configuration.met_requirement_count = u32::try_from(index).unwrap_or(u32::MAX);
        let head = self.remaining.head().unwrap_or(self.completed_count);
        let unmet = requirements[index..].iter().filter(|requirement| !self.is_linearized(requirement.item));
        for requirement in unmet.take(LOOKAHEAD_DEPTH) {
            if self.model.can_reach(configuration.state, requirement.value) {
                continue;
            }
            let deadline = self.items[requirement.item as usize].deadline;
            let writers = &self.lookahead.writers[requirement.writers as usize];
            let start = writers.completed.partition_point(|&item| item < head);
            let has_completed_writer = writers.completed[start..]
                .iter()
                .take_while(|&&item| self.items[item as usize].invoked < deadline)
                .any(|&item| item != requirement.item && !self.is_linearized(item));
            let has_pending_writer = || {
                writers.pending_classes.iter().any(|&class| {
                    let class = class as usize;
                    let next = self.pending_classes[class].get(self.used_counts[class] as usize);
                    next.is_some_and(|&item| self.items[item as usize].invoked < deadline)
                })
            };
            if !has_completed_writer && !has_pending_writer() {
                return false;
            }
        }
        true
    }
}
