//! The replicated log. It is never compacted.

use core::hash::{Hash, Hasher};
use std::sync::Arc;

use litemap::LiteMap;
use model::collections::chunked::ChunkedVec;
use model::op::Op;
use sim::{Digest, OpId, ProcessId};

/// A log. Index 0, with epoch 0, is the position before the first entry.
///
/// Each entry carries a digest of the log up to that point, so comparing two logs takes one 64-bit comparison. A
/// collision could hide a difference, but never invent one.
#[derive(Clone, Debug, Default)]
pub struct Log {
    links: ChunkedVec<ChainedEntry>,
    /// Each client's latest operation in the log.
    latest: LiteMap<ProcessId, OpSeqAndIndex>,
}

/// An entry with the digest of the log up to and including it.
#[derive(Clone, Debug, PartialEq)]
struct ChainedEntry {
    entry: Entry,
    digest: u64,
}

/// A client operation's sequence number and log index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct OpSeqAndIndex {
    pub seq: u32,
    pub index: u64,
}

/// A log entry. Clones share the command.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The epoch of the primary that appended it.
    pub epoch: u64,
    pub command: Arc<Command>,
    /// The cached digest of the epoch and the command.
    digest: u64,
}

/// The payload of an entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// The no-op that opens an epoch. A log that has it also has everything before it, so the log that ends in the
    /// later epoch is the more up to date, whatever the lengths.
    NoOp,
    ClientOp {
        id: OpId,
        op: Op,
    },
}

/// A log index and its entry's epoch. Ordered by epoch, then index, so the more up-to-date log has the greater end.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LogPosition {
    pub epoch: u64,
    /// Starts at 1; 0 is the position before the first entry.
    pub index: u64,
}

impl Entry {
    pub fn new(epoch: u64, command: Command) -> Self {
        let digest = Digest::of(&(epoch, &command));
        Self { epoch, command: Arc::new(command), digest }
    }

    /// Creates the no-op entry that opens an epoch.
    pub fn no_op(epoch: u64) -> Self {
        Self::new(epoch, Command::NoOp)
    }

    pub fn client_op(epoch: u64, id: OpId, op: Op) -> Self {
        Self::new(epoch, Command::ClientOp { id, op })
    }
}

impl Log {
    /// Returns the index of the last entry, or 0 if the log is empty.
    pub fn last_index(&self) -> u64 {
        self.links.len() as u64
    }

    pub fn last_position(&self) -> LogPosition {
        let epoch = self.links.last().map_or(0, |link| link.entry.epoch);
        LogPosition { epoch, index: self.last_index() }
    }

    pub fn get(&self, index: u64) -> Option<&Entry> {
        self.links.get(offset(index)?).map(|link| &link.entry)
    }

    /// Returns the epoch at an index: 0 at index 0, `None` past the end.
    pub fn epoch_at(&self, index: u64) -> Option<u64> {
        if index == 0 { Some(0) } else { self.get(index).map(|entry| entry.epoch) }
    }

    /// Returns the position at an index, or `None` past the end.
    pub fn position_at(&self, index: u64) -> Option<LogPosition> {
        self.epoch_at(index).map(|epoch| LogPosition { epoch, index })
    }

    /// Returns the digest of the log up to and including `index`, or `None` past the end.
    pub fn prefix_digest(&self, index: u64) -> Option<u64> {
        if index == 0 { Some(0) } else { self.links.get(offset(index)?).map(|link| link.digest) }
    }

    pub fn latest_op_of_client(&self, client: ProcessId) -> Option<OpSeqAndIndex> {
        self.latest.get(&client).copied()
    }

    /// Estimates the bytes that a clone does not share.
    pub fn bytes_per_clone(&self) -> usize {
        size_of::<Self>() + self.links.bytes_per_clone() + self.latest.len() * size_of::<(ProcessId, OpSeqAndIndex)>()
    }

    pub fn push(&mut self, entry: Entry) {
        let before = self.links.last().map_or(0, |link| link.digest);
        let digest = Digest::of(&(before, entry.digest));
        let index = self.last_index() + 1;
        if let Command::ClientOp { id, .. } = *entry.command {
            self.latest.insert(id.client, OpSeqAndIndex { seq: id.seq, index });
        }
        self.links.push(ChainedEntry { entry, digest });
    }

    /// Removes the entry at an index and all after it.
    pub fn truncate_from(&mut self, index: u64) {
        debug_assert!(index > 0, "the beginning of a log can't be removed");
        let kept: Vec<Entry> = self.entries_from(1, index - 1).cloned().collect();
        *self = kept.into_iter().collect();
    }

    /// Returns up to `count` entries, starting at `index`.
    pub fn entries_from(&self, index: u64, count: u64) -> impl Iterator<Item = &Entry> {
        let count = usize::try_from(count).unwrap_or(usize::MAX);
        self.links.iter_from(offset(index).unwrap_or(0)).take(count).map(|link| &link.entry)
    }

    /// Returns the index of the first entry whose epoch is at least `epoch`, or one past the end if there is none.
    pub fn first_index_with_epoch_at_least(&self, epoch: u64) -> u64 {
        let (mut low, mut high) = (1, self.last_index() + 1);
        while low < high {
            let middle = low + (high - low) / 2;
            let reached = self.get(middle).is_none_or(|entry| entry.epoch >= epoch);
            if reached { high = middle } else { low = middle + 1 }
        }
        low
    }
}

/// Converts a log index to a zero-based offset. An index too large for `usize` is past any end.
fn offset(index: u64) -> Option<usize> {
    index.checked_sub(1).map(|offset| usize::try_from(offset).unwrap_or(usize::MAX))
}

impl PartialEq for Log {
    fn eq(&self, other: &Self) -> bool {
        let end = self.last_position();
        end == other.last_position() && self.prefix_digest(end.index) == other.prefix_digest(end.index)
    }
}

impl Eq for Log {}

impl Hash for Log {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let end = self.last_position();
        (end, self.prefix_digest(end.index)).hash(state);
    }
}

impl FromIterator<Entry> for Log {
    fn from_iter<I: IntoIterator<Item = Entry>>(entries: I) -> Self {
        let mut log = Self::default();
        entries.into_iter().for_each(|entry| log.push(entry));
        log
    }
}

/// The label of a log cell: `x = 7`, `begin`.
impl core::fmt::Display for Command {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        match self {
            Self::NoOp => f.write_str("begin"),
            Self::ClientOp { op, .. } => op.fmt(f),
        }
    }
}
