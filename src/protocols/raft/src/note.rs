//! Trace notes: each records a rule of the paper that fired, and its inputs.
//!
//! Notes are typed; `words` turns them into sentences.

use std::sync::Arc;

use model::collections::members::Members;
use model::op::{Admin, Op, ReadMode};
use model::view::JointVoters;
use sim::{OpId, ProcessId, Span};

use crate::log::LogPosition;
use crate::membership::Membership;

/// A rule that fired or a state that changed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// The election timeout passed: a new term, a vote for itself, and requests to all others (§5.2).
    StartsElection {
        /// The new term.
        term: u64,
        /// The time on its own clock since it heard from a leader or granted a vote.
        silent_for: Span,
        /// The last known leader.
        last_leader: Option<ProcessId>,
    },
    /// The election timeout passed, and it asks whether it could win before it raises its term (thesis §9.6).
    StartsPreVote {
        /// The term that the election would be for.
        term: u64,
        /// The time on its own clock since it heard from a leader or granted a vote.
        silent_for: Span,
        /// The last known leader.
        last_leader: Option<ProcessId>,
    },
    /// It granted a pre-vote (thesis §9.6).
    GrantsPreVote {
        candidate: ProcessId,
        /// The term of the election.
        term: u64,
    },
    /// It refused a pre-vote.
    RefusesPreVote {
        candidate: ProcessId,
        /// The term of the election.
        term: u64,
        why: VoteRefusalReason,
    },
    /// A majority voted for it (§5.2).
    BecomesLeader {
        term: u64,
        /// The servers that voted for it, including itself if it is a voter.
        votes: Members,
        voter_count: u8,
    },
    /// A leader has not heard from a quorum for an election timeout, and steps down (CheckQuorum, thesis §6.2).
    LosesQuorum {
        term: u64,
        /// The servers it has heard from, including itself if it is a voter.
        heard_from: Members,
        voter_count: u8,
    },
    /// A removed leader steps down, because the configuration without it is committed (§6).
    StepsDownAfterRemoval { term: u64 },
    /// A leader or candidate learnt of a higher term, or a candidate of its term's leader (§5.1, §5.2).
    StepsDown {
        /// The term in which it now follows.
        term: u64,
        /// Its previous term.
        from_term: u64,
        was_leader: bool,
        /// The server it learnt this from.
        learned_from: ProcessId,
    },
    /// A follower learnt of a higher term (§5.1).
    AdoptsHigherTerm {
        term: u64,
        /// The server it learnt this from.
        learned_from: ProcessId,
    },
    /// A follower heard for the first time from the leader of its term.
    FollowsLeader { leader: ProcessId, term: u64 },
    /// It granted its vote (§5.2, §5.4.1).
    GrantsVote {
        candidate: ProcessId,
        /// The term of the election.
        term: u64,
    },
    /// It refused its vote.
    RefusesVote {
        candidate: ProcessId,
        /// The term of the election.
        term: u64,
        why: VoteRefusalReason,
    },
    /// A leader appended a client's operation to its log (§5.3).
    AppendsOperation { index: u64, term: u64, id: OpId, op: Arc<Op> },
    /// A leader began its term with a no-op (§8).
    AppendsNoOp { index: u64, term: u64 },
    /// A follower stored entries from the leader (§5.3).
    StoresEntries {
        leader: ProcessId,
        /// The first index that is new.
        first_index: u64,
        /// The last entry stored.
        last_position: LogPosition,
    },
    /// A follower removed entries that conflict with the leader's (§5.3).
    TruncatesLog {
        leader: ProcessId,
        /// The first index removed.
        first_index: u64,
        /// The last index removed.
        last_index: u64,
        /// The term of the first entry removed.
        term: u64,
    },
    /// A follower rejected entries because its log lacks the entry that precedes them (§5.3).
    RejectsAppend {
        leader: ProcessId,
        /// The preceding entry, according to the leader.
        prev_log: LogPosition,
        /// The term that the follower has there, if it has an entry there.
        conflict_term: Option<u64>,
    },
    /// The commit index grew, and the entries up to it were applied (§5.3, §5.4.2).
    CommitsEntries {
        /// The first index that is newly committed.
        first_index: u64,
        /// The last newly committed index.
        last_index: u64,
        /// The number of servers known to store the last entry; `None` on a follower.
        copies: Option<u8>,
        voter_count: u8,
    },
    /// A leader detects that a follower has lost entries: its disk was wiped, or its fsync lied.
    DetectsFollowerLogLoss {
        follower: ProcessId,
        /// The first index that may be missing.
        first_index: u64,
        /// The last index it had stored.
        last_index: u64,
    },
    /// A server took a snapshot and dropped the entries that it covers (§7).
    CompactsLog {
        /// The last entry that the snapshot covers.
        last_included: LogPosition,
    },
    /// A leader begins to send its snapshot, because a follower needs entries that it no longer has (§7).
    SendsSnapshot {
        /// The target server.
        to: ProcessId,
        /// The last entry that it covers.
        last_included: LogPosition,
    },
    /// A follower has received a whole snapshot and replaces its state with it (§7).
    InstallsSnapshot {
        leader: ProcessId,
        /// The last entry that it covers.
        last_included: LogPosition,
    },
    /// A configuration was appended to its log: it takes effect immediately (§6).
    AdoptsMembership {
        index: u64,
        /// The configuration.
        membership: Membership,
    },
    /// A configuration was committed (§6).
    CommitsMembership {
        index: u64,
        /// The configuration.
        membership: Membership,
    },
    /// A configuration was truncated from the log, so the previous one applies again (§6).
    RevertsMembership {
        /// The index of the restored configuration.
        index: u64,
        /// The restored configuration.
        membership: Membership,
    },
    /// A leader begins a leadership transfer and accepts no operations meanwhile (thesis §3.10).
    BeginsLeaderTransfer {
        /// The target server.
        to: ProcessId,
    },
    /// The target has the whole log and is told to campaign at once (thesis §3.10).
    SendsTimeoutNow {
        /// The target server.
        to: ProcessId,
    },
    /// The target did not take over within an election timeout: the leader resumes (thesis §3.10).
    AbortsLeaderTransfer {
        /// The target.
        to: ProcessId,
    },
    /// A server refused an operator's request.
    RefusesAdminRequest {
        /// The request.
        command: Admin,
        why: AdminRefusalReason,
    },
    /// A leader defers a read until it has committed an entry of its own term (thesis §6.4).
    DefersReadUntilCommit { id: OpId },
    /// A leader has to find out whether it still leads before it serves a read (thesis §6.4).
    ChecksLeadershipForRead {
        id: OpId,
        /// The round of heartbeats whose answers decide it.
        heartbeat_round: u64,
        /// Whether a lease read found the lease expired or not yet acquired (thesis §6.4.1).
        lease_expired: bool,
    },
    /// A read was answered from the state machine, without a log entry.
    ServesRead {
        id: OpId,
        mode: ReadMode,
        /// The last applied index.
        applied_index: u64,
    },
    /// A duplicate of an applied operation is answered but not applied again (§8).
    AnswersDuplicateOp { id: OpId },
    /// A non-leader redirected a client (§8).
    RedirectsClient {
        /// The client's operation.
        id: OpId,
        /// The leader it named.
        leader: Option<ProcessId>,
    },
    /// A leader temporarily rejects an operation.
    RejectsOperation {
        /// The client's operation.
        id: OpId,
        why: OpRejectReason,
    },
    /// A client switches servers after a redirect or a timeout.
    ClientSwitchesServer {
        id: OpId,
        /// The new server.
        server: ProcessId,
        /// Whether the previous server timed out rather than redirecting.
        after_timeout: bool,
    },
    /// A client dropped an operation because its queue was full.
    ClientQueueFull {
        /// The dropped operation.
        op: Op,
    },
    /// As [`Self::LosesQuorum`], during joint consensus.
    LosesJointQuorum {
        term: u64,
        /// The voters it has heard from.
        heard_from: Members,
        /// The two lists, in at least one of which they are no majority.
        voters: Arc<JointVoters>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum VoteRefusalReason {
    /// The candidate's term is behind the voter's, `voter_term` (§5.1).
    StaleTerm { voter_term: u64 },
    /// The voter has already voted in this term (§5.2).
    AlreadyVoted { voted_for: ProcessId },
    /// The voter has heard from a leader within the shortest election timeout (thesis §4.2.3). `leader` may be the
    /// voter itself; it is `None` just after a restart, when the voter may have forgotten one.
    RecentLeaderContact { leader: Option<ProcessId> },
    /// The candidate's last entry, `candidate_last`, is less up-to-date than the voter's, `voter_last` (§5.4.1).
    CandidateLogBehind { candidate_last: LogPosition, voter_last: LogPosition },
}

/// The reason for refusing an operator's request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum AdminRefusalReason {
    /// Only a leader can do it.
    NotLeader {
        leader: Option<ProcessId>,
    },
    WouldChangeNothing,
    /// The change at `index` is under way, and there can be only one at a time (§6, thesis §4.1).
    MembershipChangePending {
        index: u64,
    },
    /// The leader has not yet committed an entry of its own term (correction of 2015 to thesis §4.1).
    NoCommitInCurrentTerm,
    /// A leadership transfer is in progress.
    TransferringLeadership {
        to: ProcessId,
    },
    /// The server does not vote, so it can't lead.
    TargetNotVoter,
    NoSuchServer,
    /// The change would leave no voters.
    WouldRemoveLastVoter,
    /// There is nothing to drop: nothing was applied since the last snapshot.
    NothingToCompact,
    /// The server to be added as a learner is a voter.
    AlreadyVoter,
}

/// The reason a leader temporarily rejects operations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum OpRejectReason {
    /// A leadership transfer is in progress (thesis §3.10).
    TransferringLeadership {
        to: ProcessId,
    },
    TooManyUncommitted,
}
