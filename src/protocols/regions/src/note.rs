//! Trace notes: each records a rule that fired or a state change. "Why?" explanations are built from them.

use model::collections::members::Members;
use model::op::{Admin, Op};
use sim::{OpId, ProcessId};

use crate::config::Region;
use crate::entry::EntryId;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    BootedOrRecovered {
        region: Region,
        is_home: bool,
    },
    /// A node has heard nothing from these peers for too long.
    PeersUnreachable {
        peers: Members,
        /// The home, if it is among them.
        home: Option<ProcessId>,
    },
    PeerBecameReachable {
        peer: ProcessId,
        is_home: bool,
    },
    /// A node executed an operation locally. `index` is its position in that node's log.
    ServedLocally {
        index: u64,
        entry_id: EntryId,
        id: OpId,
        op: Op,
        region: Region,
    },
    /// The home appended an operation to its stream. `index` is its position in the home's log.
    SequencedByHomeNode {
        index: u64,
        entry_id: EntryId,
        id: OpId,
        op: Op,
        region: Region,
    },
    /// A node appended received entries at `first_index..=last_index` of its log.
    EntriesReceived {
        from: ProcessId,
        first_index: u64,
        last_index: u64,
        /// The operation, if there is only one.
        only_op: Option<Op>,
    },
    /// The home committed `first_index..=last_index` of its stream, which `copies` of `node_count` nodes have.
    CommittedByMajority {
        first_index: u64,
        last_index: u64,
        copies: u8,
        node_count: u8,
    },
    /// A node applied the committed entries `first_index..=last_index` of the home's stream.
    CommittedEntriesApplied {
        first_index: u64,
        last_index: u64,
    },
    /// The entries `first_index..=last_index` of a node's log are committed or replicated everywhere.
    EntriesReplicatedOrCommitted {
        first_index: u64,
        last_index: u64,
    },
    OpForwarded {
        id: OpId,
        op: Op,
        to: ProcessId,
        home: ProcessId,
    },
    OpRefused {
        id: OpId,
        op: Op,
        why: RefusalReason,
    },
    PreconditionFailed {
        id: OpId,
        op: Op,
        actual_value: Option<String>,
    },
    /// A request waits until the node has caught up with the client's session.
    WaitingForSessionToken {
        id: OpId,
        op: Op,
    },
    ReadServed {
        id: OpId,
        key: String,
        value: Option<String>,
    },
    /// A retry of an executed operation is answered without executing it again.
    RetryDeduplicated {
        id: OpId,
    },
    /// A node found two concurrent writes to a register.
    WriteConflict {
        key: String,
        kept: Option<String>,
        lost: Option<String>,
    },
    /// A node found that more pieces were sold than were in stock.
    StockOversold {
        quantity: u64,
    },
    AdminCommandRefused {
        admin: Admin,
    },
    /// A client retries at another node after getting no reply.
    ClientSwitchedServer {
        id: OpId,
        server: ProcessId,
    },
    ClientQueueFull {
        op: Op,
    },
    /// A node's disk was wiped, so it serves no clients until it has caught up with all its peers.
    RecoveryStarted,
}

/// The reason a node refuses an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RefusalReason {
    HomeUnreachable {
        home: ProcessId,
    },
    /// The home can't reach a majority.
    NoMajority,
    /// The key's data type does not support the operation.
    UnsupportedOpForKey,
    /// A forwarded operation timed out. Only `refuse_on_forward_timeout` treats that as a refusal.
    ForwardTimedOut,
}
