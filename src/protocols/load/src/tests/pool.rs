//! Zones, the health checker and the control plane.

use super::*;
use crate::{ControlPlane, HealthCheck, KeyDistribution, KeyPlacement, Zone};

/// Nine machines in three zones, six of them in use, and a control plane in this zone. The third zone fails at 5 s.
fn zones(rate: u32, may_remove: u32, control: u32) -> Scenario {
    let health_check = Some(HealthCheck { max_removed_share: Share(may_remove), ..HealthCheck::default() });
    let tier = Tier { queue_capacity: 10, service_time: ServiceTime::Fixed(millis(50)), ..Tier::default() };
    let workload = Workload { health_check, initial_nodes_in_use: Some(6), ..demand(rate, CallConfig::default()) };
    let mut scenario = scenario(&[(9, tier)], workload, 30);
    scenario.nodes.push("Control".to_owned());
    let config = load(&mut scenario);
    config.zones = ["West", "North", "East"].map(|name| Zone { name: name.to_owned(), ..Zone::default() }).into();
    config.zones[2].fails_at = Some(Span::from_secs(5));
    config.control_plane =
        Some(ControlPlane { node: node(9), zone: Some(control), spare_startup_time: Span::from_secs(10) });
    scenario
}

/// A figure at each of these seconds.
fn figures<const N: usize>(scenario: &Scenario, name: &str, seconds: [u64; N]) -> [i64; N] {
    let mut run = run(scenario);
    assert_eq!(broken_invariants(&run), Vec::<&str>::new());
    seconds.map(|second| {
        run.seek(secs(second));
        figure(&run, name)
    })
}

#[test]
fn a_dead_zone_is_removed_after_two_checks_and_put_back_after_two() {
    let mut scenario = zones(20, 1_000_000, 3);
    load(&mut scenario).zones[2].outage_duration = Some(Span::from_secs(5));
    assert_eq!(figures(&scenario, "In rotation", [6, 7, 11, 12]), [6, 4, 4, 6]);
    assert!(goodput(&measured(&scenario), 8, 30) >= 99);
    assert_eq!(run(&scenario).scenario(), scenario, "the outage is no part of the script");
}

#[test]
fn under_overload_a_limit_keeps_the_living_in_and_the_dead_out() {
    let fewest =
        |share| figures(&zones(100, share, 3), "In rotation", [8, 9, 10, 11, 12, 13, 14, 15]).into_iter().min();
    assert!(fewest(1_000_000) < Some(4), "checks wait in the same queues, and so the living fail them");
    assert_eq!(fewest(340_000), Some(4));
    let metrics = measured(&zones(100, 340_000, 3));
    // Four machines do 80 a second, a few of them checks.
    assert!((74..=82).contains(&goodput(&metrics, 10, 30)));
}

#[test]
fn a_checker_that_reaches_nobody_calls_everybody() {
    let mut scenario = zones(20, 1_000_000, 3);
    load(&mut scenario).workload.health_check = Some(HealthCheck { timeout: MS, ..HealthCheck::default() });
    assert_eq!(figures(&scenario, "In rotation", [4]), [6]);
    assert!(goodput(&measured(&scenario), 0, 5) >= 98);
    load(&mut scenario).broken_rules.remove_all_unhealthy = true;
    let run = run(&scenario);
    assert_eq!((broken_invariants(&run), goodput(&run.metrics().unwrap(), 2, 5)), (vec!["Removal limit"], 0));
}

#[test]
fn spares_join_once_they_have_started_unless_the_control_plane_has_died_too() {
    // The outage is noticed at 6.25 s. The spare in the dead zone never answers.
    assert_eq!(figures(&zones(20, 1_000_000, 1), "Machines", [16, 18, 30]), [6, 8, 8]);
    assert_eq!(figures(&zones(20, 1_000_000, 3), "Machines", [30]), [6]);
}

#[test]
fn spares_join_although_messages_are_lost_and_the_control_plane_restarts() {
    for seed in 0..20 {
        let mut scenario = Scenario { seed, ..zones(20, 1_000_000, 1) };
        let change = Some(sim::LinkOverride { loss: Some(Share(150_000)), ..sim::LinkOverride::default() });
        let control = || node(9).into();
        scenario.script = vec![
            action_at(0, Action::Shape { from: Some(control()), to: None, both_ways: true, change }),
            action_at(9_000, Action::Crash(control())),
            action_at(11_000, Action::Restart(control())),
        ];
        assert_eq!(figures(&scenario, "In rotation", [30]), [6], "with the seed {seed}");
    }
}

#[test]
fn settings_that_do_not_fit_together_are_refused_with_their_place() {
    type Case = (fn(&mut LoadConfig), &'static str);
    let place_keys = |load: &mut LoadConfig| {
        load.workload.call_config.key_placement = KeyPlacement::HashRing;
        load.workload.key_distribution = Some(KeyDistribution::default());
    };
    let cases: [Case; 7] = [
        (|load| load.workload.initial_nodes_in_use = Some(10), "load.client.in_use"),
        (|load| load.workload.call_config.key_placement = KeyPlacement::HashRing, "load.client.keys"),
        (place_keys, "load.control"),
        (|load| load.workload.health_check = None, "load.control"),
        (|load| load.zones.truncate(2), "load.control.zone"),
        (|load| load.control_plane = Some(ControlPlane::default()), "load.control.node"),
        (
            |load| load.workload.health_check = Some(HealthCheck { interval: MS, ..HealthCheck::default() }),
            "load.client.check.timeout",
        ),
    ];
    for (change, place) in cases {
        let mut scenario = zones(20, 0, 3);
        change(load(&mut scenario));
        assert_eq!(scenario.validate().unwrap_err().path, place);
    }
}
