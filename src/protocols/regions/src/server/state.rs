//! A node's in-memory state.

use litemap::LiteMap;
use model::collections::members::Members;
use model::op::{Op, Outcome};
use sim::{OpId, ProcessId, Time};

use crate::config::RegionsConfig;
use crate::disk::DiskState;
use crate::entry::{Entry, EntryId, Vector};
use crate::store::Store;

type VectorIncludingWrite = Vector;
type VectorAtServingNode = Vector;

/// Volatile state: lost in a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct VolatileState {
    /// The result of all locally served entries and the committed part of the home's stream.
    pub store: Store,
    /// Home only: the store including uncommitted entries. The home decides by it, because they will all commit.
    pub speculative_store: Option<Box<Store>>,
    pub last_heartbeats: LiteMap<ProcessId, PeerHeartbeat>,
    /// The peers it hears from, as last noted in the trace.
    pub live_peers: Members,
    pub send_progress: LiteMap<ProcessId, SendProgress>,
    /// After a wipe: the peers that know of it, and the join of their version vectors.
    pub wipe_recovery_acks: (Members, Vector),
    /// Requests waiting for the node to catch up.
    pub requests_awaiting_catch_up: Vec<WaitingRequest>,
    /// Replies to writes, each waiting for the local commit index to reach the given index.
    pub deferred_replies: Vec<(u64, OpId, Outcome)>,
    pub forwarded_ops: LiteMap<OpId, ForwardedOp>,
    /// Home only: the requesters waiting for an operation to commit.
    pub ops_awaiting_commit: Vec<(OpId, ProcessId)>,
    /// Each client's latest known operation that a node served locally.
    pub last_local_op_by_client: LiteMap<ProcessId, (u32, EntryId)>,
    /// Each client's latest operation in the home's stream.
    pub last_ordered_op_by_client: LiteMap<ProcessId, (u32, u64)>,
    /// The log index up to which every entry is committed or replicated everywhere.
    pub replicated_or_committed_index: u64,
    /// The last step's replies to clients, for the invariant checker.
    pub replies_this_step: Vec<SentReply>,
}

/// The entries sent to a peer. Delivery is checked periodically, and overdue entries are resent.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SendProgress {
    pub sent_vector: Vector,
    /// The value of `sent_vector` at the last check.
    pub sent_vector_at_last_check: Vector,
    pub last_checked_at: Time,
}

/// A peer's latest heartbeat.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PeerHeartbeat {
    /// On the receiver's clock.
    pub received_at: Time,
    pub version_vector: Vector,
    pub live_peers: Members,
}

/// A request that may have to wait for the node to catch up.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct WaitingRequest {
    /// The client, or the node that forwarded the request.
    pub requester: ProcessId,
    pub op_id: OpId,
    pub op: Op,
    /// The entries that the node must apply first.
    pub required_vector: Vector,
    /// Whether the wait has been noted in the trace.
    pub has_noted_its_wait: bool,
}

/// A forwarded operation that awaits its response.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ForwardedOp {
    pub requester: ProcessId,
    pub op: Op,
    pub next_hop: ProcessId,
    /// On this node's clock.
    pub sent_at: Time,
    /// Whether it was forwarded only once, in which case a refusal is final.
    pub is_first_attempt: bool,
}

/// A reply to a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SentReply {
    pub op_id: OpId,
    pub kind: ReplyKind,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ReplyKind {
    /// Holds the smallest version vector that includes the write.
    Write(VectorIncludingWrite),
    /// Holds the version vector of the node that served the read.
    Read(VectorAtServingNode),
    Other,
}

impl WaitingRequest {
    pub(super) fn new(requester: ProcessId, op_id: OpId, op: Op, required_vector: Vector) -> Self {
        Self { requester, op_id, op, required_vector, has_noted_its_wait: false }
    }
}

impl VolatileState {
    /// Rebuilds the in-memory state from the disk.
    pub fn new(config: &RegionsConfig, nodes: u8, is_home: bool, disk: &DiskState) -> Self {
        let mut volatile = Self {
            store: Store::new(config.initial_stock, &config.broken_rules),
            speculative_store: is_home.then(|| Box::new(Store::new(config.initial_stock, &config.broken_rules))),
            last_heartbeats: LiteMap::new(),
            live_peers: Members::EMPTY,
            send_progress: LiteMap::new(),
            wipe_recovery_acks: Default::default(),
            requests_awaiting_catch_up: Vec::new(),
            deferred_replies: Vec::new(),
            forwarded_ops: LiteMap::new(),
            ops_awaiting_commit: Vec::new(),
            last_local_op_by_client: LiteMap::new(),
            last_ordered_op_by_client: LiteMap::new(),
            replicated_or_committed_index: 0,
            replies_this_step: Vec::new(),
        };
        for entry in disk.log.iter_from(1) {
            if entry.entry_id.stream_id != nodes {
                volatile.record_served(entry);
                volatile.store.apply(entry, nodes);
            } else {
                volatile.record_ordered(entry);
                if entry.entry_id.seq <= disk.commit_index {
                    volatile.store.apply(entry, nodes);
                }
            }
            if let Some(ahead) = &mut volatile.speculative_store {
                ahead.apply(entry, nodes);
            }
        }
        volatile
    }

    pub(super) fn record_served(&mut self, entry: &Entry) {
        if self.last_local_op_by_client.get(&entry.op_id.client).is_none_or(|(seq, _)| *seq < entry.op_id.seq) {
            self.last_local_op_by_client.insert(entry.op_id.client, (entry.op_id.seq, entry.entry_id));
        }
    }

    pub(super) fn record_ordered(&mut self, entry: &Entry) {
        self.last_ordered_op_by_client.insert(entry.op_id.client, (entry.op_id.seq, entry.entry_id.seq));
    }
}
