//! The replicated log: entries numbered from 1, each with the term in which a leader created it (§5.3).
//!
//! A log knows neither its owner nor its commit index.

use core::hash::{Hash, Hasher};
use std::sync::Arc;

use model::collections::chunked::ChunkedVec;
use model::op::Op;
use sim::{Digest, OpId};

use crate::membership::Membership;

/// A log. Index 0 stands for its beginning, before the first entry; its term is 0. Once it was compacted (§7) it
/// begins after a later position, its base.
///
/// Each entry is stored with a digest of the log up to it, so comparing two logs takes one 64-bit comparison. A
/// collision could hide a difference but never invent one.
#[derive(Clone, Debug, Default)]
pub struct Log {
    base: LogPosition,
    base_digest: u64,
    links: ChunkedVec<Link>,
    /// The last position and the digest of the whole log, which every step looks at.
    end: (LogPosition, u64),
}

/// An entry with the digest of the log up to and including it.
#[derive(Clone, Debug, PartialEq)]
struct Link {
    entry: Entry,
    digest: u64,
}

/// One entry. Clones share the command.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The term of the leader that created it.
    pub term: u64,
    /// The command for the state machine.
    pub command: Arc<Command>,
    /// The cached digest of the term and the command.
    digest: u64,
}

/// The payload of an entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// Each leader begins its term with a no-op, so that it can commit earlier entries (§8).
    NoOp,
    ClientOp {
        /// The operation's id, used to detect duplicates (§8).
        id: OpId,
        op: Op,
    },
    /// A new cluster configuration (§6).
    Configuration(Membership),
    /// Opaque data for a state machine built on Raft, which orders and commits it but never reads it.
    ApplicationData(Vec<u8>),
}

/// An index with the term of the entry there. Positions of last entries are ordered by term first, then by
/// index: that order is "at least as up-to-date" (§5.4.1).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LogPosition {
    pub term: u64,
    /// Its index, from 1; 0 for the beginning of the log.
    pub index: u64,
}

impl Entry {
    pub fn new(term: u64, command: Command) -> Self {
        let digest = Digest::of(&(term, &command));
        Self { term, command: Arc::new(command), digest }
    }

    /// An entry that holds no operation.
    pub fn no_op(term: u64) -> Self {
        Self::new(term, Command::NoOp)
    }

    /// An entry that holds a client's operation.
    pub fn client_op(term: u64, id: OpId, op: Op) -> Self {
        Self::new(term, Command::ClientOp { id, op })
    }

    /// An entry that changes the configuration.
    pub fn configuration(term: u64, membership: Membership) -> Self {
        Self::new(term, Command::Configuration(membership))
    }

    /// A digest of its term and its command.
    pub fn digest(&self) -> u64 {
        self.digest
    }
}

impl Log {
    /// The position before the first entry: index 0, or the last entry that a snapshot covers.
    pub fn snapshot_position(&self) -> LogPosition {
        self.base
    }

    /// The index of the first entry that it holds or would hold.
    pub fn first_index(&self) -> u64 {
        self.base.index + 1
    }

    /// The index of the last entry; that of the base if there is none.
    pub fn last_index(&self) -> u64 {
        self.end.0.index
    }

    pub fn last_position(&self) -> LogPosition {
        self.end.0
    }

    /// A digest of the whole log: [`Log::prefix_digest`] its end.
    pub fn digest(&self) -> u64 {
        self.end.1
    }

    pub fn get(&self, index: u64) -> Option<&Entry> {
        self.links.get(self.offset(index)?).map(|link| &link.entry)
    }

    /// The term at an index: 0 at the beginning, `None` past the end and where the log was dropped.
    pub fn term_at(&self, index: u64) -> Option<u64> {
        let known = [self.end.0, self.base].into_iter().find(|position| position.index == index);
        known.map(|position| position.term).or_else(|| self.get(index).map(|entry| entry.term))
    }

    /// The position at an index, if the log reaches that far, and that far back.
    pub fn position_at(&self, index: u64) -> Option<LogPosition> {
        self.term_at(index).map(|term| LogPosition { term, index })
    }

    /// A digest of the whole log up to and including an index, also of what was dropped before the base; `None` past
    /// the end and before the base. Two logs with the same digest at an index are the same up to it.
    pub fn prefix_digest(&self, index: u64) -> Option<u64> {
        if index == self.base.index {
            return Some(self.base_digest);
        }
        self.links.get(self.offset(index)?).map(|link| link.digest)
    }

    /// The approximate number of bytes that a clone doesn't share.
    pub fn bytes_per_clone(&self) -> usize {
        size_of::<Self>() + self.links.bytes_per_clone()
    }

    /// Adds an entry at the end.
    pub fn push(&mut self, entry: Entry) {
        debug_assert!(entry.term >= self.last_position().term, "terms never fall along a log");
        let digest = Digest::of(&(self.digest(), entry.digest));
        self.end = (LogPosition { term: entry.term, index: self.last_index() + 1 }, digest);
        self.links.push(Link { entry, digest });
    }

