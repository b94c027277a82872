//! The protocol's settings.

use model::settings::RULES_HEADING;
use serde::{Deserialize, Serialize};
use sim::{ProcessId, Span};

use crate::REPLICAS_MAX;

/// The upper limit for one replica's places and for one operation's amount.
pub(crate) const COUNT_MAX: u32 = 1_000_000;

model::settings_table! {
    /// The settings. By default no item is lost or resurrected, and there are no places.
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct MergeConfig {
        pub list_merge_strategy: ListMerge = ListMerge::UnionWithTombstones => {
            key: "lists", kind: choice(&ListMerge::NAMED),
            heading: "Merging", label: "How two lists become one",
            help: "Keep what either has and remember what was removed, do the same but forget removals, or keep \
                   the newer list.",
        }
        /// Each replica's initial places, in id order. Their sum is the total capacity.
        pub initial_escrow_shares: Vec<u64> = Vec::new() => {
            key: "places", kind: Numbers(REPLICAS_MAX),
        }
        pub capacity_check: CapacityCheck = CapacityCheck::OwnEscrowShare => {
            key: "limit", kind: choice(&CapacityCheck::NAMED),
            heading: "Merging", label: "Before letting somebody in, check",
            help: "A replica counts its own places, or compares the total that it has heard of with all the \
                   room there is.",
        }
        pub state_resend_interval: Span = Span::from_millis(200) => {
            key: "resend", kind: Period,
            heading: "Merging", label: "Send again after",
            help: "How long a replica waits for confirmation before it sends its copy again.",
        }
        pub broken_rules: BrokenMergeRules = BrokenMergeRules::default() => {
            key: "rules", kind: Table,
            heading: RULES_HEADING,
        }
    }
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

model::settings_table! {
    /// Rules that a lab can break to show why they are needed. None is broken by default.
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct BrokenMergeRules {
        pub non_idempotent_increments: bool = false => {
            key: "add_whatever_comes", kind: Switch,
            label: "Add whatever comes",
            help: "Replicas send how many more visitors came, not their totals: a message that arrives \
                   twice counts twice.",
        }
        pub spend_peer_shares: bool = false => {
            key: "borrow_places", kind: Switch,
            label: "Borrow places",
            help: "A replica without places uses those that another had left when it last heard: both may \
                   use the same one.",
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
