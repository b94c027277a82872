//! Validates combinations of settings, warns of risky ones, and chooses which dials to show.

use model::scenario::{Scenario, ValidationError};
use model::settings::{Setting, Settings};
use model::validation::ensure;

use crate::config::COORDINATORS_MAX;
use crate::{CommitConfig, InDoubtPolicy};

impl Settings for CommitConfig {
    fn check(&self, scenario: &Scenario) -> Result<(), ValidationError> {
        ensure((3..=COORDINATORS_MAX + 2).contains(&scenario.nodes.len()), "nodes", || {
            format!("name 1 to {COORDINATORS_MAX} coordinators, and then two databases")
        })
    }

    fn warnings(&self, _scenario: &Scenario) -> Vec<String> {
        let guesses = matches!(self.in_doubt_policy, InDoubtPolicy::Abort | InDoubtPolicy::Commit);
        let warning = "A database that decides alone can contradict the other, which creates or destroys money.";
        guesses.then(|| warning.to_owned()).into_iter().collect()
    }

    fn adjust_settings_controls(&self, scenario: &Scenario, dials: &mut Vec<Setting>) {
        dials.retain(|dial| scenario.nodes.len() > 3 || dial.key != "commit.replicated");
    }
}
