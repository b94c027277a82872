//! A topic's partitions, with the group that consumes them and the effects of its work.

use sim::ProcessId;

use super::Label;

/// A topic and its consumer group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TopicView {
    /// The process that stores the topic and coordinates the group.
    pub broker: ProcessId,
    /// The process that ships a parcel for each record.
    pub warehouse: ProcessId,
    /// The partitions, in order.
    pub partitions: Vec<PartitionView>,
    /// The consumers, by id.
    pub consumers: Vec<ConsumerView>,
    /// The number of rebalances that have been completed.
    pub generation: u32,
    /// Whether a rebalance is under way.
    pub is_rebalancing: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartitionView {
    /// Its records, by offset.
    pub records: Vec<RecordView>,
    /// The offset at which its next owner starts.
    pub committed: u32,
    /// The consumer that reads it.
    pub owner: Option<ProcessId>,
    /// The offset of the next record that its owner will process, if the owner is running.
    pub position: Option<u32>,
    /// The number of records from there on that its owner has polled and not yet processed.
    pub polled: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecordView {
    /// The number of parcels that were shipped for it.
    pub parcels: u16,
    /// The number of times that it was processed again, and recognised as a duplicate.
    pub skipped_repeats: u16,
    /// Whether the group has moved past it without shipping it.
    pub is_lost: bool,
    /// Whether a later record with its key was shipped before it.
    pub is_overtaken: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsumerView {
    /// Its current activity, if that isn't ordinary work.
    pub status: Label,
    pub is_failing: bool,
    /// The part of the poll deadline that its batch has used, in percent, while it works on one.
    pub deadline_percent: Option<u8>,
}
