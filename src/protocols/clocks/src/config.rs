//! The protocol's settings.

use serde::{Deserialize, Serialize};
use sim::Span;

/// The settings. The default, Lamport stamps, preserves causality.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ClocksConfig {
    /// The kind of stamp that decides which of two writes to a key survives.
    pub timestamp_kind: StampKind,
    /// The handling of concurrent writes, which only vector stamps can detect.
    pub concurrent_write_policy: ConcurrentWritePolicy,
    /// The maximum lead of a hybrid stamp over the wall clock of the replica that issues or receives it.
    pub max_hybrid_clock_lead: Span,
    /// The interval at which unacknowledged writes are resent.
    pub resend_interval: Span,
    /// Rules broken on purpose. None by default.
    pub broken_rules: BrokenClocksRules,
}

model::named_enum! {
    /// The kind of stamp that decides which of two writes to a key survives.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum StampKind {
        /// The wall-clock time at the accepting replica: last writer wins.
        Wall = "wall",
        /// A counter (Lamport 1978), with ties broken by replica id.
        #[default]
        Lamport = "lamport",
        /// One counter per process (Fidge 1988, Mattern 1989).
        Vector = "vector",
        /// The latest wall-clock time seen, plus a counter (Kulkarni et al. 2014).
        Hybrid = "hybrid",
    }
}

model::named_enum! {
    /// The handling of concurrent writes.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum ConcurrentWritePolicy {
        /// Reads return all of them, until a write that has seen them replaces them.
        #[default]
        KeepSiblings = "siblings",
        /// All are stored, but reads return only the one from the replica with the highest id.
        HighestReplicaIdWins = "by_id",
    }
}

/// Rules that a lab can break to show why they are needed. None is broken by default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct BrokenClocksRules {
    /// Processes ignore the stamps of received messages (breaks Lamport's second rule).
    pub no_merge_on_receive: bool,
    /// Writes and sends don't advance the clock (breaks Lamport's first rule).
    pub no_tick_on_write_or_send: bool,
    /// Clients don't pass on the stamps they receive.
    pub clients_drop_timestamps: bool,
    /// Replicas don't persist their clocks, so a restart resets them.
    pub reset_clock_on_restart: bool,
    /// All processes share one slot in their vectors.
    pub share_one_vector_slot: bool,
    /// Of two concurrent writes, the one that arrives later is dropped.
    pub drop_concurrent_writes: bool,
    /// If the stamps don't order two writes, the last to arrive wins.
    pub break_ties_by_arrival: bool,
    /// Replicas accept any hybrid stamp, however far ahead of their wall clock.
    pub accept_far_future_stamps: bool,
}

impl Default for ClocksConfig {
    /// The bound is 500 ms, like CockroachDB's `max_offset`. Unacknowledged writes are resent every 100 ms.
    fn default() -> Self {
        Self {
            timestamp_kind: StampKind::Lamport,
            concurrent_write_policy: ConcurrentWritePolicy::KeepSiblings,
            max_hybrid_clock_lead: Span::from_millis(500),
            resend_interval: Span::from_millis(100),
            broken_rules: BrokenClocksRules::default(),
        }
    }
}
