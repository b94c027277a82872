//! Messages between servers, and between clients and servers.
//!
//! `candidateId` and `leaderId` of Figure 2 are not fields here: the kernel says who sent a message.

use std::sync::Arc;

use model::op::{Op, Outcome};
use sim::{OpId, ProcessId};

use crate::log::{Entry, LogPosition};
use crate::snapshot::SnapshotChunk;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A pre-candidate asks whether it could win (thesis §9.6). This changes no server's term.
    RequestPreVote {
        /// The term that the election would be for: one more than the sender's.
        term: u64,
        /// Its last log entry.
        last_log: LogPosition,
    },
    PreVoteResponse {
        /// The term that was asked for.
        proposed_term: u64,
        /// The voter's own term, so that a refused pre-candidate can catch up.
        term: u64,
        /// Whether the voter would vote for it.
        granted: bool,
    },
    /// A candidate asks for a vote (Figure 2, `RequestVote`).
    RequestVote {
        /// The candidate's term.
        term: u64,
        /// Its last log entry (`lastLogIndex`, `lastLogTerm`).
        last_log: LogPosition,
        /// Whether the leader told it to campaign, so voters grant it even if they hear that leader (thesis §4.2.3).
        is_leader_transfer: bool,
    },
    /// The answer (`RequestVote` results).
    VoteResponse {
        /// The voter's term, for the candidate to catch up with.
        term: u64,
        /// Whether the candidate has the vote.
        granted: bool,
    },
    /// A leader replicates entries; without any it is a heartbeat (Figure 2, `AppendEntries`).
    AppendEntries {
        /// The leader's term.
        term: u64,
        /// The entry that must precede the new ones (`prevLogIndex`, `prevLogTerm`).
        prev_log: LogPosition,
        entries: Arc<[Entry]>,
        /// The leader's commit index (`leaderCommit`).
        leader_commit: u64,
        /// The leader's latest round of heartbeats (thesis §6.4).
        heartbeat_round: u64,
    },
    /// A leader sends a chunk of its snapshot (Figure 13, `InstallSnapshot`).
    InstallSnapshot {
        /// The leader's term.
        term: u64,
        chunk: Arc<SnapshotChunk>,
        /// The leader's latest round of heartbeats.
        heartbeat_round: u64,
    },
    /// The response to `AppendEntries` and `InstallSnapshot`.
    AppendResponse {
        /// The follower's term, for the leader to catch up with.
        term: u64,
        /// Whether the logs agree, and how far.
        result: AppendResult,
        /// The round that is answered.
        heartbeat_round: u64,
    },
    /// A leader transfers leadership: the receiver must campaign immediately (thesis §3.10).
    TimeoutNow {
        /// The leader's term.
        term: u64,
    },
    /// A client asks for an operation.
    ClientRequest {
        /// The operation's id, used to detect duplicates (§8).
        id: OpId,
        /// The operation. The `Arc` keeps `Message` small and saves the trace a copy.
        op: Arc<Op>,
    },
    /// The operation has been committed and applied.
    ClientReply { id: OpId, outcome: Outcome },
    /// The server is not the leader, or is temporarily rejecting operations (§8).
    NotLeader {
        /// The rejected operation. If it was appended earlier, it may still take effect.
        id: OpId,
        /// The leader, if known.
        leader: Option<ProcessId>,
    },
}

/// A follower's result for `AppendEntries` or `InstallSnapshot`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum AppendResult {
    /// The follower's log matches the leader's up to and including this index.
    LogMatches {
        /// The last index that the request covered.
        match_index: u64,
    },
    /// The entry at `prev_log_index` is missing or has a different term.
    LogMismatch {
        /// The `prevLogIndex` that was refused, so that a late answer can be recognised.
        prev_log_index: u64,
        /// The term of the entry there, if there is one.
        conflict_term: Option<u64>,
        /// The first index of that term, or one past the end of a log that is too short (§5.3, the last
        /// paragraphs: one refusal for each conflicting term, not for each entry).
        conflict_index: u64,
    },
    /// The request's term is stale, so its sender must step down. If the sender leads the current term, it ignores
    /// this: it says nothing about the logs and acknowledges no round.
    StaleTerm,
    /// The follower has part of a snapshot and needs the rest.
    SnapshotProgress {
        /// The last index that the snapshot covers.
        last_included_index: u64,
        items_received: u32,
    },
}

impl Message {
    /// The term that the receiver must catch up with. Client messages have none; nor do pre-vote requests and grants,
    /// whose term has not begun.
    pub fn term(&self) -> Option<u64> {
        match self {
            Self::RequestVote { term, .. }
            | Self::VoteResponse { term, .. }
            | Self::AppendEntries { term, .. }
            | Self::InstallSnapshot { term, .. }
            | Self::AppendResponse { term, .. }
            | Self::TimeoutNow { term }
            | Self::PreVoteResponse { term, granted: false, .. } => Some(*term),
            Self::RequestPreVote { .. }
            | Self::PreVoteResponse { granted: true, .. }
            | Self::ClientRequest { .. }
            | Self::ClientReply { .. }
            | Self::NotLeader { .. } => None,
        }
    }

    pub fn is_append_entries(&self) -> bool {
        matches!(self, Self::AppendEntries { .. })
    }
}
