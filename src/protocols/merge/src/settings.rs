//! Validates combinations of settings, warns of risky ones, and chooses which dials to show.

use model::scenario::{Scenario, ValidationError};
use model::settings::{Setting, Settings};
use model::validation::ensure;

use crate::REPLICAS_MAX;
use crate::config::{COUNT_MAX, CapacityCheck, ListMerge, MergeConfig};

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
