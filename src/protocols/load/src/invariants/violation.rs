//! The invariants of a system under load, and their violations.

use sim::ProcessId;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Invariant {
    /// Every request is accounted for.
    RequestConservation,
    /// L = λW, as sums.
    LittlesLaw,
    BoundedQueue,
    BoundedConcurrency,
    RetriesWithinBudget,
    RequestEndsOnce,
    /// A key is requested only from nodes that hold it.
    KeysRoutedToReplicas,
    /// A health checker leaves enough nodes in rotation.
    EjectionLimit,
}

impl Invariant {
    pub const ALL: [Self; 8] = [
        Self::RequestConservation,
        Self::LittlesLaw,
        Self::BoundedQueue,
        Self::BoundedConcurrency,
        Self::RetriesWithinBudget,
        Self::RequestEndsOnce,
        Self::KeysRoutedToReplicas,
        Self::EjectionLimit,
    ];
}

/// A violation, with its evidence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Violation {
    /// At a client or node, `started` differs from `ended + in_flight`.
    RequestsUnaccountedFor { process: ProcessId, started: u64, ended: u64, in_flight: u64 },
    /// The number of requests in flight, integrated over time, differs from the sum of their sojourn times (in µs).
    LittlesLawMismatch { client: ProcessId, in_flight_integral: u64, sojourn_time_sum: u64 },
    /// More requests wait than the queue's capacity allows.
    QueueTooLong { node: ProcessId, queued: u32, limit: u32 },
    /// More requests are active, including those that wait for the next tier, than the limit allows.
    ConcurrencyExceeded { node: ProcessId, active: u32, limit: u32 },
    /// A caller made `retries` retries with only `token_tenths_left` tenths of a token.
    RetryBudgetOverdrawn { caller: ProcessId, token_tenths_left: u32, retries: u32 },
    /// The client counted an outcome for a request that was no longer in flight.
    RequestEndedTwice { client: ProcessId, request_seq: u32 },
    /// `node` holds no replica of `key` in the caller's current map.
    KeyMisrouted { caller: ProcessId, key: u16, node: ProcessId },
    /// `limit` is the health checker's limit, or all nodes but one if that is lower.
    EjectionLimitExceeded { client: ProcessId, removed: u32, limit: u32 },
}

impl Violation {
    pub fn invariant(&self) -> Invariant {
        match self {
            Self::RequestsUnaccountedFor { .. } => Invariant::RequestConservation,
            Self::LittlesLawMismatch { .. } => Invariant::LittlesLaw,
            Self::QueueTooLong { .. } => Invariant::BoundedQueue,
            Self::ConcurrencyExceeded { .. } => Invariant::BoundedConcurrency,
            Self::RetryBudgetOverdrawn { .. } => Invariant::RetriesWithinBudget,
            Self::RequestEndedTwice { .. } => Invariant::RequestEndsOnce,
            Self::KeyMisrouted { .. } => Invariant::KeysRoutedToReplicas,
            Self::EjectionLimitExceeded { .. } => Invariant::EjectionLimit,
        }
    }
}
