//! The protocol's settings.

use serde::{Deserialize, Serialize};
use sim::{ProcessId, Span};

/// The upper limit for one replica's places and for one operation's amount.
pub(crate) const COUNT_MAX: u32 = 1_000_000;

/// The settings. By default no item is lost or resurrected, and there are no places.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct MergeConfig {
    /// The strategy for merging two lists.
    pub list_merge_strategy: ListMerge,
    /// Each replica's initial places, in id order. Their sum is the total capacity.
    pub initial_escrow_shares: Vec<u64>,
    /// The check that a replica makes before it admits someone.
    pub capacity_check: CapacityCheck,
    /// The interval at which unacknowledged state is resent.
    pub state_resend_interval: Span,
    /// Rules broken on purpose. None by default.
    pub broken_rules: BrokenMergeRules,
}

model::named_enum! {
    /// The strategy for merging two lists.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum ListMerge {
        /// The union of the entries, with tombstones: an OR-Set (Shapiro et al. §3.3.5).
        #[default]
        UnionWithTombstones = "remember_removals",
        /// The union without tombstones, so the other list resurrects removed entries.
        UnionWithoutTombstones = "forget_removals",
        /// The most recently changed list replaces the other.
        LastWriterWins = "newer_wins",
    }
}

model::named_enum! {
    /// The check that a replica makes before it admits someone.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum CapacityCheck {
        /// Checks its own share: escrow (O'Neil 1986) as a bounded counter (Balegas et al. 2015).
        #[default]
        OwnEscrowShare = "own_places",
        /// Checks the merged count of admissions, which may be stale.
        MergedAdmittedCount = "merged_count",
    }
}

/// Rules that a lab can break to show why they are needed. None is broken by default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct BrokenMergeRules {
    /// Replicas send visitor increments instead of totals, and add every increment that arrives.
    pub non_idempotent_increments: bool,
    /// A replica that runs out of places uses those that it believes another has left.
    pub spend_peer_shares: bool,
}

impl Default for MergeConfig {
    fn default() -> Self {
        Self {
            list_merge_strategy: ListMerge::UnionWithTombstones,
            initial_escrow_shares: Vec::new(),
            capacity_check: CapacityCheck::OwnEscrowShare,
            state_resend_interval: Span::from_millis(200),
            broken_rules: BrokenMergeRules::default(),
        }
    }
}

impl MergeConfig {
    /// Returns a replica's initial places.
    pub fn initial_escrow_share(&self, id: ProcessId) -> i64 {
        self.initial_escrow_shares.get(id.index()).map_or(0, |places| places.cast_signed())
    }

    /// Returns the total number of places.
    pub fn total_capacity(&self) -> i64 {
        self.initial_escrow_shares.iter().sum::<u64>().cast_signed()
    }
}
