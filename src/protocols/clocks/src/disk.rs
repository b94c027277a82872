//! A replica's durable state.

use std::sync::Arc;

use litemap::LiteMap;
use model::collections::chunked::ChunkedVec;
use model::op::Outcome;
use sim::{Disk, OpId, ProcessId};

use crate::causal_history::CausalHistory;
use crate::stamp::Stamp;
use crate::store::{Siblings, Store, Version};

type ThroughWriteSeq = u32;
type LastOwnWriteSeq = u32;

/// A replica keeps a copy in memory and applies each [`DiskWrite`] to both that copy and its disk.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ReplicaDisk {
    /// False on a wiped disk, until the replica has recovered its state from its peers.
    pub is_intact_or_rebuilt: bool,
    /// The stamp of the latest event. `None` before the first one, or if `reset_clock_on_restart` is set.
    pub latest_stamp: Option<Stamp>,
    /// The causal history of that event.
    pub causal_history: CausalHistory,
    pub store: Store,
    pub received_seqs: ReceivedWrites,
    /// This replica's writes, starting at the first that some peer has not acknowledged.
    own: ChunkedVec<Arc<Version>>,
    /// The number of its writes before those.
    discarded: u32,
    pub acked_seqs_by_peer: LiteMap<ProcessId, SeqSet>,
    pub last_reply_by_client: LastReplies,
}

/// The sequence numbers of the writes received from each replica.
pub(crate) type ReceivedWrites = LiteMap<ProcessId, SeqSet>;

/// Each client's latest completed operation and its outcome, for deduplication.
pub(crate) type LastReplies = LiteMap<ProcessId, (u32, Outcome)>;

/// A set of sequence numbers from 1: a contiguous prefix, plus a few beyond it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct SeqSet {
    through: u32,
    /// Sorted.
    beyond: Vec<u32>,
}

/// An atomic change to the disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum DiskWrite {
    SetLatestStamp(Option<Stamp>, CausalHistory),
    /// A write was received.
    StoreVersion {
        version: Arc<Version>,
        /// The versions of its key that remain.
        kept_versions: Siblings,
        /// Whether it originated at this replica.
        is_local_write: bool,
    },
    /// A peer acknowledged these writes.
    RecordPeerAck {
        peer: ProcessId,
        acked_seqs: Vec<u32>,
    },
    /// Discards this replica's writes up to this number, which all peers have acknowledged.
    DiscardAckedWrites(ThroughWriteSeq),
    RecordReply(OpId, Outcome),
    /// Adopts a peer's received writes and replies, after its versions have been merged.
    MergePeerState(ReceivedWrites, LastReplies),
    /// Recovery is complete. This replica's sequence numbers continue from the given one.
    RecoveryComplete(LastOwnWriteSeq),
}

impl ReplicaDisk {
    /// Returns a new disk, which needs no recovery, unlike a wiped one.
    pub fn new_intact() -> Self {
        Self { is_intact_or_rebuilt: true, ..Self::default() }
    }

    /// Returns the sequence number of this replica's latest write.
    pub fn last_own_seq(&self) -> u32 {
        self.discarded + u32::try_from(self.own.len()).unwrap_or(u32::MAX)
    }

    /// Returns this replica's writes up to `through` that the peer `by` has not acknowledged.
    pub fn unacked_writes(&self, by: ProcessId, through: u32) -> impl Iterator<Item = &Arc<Version>> {
        let acked = self.acked_seqs_by_peer.get(&by);
        let all = self.own.iter_from(0).take_while(move |version| version.seq <= through);
        all.filter(move |version| acked.is_none_or(|numbers| !numbers.contains(version.seq)))
    }

    pub fn has_received(&self, origin: ProcessId, number: u32) -> bool {
        self.received_seqs.get(&origin).is_some_and(|numbers| numbers.contains(number))
    }

    /// Returns the sequence number up to which all `peers` have acknowledged this replica's writes.
    pub fn seq_acked_by_all(&self, mut peers: impl Iterator<Item = ProcessId>) -> u32 {
        let through =
            |peer| self.acked_seqs_by_peer.get(&peer).map_or(0, |numbers| numbers.through).max(self.discarded);
        let first = peers.next().map_or(self.last_own_seq(), through);
        peers.map(through).fold(first, u32::min)
    }
}

impl SeqSet {
    pub fn contiguous_prefix_end(&self) -> u32 {
        self.through
    }

    pub fn contains(&self, number: u32) -> bool {
        number <= self.through || self.beyond.binary_search(&number).is_ok()
    }

    pub fn insert(&mut self, number: u32) {
        if self.contains(number) {
            return;
        }
        let place = self.beyond.partition_point(|beyond| *beyond < number);
        self.beyond.insert(place, number);
        self.insert_through(0);
    }

    /// Inserts every number up to and including `through`.
    pub fn insert_through(&mut self, through: u32) {
        self.through = self.through.max(through);
        while let Some(next) = self.beyond.first().copied().filter(|next| *next <= self.through + 1) {
            self.beyond.remove(0);
            self.through = self.through.max(next);
        }
    }

    pub fn len(&self) -> u32 {
        self.through + u32::try_from(self.beyond.len()).unwrap_or(0)
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}

impl Disk for ReplicaDisk {
    type Write = DiskWrite;

    fn bytes(&self) -> usize {
        let maps = (self.received_seqs.len() + self.acked_seqs_by_peer.len()) * size_of::<(ProcessId, SeqSet)>()
            + self.last_reply_by_client.len() * size_of::<(ProcessId, (u32, Outcome))>();
        size_of::<Self>() + self.store.memory_bytes() + self.own.bytes_per_clone() + maps
    }

    fn apply(&mut self, write: &DiskWrite) {
        match write {
            DiskWrite::SetLatestStamp(clock, past) => {
                (self.latest_stamp, self.causal_history) = (clock.clone(), past.clone());
            }
            DiskWrite::StoreVersion { version, kept_versions, is_local_write } => {
                self.store.set_versions(&version.key, kept_versions.clone());
                self.received_seqs.entry(version.origin_replica).or_default().insert(version.seq);
                if *is_local_write {
                    self.own.push(Arc::clone(version));
                }
            }
            DiskWrite::RecordPeerAck { peer, acked_seqs } => {
                let acked = self.acked_seqs_by_peer.entry(*peer).or_default();
                acked.insert_through(self.discarded);
                acked_seqs.iter().for_each(|number| acked.insert(*number));
            }
            DiskWrite::DiscardAckedWrites(through) => {
                let count = through.saturating_sub(self.discarded);
                self.own.drop_first_n(usize::try_from(count).unwrap_or(usize::MAX));
                self.discarded += count;
            }
            DiskWrite::RecordReply(id, outcome) => {
                self.last_reply_by_client.insert(id.client, (id.seq, outcome.clone()));
            }
            DiskWrite::MergePeerState(received_seqs, last_replies) => {
                for (origin, numbers) in received_seqs.iter() {
                    let mine = self.received_seqs.entry(*origin).or_default();
                    mine.insert_through(numbers.through);
                    numbers.beyond.iter().for_each(|number| mine.insert(*number));
                }
                for (client, (seq, outcome)) in last_replies.iter() {
                    if self.last_reply_by_client.get(client).is_none_or(|(latest, _)| latest < seq) {
                        self.last_reply_by_client.insert(*client, (*seq, outcome.clone()));
                    }
                }
            }
            DiskWrite::RecoveryComplete(after) => (self.is_intact_or_rebuilt, self.discarded) = (true, *after),
        }
    }
}
