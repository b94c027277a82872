//! The messages between consumers, the broker, the warehouse and producers.

use model::op::{Op, Outcome};
use sim::OpId;

use crate::Record;

/// Partitions, each with an offset.
pub(crate) type Offsets = Vec<(u8, u32)>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A consumer's request. Its number grows with each request, even across restarts, and stays the same in a retry.
    Request {
        number: u64,
        request: Request,
    },
    Response {
        number: u64,
        response: Response,
    },
    Heartbeat {
        generation: u32,
    },
    /// The answer to a heartbeat whose generation is over, or is about to be.
    Rejoin {
        generation: u32,
    },
    Leave {
        generation: u32,
    },
    /// A producer's operation. Retries have the same `id`.
    Produce {
        id: OpId,
        op: Op,
    },
    Produced {
        id: OpId,
        outcome: Outcome,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Request {
    Join,
    /// Asks the warehouse for the offsets that it has stored with its shipments.
    ReadOffsets,
    /// Asks for records from the first of these partitions that has any.
    Fetch(Offsets),
    Ship {
        partition: u8,
        offset: u32,
        record: Record,
    },
    Commit {
        generation: u32,
        offsets: Offsets,
    },
    /// A join by a consumer that has lost its member id in a crash, and so is a new member.
    JoinAfterRestart,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Response {
    /// A member's partitions, with their committed offsets.
    Assignment {
        generation: u32,
        offsets: Offsets,
    },
    /// The next offset of each partition, by its number.
    Offsets(Vec<u32>),
    Records {
        partition: u8,
        records: Vec<Record>,
    },
    Shipped,
    Committed {
        is_accepted: bool,
    },
}
