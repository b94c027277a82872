//! Events that processes record in the trace.

use sim::ProcessId;

use crate::{Offsets, Record};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    Appended {
        partition: u8,
        offset: u32,
        record: Record,
    },
    TopicGrown {
        partitions: u8,
    },
    RebalanceBegins(RebalanceReason),
    RebalanceEnds {
        generation: u32,
        member_count: u8,
        idle_count: u8,
    },
    OffsetsCommitted {
        by: ProcessId,
        offsets: Offsets,
    },
    CommitRejected {
        by: ProcessId,
        generation: u32,
    },
    /// A consumer has its partitions, and starts at these offsets.
    Assigned(Offsets),
    Polled {
        partition: u8,
        first: u32,
        count: u32,
    },
    MissedPollDeadline {
        unprocessed: u32,
    },
    Shipped {
        by: ProcessId,
        partition: u8,
        offset: u32,
        record: Record,
        is_repeat: bool,
    },
    /// The warehouse recognises an order that it has shipped.
    SkippedRepeat {
        by: ProcessId,
        record: Record,
    },
    ProducerRetries,
    ProducerQueueFull,
    /// A rebalance has timed out, and ends without this member.
    MemberDropped(ProcessId),
    /// The warehouse skips an order that it hasn't shipped, because the broker has reused an offset.
    SkippedBelowOffset {
        record: Record,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RebalanceReason {
    Joined(ProcessId),
    Left(ProcessId),
    SessionExpired(ProcessId),
    TopicGrew,
    /// A consumer joins as a new member, while its session from before a crash still runs.
    Restarted(ProcessId),
    /// That session has run out.
    OldSessionExpired(ProcessId),
}
