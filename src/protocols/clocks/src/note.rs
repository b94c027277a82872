//! Events that processes record in the trace.
//!
//! Notes are typed, and [`crate::words`] turns them into sentences.

use std::sync::Arc;

use model::op::{Admin, Op};
use sim::{OpId, ProcessId, Span};

use crate::stamp::Stamp;
use crate::store::{Version, WriteResolution};

/// A decision or state change, with the facts behind it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// A replica starts accepting reads and writes.
    Booted {
        /// The stamp restored from disk, if any.
        restored_stamp: Option<Stamp>,
    },
    /// A message arrived and advanced the receiver's clock.
    ClockAdvancedOnReceive(Stamp),
    /// A replica accepted a client's write.
    WriteAccepted { version: Arc<Version>, op: Op },
    /// A replica resolved a local or remote write against the existing versions.
    VersionsReconciled(WriteResolution),
    /// A replica resent `count` unacknowledged writes.
    WritesResent { to: ProcessId, count: u32 },
    /// A replica ignored a message whose stamp was too far ahead of its wall clock.
    StampTooFarAhead { from: ProcessId, ahead_by: Span, max_ahead: Span },
    /// A replica issues no stamps, because its wall clock is more than `max_ahead` behind its latest stamp.
    WaitingForWallClock { ahead_by: Span, max_ahead: Span },
    /// A replica answered a retry without applying the operation again.
    RetryDeduplicated { id: OpId },
    /// A replica refused an admin command.
    AdminCommandRefused { command: Admin },
    /// A client switched to another replica, after a timeout if `after_timeout` is set.
    ClientSwitchedServer { id: OpId, server: ProcessId, after_timeout: bool },
    /// A client dropped an operation because its queue was full.
    ClientQueueFull { op: Op },
    /// A replica booted from a wiped disk, and serves nothing until it has every peer's state.
    RecoveryStarted,
}
