//! The messages between nodes and clients.

use std::sync::Arc;

use model::collections::members::Members;
use model::op::{Op, Outcome};
use sim::OpId;

use crate::entry::{Entry, Vector};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Periodically reports the sender's progress.
    Heartbeat {
        /// The length of each stream at the sender.
        version_vector: Vector,
        commit_index: u64,
        /// The peers that the sender hears from.
        live_peers: Members,
        incarnations: Vector,
    },
    /// Entries that the receiver may lack.
    Entries { entries: Arc<[Arc<Entry>]>, incarnation: u64, commit_index: u64 },
    /// Confirms to the home that the sender has stored its stream up to an index.
    EntriesAck { stored_index: u64 },
    /// Forwards a client's operation to the home, or to a node that can reach it.
    ForwardRequest {
        id: OpId,
        op: Op,
        /// The entries that a read must see.
        required_vector: Vector,
    },
    ForwardResponse {
        id: OpId,
        outcome: Outcome,
        /// For a read, the serving node's version vector; for a write, its index in the home's stream.
        served_vector: Vector,
        commit_index: u64,
    },
    Request {
        /// Identifies a retry as a duplicate.
        id: OpId,
        op: Op,
        /// The client's session token: its reads and writes so far. Empty unless tokens are enabled.
        session_token: Vector,
    },
    /// The operation is complete, or refused.
    Reply {
        id: OpId,
        outcome: Outcome,
        /// The entries that this operation read or wrote.
        session_token: Vector,
    },
}
