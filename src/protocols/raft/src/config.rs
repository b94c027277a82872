//! Raft's settings.

use model::op::ReadMode;
use model::scenario::MembershipAlgorithm;
use serde::{Deserialize, Serialize};
use sim::{ProcessId, Span};

use crate::membership::QuorumSizeRule;

/// The upper limit of [`RaftConfig::snapshot_threshold`].
pub const SNAPSHOT_THRESHOLD_MAX: u32 = 100_000;
/// The most keys of a snapshot in one message.
pub const SNAPSHOT_CHUNK_KEYS_MAX: u32 = 1_000;
/// The most entries in one `AppendEntries`.
pub const ENTRIES_PER_APPEND_MAX: u32 = 1_000;
/// The most `AppendEntries` with entries in flight to one follower.
pub const IN_FLIGHT_APPENDS_MAX: u32 = 100;
/// The highest term that a disk may hold initially.
pub const INITIAL_TERM_MAX: u64 = 1_000_000;
/// The most entries that a disk may hold initially.
pub const INITIAL_LOG_ENTRIES_MAX: usize = 100;

/// Raft's settings. By default it is the Raft of the paper's Figure 2, without the thesis's extensions.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RaftConfig {
    /// A follower that hears nothing for a random span from this range asks for votes (paper §5.2).
    pub election_timeout_range: (Span, Span),
    /// The heartbeat interval, well below the election timeout.
    pub heartbeat_interval: Span,
    /// The rules of the paper to break on purpose; none by default.
    pub broken_rules: BrokenRaftRules,
    /// Before a server raises its term it asks whether it could win (PreVote, thesis §9.6), and servers that hear
    /// from a leader say no (thesis §4.2.3).
    pub pre_vote: bool,
    /// A leader that does not hear from a quorum for an election timeout steps down (CheckQuorum, thesis §6.2).
    pub check_quorum: bool,
    /// A leader begins its term with a no-op, so that it can commit earlier entries (§8).
    pub no_op_on_election: bool,
    /// The mode for reads that don't specify one.
    pub default_read_mode: ReadMode,
    /// The relative clock drift that leases allow for, in parts per million (thesis §6.4.1).
    pub max_clock_drift_ppm: u32,
    /// The method for membership changes.
    pub membership_change_method: MembershipAlgorithm,
    /// The servers that vote initially. Empty: all. The others wait to be added.
    pub initial_voters: Vec<ProcessId>,
    /// Servers that run without PreVote and CheckQuorum whatever this says, as in the middle of an upgrade.
    pub servers_without_pre_vote: Vec<ProcessId>,
    /// A server takes a snapshot when its log holds this many applied entries (§7). `None`: never.
    pub snapshot_threshold: Option<u32>,
    /// The number of snapshot keys per message (§7, `InstallSnapshot` in chunks).
    pub keys_per_snapshot_chunk: u32,
    /// The most entries that one `AppendEntries` carries.
    pub max_entries_per_append: u32,
    /// The most unacknowledged `AppendEntries` with entries per follower (pipelining).
    pub max_in_flight_appends: u32,
    /// The initial disks, for servers that don't start empty.
    pub initial_disks: Vec<InitialDisk>,
}

/// The initial contents of a server's disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct InitialDisk {
    /// The server.
    pub server: ProcessId,
    /// Its term (`currentTerm`).
    pub term: u64,
    /// Its vote in that term (`votedFor`).
    pub voted_for: Option<ProcessId>,
    /// The terms of its log's entries, all of them no-ops.
    pub log_entry_terms: Vec<u64>,
}

/// Rules that a lab can break, to show what each is for. All are kept by default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct BrokenRaftRules {
    /// Leaders commit entries of earlier terms by counting copies (against §5.4.2, Figure 8). They also begin
    /// their terms without a no-op: with one, the older entries would hardly ever be counted alone.
    pub commit_old_terms_by_count: bool,
    /// Votes are not written to disk, nor kept on stepping down within a term (against Figure 2, `votedFor`).
    pub skip_persisting_vote: bool,
    /// Votes go to candidates whose log is behind the voter's (against §5.4.1).
    pub skip_up_to_date_check: bool,
    /// Half of the servers, rounded down, are enough to elect and to commit (against §5.2).
    pub half_counts_as_quorum: bool,
    /// Servers answer before their writes are on disk (against Figure 2: "updated on stable storage before responding
    /// to RPCs").
    pub ack_before_fsync: bool,
    /// Single-server changes are accepted before the leader has committed an entry of its own term (against the
    /// correction of 2015 to thesis §4.1).
    pub reconfig_before_term_commit: bool,
    /// A leader's lease lasts a whole election timeout, as if all clocks ran at the same rate, and however long it was
    /// paused (against thesis §6.4.1).
    pub lease_ignores_clock_drift: bool,
    /// A client's operation that arrives twice is applied twice (against §8).
    pub apply_duplicate_ops: bool,
    /// All servers draw the same election timeout (against §5.2).
    pub same_election_timeouts: bool,
}

impl BrokenRaftRules {
    pub(crate) fn quorum_size_rule(&self) -> QuorumSizeRule {
        if self.half_counts_as_quorum { QuorumSizeRule::HalfRoundedDown } else { QuorumSizeRule::Majority }
    }
}

impl Default for RaftConfig {
    /// The paper's 150 to 300 ms (§9.3), and a heartbeat every 50 ms.
    fn default() -> Self {
        Self {
            election_timeout_range: (Span::from_millis(150), Span::from_millis(300)),
            heartbeat_interval: Span::from_millis(50),
            broken_rules: BrokenRaftRules::default(),
            pre_vote: false,
            check_quorum: false,
            no_op_on_election: true,
            default_read_mode: ReadMode::Log,
            max_clock_drift_ppm: 10_000,
            membership_change_method: MembershipAlgorithm::Joint,
            initial_voters: Vec::new(),
            servers_without_pre_vote: Vec::new(),
            snapshot_threshold: None,
            keys_per_snapshot_chunk: 4,
            max_entries_per_append: 64,
            max_in_flight_appends: 4,
            initial_disks: Vec::new(),
        }
    }
}

impl Default for InitialDisk {
    fn default() -> Self {
        Self { server: ProcessId(0), term: 0, voted_for: None, log_entry_terms: Vec::new() }
    }
}
