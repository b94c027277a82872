//! The messages between servers and clients.

use std::sync::Arc;

use model::collections::vector::VersionVector;
use model::op::{Op, Outcome};
use sim::{OpId, ProcessId, Time};

use super::merkle::MerkleNode;
use super::version::{Version, Versions};

/// Identifies a coordinator's attempt at an operation by its start time on the coordinator's clock. A request may
/// arrive twice, and responses to the first attempt must not count towards the second.
pub(crate) type Attempt = Time;

pub(crate) type KeyVersions = Arc<[(String, Arc<Versions>)]>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    Request {
        id: OpId,
        op: Op,
        /// The versions of the key that the client has seen.
        causal_context: VersionVector,
        /// The client's wall clock when it began the operation, in µs.
        wall_clock_us: i64,
    },
    /// The operation is complete, or unsupported.
    Reply {
        id: OpId,
        outcome: Outcome,
        /// The versions that this reply reveals to the client.
        causal_context: VersionVector,
    },
    ReplicaWrite {
        id: OpId,
        attempt: Attempt,
        key: String,
        version: Arc<Version>,
        /// The intended replica, if the receiver is a fallback.
        hint: Option<ProcessId>,
    },
    /// The write is on disk.
    WriteAck {
        id: OpId,
        attempt: Attempt,
    },
    ReplicaRead {
        id: OpId,
        attempt: Attempt,
        key: String,
    },
    ReadResponse {
        id: OpId,
        attempt: Attempt,
        /// Includes hinted versions.
        versions: Arc<Versions>,
    },
    /// Sends the reconciled versions to a replica whose response was stale.
    ReadRepair {
        key: String,
        versions: Arc<Versions>,
    },
    /// Delivers a hint to its intended replica.
    HintedHandoff {
        key: String,
        versions: Arc<Versions>,
    },
    /// The delivered versions, identified by `digest`, are on disk.
    HandoffAck {
        key: String,
        digest: u64,
    },
    /// Anti-entropy: digests from one level of the sender's Merkle tree.
    MerkleDigests {
        digests: Arc<[(MerkleNode, u64)]>,
    },
    /// Anti-entropy: all the digests matched.
    DigestsMatch,
    /// Anti-entropy: the sender's keys in the leaves that differ.
    SyncDifferingKeys {
        leaves: Arc<[MerkleNode]>,
        rows: KeyVersions,
        /// Whether the receiver should send back the versions that the sender lacks.
        wants_reply: bool,
    },
}
