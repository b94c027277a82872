//! The settings tables for zones, health checks and the control plane, and their validation against keys and spares.

use model::scenario::{SPAN_MAX, Scenario, ValidationError};
use model::table;
use model::validation::{WithErrorPath as _, check_that, ensure};

use crate::{ControlPlane, HealthCheck, KeyPlacement, LoadConfig, Zone};

table!(Zone {
    #[Required] name: Name;
    fails_at: OptionalPeriod, "", "fails at", "When all its machines crash.";
    outage_duration as "back_after": OptionalPeriod, "", "back after", "How long after that they restart.";
});

table!(HealthCheck {
    #[Always] interval as "every": Period, "", "Checks every", "How often each machine is asked whether it is healthy.";
    #[Always] timeout: Period, "", "Check times out after", "How long a check may take, with its wait in the queue.";
    unhealthy_threshold as "failures": Number(1, 100), "", "Unhealthy after", "How many checks in a row have to fail.";
    healthy_threshold as "passes": Number(1, 100), "", "Healthy again after", "How many checks in a row have to pass.";
    max_removed_share as "may_remove": Share, "", "May remove", "How many of the machines it may take out of rotation, rounded down.";
});

table!(ControlPlane {
    #[Required] node: Node;
    zone: OptionalNumber(1, super::ZONES_MAX as u32), "", "Stands in zone", "The zone that it fails with, counted from 1.";
    #[Always] spare_startup_time as "start": Duration(SPAN_MAX), "", "A machine starts in", "How long a spare takes until it can be called.";
});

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
