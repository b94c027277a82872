//! The news that nodes spread about each other.

use model::view::scene::Belief;
use sim::ProcessId;

/// A belief about one incarnation of a node. The greater of two is the newer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Status {
    pub incarnation: u32,
    pub belief: Belief,
}

/// News about a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Update {
    pub node: ProcessId,
    pub status: Status,
    /// The node that first said so.
    pub origin: ProcessId,
}
