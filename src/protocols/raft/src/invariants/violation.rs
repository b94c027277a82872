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

/// The names of the properties: those of Figure 3 in its order, then those of the text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Invariant {
    /// At most one leader a term.
    ElectionSafety,
    /// Leaders only append.
    LeaderAppendOnly,
    /// Logs that agree at one entry agree on all before it.
    LogMatching,
    /// Committed entries are in the logs of all later leaders.
    LeaderCompleteness,
    /// No two servers apply different entries at the same index.
    StateMachineSafety,
    /// Nobody votes twice in a term (§5.2).
    OneVotePerTerm,
    /// A running server's commit index never falls (Figure 2).
    CommitIndexMonotonic,
    /// Each operation takes effect once (§8).
    ExactlyOnce,
    /// Non-local reads reflect everything committed before they began (§8, thesis §6.4).
    NoStaleReads,
}

impl Invariant {
    pub const ALL: [Self; 9] = [
        Self::ElectionSafety,
        Self::LeaderAppendOnly,
        Self::LogMatching,
        Self::LeaderCompleteness,
        Self::StateMachineSafety,
        Self::OneVotePerTerm,
        Self::CommitIndexMonotonic,
        Self::ExactlyOnce,
        Self::NoStaleReads,
    ];
}

impl Violation {
    pub fn invariant(&self) -> Invariant {
        match self {
            Self::ElectionSafety { .. } => Invariant::ElectionSafety,
            Self::LeaderAppendOnly { .. } => Invariant::LeaderAppendOnly,
            Self::LogMatching { .. } => Invariant::LogMatching,
            Self::LeaderCompleteness { .. } => Invariant::LeaderCompleteness,
            Self::StateMachineSafety { .. } => Invariant::StateMachineSafety,
            Self::VotedTwice { .. } => Invariant::OneVotePerTerm,
            Self::CommitIndexDecreased { .. } => Invariant::CommitIndexMonotonic,
            Self::NotAppliedExactlyOnce { .. } => Invariant::ExactlyOnce,
            Self::StaleRead { .. } => Invariant::NoStaleReads,
        }
    }
}
