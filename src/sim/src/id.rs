//! Identifiers. They are plain integers, which keeps traces small and gives them a total order.

use serde::{Deserialize, Serialize};

/// A server or a client, numbered from 0 in the scenario's order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ProcessId(pub u8);

impl ProcessId {
    /// Returns the index into per-process tables.
    pub const fn index(self) -> usize {
        self.0 as usize
    }
}

/// A message, numbered from 0 in sending order across the whole run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct MsgId(pub u32);

/// An event's index in the trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct EventId(pub u32);

/// A client operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct OpId {
    pub client: ProcessId,
    /// The client's sequence number, which starts at 1 and is never reused within a run.
    pub seq: u32,
}
