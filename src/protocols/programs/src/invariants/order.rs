//! Checks that committed transactions are serializable, using only the versions they read and wrote (Adya, "Weak
//! Consistency", 1999). It shares no code with the database's own conflict detection.

use model::collections::chunked::ChunkedVec;

use crate::language::Name;
use crate::note::RowVersion;

/// The committed transactions, in commit order. Their dependencies form no cycle.
#[derive(Clone, Debug, Default)]
pub(super) struct History(ChunkedVec<Committed>);

#[derive(Clone, Debug)]
struct Committed {
    reads: Vec<RowVersion>,
    writes: Vec<RowVersion>,
    /// The lowest index of a transaction that may have to follow this one.
    reaches: usize,
}

/// Returns a row for which a transaction overwrites a later version than it read.
pub(super) fn lost_update(reads: &[RowVersion], writes: &[RowVersion]) -> Option<Name> {
    shared(reads, writes, |read, written| written > read + 1).cloned()
}

impl History {
    /// Adds a transaction. If it closes a cycle, returns a row on that cycle.
    pub(super) fn commit(&mut self, reads: &[RowVersion], writes: &[RowVersion]) -> Option<Name> {
        let mut new = Committed { reads: reads.to_vec(), writes: writes.to_vec(), reaches: self.0.len() };
        // It must precede those whose writes it missed. The search ends at the writer of each version read.
        for read in reads {
            for index in (0..self.0.len()).rev() {
                match self.at(index).writes.iter().find(|write| write.row == read.row) {
                    Some(write) if write.version > read.version => new.reaches = new.reaches.min(index),
                    Some(_) => break,
                    None => {}
                }
            }
        }
        let found = self.cycle(&new);
        self.0.push(new);
        found
    }

    fn cycle(&self, new: &Committed) -> Option<Name> {
        let (mut later, mut from): (Vec<usize>, _) = (Vec::new(), new);
        for next in 0.. {
            for index in from.reaches..self.0.len() {
                if !later.contains(&index) && from.precedes(self.at(index)).is_some() {
                    later.push(index);
                }
            }
            from = self.at(*later.get(next)?);
            if let Some(row) = from.precedes(new) {
                return Some(row.clone());
            }
        }
        None
    }

    fn at(&self, index: usize) -> &Committed {
        self.0.get(index).expect("places are counted from the history")
    }

    pub(super) fn bytes(&self) -> usize {
        self.0.bytes_per_clone()
    }
}

impl Committed {
    /// Returns a row that forces this transaction to precede `other`.
    fn precedes<'a>(&'a self, other: &Self) -> Option<&'a Name> {
        shared(&self.reads, &other.writes, |read, written| read < written)
            .or_else(|| shared(&self.writes, &other.writes, |mine, theirs| mine < theirs))
            .or_else(|| shared(&self.writes, &other.reads, |written, read| written <= read))
    }
}

/// Returns a row in both lists whose two versions satisfy `compare`.
fn shared<'a>(some: &'a [RowVersion], others: &[RowVersion], compare: fn(u32, u32) -> bool) -> Option<&'a Name> {
    let is_shared =
        |one: &&RowVersion| others.iter().any(|other| one.row == other.row && compare(one.version, other.version));
    some.iter().find(is_shared).map(|one| &one.row)
}
