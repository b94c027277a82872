//! Validates zones, health checks and the control plane against keys and spares.

use model::scenario::{Scenario, ValidationError};
use model::validation::{WithErrorPath as _, check_that, ensure};

use crate::{KeyPlacement, LoadConfig};

pub(super) fn check(load: &LoadConfig, scenario: &Scenario) -> Result<(), ValidationError> {
    let (client, there) = (&load.workload, load.tiers[0].nodes.len());
    ensure(load.initial_node_count(0) <= there, "load.client.in_use", || {
        format!("the first tier has {there} nodes; choose 1 to {there}")
    })?;
    let keyed = |tier| load.config_for_calls_to_tier(tier).key_placement != KeyPlacement::AnyNode;
    let problem = "keys have a home, but requests have no keys; add [load.client.keys]";
    check_that(client.key_distribution.is_some() || !(0..load.tiers.len()).any(keyed), problem)
        .at("load.client.keys")?;
    let whole = keyed(0) || client.initial_nodes_in_use.is_some() || !load.zones.is_empty();
    let problem = "with homes, spares or zones every client has to know the whole first tier; leave `near` out";
    check_that(!whole || scenario.clients.iter().all(|client| client.linked_servers.is_empty()), problem)
        .at("clients")?;
    let problem = "a check has to end before the next begins; choose a shorter timeout";
    check_that(client.health_check.is_none_or(|check| check.timeout < check.interval), problem)
        .at("load.client.check.timeout")?;
    let Some(control) = load.control_plane else { return Ok(()) };
    let problem =
        "it replaces nodes that fail their health checks; add [load.client.check], and `in_use` to leave spares";
    check_that(client.health_check.is_some() && client.initial_nodes_in_use.is_some(), problem).at("load.control")?;
    check_that(!keyed(0), "its spares would hold no keys; leave it out, or `home`").at("load.control")?;
    ensure(control.zone.is_none_or(|zone| zone as usize <= load.zones.len()), "load.control.zone", || {
        format!("there are {} zones; choose one of them, counted from 1", load.zones.len())
    })
}
