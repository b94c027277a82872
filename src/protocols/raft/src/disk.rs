//! A server's disk: "persistent state on all servers" of Figure 2, and the snapshots of §7.

use std::sync::Arc;

use sim::{Disk, ProcessId};

use crate::log::{Entry, Log};
use crate::snapshot::{IncomingSnapshot, Snapshot, SnapshotChunk};

/// Persistent state. A server holds one in memory and changes both it and its disk by the same [`DiskWrite`]s.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct PersistentState {
    /// The latest term that the server has seen (`currentTerm`); 0 at first boot.
    pub term: u64,
    /// The candidate it voted for in that term (`votedFor`).
    pub voted_for: Option<ProcessId>,
    /// Its log (`log[]`), after what the snapshot covers.
    pub log: Log,
    /// The snapshot that replaces the compacted entries (§7).
    pub snapshot: Option<Arc<Snapshot>>,
    /// A partly received snapshot from a leader.
    pub incoming_snapshot: Option<Arc<IncomingSnapshot>>,
}

/// An atomic change to the disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum DiskWrite {
    /// A term and its vote, written together so that a new term is never paired with an old vote.
    TermAndVote { term: u64, voted_for: Option<ProcessId> },
    /// An entry at the end of the log.
    Append(Entry),
    /// Removes the entries from an index on.
    Truncate {
        /// The first index removed.
        from_index: u64,
    },
    /// Stores a snapshot and drops the entries it covers. Later entries are kept only if the log has the snapshot's
    /// last entry (Figure 13, 6 and 7).
    Snapshot(Arc<Snapshot>),
    /// A chunk of a leader's snapshot (Figure 13, 2 and 3).
    SnapshotChunk(Arc<SnapshotChunk>),
}

impl Disk for PersistentState {
    type Write = DiskWrite;

    fn bytes(&self) -> usize {
        size_of::<Self>() + self.log.bytes_per_clone()
    }

    fn apply(&mut self, write: &DiskWrite) {
        match write {
            &DiskWrite::TermAndVote { term, voted_for } => (self.term, self.voted_for) = (term, voted_for),
            DiskWrite::Append(entry) => self.log.push(entry.clone()),
            DiskWrite::Truncate { from_index } => self.log.truncate_from(*from_index),
            DiskWrite::Snapshot(snapshot) => {
                self.log.compact_through(snapshot.last_included, snapshot.log_digest);
                let covered = snapshot.last_included.index;
                self.incoming_snapshot.take_if(|incoming| incoming.snapshot.last_included.index <= covered);
                self.snapshot = Some(Arc::clone(snapshot));
            }
            DiskWrite::SnapshotChunk(chunk) => {
                let incoming = IncomingSnapshot::with_chunk(self.incoming_snapshot.as_deref(), chunk);
                self.incoming_snapshot = incoming.map(Arc::new);
            }
        }
    }
}
