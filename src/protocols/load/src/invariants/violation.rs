//! The invariants of a system under load, and their violations.

use sim::ProcessId;

model::invariants! {
    RequestConservation: "Conservation",
        "Every request has been answered, refused or given up, or is still there: exactly one of these",
        violated by RequestsUnaccountedFor;
    /// L = λW, as sums.
    LittlesLaw: "Little's law",
        "The number of requests in the system, added up over time, is the sum of the times that they are in it",
        violated by LittlesLawMismatch;
    BoundedQueue: "Bounded queue", "No queue is longer than its bound", violated by QueueTooLong;
    BoundedConcurrency: "Bounded concurrency", "No node works on more requests at once than it may",
        violated by ConcurrencyExceeded;
    RetriesWithinBudget: "Retry budget", "Nothing is tried again without a token to pay for it",
        violated by RetryBudgetOverdrawn;
    RequestEndsOnce: "One answer", "A request ends once", violated by RequestEndedTwice;
    KeysRoutedToReplicas: "Key routing", "A key is only asked for at the nodes that the current map names for it",
        violated by KeyMisrouted;
    EjectionLimit: "Removal limit", "A health checker never removes more nodes than it may, and never all",
        violated by EjectionLimitExceeded;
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
