//! Events that processes record in the trace.

use sim::ProcessId;

use crate::Update;

/// A decision or state change, with the facts behind it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    UpdateApplied(Update),
    /// A replica has too few places for a request.
    InsufficientCapacity {
        requested: u32,
        /// The places that it has, or believes to be free.
        available: i64,
    },
    StateMerged {
        from: ProcessId,
        /// The first key whose value changed, and its new value.
        first_changed_key: Option<(String, Option<String>)>,
    },
    SwitchedServer(ProcessId),
    ClientQueueFull,
}
