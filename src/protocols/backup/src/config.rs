//! The settings of primary–backup replication.

use serde::{Deserialize, Serialize};
use sim::Span;

/// Primary–backup settings. With the defaults, no acknowledged write is ever lost.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct PrimaryBackupConfig {
    /// The servers that must store a write before it is acknowledged.
    pub ack_policy: AckPolicy,
    /// The time a semi-synchronous primary waits for a backup before it turns asynchronous until one catches up, like
    /// MySQL's `rpl_semi_sync_master_timeout`. `None` waits forever.
    pub semi_sync_timeout: Option<Span>,
    /// The interval between shipments of new entries. `None` ships them immediately.
    pub log_shipping_interval: Option<Span>,
    /// The interval between the primary's heartbeats. Keep it well below the failover timeout.
    pub heartbeat_interval: Span,
    /// The time without a heartbeat after which the monitor starts a failover.
    pub failover_timeout: Span,
    /// The policy for choosing the new primary among the servers that answered.
    pub promotion_policy: PromotionPolicy,
    /// Whether the monitor may promote a server that could lack acknowledged writes, instead of waiting for more
    /// answers.
    pub allow_unclean_failover: bool,
    /// An old primary's way of removing entries that the new primary lacks.
    pub rejoin_policy: RejoinPolicy,
    /// Whether a stale primary is rejected, and steps down when it learns of a newer epoch.
    pub fence_stale_primaries: bool,
    /// Whether backups also serve reads, which may be stale.
    pub backups_serve_reads: bool,
    /// Deliberately broken rules. None by default.
    pub broken_rules: BrokenBackupRules,
}

model::named_enum! {
    /// The servers that must store a write before it is acknowledged.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum AckPolicy {
        /// The primary alone (asynchronous replication).
        PrimaryOnly = "local",
        /// The primary and at least one backup (semi-synchronous replication).
        OneBackup = "one",
        /// The primary and every backup that is in sync (synchronous replication).
        #[default]
        AllInSync = "all",
    }
}

model::named_enum! {
    /// The policy for choosing the new primary among the servers that answered.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum PromotionPolicy {
        /// The server with the most up-to-date log, once all have answered or a heartbeat interval has passed.
        #[default]
        MostUpToDate = "freshest",
        /// The first server to answer; ties go to the lowest id.
        FirstToReply = "first",
    }
}

model::named_enum! {
    /// An old primary's way of removing entries that the new primary lacks.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum RejoinPolicy {
        /// Truncate the log at the first divergent entry.
        #[default]
        TruncateDivergedTail = "rewind",
        /// Discard the whole log and resync from the primary.
        DiscardLogAndResync = "discard",
    }
}

/// Rules that a lab can break to show why they exist. All are followed by default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct BrokenBackupRules {
    /// The primary acknowledges a write before the required backups have it.
    pub ack_before_replication: bool,
    /// The monitor promotes the server with the least up-to-date log.
    pub promote_stalest_server: bool,
    /// A promotion does not start a new epoch.
    pub reuse_epoch_on_failover: bool,
    /// A server keeps entries that the primary does not have, and appends after them.
    pub keep_diverged_tail: bool,
    /// A retried operation is appended and applied again.
    pub apply_duplicate_ops: bool,
}

impl Default for PrimaryBackupConfig {
    /// A heartbeat every 50 ms, and a failover after 300 ms without one.
    fn default() -> Self {
        Self {
            ack_policy: AckPolicy::AllInSync,
            semi_sync_timeout: None,
            log_shipping_interval: None,
            heartbeat_interval: Span::from_millis(50),
            failover_timeout: Span::from_millis(300),
            promotion_policy: PromotionPolicy::MostUpToDate,
            allow_unclean_failover: false,
            rejoin_policy: RejoinPolicy::TruncateDivergedTail,
            fence_stale_primaries: true,
            backups_serve_reads: false,
            broken_rules: BrokenBackupRules::default(),
        }
    }
}

impl AckPolicy {
    /// Returns the write quorum among `counted` servers, including the primary.
    pub fn write_quorum(self, counted: u8) -> u8 {
        match self {
            Self::PrimaryOnly => counted.min(1),
            Self::OneBackup => counted.min(2),
            Self::AllInSync => counted,
        }
    }

    /// Returns the number of logs, out of `counted`, that the monitor must know for one of them to have every
    /// acknowledged write. Any set of that size overlaps any [`AckPolicy::write_quorum`].
    pub fn failover_read_quorum(self, counted: u8) -> u8 {
        counted - self.write_quorum(counted) + 1
    }
}