    /// Removes the entry at an index and all after it. What was dropped before the base stays gone.
    pub fn truncate_from(&mut self, index: u64) {
        debug_assert!(index > self.base.index, "the beginning of a log can't be removed");
        if let Some(offset) = self.offset(index) {
            self.links.truncate(offset);
            self.find_end();
        }
    }

    /// Moves the base to `last`, whose prefix has this digest. Later entries are kept only if the log has that exact
    /// entry (Figure 13, 6 and 7). An older base is ignored.
    pub fn compact_through(&mut self, last: LogPosition, digest: u64) {
        if last.index < self.base.index {
            return;
        }
        if self.position_at(last.index) == Some(last) {
            let count = last.index - self.base.index;
            self.links.drop_first_n(usize::try_from(count).unwrap_or(usize::MAX));
        } else {
            self.links = ChunkedVec::default();
        }
        (self.base, self.base_digest) = (last, digest);
        self.find_end();
    }

    fn find_end(&mut self) {
        let index = self.base.index + self.links.len() as u64;
        let end_of = |link: &Link| (LogPosition { term: link.entry.term, index }, link.digest);
        self.end = self.links.last().map_or((self.base, self.base_digest), end_of);
    }

    /// At most `count` entries from an index on, or from the first that it holds.
    pub fn entries_from(&self, index: u64, count: usize) -> impl Iterator<Item = &Entry> {
        self.links.iter_from(self.offset(index).unwrap_or(0)).take(count).map(|link| &link.entry)
    }

    /// The index of the first entry that it holds whose term is at least `term`; one past the end if there is none.
    pub fn first_index_with_term_at_least(&self, term: u64) -> u64 {
        first_where(self.first_index(), self.last_index() + 1, |index| {
            self.get(index).is_none_or(|entry| entry.term >= term)
        })
    }

    /// The first index at which the two logs differ, or one past the end of the shorter. If they differ before
    /// both begin, the later of the two bases.
    pub fn first_differing_index(&self, other: &Self) -> u64 {
        let begin = self.base.index.max(other.base.index);
        let end = self.last_index().min(other.last_index()) + 1;
        // Once two logs have diverged, all digests after that differ.
        first_where(begin, end, |index| self.prefix_digest(index) != other.prefix_digest(index))
    }

    /// The offset of an index in `links`. An index that overflows `usize` is past the end.
    fn offset(&self, index: u64) -> Option<usize> {
        index.checked_sub(self.first_index()).map(|offset| usize::try_from(offset).unwrap_or(usize::MAX))
    }
}

/// Binary search: the first number in `low..high` for which a monotonic predicate holds, or `high`.
fn first_where(mut low: u64, mut high: u64, holds: impl Fn(u64) -> bool) -> u64 {
    while low < high {
        let middle = low + (high - low) / 2;
        if holds(middle) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    low
}

impl PartialEq for Log {
    fn eq(&self, other: &Self) -> bool {
        self.base == other.base && self.last_position() == other.last_position() && self.digest() == other.digest()
    }
}

impl Eq for Log {}

impl Hash for Log {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let end = self.last_position();
        (self.base, end, self.prefix_digest(end.index)).hash(state);
    }
}

impl FromIterator<Entry> for Log {
    fn from_iter<I: IntoIterator<Item = Entry>>(entries: I) -> Self {
        let mut log = Self::default();
        entries.into_iter().for_each(|entry| log.push(entry));
        log
    }
}

/// The label of a log cell: `x = 7`, `read x`, `no-op`.
impl core::fmt::Display for Command {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        match self {
            Self::NoOp => f.write_str("no-op"),
            Self::Configuration(membership) if membership.is_joint() => f.write_str("joint"),
            Self::Configuration(_) => f.write_str("members"),
            Self::ClientOp { op, .. } => op.fmt(f),
            Self::ApplicationData(_) => f.write_str("data"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_index_of_a_term_is_found_whether_the_log_has_it_or_not() {
        let log: Log = [1, 2, 2, 4, 4].into_iter().map(Entry::no_op).collect();
        for (term, first) in [(1, 1), (2, 2), (3, 4), (4, 4), (5, 6)] {
            assert_eq!(log.first_index_with_term_at_least(term), first, "term {term}");
        }
        assert_eq!(Log::default().first_index_with_term_at_least(1), 1);
    }

    #[test]
    fn up_to_date_means_a_later_last_term_and_only_then_a_longer_log() {
        let ends = [(0, 0), (1, 1), (1, 3), (2, 1), (2, 2), (3, 1)];
        let positions = ends.map(|(term, index)| LogPosition { term, index });
        assert!(positions.is_sorted(), "{positions:?}");
    }
}
