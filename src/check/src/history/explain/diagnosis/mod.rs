//! Suggests the likely cause of a linearizability violation, to help debug the system under test.
//!
//! A hypothesis is an edit to the history, such as dropping a write. It is accepted if the edited history is
//! linearizable, preferably in full, or else up to the next violation. The number of checks is capped, however long the
//! history is.

mod hypotheses;
mod possible_values;
mod words;

use super::Witness;
use super::describe::Describer;
use super::minimize::prefix;
use crate::history::linear::{self, Limits, Outcome};
use crate::history::model::{ModelKind, search_items};
use crate::history::op::{Datum, Key, SearchItem};
use crate::history::record::History;

/// The likely cause of a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// An operation that was reported as failed took effect.
    FailedOpTookEffect,
    /// No operation wrote the value, not even a failed one.
    UnwrittenValue,
    /// The value was written only after it had been read.
    WrittenLater,
    /// The response would have been correct earlier.
    StaleResponse,
    /// An acknowledged operation never took effect.
    LostOp,
    /// A stale response and a lost operation explain the history equally well.
    StaleOrLost,
    /// An operation took effect twice, as after a retry.
    DuplicatedOp,
    /// A lost operation and a duplicate of an older one explain the history equally well.
    LostOrDuplicated,
    /// The response would have been correct later, so the events may have been logged out of order.
    EarlyResponse,
    /// Two processes held a lock at once.
    LockHeldTwice,
}

impl Cause {
    /// The value of `cause` in JSON reports.
    pub const fn name(self) -> &'static str {
        match self {
            Self::FailedOpTookEffect => "failed operation took effect",
            Self::UnwrittenValue => "value that nobody wrote",
            Self::WrittenLater => "value that was written later",
            Self::StaleResponse => "stale answer",
            Self::LostOp => "lost operation",
            Self::StaleOrLost => "stale answer or lost operation",
            Self::DuplicatedOp => "took effect twice",
            Self::LostOrDuplicated => "lost operation or one that took effect twice",
            Self::EarlyResponse => "answer too early",
            Self::LockHeldTwice => "lock held by two",
        }
    }
}

/// Debugging advice that goes beyond a [`Witness`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Diagnosis {
    pub cause: Option<Cause>,
    /// The indices of the operations that the cause blames.
    pub ops: Vec<u32>,
    /// Values that the failing operation could have returned instead.
    pub possible_values: Vec<Datum>,
    /// Whether no other value was possible.
    pub is_exhaustive: bool,
    /// The other fields as sentences, or empty if there is nothing to report.
    pub explanation: String,
}

/// The maximum number of edited histories that are checked for one violation.
const CHECKS_MAX: u32 = 120;
/// The budget of each check.
const CHECK_LIMITS: Limits = Limits { steps: 100_000, bytes: 64 << 20 };

/// Diagnoses a linearizability violation. The witness of any other level yields an empty diagnosis.
pub fn diagnose(history: &History, kind: ModelKind, witness: &Witness) -> Diagnosis {
    let counterexample = search_items(history, &witness.counterexample);
    let failing = counterexample.iter().find(|item| Some(item.op_index) == witness.failing_op).copied();
    let (Some(key), Some(failing)) = (witness.key, failing) else { return Diagnosis::default() };
    // Operations that completed after the violation were still pending when it happened.
    let counterexample = prefix(&counterexample, failing.deadline);
    let key_ops: Vec<u32> =
        history.ops().iter().zip(0..).filter(|(op, _)| op.key == key).map(|(_, index)| index).collect();
    let mut diagnoser = Diagnoser {
        history,
        describer: Describer::new(history, &counterexample),
        kind,
        key,
        counterexample: &counterexample,
        failing,
        key_items: search_items(history, &key_ops),
        checks_left: CHECKS_MAX,
    };
    let (values, is_exhaustive) = diagnoser.possible_values();
    let hypothesis = diagnoser.find_hypothesis();
    let sentences = diagnoser.explain(&values, is_exhaustive, hypothesis.as_ref());
    let (cause, ops) = hypothesis.map(|hypothesis| (hypothesis.cause, hypothesis.ops)).unzip();
    Diagnosis { cause, ops: ops.unwrap_or_default(), possible_values: values, is_exhaustive, explanation: sentences }
}

/// A cause that would explain the history.
struct Hypothesis {
    cause: Cause,
    /// The operations that it blames.
    ops: Vec<u32>,
    /// Set if the cause explains the history only up to another violation.
    next_violation_line: Option<u32>,
}

struct Diagnoser<'h> {
    history: &'h History,
    describer: Describer<'h>,
    kind: ModelKind,
    key: Key,
    counterexample: &'h [SearchItem],
    /// The operation whose response makes the history non-linearizable.
    failing: SearchItem,
    /// All completed and pending operations on the key.
    key_items: Vec<SearchItem>,
    checks_left: u32,
}

impl Diagnoser<'_> {
    /// Like [`Self::check`], but an unknown answer counts as `false`.
    fn is_linearizable(&mut self, items: &[SearchItem]) -> bool {
        self.check(items) == Some(true)
    }

    /// Returns whether `items` are linearizable, or `None` if no check is left or this one is inconclusive.
    fn check(&mut self, items: &[SearchItem]) -> Option<bool> {
        self.checks_left = self.checks_left.checked_sub(1)?;
        let context = self.history.key_context(self.key);
        match linear::check(context, self.kind, items, CHECK_LIMITS) {
            Outcome::Linearizable => Some(true),
            Outcome::NotLinearizable => Some(false),
            Outcome::Unknown(_) => None,
        }
    }
}

/// Returns a copy of `items` with `replacement` instead of the item that has the same `op_index`.
fn replace_item(items: &[SearchItem], replacement: SearchItem) -> Vec<SearchItem> {
    items.iter().map(|item| if item.op_index == replacement.op_index { replacement } else { *item }).collect()
}
