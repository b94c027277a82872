//! Validates combinations of settings, and warns of risky ones.

use model::scenario::{Scenario, ValidationError};
use model::settings::{Settings, max_latency};
use model::validation::{WithErrorPath as _, check_that, ensure};
use sim::ProcessId;

use crate::config::{PartitionPolicy, RegionsConfig, SessionMode};

/// The maximum number of nodes, limited because every node sends heartbeats to every other.
const REGIONS_NODES_MAX: usize = 16;

impl Settings for RegionsConfig {
    fn check(&self, scenario: &Scenario) -> Result<(), ValidationError> {
        let Self { west_nodes, east_nodes: east, heartbeat_interval: beat, heartbeat_timeout: silence, .. } = self;
        let nodes = scenario.nodes.len();
        ensure((2..=REGIONS_NODES_MAX).contains(&nodes), "nodes", || {
            format!("there are {nodes} nodes; two regions have 2 to {REGIONS_NODES_MAX} together")
        })?;
        check_that(west_nodes.is_empty() == east.is_empty(), "name the nodes of both regions, or of neither")
            .at(if west_nodes.is_empty() { "regions.west" } else { "regions.east" })?;
        if !west_nodes.is_empty() {
            let all = u8::try_from(scenario.nodes.len()).unwrap_or(u8::MAX);
            for id in (0..all).map(ProcessId) {
                let (in_west, in_east) = (west_nodes.contains(&id), east.contains(&id));
                ensure(in_west != in_east, if in_west { "regions.east" } else { "regions.west" }, || {
                    format!("{} has to be in one of the two regions, and in one only", scenario.nodes[id.index()])
                })?;
            }
        }
        ensure(beat < silence, "regions.beat", || {
            format!("a beat each {beat} comes too late for a silence of {silence}; choose a shorter one")
        })
    }

    fn warnings(&self, scenario: &Scenario) -> Vec<String> {
        let (latency, beat, silence) = (max_latency(scenario), self.heartbeat_interval, self.heartbeat_timeout);
        let mut all: Vec<String> = Vec::new();
        if beat + beat + latency > silence {
            all.push(format!(
            "A beat comes each {beat} and takes up to {latency}, and after {silence} without one a node counts as out of reach: \
             one lost beat is enough for it."
        ));
        }
        if self.stock_policy == PartitionPolicy::AlwaysAvailable {
            all.push("Any node may sell stock on its own, so the two regions can sell the same piece.".to_owned());
        }
        if self.profile_policy == PartitionPolicy::AlwaysAvailable && self.session_mode == SessionMode::RoundRobin {
            let why =
                "Nothing ties a client's operations together: it may not see what it wrote, and conflict with itself.";
            all.push(why.to_owned());
        }
        all
    }
}
