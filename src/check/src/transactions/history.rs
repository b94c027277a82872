//! Transactions as their clients saw them. Keys and values are indices into the history's tables.

use crate::history::Datum;

/// What clients asked and were told, in the order in which the transactions began.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    pub(super) transactions: Vec<Transaction>,
    pub(super) processes: Vec<String>,
    pub(super) keys: Vec<Key>,
    pub(super) values: Vec<Value>,
    pub(super) has_unnamed_process: bool,
    pub(super) joined: Option<i64>,
}

impl History {
    /// Every transaction, whatever its outcome.
    pub fn transactions(&self) -> &[Transaction] {
        &self.transactions
    }

    /// The names of the processes.
    pub fn processes(&self) -> &[String] {
        &self.processes
    }

    /// Whether some events name no process. They share one entry of [`Self::processes`].
    pub fn has_unnamed_process(&self) -> bool {
        self.has_unnamed_process
    }

    /// The first number that also stood there as text, if the two were taken for one value.
    pub fn joined(&self) -> Option<i64> {
        self.joined
    }

    /// Whether any committed transaction reads.
    pub fn has_reads(&self) -> bool {
        let committed = self.transactions.iter().filter(|transaction| transaction.outcome == Outcome::Committed);
        committed.flat_map(|transaction| &transaction.ops).any(|op| matches!(op.action, Action::Read(_)))
    }

    /// How many keys there are.
    pub fn keys(&self) -> usize {
        self.keys.len()
    }

    /// Whether any key is of this kind.
    pub fn has(&self, kind: KeyKind) -> bool {
        self.keys.iter().any(|key| key.is(kind))
    }

    /// The key that an operation reads or writes.
    pub fn key_of(&self, at: At) -> &Datum {
        &self.keys[self.op(at).key].name
    }

    pub(super) fn op(&self, at: At) -> &Op {
        &self.transactions[at.transaction].ops[at.op]
    }

    /// What a read found. A write finds nothing.
    pub(super) fn found(&self, at: At) -> &[usize] {
        match &self.op(at).action {
            Action::Read(found) => found,
            Action::Write(_) => &[],
        }
    }

    pub(super) fn write(&self, value: usize) -> Option<&Write> {
        self.values[value].write.as_ref()
    }
}

/// One transaction of a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transaction {
    /// An index into [`History::processes`].
    pub process: usize,
    /// How it ended.
    pub outcome: Outcome,
    /// The line of its first event, from 1.
    pub line: u32,
    /// The line of its last event.
    pub end_line: u32,
    /// Whether the history has its `invoke`.
    pub has_start: bool,
    /// The position of the latest event that surely came before its start, from 1; or 0.
    pub(super) began_after: usize,
    /// The position of its `ok` among all events, if it has one.
    pub(super) acknowledged: Option<usize>,
    pub(super) ops: Vec<Op>,
}

/// What a client knows about its transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// It committed.
    Committed,
    /// It aborted, so nobody may see its writes.
    Failed,
    /// It may have committed, and nobody knows what it read.
    Unknown,
}

/// Where an operation stands in a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct At {
    /// An index into [`History::transactions`].
    pub transaction: usize,
    /// Its position in that transaction, from 0.
    pub op: usize,
}

/// What a key holds.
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
    /// With the line that first showed it. Unknown while the key has only been found empty.
    pub(super) kind: Option<(KeyKind, u32)>,
    /// What a register held before the first transaction.
    pub(super) initial: Option<usize>,
}

impl Key {
    pub(super) fn is(&self, kind: KeyKind) -> bool {
        self.kind.is_some_and(|(own, _)| own == kind)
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
    pub(super) at: At,
    /// The value that the same transaction wrote to the key just before.
    pub(super) previous: Option<usize>,
    /// The value that it wrote next. If there is one, this write is intermediate.
    pub(super) next: Option<usize>,
}
