//! Validates combinations of settings, warns of risky ones, and chooses which dials to show.

use model::scenario::{CheckResult, NODES_MAX, Scenario, ValidationError};
use model::settings::node_count::NodeCountDial;
use model::settings::{Setting, Settings};
use model::validation::ensure;
use sim::Span;

use crate::GossipConfig;
use crate::config::HEADING;

const PROBE_INTERVAL_MIN: Span = Span::from_millis(100);
const NODES: NodeCountDial = NodeCountDial {
    key: "gossip.nodes",
    label: "Machines",
    heading: HEADING,
    range: (2, NODES_MAX),
    other_nodes: 0,
    name: |nth| format!("n{}", nth + 1),
};

impl Settings for GossipConfig {
    fn check(&self, _scenario: &Scenario) -> Result<(), ValidationError> {
        ensure(self.probe_interval >= PROBE_INTERVAL_MIN, "gossip.probe_interval", || {
            format!("the probe interval is at least {PROBE_INTERVAL_MIN}")
        })
    }

    fn warnings(&self, _scenario: &Scenario) -> Vec<String> {
        let warnings = [
            (!self.reconnect, "Without reconnecting, the sides of a long partition never find each other again."),
            (self.indirect_checks == 0, "Without indirect probes, one lost message makes a node suspect."),
            (
                self.lifeguard && self.suspicion_mult <= 2,
                "With a multiplier of 2 or less, Lifeguard expects no confirmations, so every suspicion is short.",
            ),
        ];
        warnings.into_iter().filter(|(applies, _)| *applies).map(|(_, warning)| warning.to_owned()).collect()
    }

    fn adjust_settings_controls(&self, scenario: &Scenario, dials: &mut Vec<Setting>) {
        dials.retain(|dial| self.busy_node.is_some() || dial.key != "gossip.stall");
        dials.insert(0, NODES.setting(scenario));
    }

    fn set_extra_control(&mut self, scenario: &mut Scenario, _key: &str, value: &str) -> CheckResult {
        NODES.set(scenario, value)?;
        self.busy_node.take_if(|busy| busy.index() >= scenario.nodes.len());
        Ok(())
    }
}
