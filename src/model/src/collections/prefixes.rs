//! The prefixes seen in any log, so that a monitor can check that two logs that agree on an entry also agree on all
//! earlier ones.

use sim::ProcessId;

use crate::collections::chunked::ChunkedVec;

/// Log prefixes, by the index and epoch of their last entry. Most indexes have only one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LogPrefixes {
    /// The first that was seen at each index, from 1.
    first: ChunkedVec<Option<LogPrefix>>,
    /// The others, with their indices.
    more: Vec<(u64, LogPrefix)>,
}

/// A prefix of some log, known by its last entry's epoch and its digest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogPrefix {
    /// The epoch of its last entry.
    pub epoch: u64,
    /// The digest of the log up to that entry.
    pub digest: u64,
    /// The server in whose log it was first seen.
    pub first_seen_on: ProcessId,
}

impl LogPrefixes {
    /// Records a prefix, or returns the known one that ends at the same index and epoch.
    pub fn insert_or_get(&mut self, index: u64, prefix: LogPrefix) -> Option<LogPrefix> {
        let slot = usize::try_from(index - 1).expect("a log fits into memory");
        // A log may be scanned from its end, so higher indexes can come first.
        while self.first.len() <= slot {
            self.first.push(None);
        }
        if let Some(Some(first)) = self.first.get(slot) {
            if first.epoch == prefix.epoch {
                return Some(*first);
            }
        } else {
            *self.first.get_mut(slot).expect("it was made just now") = Some(prefix);
            return None;
        }
        let known = self.more.iter().find(|(at, known)| (*at, known.epoch) == (index, prefix.epoch));
        if let Some((_, known)) = known {
            return Some(*known);
        }
        self.more.push((index, prefix));
        None
    }

    /// Estimates the bytes that a clone doesn't share.
    pub fn bytes_per_clone(&self) -> usize {
        self.first.bytes_per_clone() + self.more.len() * size_of::<(u64, LogPrefix)>()
    }
}
