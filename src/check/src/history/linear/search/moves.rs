//! Generates the moves from a configuration, and ranks them so that the most promising is tried first.

use super::{Configuration, Search};
use crate::history::model::{Model, State};

/// An item that can be linearized next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Candidate {
    pub(super) item: u32,
    pub(super) next_state: State,
    pub(super) is_hidden: bool,
    /// A priority, then the item's deadline. Lower ranks are tried first.
    rank: (u8, u32),
}

// Priorities, named after the operation that can follow the move.
const ENABLES_URGENT: u8 = 0;
const ENABLES_READ: u8 = 1;
const ENABLES_UPDATE: u8 = 2;
const ENABLES_NOTHING: u8 = 3;

/// Added to the priority of a pending operation.
const PENDING_PENALTY: u8 = 2;
/// Hiding a write comes after the moves that enable a read.
const HIDDEN_WRITE_RANK: (u8, u32) = (ENABLES_UPDATE, 0);

impl<M: Model> Search<M> {
    /// Pushes the moves from this configuration, with the most promising last.
    pub(super) fn push_moves(&mut self, configuration: &Configuration, urgent: u32) {
        let start = self.moves.len();
        let candidates = core::mem::take(&mut self.candidates);
        self.push_completed_moves(configuration, &candidates, urgent);
        self.push_pending_moves(configuration, &candidates, urgent);
        self.candidates = candidates;
        self.moves[start..].sort_by_key(|next| core::cmp::Reverse(next.rank));
    }

    fn push_completed_moves(&mut self, configuration: &Configuration, candidates: &[u32], urgent: u32) {
        let deadline = self.items[urgent as usize].deadline;
        for &item in candidates {
            let op = self.items[item as usize];
            let class = self.completed_classes[item as usize];
            let is_blind_write = self.model.is_blind_write(&op);
            let has_precedence = |&other: &u32| {
                let other_op = &self.items[other as usize];
                // If only the other one can be hidden, save it for later. A blind write would make both hideable.
                let should_save_other = other_op.invoked < configuration.hide_before
                    && configuration.hide_before <= op.invoked
                    && !is_blind_write;
                self.completed_classes[other as usize] == class && other_op.deadline < op.deadline && !should_save_other
            };
            if !op.may_mutate() || candidates.iter().any(has_precedence) {
                continue;
            }
            let Some(next_state) = self.model.apply(configuration.state, &op) else { continue };
            // Skip a move that would make the preceding pending operation unnecessary.
            if configuration.state_without_pending.is_some_and(|state| self.model.apply(state, &op) == Some(next_state))
            {
                continue;
            }
            let is_unconditional = self.model.is_unconditional(&op);
            let can_hide = is_unconditional
                && op.invoked < configuration.hide_before
                && configuration.state_without_pending.is_none();
            if item == urgent && can_hide {
                self.moves.push(Candidate {
                    item,
                    next_state: configuration.state,
                    is_hidden: true,
                    rank: HIDDEN_WRITE_RANK,
                });
            }
            // An unobservable write may as well be hidden, now or by the next blind write.
            if is_unconditional && (item != urgent || can_hide) && !self.is_observable(next_state) {
                continue;
            }
            let priority = self.priority(candidates, urgent, item, next_state, deadline);
            if item == urgent || !is_blind_write || priority < ENABLES_NOTHING {
                self.moves.push(Candidate { item, next_state, is_hidden: false, rank: (priority, op.deadline) });
            }
        }
    }

    fn push_pending_moves(&mut self, configuration: &Configuration, candidates: &[u32], urgent: u32) {
        let deadline = self.items[urgent as usize].deadline;
        let cannot_hide = |&item: &u32| {
            let op = &self.items[item as usize];
            op.invoked >= configuration.hide_before && self.model.is_unconditional(op)
        };
        let some_cannot_hide = candidates.iter().any(cannot_hide);
        for class in 0..self.pending_classes.len() {
            let Some(&item) = self.pending_classes[class].get(self.used_counts[class] as usize) else { continue };
            let op = self.items[item as usize];
            let is_blind_write = self.model.is_blind_write(&op);
            // Prefer a completed write of the same value, which has to be linearized anyway.
            if op.invoked > deadline
                || (is_blind_write && candidates.iter().any(|&other| self.items[other as usize].call == op.call))
            {
                continue;
            }
            let Some(next_state) = self.model.apply(configuration.state, &op) else { continue };
            // An operation that leaves the state unchanged is only useful for hiding other writes.
            let hides_others = is_blind_write && some_cannot_hide;
            if next_state == configuration.state && !hides_others {
                continue;
            }
            if configuration.state_without_pending.is_some_and(|state| self.model.apply(state, &op) == Some(next_state))
            {
                continue;
            }
            let priority = self.priority(candidates, urgent, item, next_state, deadline);
            if !is_blind_write || priority < ENABLES_NOTHING {
                self.moves.push(Candidate {
                    item,
                    next_state,
                    is_hidden: false,
                    rank: (priority + PENDING_PENALTY, u32::MAX),
                });
            }
        }
    }

    /// Rates linearizing `item` by the best operation, other than a blind write, that can run in `next_state`.
    fn priority(&mut self, candidates: &[u32], urgent: u32, item: u32, next_state: State, deadline: u32) -> u8 {
        let mut best = ENABLES_NOTHING;
        for &other in candidates {
            if other == item {
                continue;
            }
            let op = &self.items[other as usize];
            if self.model.is_blind_write(op) || self.model.apply(next_state, op).is_none() {
                continue;
            }
            if other == urgent {
                return ENABLES_URGENT;
            }
            best = best.min(if op.may_mutate() { ENABLES_UPDATE } else { ENABLES_READ });
        }
        if item == urgent && best == ENABLES_READ {
            return ENABLES_URGENT;
        }
        if best == ENABLES_NOTHING {
            for (class, &used_count) in self.pending_classes.iter().zip(&self.used_counts) {
                let next = class.iter().skip(used_count as usize).find(|&&other| other != item);
                let Some(op) = next.map(|&other| &self.items[other as usize]).filter(|op| op.invoked < deadline) else {
                    continue;
                };
                if !self.model.is_blind_write(op)
                    && self.model.apply(next_state, op).is_some_and(|state| state != next_state)
                {
                    return ENABLES_UPDATE;
                }
            }
        }
        best
    }
}
