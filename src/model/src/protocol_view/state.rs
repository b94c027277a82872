//! The types in which a protocol shows its processes, messages and timers.

use sim::{OpId, ProcessId, Protocol, Span};

use crate::op::Epoch;
use crate::view::{LogView, MessageShape, PeerView, Role, RoleDetail, Row, RowGroup, StoreEntry};

/// A server's memory while it is up, or its disk while it is down.
pub enum ServerState<'a, P: Protocol> {
    /// It runs.
    Up(&'a P::Process),
    /// It is down; this is on its disk.
    Down(&'a sim::DiskOf<P>),
}

// Derived impls would require `P: Copy`, which references don't need.
impl<P: Protocol> Copy for ServerState<'_, P> {}

impl<P: Protocol> Clone for ServerState<'_, P> {
    fn clone(&self) -> Self {
        *self
    }
}

/// A server's state, for display.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerDisplay {
    pub role: Role,
    /// The protocol's name for that role.
    pub role_name: &'static str,
    /// The special case of that role, if it is one.
    pub role_detail: Option<RoleDetail>,
    /// Whether it keeps a log, up or down.
    pub keeps_log: bool,
    pub epoch: u64,
    pub log: LogView,
    /// Its state in groups.
    pub inspector_groups: Vec<RowGroup>,
    /// The contents of its state machine, at most [`STORE_KEYS_MAX`] keys.
    pub kv_entries: Vec<StoreEntry>,
    /// The replication progress of the other servers, if it is the leader.
    pub peer_progress: Vec<PeerView>,
}

impl ServerDisplay {
    /// Creates a follower with only a role name: no log, epoch or store.
    pub fn follower_named(role_name: &'static str) -> Self {
        let (log, groups, store, peers) = (LogView::default(), Vec::new(), Vec::new(), Vec::new());
        Self {
            role: Role::Follower,
            role_name,
            role_detail: None,
            keeps_log: false,
            epoch: 0,
            log,
            inspector_groups: groups,
            kv_entries: store,
            peer_progress: peers,
        }
    }
}

/// The most keys of a state machine that are in the picture.
pub const STORE_KEYS_MAX: usize = 64;

/// A client's state, for display. Its pending operation is taken from the history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClientDisplay {
    /// The server that it would ask next.
    pub target_server: Option<ProcessId>,
    /// The number of acknowledged operations.
    pub acked_ops: u32,
    /// The number of operations that it gave up on.
    pub timed_out_ops: u32,
    /// The number of operations that were refused or failed, and so had no effect.
    pub failed_ops: u32,
}

/// The way a server's timer is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimerDisplay {
    /// A timeout that would change the server's role, with its maximum duration.
    RoleChangeTimeout(Span),
    /// A timer for routine work such as heartbeats, with its maximum duration.
    Periodic(Span),
    /// Not shown.
    Hidden,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageDisplay {
    /// The shape that it is drawn in.
    pub shape: MessageShape,
    /// The protocol's name for it.
    pub kind: &'static str,
    /// The sender's epoch; 0 for none.
    pub epoch: u64,
    /// A short label for the client operation that it carries, or empty.
    pub label: String,
    pub fields: Vec<Row>,
}

/// A change that the timeline draws.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimelineChange {
    /// The server takes on this role in this epoch.
    RoleChanged(Role, Epoch),
    /// Its commit index advanced.
    Committed,
    /// It appended an operation to its log.
    Appended {
        /// The operation.
        id: OpId,
        index: u64,
        epoch: u64,
    },
}
