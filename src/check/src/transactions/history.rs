//! Transactions as their clients saw them. Keys and values are indices into the history's tables.

use crate::history::Datum;

/// The transactions of all clients, in the order in which they began.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    pub(super) transactions: Vec<Transaction>,
    pub(super) processes: Vec<String>,
    pub(super) keys: Vec<Key>,
    pub(super) values: Vec<Value>,
    pub(super) has_unnamed_process: bool,
    pub(super) merged_number: Option<i64>,
}

impl History {
    /// Every transaction, whatever its outcome.
    pub fn transactions(&self) -> &[Transaction] {
        &self.transactions
    }

    pub fn processes(&self) -> &[String] {
        &self.processes
    }

    /// Whether some events name no process. They share one entry of [`Self::processes`].
    pub fn has_unnamed_process(&self) -> bool {
        self.has_unnamed_process
    }

    /// The first number that also appeared as a string, if the two were treated as one value.
    pub fn merged_number(&self) -> Option<i64> {
        self.merged_number
    }

    /// Whether any committed transaction reads.
    pub fn has_reads(&self) -> bool {
        let committed = self.transactions.iter().filter(|transaction| transaction.outcome == Outcome::Committed);
        committed.flat_map(|transaction| &transaction.ops).any(|op| matches!(op.action, Action::Read(_)))
    }

    pub fn key_count(&self) -> usize {
        self.keys.len()
    }

    pub fn has_key_of_kind(&self, kind: KeyKind) -> bool {
        self.keys.iter().any(|key| key.has_kind(kind))
    }

    /// The key that an operation reads or writes.
    pub fn key_of(&self, op_id: OpId) -> &Datum {
        &self.keys[self.op(op_id).key].name
    }

    pub(super) fn op(&self, op_id: OpId) -> &Op {
        &self.transactions[op_id.transaction].ops[op_id.op]
    }

    /// Returns the result of a read, or an empty slice for a write.
    pub(super) fn values_read(&self, op_id: OpId) -> &[usize] {
        match &self.op(op_id).action {
            Action::Read(values) => values,
            Action::Write(_) => &[],
        }
    }

    pub(super) fn write_of(&self, value: usize) -> Option<&Write> {
        self.values[value].write.as_ref()
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transaction {
    /// An index into [`History::processes`].
    pub process: usize,
    pub outcome: Outcome,
    /// The one-based line of its first event.
    pub line: u32,
    /// The line of its last event.
    pub end_line: u32,
    /// False if the history has only the transaction's completion.
    pub has_invocation: bool,
    /// The one-based position of the latest event known to precede its start, or 0.
    pub(super) began_after: usize,
    /// The position of its `ok` among all events, if it has one.
    pub(super) acknowledged_at: Option<usize>,
    pub(super) ops: Vec<Op>,
}

/// A transaction's outcome, as far as its client knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Committed,
    /// Aborted, so its writes must never be visible.
    Failed,
    /// Possibly committed. Its reads are unknown.
    Unknown,
}

/// Identifies one operation of one transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct OpId {
    /// An index into [`History::transactions`].
    pub transaction: usize,
    /// An index into that transaction's operations.
    pub op: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyKind {
    /// One value, which a write replaces.
    Register,
    /// A list, which an append extends.
    List,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Op {
    pub(super) key: usize,
    pub(super) action: Action,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// The elements of a list, or at most one value of a register. Meaningful only in a committed transaction.
    Read(Vec<usize>),
    /// A write or an append, depending on the key.
    Write(usize),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Key {
    pub(super) name: Datum,
    /// The kind, and the line that first revealed it. `None` while the key has only been read as empty.
    pub(super) kind: Option<(KeyKind, u32)>,
    /// A register's value before the first transaction.
    pub(super) initial: Option<usize>,
}

impl Key {
    pub(super) fn has_kind(&self, kind: KeyKind) -> bool {
        self.kind.is_some_and(|(actual, _)| actual == kind)
    }
}

/// A value of one key: the same number in two keys is two values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Value {
    pub(super) datum: Datum,
    pub(super) write: Option<Write>,
}

/// The only write of a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Write {
    pub(super) op_id: OpId,
    /// The value that the same transaction wrote to the key just before.
    pub(super) previous: Option<usize>,
    /// The value that it wrote next. If there is one, this write is intermediate.
    pub(super) next: Option<usize>,
}
