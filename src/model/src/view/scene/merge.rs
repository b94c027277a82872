//! Replicas that merge their states, beside what really happened. Both views list the replicas in the order of their ids.

use sim::ProcessId;

use super::Move;

/// A replicated counter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CounterView {
    /// Each replica's copy.
    pub replicas: Vec<CounterReplica>,
    /// The most that may be counted, if there is a limit.
    pub limit: Option<u32>,
    /// The transfers of places from one replica to another.
    pub moves: Vec<Move>,
}

/// One replica's copy of a counter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CounterReplica {
    /// The people who really came here. One who was counted at two replicas belongs to the first.
    pub really_came: u32,
    /// Its count for each replica. Its count for itself is the true one.
    pub by_author: Vec<u32>,
    /// The places that are left of its own share, if the limit is shared out.
    pub free: Option<u32>,
    /// The number of people that it has turned away.
    pub turned_away: u32,
    /// The latest state that was sent to it.
    pub received: Option<IncomingState<CounterUpdate>>,
    /// The replica whose acknowledgment to it was lost since its latest update, if there is one.
    pub lost_ack_from: Option<ProcessId>,
}

/// The counter data in a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CounterUpdate {
    /// Add this much.
    Increment(u32),
    /// The sender's own total.
    Total(u32),
}

/// A state from another replica.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IncomingState<T> {
    pub from: ProcessId,
    pub content: T,
    /// Whether it is still on its way.
    pub is_in_flight: bool,
    /// Whether the same state has arrived before.
    pub is_repeat: bool,
}

/// A replicated set of items, or a single value as a set of one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListView {
    /// The name of the list or the value.
    pub name: String,
    /// Each replica's copy, with a cell for each item that has ever been added.
    pub replicas: Vec<ListReplica>,
    /// The items that a correct merge of all changes keeps; `None` for a single value.
    pub expected: Option<Vec<String>>,
}

/// One replica's copy of a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListReplica {
    pub cells: Vec<ListCell>,
    /// The latest list that was sent to it, unless it has changed its own since.
    pub received: Option<IncomingState<Vec<ListCell>>>,
}

/// An item's state in one copy of the list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListCell {
    pub item: String,
    /// The replica that added it.
    pub author: ProcessId,
    pub state: ItemState,
}

/// The state of an item in one copy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ItemState {
    /// The replica hasn't heard of it.
    Unknown,
    /// It is on the list.
    Listed,
    /// It was removed, and a tombstone says so.
    Tombstone,
    /// It was removed, and nothing says so.
    Erased,
    /// It was removed, but is on the list.
    Resurrected,
    /// Nobody removed it, but it is gone.
    Lost,
}
