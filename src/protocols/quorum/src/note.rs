//! Trace notes: each records a rule that fired and the facts behind it. [`super::words`] turns them into sentences.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use model::collections::members::Members;
use model::op::{Admin, Op};
use sim::{OpId, ProcessId};

use crate::request::RequestKind;
use crate::version::Versions;

/// The way a version reached a server, with the sender.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum VersionSource {
    Write(ProcessId),
    ReadRepair(ProcessId),
    HintedHandoff(ProcessId),
    AntiEntropy(ProcessId),
}

/// The versions that a request's responders stored or returned. The messages already hold them, so they aren't hashed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Responses(pub RequestKind);

impl Hash for Responses {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// A rule that fired or a state change.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    CoordinatingRequest {
        id: OpId,
        op: Op,
        /// In preference list order.
        replicas: Vec<ProcessId>,
    },
    VersionsStored {
        key: String,
        /// The key's versions after the merge.
        versions: Arc<Versions>,
        source: VersionSource,
    },
    /// A server removed a deleted key instead of keeping a tombstone.
    DeletedWithoutTombstone {
        key: String,
    },
    /// A write changed nothing, because the replica has that version or a newer one.
    StaleWriteIgnored {
        key: String,
        coordinator: ProcessId,
    },
    WriteAcknowledged {
        id: OpId,
        key: String,
        /// The servers that stored the version, a hint of it, or a replacement.
        holders: Members,
        responses: Responses,
    },
    ReadAnswered {
        id: OpId,
        key: String,
        versions: Arc<Versions>,
        responders: Members,
        responses: Responses,
    },
    /// Sloppy quorum: a coordinator asks a fallback in place of a silent replica.
    FallbackServerAsked {
        id: OpId,
        unresponsive: ProcessId,
        fallback: ProcessId,
    },
    /// A coordinator has too few responses and no server left to ask.
    QuorumNotReached {
        id: OpId,
        responses: u8,
        required: u8,
        unresponsive: Members,
    },
    HintStored {
        replica: ProcessId,
        key: String,
        versions: Arc<Versions>,
    },
    HandoffStarted {
        replica: ProcessId,
        key_count: u8,
    },
    /// A hint was delivered, so its holder drops it.
    HintDelivered {
        replica: ProcessId,
        key: String,
    },
    /// A hint is dropped without confirmation that it arrived.
    HintDroppedBeforeAck {
        replica: ProcessId,
        key: String,
    },
    ReadRepairSent {
        key: String,
        versions: Arc<Versions>,
        targets: Members,
    },
    AntiEntropyStarted {
        peer: ProcessId,
    },
    ReplicasInSync {
        peer: ProcessId,
    },
    /// Anti-entropy found differing ranges at a level of the Merkle tree.
    MerkleRangesDiffer {
        peer: ProcessId,
        range_count: u16,
        level: u8,
    },
    DifferingRangesSent {
        to: ProcessId,
        key_count: u16,
        wants_reply: bool,
    },
    UnsupportedOp {
        id: OpId,
        op: Op,
    },
    AdminCommandRefused {
        admin: Admin,
    },
    /// A client retries at another server after getting no reply.
    ClientSwitchedServer {
        id: OpId,
        server: ProcessId,
    },
    ClientQueueFull {
        op: Op,
    },
}
