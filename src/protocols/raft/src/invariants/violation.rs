//! Raft's invariants and their violations.

use model::op::ReadMode;
use sim::ProcessId;

use crate::log::LogPosition;

/// A violation, with the two facts that contradict each other.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Violation {
    /// Two leaders in one term.
    ElectionSafety { term: u64, first: ProcessId, second: ProcessId },
    /// A leader changed `previous_last_entry`, or removed it if `term_now_at_index` is `None`.
    LeaderAppendOnly { leader: ProcessId, term: u64, previous_last_entry: LogPosition, term_now_at_index: Option<u64> },
    /// Two logs share the position `position` and differ at or before it.
    LogMatching { position: LogPosition, first: ProcessId, second: ProcessId },
    /// A leader lacks an entry that was committed in the earlier term `commit_term`.
    LeaderCompleteness {
        leader: ProcessId,
        term: u64,
        missing_entry: LogPosition,
        committed_by: ProcessId,
        commit_term: u64,
    },
    /// At one index, `first` applied the entry at `position` and `second` one of `conflicting_term`.
    StateMachineSafety { position: LogPosition, first: ProcessId, second: ProcessId, conflicting_term: u64 },
    /// A server voted for two candidates in one term.
    VotedTwice { server: ProcessId, term: u64, first: ProcessId, second: ProcessId },
    /// A running server's commit index fell.
    CommitIndexDecreased { server: ProcessId, from: u64, to: u64 },
    /// A server applied some operation more than once, or not at all.
    NotAppliedExactlyOnce {
        server: ProcessId,
        /// The index up to which it has applied its log.
        applied_index: u64,
        /// The number of operations that took effect in its store.
        applied_ops: u64,
        /// The number of distinct operations up to that index.
        distinct_ops: u64,
    },
    /// A non-local read missed an entry that was committed before it began.
    StaleRead {
        /// The server that answered.
        server: ProcessId,
        client: ProcessId,
        mode: ReadMode,
        /// The first committed entry that the answer does not reflect.
        missing_entry: LogPosition,
        /// The highest committed index when the read began.
        commit_index_at_start: u64,
    },
}

// Those of Figure 3 in its order, then those of the text.
model::invariants! {
    ElectionSafety: "Election safety", "At most one leader is elected in a term", violated by ElectionSafety;
    LeaderAppendOnly: "Leader append-only", "A leader never changes or removes an entry of its own log",
        violated by LeaderAppendOnly;
    LogMatching: "Log matching", "Two logs that have an entry of the same index and term are the same up to it",
        violated by LogMatching;
    LeaderCompleteness: "Leader completeness", "A committed entry is in the log of every leader of a later term",
        violated by LeaderCompleteness;
    StateMachineSafety: "State machine safety", "No two servers apply different entries at the same index",
        violated by StateMachineSafety;
    /// Nobody votes twice in a term (§5.2).
    OneVotePerTerm: "One vote", "A server votes for one candidate a term at most", violated by VotedTwice;
    /// A running server's commit index never falls (Figure 2).
    CommitIndexMonotonic: "Commit monotonic", "A running server's commit index never falls",
        violated by CommitIndexDecreased;
    /// Each operation takes effect once (§8).
    ExactlyOnce: "Exactly once", "An operation takes effect once, however often it is sent",
        violated by NotAppliedExactlyOnce;
    /// Non-local reads reflect everything committed before they began (§8, thesis §6.4).
    NoStaleReads: "Fresh reads", "A linearizable read sees everything that was committed before it began",
        violated by StaleRead;
}
