//! Hunting through a service in two regions: with its rules kept nothing breaks, and each broken rule is found.

use check::hunt::{Found, Kind, Mix, Options};
use model::op::OpKind;
use model::scenario::ClientConfig;
use model::testing::{self, writer};
use protocol_regions::{BrokenRegionsRules, PartitionPolicy, ReadLocation, RegionsConfig, SessionMode};
use registry::{ProtocolConfig, Scenario};
use sim::{ProcessId, Time};

/// A shop with three clients. Without tokens each has one node only: who goes on with another may miss what it wrote.
fn shop(config: RegionsConfig) -> Scenario {
    let alone = config.session_mode == SessionMode::Sticky;
    let client = |name: &str, near: core::ops::Range<u8>, every: u64, does: &[OpKind]| ClientConfig {
        linked_servers: near.map(ProcessId).take(if alone { 1 } else { usize::MAX }).collect(),
        op_kinds: does.to_vec(),
        ..writer(name, every, 2_000)
    };
    let roaming = if alone { 4..5 } else { 0..5 };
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

fn serving() -> RegionsConfig {
    RegionsConfig {
        likes_policy: PartitionPolicy::AlwaysAvailable,
        profile_policy: PartitionPolicy::AlwaysAvailable,
        read_location: ReadLocation::LocalNode,
        initial_stock: 40,
        ..RegionsConfig::default()
    }
}

fn found(config: RegionsConfig, seeds: u64, mix: Mix) -> Option<Found> {
    let options = Options { seeds: 0..seeds, mix, until: Time(20_000_000), jobs: 2, ..Options::default() };
    crate::common::found(&shop(config), &options)
}

#[test]
fn with_the_rules_kept_nothing_breaks_under_any_fault() {
    let refusing = || RegionsConfig {
        likes_policy: PartitionPolicy::Linearizable,
        profile_policy: PartitionPolicy::Linearizable,
        ..serving()
    };
    let relaying = |session_mode, base| RegionsConfig { session_mode, forward_via_peers: true, ..base };
    let overselling = RegionsConfig { stock_policy: PartitionPolicy::AlwaysAvailable, ..serving() };
    let read_at_home = |base| RegionsConfig { read_location: ReadLocation::HomeNode, ..base };
    for (name, config) in [
        ("sticky", serving()),
        ("token", relaying(SessionMode::CausalToken, serving())),
        ("any", relaying(SessionMode::RoundRobin, overselling)),
        ("refusing", read_at_home(refusing())),
        ("refusing, with tokens", relaying(SessionMode::CausalToken, refusing())),
        ("read at home", RegionsConfig { home_node_override: Some(ProcessId(0)), ..read_at_home(serving()) }),
    ] {
        let found = found(config, testing::seeds(40).end, Mix::default());
        assert_eq!(found.map(|found| (found.seed, found.shrunk_broken, found.shrunk.script)), None, "{name}");
    }
}

#[test]
fn each_broken_rule_is_found() {
    let token = || RegionsConfig { session_mode: SessionMode::CausalToken, ..serving() };
    let broken = |base, broken_rules| RegionsConfig { broken_rules, ..base };
    let rules = BrokenRegionsRules::default;
    let splits =
        || Mix::of([Kind::Partition, Kind::PartitionOneWay, Kind::Cut, Kind::Isolate, Kind::Shape, Kind::Request]);
    for (promise, config) in [
        ("Stock never below zero", broken(serving(), BrokenRegionsRules { sell_during_partition: true, ..rules() })),
        ("No like is lost", broken(serving(), BrokenRegionsRules { merge_counters_by_max: true, ..rules() })),
        ("Conflicts are counted", broken(serving(), BrokenRegionsRules { drop_conflicts_silently: true, ..rules() })),
        ("Replicas converge", broken(serving(), BrokenRegionsRules { last_arrival_wins: true, ..rules() })),
        ("One history", broken(serving(), BrokenRegionsRules { ack_before_majority: true, ..rules() })),
        ("Read your writes", broken(token(), BrokenRegionsRules { ignore_session_token: true, ..rules() })),
        (
            "Refused means not done",
            broken(serving(), BrokenRegionsRules { refuse_on_forward_timeout: true, ..rules() }),
        ),
    ] {
        let Some(found) = found(config, 200, splits()) else { panic!("{promise}: nothing in 200 seeds") };
        assert_eq!(found.shrunk_broken.promise, promise);
        assert!(found.shrunk.script.len() <= 12, "{promise}: it is shrunk: {:#?}", found.shrunk.script);
    }
}
