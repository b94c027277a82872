//! Validates combinations of settings, and warns of risky ones.

use model::scenario::{Scenario, ValidationError};
use model::settings::{Settings, max_latency};
use model::validation::ensure;

use crate::REPLICAS_MAX;
use crate::config::{ClocksConfig, StampKind};

impl Settings for ClocksConfig {
    fn check(&self, scenario: &Scenario) -> Result<(), ValidationError> {
        ensure(scenario.nodes.len() <= REPLICAS_MAX, "nodes", || {
            format!("there are at most {REPLICAS_MAX} replicas; these are {}", scenario.nodes.len())
        })
    }

    fn warnings(&self, scenario: &Scenario) -> Vec<String> {
        let mut all = Vec::new();
        let (way, resend) = (max_latency(scenario), self.resend_interval);
        if way + way > resend {
            all.push(format!("A confirmation may take {}, but writes are sent again after {resend}.", way + way));
        }
        if self.timestamp_kind == StampKind::Wall {
            all.push("Wall clocks disagree: a write may lose to one that happened before it.".to_owned());
        }
        all
    }
}
