//! A node's persistent state: the operations from all nodes, in order of arrival.

use core::hash::{Hash, Hasher};
use std::sync::Arc;

use litemap::LiteMap;
use model::collections::chunked::ChunkedVec;
use sim::{Digest, Disk, ProcessId};

use crate::entry::{Entry, EntryId, Vector};

/// Persistent state. A node applies the same [`DiskWrite`]s to its in-memory copy and to its disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct DiskState {
    /// False after a wipe, until the node has caught up with all its peers.
    pub is_intact_or_rebuilt: bool,
    /// Each node's latest known incarnation: the time of its restart after a wipe, in µs on its own clock, or 0.
    /// Messages from earlier incarnations are ignored.
    pub node_incarnations: Vector,
    pub log: Log,
    /// The commit index of the home's stream, as far as this node knows.
    pub commit_index: u64,
    /// Each client's latest operation that this node forwarded or refused.
    pub forwarding_records: LiteMap<ProcessId, ForwardingRecord>,
}

/// A record that a node forwarded or refused an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ForwardingRecord {
    pub client_seq: u32,
    /// A refused operation must never be executed.
    pub was_refused: bool,
}

/// An atomic change to the disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum DiskWrite {
    Append(Arc<Entry>),
    SetCommitIndex(u64),
    RecordForwarding(ProcessId, ForwardingRecord),
    SetIncarnations(Vector),
    MarkRebuiltAfterWipe,
}

impl Disk for DiskState {
    type Write = DiskWrite;

    fn bytes(&self) -> usize {
        size_of::<Self>()
            + self.log.memory_bytes()
            + self.forwarding_records.len() * size_of::<(ProcessId, ForwardingRecord)>()
    }

    fn apply(&mut self, write: &DiskWrite) {
        match write {
            DiskWrite::Append(entry) => self.log.push(Arc::clone(entry)),
            DiskWrite::SetCommitIndex(index) => self.commit_index = *index,
            DiskWrite::RecordForwarding(client, handled) => {
                self.forwarding_records.insert(*client, *handled);
            }
            DiskWrite::SetIncarnations(since) => self.node_incarnations.clone_from(since),
            DiskWrite::MarkRebuiltAfterWipe => self.is_intact_or_rebuilt = true,
        }
    }
}

/// Entries in order of arrival. No stream has gaps.
#[derive(Clone, Debug, Default)]
pub struct Log {
    entries: ChunkedVec<Arc<Entry>>,
    /// The log indexes of each stream's entries.
    streams: Vec<ChunkedVec<u64>>,
    /// A running digest of all entries.
    digest: u64,
}

impl Log {
    pub fn len(&self) -> u64 {
        self.entries.len() as u64
    }

    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Returns the number of entries from a stream.
    pub fn stream_len(&self, stream: u8) -> u64 {
        self.streams.get(usize::from(stream)).map_or(0, |stream| stream.len() as u64)
    }

    /// Returns the lengths of the first `streams` streams.
    pub fn version_vector(&self, streams: u8) -> Vector {
        (0..streams).map(|stream| self.stream_len(stream)).collect()
    }

    /// Returns the entry at a log index, counted from 1.
    pub fn at_index(&self, index: u64) -> Option<&Arc<Entry>> {
        self.entries.get(usize::try_from(index.checked_sub(1)?).ok()?)
    }

    pub fn index_of_entry(&self, dot: EntryId) -> Option<u64> {
        let nth = usize::try_from(dot.seq.checked_sub(1)?).ok()?;
        self.streams.get(usize::from(dot.stream_id))?.get(nth).copied()
    }

    pub fn get_by_id(&self, dot: EntryId) -> Option<&Arc<Entry>> {
        self.at_index(self.index_of_entry(dot)?)
    }

    /// Iterates from a log index, in order of arrival.
    pub fn iter_from(&self, index: u64) -> impl Iterator<Item = &Arc<Entry>> {
        self.entries.iter_from(usize::try_from(index.saturating_sub(1)).unwrap_or(usize::MAX))
    }

    /// Estimates the memory that a clone does not share.
    pub fn memory_bytes(&self) -> usize {
        size_of::<Self>()
            + self.entries.bytes_per_clone()
            + self.streams.iter().map(ChunkedVec::bytes_per_clone).sum::<usize>()
    }

    /// Appends an entry, which must be the next in its stream.
    pub fn push(&mut self, entry: Arc<Entry>) {
        let stream = usize::from(entry.entry_id.stream_id);
        if self.streams.len() <= stream {
            self.streams.resize(stream + 1, ChunkedVec::default());
        }
        let place = self.len() + 1;
        self.streams[stream].push(place);
        let mut digest = Digest::default();
        (self.digest, &*entry).hash(&mut digest);
        self.digest = digest.finish();
        self.entries.push(entry);
    }
}

impl PartialEq for Log {
    fn eq(&self, other: &Self) -> bool {
        (self.len(), self.digest) == (other.len(), other.digest)
    }
}

impl Eq for Log {}

impl Hash for Log {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.len(), self.digest).hash(state);
    }
}
