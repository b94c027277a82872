//! Log entries: executed operations, each with its position in the stream of the node that executed it.

use core::fmt;

use model::op::{Op, Outcome};
use sim::OpId;

/// An entry's id: its position in a stream, counted from 1. Each node has a stream, numbered by its id, for the operations
/// it served locally. One more stream follows these: the home's stream, which holds the total order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EntryId {
    pub stream_id: u8,
    pub seq: u64,
}

/// An executed operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    pub entry_id: EntryId,
    pub op_id: OpId,
    pub op: Op,
    /// The executing node's wall clock in µs, raised above every timestamp that the node had seen.
    pub timestamp: i64,
    /// Decided once, by the executing node.
    pub effect: Effect,
}

/// An operation's effect on its key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Effect {
    /// Adds to a counter; the amount may be negative.
    AddToCounter(i64),
    SetRegister {
        value: Option<String>,
        /// The writes that this one has seen and replaces.
        superseded: Vec<EntryId>,
        /// The replaced writes that had lost to a concurrent write.
        superseded_losers: Vec<EntryId>,
    },
    /// No change, because the operation's precondition failed.
    PreconditionFailed { actual_value: Option<String> },
}

impl Entry {
    /// Returns the outcome to report to the client.
    pub fn client_outcome(&self) -> Outcome {
        match &self.effect {
            Effect::PreconditionFailed { actual_value } => Outcome::ConditionFailed(actual_value.clone()),
            Effect::AddToCounter(_) | Effect::SetRegister { .. } => Outcome::Written,
        }
    }
}

/// A version vector: the number of entries seen from each stream.
pub(crate) type Vector = Vec<u64>;

/// Whether `has` includes everything in `needs`. Missing components count as 0.
pub(crate) fn covers(has: &[u64], needs: &[u64]) -> bool {
    needs.iter().enumerate().all(|(stream, need)| has.get(stream).copied().unwrap_or(0) >= *need)
}

/// Formats the label of a log cell: `likes + 1`, followed by `: no` if the precondition failed.
impl fmt::Display for Entry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.effect {
            Effect::PreconditionFailed { .. } => write!(f, "{}: no", self.op),
            _ => self.op.fmt(f),
        }
    }
}
