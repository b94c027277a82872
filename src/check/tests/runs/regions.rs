//! Hunts in a two-region service. Every broken rule is caught, and the correct service survives.

use check::hunt::{FailingRun, FaultKind, FaultMix, HuntOptions};
use model::op::OpKind;
use model::scenario::ClientConfig;
use model::testing::{self, writer};
use protocol_regions::{BrokenRegionsRules, PartitionPolicy, ReadLocation, RegionsConfig, SessionMode};
use registry::{ProtocolConfig, Scenario};
use sim::{ProcessId, Time};

/// A shop with three clients. Sticky clients get a single node, because after a failover they could miss their own
/// writes.
fn shop(config: RegionsConfig) -> Scenario {
    let is_sticky = config.session_mode == SessionMode::Sticky;
    let client = |name: &str, servers: core::ops::Range<u8>, interval_ms: u64, op_kinds: &[OpKind]| ClientConfig {
        linked_servers: servers.map(ProcessId).take(if is_sticky { 1 } else { usize::MAX }).collect(),
        op_kinds: op_kinds.to_vec(),
        ..writer(name, interval_ms, 2_000)
    };
    let roaming = if is_sticky { 4..5 } else { 0..5 };
    let clients = vec![
        client("c1", 0..2, 170, &[OpKind::Take, OpKind::Append, OpKind::Put, OpKind::Get]),
        client("c2", 2..5, 230, &[OpKind::Append, OpKind::Get, OpKind::Take]),
        client("c3", roaming, 370, &[OpKind::Put, OpKind::Get, OpKind::Append, OpKind::Take, OpKind::Get]),
    ];
    Scenario {
        seed: 0,
        ..testing::scenario(ProtocolConfig::Regions(config), "ABCDE".chars(), clients, Time(20_000_000))
    }
}

fn always_available() -> RegionsConfig {
    RegionsConfig {
        likes_policy: PartitionPolicy::AlwaysAvailable,
        profile_policy: PartitionPolicy::AlwaysAvailable,
        read_location: ReadLocation::LocalNode,
        initial_stock: 40,
        ..RegionsConfig::default()
    }
}

fn hunt_with(config: RegionsConfig, seeds: u64, mix: FaultMix) -> Option<FailingRun> {
    let options = HuntOptions { seeds: 0..seeds, mix, until: Time(20_000_000), jobs: 2, ..HuntOptions::default() };
    crate::common::find_failure(&shop(config), &options)
}

#[test]
fn the_correct_service_survives_the_default_faults() {
    let refusing = || RegionsConfig {
        likes_policy: PartitionPolicy::Linearizable,
        profile_policy: PartitionPolicy::Linearizable,
        ..always_available()
    };
    let relaying = |session_mode, base| RegionsConfig { session_mode, forward_via_peers: true, ..base };
    let overselling = RegionsConfig { stock_policy: PartitionPolicy::AlwaysAvailable, ..always_available() };
    let read_at_home = |base| RegionsConfig { read_location: ReadLocation::HomeNode, ..base };
    for (name, config) in [
        ("sticky", always_available()),
        ("token", relaying(SessionMode::CausalToken, always_available())),
        ("any", relaying(SessionMode::RoundRobin, overselling)),
        ("refusing", read_at_home(refusing())),
        ("refusing, with tokens", relaying(SessionMode::CausalToken, refusing())),
        ("read at home", RegionsConfig { home_node_override: Some(ProcessId(0)), ..read_at_home(always_available()) }),
    ] {
        let failure = hunt_with(config, testing::seeds(40).end, FaultMix::default());
        assert_eq!(failure.map(|failure| (failure.seed, failure.shrunk_broken, failure.shrunk.script)), None, "{name}");
    }
}

#[test]
fn each_broken_rule_is_found() {
    let token = || RegionsConfig { session_mode: SessionMode::CausalToken, ..always_available() };
    let broken = |base, broken_rules| RegionsConfig { broken_rules, ..base };
    let rules = BrokenRegionsRules::default;
    let network_faults = || {
        FaultMix::from_kinds([
            FaultKind::Partition,
            FaultKind::PartitionOneWay,
            FaultKind::Cut,
            FaultKind::Isolate,
            FaultKind::Shape,
            FaultKind::Request,
        ])
    };
    for (promise, config) in [
        (
            "Stock never below zero",
            broken(always_available(), BrokenRegionsRules { sell_during_partition: true, ..rules() }),
        ),
        ("No like is lost", broken(always_available(), BrokenRegionsRules { merge_counters_by_max: true, ..rules() })),
        (
            "Conflicts are counted",
            broken(always_available(), BrokenRegionsRules { drop_conflicts_silently: true, ..rules() }),
        ),
        ("Replicas converge", broken(always_available(), BrokenRegionsRules { last_arrival_wins: true, ..rules() })),
        ("One history", broken(always_available(), BrokenRegionsRules { ack_before_majority: true, ..rules() })),
        ("Read your writes", broken(token(), BrokenRegionsRules { ignore_session_token: true, ..rules() })),
        (
            "No effect after refusal",
            broken(always_available(), BrokenRegionsRules { refuse_on_forward_timeout: true, ..rules() }),
        ),
    ] {
        let Some(failure) = hunt_with(config, 200, network_faults()) else {
            panic!("{promise}: no failure in 200 seeds")
        };
        assert_eq!(failure.shrunk_broken.promise, promise);
        assert!(
            failure.shrunk.script.len() <= 12,
            "{promise}: too many actions after shrinking: {:#?}",
            failure.shrunk.script
        );
    }
}
