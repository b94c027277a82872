//! The settings table, with validation and warnings.

use model::scenario::{Scenario, ValidationError};
use model::settings::{RULES_HEADING, Setting, Settings};
use model::table;
use model::validation::ensure;

use super::REPLICAS_MAX;
use super::config::{BrokenMergeRules, COUNT_MAX, CapacityCheck, ListMerge, MergeConfig};

table!(MergeConfig {
    list_merge_strategy as "lists": choice(&ListMerge::NAMED), "Merging", "How two lists become one",
        "Keep what either has and remember what was removed, do the same but forget removals, or keep the newer list.";
    initial_escrow_shares as "places": Numbers(REPLICAS_MAX);
    capacity_check as "limit": choice(&CapacityCheck::NAMED), "Merging", "Before letting somebody in, check",
        "A replica counts its own places, or compares the total that it has heard of with all the room there is.";
    state_resend_interval as "resend": Period, "Merging", "Send again after",
        "How long a replica waits for confirmation before it sends its copy again.";
    broken_rules as "rules": Table, RULES_HEADING;
});

table!(BrokenMergeRules {
    non_idempotent_increments as "add_whatever_comes": Switch, "", "Add whatever comes",
        "Replicas send how many more visitors came, not their totals: a message that arrives twice counts twice.";
    spend_peer_shares as "borrow_places": Switch, "", "Borrow places",
        "A replica without places uses those that another had left when it last heard: both may use the same one.";
});

impl Settings for MergeConfig {
    fn check(&self, scenario: &Scenario) -> Result<(), ValidationError> {
        let (replicas, shares) = (scenario.nodes.len(), self.initial_escrow_shares.len());
        ensure(replicas <= REPLICAS_MAX, "nodes", || {
            format!("there are at most {REPLICAS_MAX} replicas; these are {replicas}")
        })?;
        ensure(shares <= replicas, "merge.places", || {
            format!("there are {replicas} replicas and {shares} numbers; give one for each replica")
        })?;
        ensure(self.initial_escrow_shares.iter().all(|places| *places <= COUNT_MAX.into()), "merge.places", || {
            format!("a replica has at most {COUNT_MAX} places")
        })
    }

    fn warnings(&self, _scenario: &Scenario) -> Vec<String> {
        let lists = match self.list_merge_strategy {
            ListMerge::UnionWithTombstones => None,
            ListMerge::UnionWithoutTombstones => {
                Some("A list that forgets removals gets them back from the other copies.")
            }
            ListMerge::LastWriterWins => Some("When the newer list wins, changes to the older one are lost."),
        };
        let count = (self.capacity_check == CapacityCheck::MergedAdmittedCount)
            .then_some("The count is always late: too many may get in.");
        lists.into_iter().chain(count).map(str::to_owned).collect()
    }

    fn adjust_settings_controls(&self, _scenario: &Scenario, dials: &mut Vec<Setting>) {
        let of_places = |dial: &Setting| dial.key.ends_with(".limit") || dial.key.ends_with("_places");
        dials.retain(|dial| !self.initial_escrow_shares.is_empty() || !of_places(dial));
    }
}
