//! The state machine that a log drives, whatever protocol replicates the log: a key-value store that applies each
//! operation once. Sections are those of the Raft paper (Ongaro and Ousterhout 2014).

use litemap::LiteMap;

use sim::{OpId, ProcessId};

use crate::op::{Key, Op, Outcome, StoredValue, checked_decrement};

/// The store, with each client's latest answer: together they give exactly-once semantics (§8, thesis §6.3).
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct KvStateMachine {
    values: LiteMap<String, String>,
    sessions: LiteMap<ProcessId, Session>,
    effects: u64,
}

/// The latest operation of a client that was applied. Clients have one operation outstanding, so one is enough.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Session {
    /// The client's sequence number for it.
    pub seq: u32,
    pub outcome: Outcome,
}

/// One piece of a snapshot: a key, or a client's session.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum SnapshotItem {
    /// A key with its value.
    Value(Key, StoredValue),
    /// A client's latest operation with its answer.
    Session(ProcessId, Session),
}

impl SnapshotItem {
    /// Returns the length of the value in it.
    pub fn payload_bytes(&self) -> usize {
        match self {
            Self::Value(_, value) => value.len(),
            Self::Session(_, session) => session.outcome.payload_bytes(),
        }
    }
}

/// Whether an operation that was already applied is skipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deduplication {
    /// It is skipped (§8).
    On,
    /// It is applied again, which breaks the rule on purpose.
    Off,
}

impl KvStateMachine {
    /// Creates an empty store with this [applied count](Self::applied_count), to restore a snapshot into.
    pub fn with_applied_count(effects: u64) -> Self {
        Self { effects, ..Self::default() }
    }

    /// Applies an operation. One that was applied before, or that its client has given up and gone past, changes
    /// nothing: "if it receives a command whose serial number has already been
    /// executed, it responds immediately without re-executing the request" (§8).
    pub fn apply(&mut self, id: OpId, op: &Op, deduplication: Deduplication) {
        if self.was_applied(id) && deduplication == Deduplication::On {
            return;
        }
        self.effects += 1;
        let outcome = self.execute(op);
        self.sessions.insert(id.client, Session { seq: id.seq, outcome });
    }

    fn execute(&mut self, op: &Op) -> Outcome {
        match op {
            Op::Put { key, value } => {
                self.set(key, value);
                Outcome::Written
            }
            Op::Get { key } | Op::Read { key, .. } => self.read(key),
            Op::Append { key, value } => {
                match self.values.get_mut(key) {
                    Some(current) => current.push_str(value),
                    None => self.set(key, value),
                }
                Outcome::Written
            }
            Op::Cas { key, expected, value } => {
                if self.value(key) != expected.as_deref() {
                    return Outcome::ConditionFailed(self.value(key).map(str::to_owned));
                }
                self.set(key, value);
                Outcome::Written
            }
            Op::Delete { key } => {
                self.values.remove(key);
                Outcome::Written
            }
            Op::Take { key, count } => match checked_decrement(self.value(key), *count) {
                Some(rest) => {
                    self.set(key, &rest);
                    Outcome::Written
                }
                None => Outcome::ConditionFailed(self.value(key).map(str::to_owned)),
            },
            // Admin commands are not in the log.
            Op::Admin(_) => Outcome::Unknown,
        }
    }

    fn set(&mut self, key: &str, value: &str) {
        match self.values.get_mut(key) {
            Some(current) => {
                current.clear();
                current.push_str(value);
            }
            None => {
                self.values.insert(key.to_owned(), value.to_owned());
            }
        }
    }

    pub fn value(&self, key: &str) -> Option<&str> {
        self.values.get(key).map(String::as_str)
    }

    /// Returns the outcome of reading a key.
    pub fn read(&self, key: &str) -> Outcome {
        Outcome::Value(self.value(key).map(str::to_owned))
    }

    /// Whether an operation or a later one of its client was applied.
    pub fn was_applied(&self, id: OpId) -> bool {
        self.sessions.get(&id.client).is_some_and(|session| id.seq <= session.seq)
    }

    /// Returns an operation's outcome, if it is the latest one applied for its client.
    pub fn cached_outcome(&self, id: OpId) -> Option<&Outcome> {
        self.sessions.get(&id.client).filter(|session| session.seq == id.seq).map(|session| &session.outcome)
    }

    /// The keys and their values, by key.
    pub fn key_values(&self) -> impl Iterator<Item = (&str, &str)> {
        self.values.iter().map(|(key, value)| (key.as_str(), value.as_str()))
    }

    /// The clients' latest operations, by client.
    pub fn sessions(&self) -> impl Iterator<Item = (ProcessId, &Session)> {
        self.sessions.iter().map(|(client, session)| (*client, session))
    }

    /// Returns the length of all values in it, including those of cached outcomes.
    pub fn payload_bytes(&self) -> usize {
        let outcomes = self.sessions.values().map(|session| session.outcome.payload_bytes());
        self.values.values().map(String::len).chain(outcomes).sum()
    }

    /// Estimates the size of a clone, which shares nothing.
    pub fn bytes_per_clone(&self) -> usize {
        let text: usize = self.values.iter().map(|(key, value)| key.len() + value.len()).sum();
        let rows = self.values.len() * size_of::<(String, String)>();
        size_of::<Self>() + text + rows + self.sessions.len() * size_of::<(ProcessId, Session)>()
    }

    /// Returns the number of operations applied, including reads but not skipped duplicates.
    pub fn applied_count(&self) -> u64 {
        self.effects
    }

    /// Returns its contents as snapshot items: the keys, then the sessions.
    pub fn snapshot_items(&self) -> impl Iterator<Item = SnapshotItem> {
        let values = self.values.iter().map(|(key, value)| SnapshotItem::Value(key.clone(), value.clone()));
        values.chain(self.sessions.iter().map(|(client, session)| SnapshotItem::Session(*client, session.clone())))
    }

    /// Puts back one of [`KvStateMachine::snapshot_items`].
    pub fn restore_snapshot_item(&mut self, item: &SnapshotItem) {
        match item {
            SnapshotItem::Value(key, value) => {
                self.values.insert(key.clone(), value.clone());
            }
            SnapshotItem::Session(client, session) => {
                self.sessions.insert(*client, session.clone());
            }
        }
    }
}

#[cfg(test)]
mod tests;
