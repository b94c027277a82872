//! Tests each possible cause by editing the history and checking it again.

use super::{Cause, Diagnoser, Hypothesis, replace_item};
use crate::history::explain::minimize::prefix;
use crate::history::model::{ModelKind, as_text};
use crate::history::op::{Call, Completion, Op, SearchItem, Value};

/// The maximum number of operations on which each kind of edit is tried.
const SUSPECTS_MAX: usize = 12;
/// The maximum number of failed operations that are made pending at once, since each one enlarges the search.
const FAILED_OPS_MAX: usize = 40;
/// A position after every event that is still a valid deadline for a completed operation.
const AFTER_ALL_EVENTS: u32 = u32::MAX / 2;

impl Diagnoser<'_> {
    /// Finds a cause that explains the entire history, or else the part before the next violation.
    pub(super) fn find_hypothesis(&mut self) -> Option<Hypothesis> {
        let key_items = self.key_items.clone();
        if self.kind == ModelKind::Mutex && self.failing.call == Call::Acquire {
            let (cause, ops) = self.blame_failed_ops(&key_items).unwrap_or((Cause::LockHeldTwice, Vec::new()));
            return Some(Hypothesis { cause, ops, next_violation_line: None });
        }
        if let Some((cause, ops)) = self.find_cause(&key_items) {
            return Some(Hypothesis { cause, ops, next_violation_line: None });
        }
        let (next, window) = self.prefix_before_next_violation()?;
        let (cause, ops) = self.find_cause(&window)?;
        Some(Hypothesis { cause, ops, next_violation_line: Some(self.describer.op(next).line) })
    }

    /// Bisects for the next violation, if there is one. Returns its failing operation, and the history just before that
    /// operation's response.
    fn prefix_before_next_violation(&mut self) -> Option<(u32, Vec<SearchItem>)> {
        let without_violation = replace_item(&self.key_items, self.failing.to_pending());
        let mut deadlines: Vec<(u32, u32)> = without_violation
            .iter()
            .filter(|item| item.has_response())
            .map(|item| (item.deadline, item.op_index))
            .collect();
        deadlines.sort_unstable();
        let mut low = deadlines.partition_point(|(deadline, _)| *deadline < self.failing.deadline);
        let mut high = deadlines.len();
        while low < high {
            let middle = low + (high - low) / 2;
            if self.is_linearizable(&prefix(&without_violation, deadlines[middle].0)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        let &(deadline, next) = deadlines.get(low)?;
        Some((next, prefix(&self.key_items, deadline - 1)))
    }

    /// Returns the first cause that explains `items`, with the operations that it blames.
    fn find_cause(&mut self, items: &[SearchItem]) -> Option<(Cause, Vec<u32>)> {
        if let Some(explanation) = self.blame_failed_ops(items) {
            return Some(explanation);
        }
        let initial = self.history.initial_value(self.key);
        let observed = self.failing.observed_value().filter(|&value| value != Value::NIL && value != initial);
        // Suspect the most recent writers first.
        let is_writer = |item: &&SearchItem| {
            observed.is_some_and(|value| self.could_produce(item, value)) && item.op_index != self.failing.op_index
        };
        let writers: Vec<SearchItem> = items.iter().rev().filter(is_writer).take(SUSPECTS_MAX).copied().collect();
        let has_appends = self.key_items.iter().any(SearchItem::is_append);
        let produces_observed = |item: SearchItem| observed.is_some_and(|value| self.could_produce(&item, value));
        if observed.is_some()
            && writers.is_empty()
            && !has_appends
            && !self.history.key_context(self.key).initial_items().any(produces_observed)
        {
            return self.explain_missing_writer(items);
        }

        // In a queue, a duplicate takes precedence over the causes below.
        if self.kind == ModelKind::Queue
            && let Some(duplicated) = self.find_duplicated_op(items, &writers)
        {
            return Some((Cause::DuplicatedOp, vec![duplicated]));
        }

        // A stale response would be correct if its operation had been invoked at the very start.
        let may_be_stale = self.is_linearizable(&replace_item(items, SearchItem { invoked: 0, ..self.failing }));
        let lost = self.find_lost_op(items);
        if may_be_stale {
            return Some(match lost {
                Some(lost) => (Cause::StaleOrLost, vec![lost]),
                None => (Cause::StaleResponse, Vec::new()),
            });
        }
        match (lost, self.find_duplicated_op(items, &writers)) {
            (Some(lost), Some(duplicated)) => Some((Cause::LostOrDuplicated, vec![lost, duplicated])),
            (Some(lost), None) => Some((Cause::LostOp, vec![lost])),
            (None, Some(duplicated)) => Some((Cause::DuplicatedOp, vec![duplicated])),
            (None, None) => {
                let delayed = replace_item(items, SearchItem { deadline: AFTER_ALL_EVENTS, ..self.failing });
                self.is_linearizable(&delayed).then_some((Cause::EarlyResponse, Vec::new()))
            }
        }
    }

    /// Finds one of the `suspects` that would explain `items` if it had taken effect twice.
    fn find_duplicated_op(&mut self, items: &[SearchItem], suspects: &[SearchItem]) -> Option<u32> {
        let culprit = suspects.iter().find(|suspect| {
            let duplicate = SearchItem { op_index: SearchItem::SYNTHETIC, ..suspect.to_pending() };
            self.is_linearizable(&[items, &[duplicate]].concat())
        })?;
        Some(culprit.op_index)
    }

    /// Explains an observed value that none of `items` wrote, although a later or a failed operation may have.
    fn explain_missing_writer(&self, items: &[SearchItem]) -> Option<(Cause, Vec<u32>)> {
        let value = self.failing.observed_value()?;
        let writes_value =
            |call| matches!(call, Call::Write(to) | Call::Cas { to, .. } | Call::Enqueue(to) if to == value);
        let is_later = |item: &&SearchItem| {
            self.could_produce(item, value) && !items.iter().any(|earlier| earlier.op_index == item.op_index)
        };
        match self.key_items.iter().find(is_later) {
            Some(later) => Some((Cause::WrittenLater, vec![later.op_index])),
            None if self.history.ops().iter().any(|op| op.key == self.key && writes_value(op.call)) => None,
            None => Some((Cause::UnwrittenValue, Vec::new())),
        }
    }

    /// Finds an acknowledged operation without which `items` are linearizable.
    fn find_lost_op(&mut self, items: &[SearchItem]) -> Option<u32> {
        let is_earlier_update =
            |item: &&SearchItem| item.may_mutate() && item.has_response() && item.deadline < self.failing.invoked;
        let suspects: Vec<u32> =
            self.counterexample.iter().filter(is_earlier_update).take(SUSPECTS_MAX).map(|item| item.op_index).collect();
        suspects.into_iter().find(|&op| {
            let without: Vec<SearchItem> = items.iter().filter(|item| item.op_index != op).copied().collect();
            self.is_linearizable(&without)
        })
    }

    /// Finds failed operations that would explain `items` if they had taken effect, preferring a single one.
    fn blame_failed_ops(&mut self, items: &[SearchItem]) -> Option<(Cause, Vec<u32>)> {
        let history = self.history;
        let earlier = history.ops().iter().zip(0..).take_while(|(op, _)| op.invoked.position < self.failing.deadline);
        let failed = earlier.filter(|(op, _)| op.key == self.key && op.completion == Completion::Failed);
        let as_pending =
            |(op, index): (&_, u32)| SearchItem::from_op(index, &Op { completion: Completion::Unknown, ..*op });
        let failed: Vec<SearchItem> = failed.filter_map(as_pending).filter(SearchItem::may_mutate).collect();
        let observed = self.failing.observed_value();
        // Start with the most recent ones that would have produced the observed value.
        let is_suspect = |item: &&SearchItem| observed.is_none_or(|value| self.could_produce(item, value));
        let suspects: Vec<SearchItem> = failed.iter().rev().filter(is_suspect).take(SUSPECTS_MAX).copied().collect();
        let with_extra = |extra: &[SearchItem]| [items, extra].concat();
        if let Some(culprit) = suspects.iter().find(|item| self.is_linearizable(&with_extra(&[**item]))) {
            return Some((Cause::FailedOpTookEffect, vec![culprit.op_index]));
        }
        if !(2..=FAILED_OPS_MAX).contains(&failed.len()) || !self.is_linearizable(&with_extra(&failed)) {
            return None;
        }
        // The failed operations explain the history together. Drop the unneeded ones, in ever smaller chunks.
        let mut needed = failed;
        let mut chunk_size = needed.len().div_ceil(2);
        while chunk_size > 0 {
            let mut start = 0;
            while start < needed.len() {
                let end = needed.len().min(start + chunk_size);
                let fewer = [&needed[..start], &needed[end..]].concat();
                if self.is_linearizable(&with_extra(&fewer)) { needed = fewer } else { start = end }
            }
            chunk_size = if chunk_size == 1 { 0 } else { chunk_size.div_ceil(2) };
        }
        Some((Cause::FailedOpTookEffect, needed.iter().map(|item| item.op_index).collect()))
    }

    /// Whether `item` could have written `value`, or appended a part of it.
    fn could_produce(&self, item: &SearchItem, value: Value) -> bool {
        let history = self.history;
        match item.call {
            Call::Write(written) | Call::Cas { to: written, .. } | Call::Enqueue(written) => {
                written == value && item.may_mutate()
            }
            Call::Append(part) => {
                let text = |value| as_text(history.value(value));
                text(value).zip(text(part)).is_some_and(|(full_text, part)| full_text.contains(&*part))
            }
            _ => false,
        }
    }
}
