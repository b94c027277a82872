//! Hunts in a web application. Every broken rule is caught, and the correct application survives.

use check::hunt::{FaultKind, FaultMix, HuntOptions, RunChecker, with_random_faults};
use model::op::OpKind;
use model::scenario::ClientConfig;
use model::testing::{self, writer};
use protocol_app::{AppConfig, BrokenAppRules, Dependency, DependencyCaller, LookupSchedule};
use registry::{ProtocolConfig, Scenario};
use sim::{Span, Time};

use crate::common::find_failure;

/// Two services, a database, one dependency of each kind, and three clients.
fn shop(config: AppConfig) -> Scenario {
    let client = |name: &str, interval_ms| ClientConfig {
        op_kinds: vec![OpKind::Append, OpKind::Put, OpKind::Get],
        ..writer(name, interval_ms, 2_000)
    };
    let auth = Dependency::with_schedule(LookupSchedule::EachRequest);
    let dns = Dependency { called_by: DependencyCaller::Browser, cache_ttl: Some(Span::from_secs(3)), ..auth };
    let settings = Dependency::with_schedule(LookupSchedule::Periodic(Span::from_secs(2)));
    let dependencies = vec![auth, settings, Dependency::with_schedule(LookupSchedule::AtStartup), dns];
    let protocol = ProtocolConfig::App(AppConfig { dependencies, max_database_retries: 1, ..config });
    let nodes = ["A", "B", "D", "auth", "settings", "licence", "DNS"];
    let clients = vec![client("c1", 50), client("c2", 70), client("c3", 90)];
    Scenario { seed: 0, ..testing::scenario(protocol, nodes, clients, Time(60_000_000)) }
}

/// A broken rule, the promise that it violates, and the connection pool size that exposes it. Mixing up results needs a
/// single reused connection, while sharing state needs concurrent requests.
type Case = (fn(&mut BrokenAppRules), &'static str, u32);

const CASES: [Case; 7] = [
    (|rules| rules.ack_before_commit = true, "No acknowledged order is lost", 4),
    (|rules| rules.volatile_dedup_keys = true, "At most once", 4),
    (|rules| rules.new_dedup_key_per_try = true, "At most once", 4),
    (|rules| rules.report_timeout_as_failure = true, "No effect after failure", 4),
    (|rules| rules.accept_mismatched_results = true, "No acknowledged order is lost", 1),
    (|rules| rules.requests_share_state = true, "No phantom order", 4),
    (|rules| rules.no_pool_limit = true, "Pool limit", 1),
];

fn options(promise: Option<&str>) -> HuntOptions {
    let checker = RunChecker { only_promise: promise.map(str::to_owned), ..RunChecker::default() };
    HuntOptions { checker, seeds: 0..100, faults_max: 60, until: Time(20_000_000), jobs: 2, ..HuntOptions::default() }
}

#[test]
fn each_broken_rule_breaks_its_promise() {
    for (break_rule, promise, pool_size) in CASES {
        let mut rules = BrokenAppRules::default();
        break_rule(&mut rules);
        let scenario = shop(AppConfig { broken_rules: rules, connection_pool_size: pool_size, ..AppConfig::default() });
        let Some(failure) = find_failure(&scenario, &options(Some(promise))) else {
            panic!("{promise}: no failure with {pool_size} connections")
        };
        println!("{promise}: seed {}, {} actions", failure.seed, failure.shrunk.script.len());
        assert_eq!(failure.shrunk_broken.promise, promise);
        let replayed = RunChecker::default().check(&failure.shrunk).expect("the shrunk scenario is valid").broken;
        assert!(replayed.is_some(), "{promise}: the shrunk scenario should still fail");
    }
}

#[test]
fn retries_without_idempotency_keys_break_only_at_most_once() {
    let scenario = shop(AppConfig { use_idempotency_keys: false, ..AppConfig::default() });
    assert!(find_failure(&scenario, &options(Some("At most once"))).is_some());
    for promise in ["No acknowledged order is lost", "No effect after failure"] {
        assert_eq!(find_failure(&scenario, &options(Some(promise))).map(|failure| failure.broken), None);
    }
}

#[test]
fn the_correct_application_keeps_its_promises_and_recovers() {
    let checker = RunChecker { recovery_time: Some(Span::from_secs(5)), ..RunChecker::default() };
    for pool_size in [1, 4] {
        let options = HuntOptions {
            checker: checker.clone(),
            seeds: testing::seeds(150),
            until: Time(30_000_000),
            ..options(None)
        };
        let failure =
            find_failure(&shop(AppConfig { connection_pool_size: pool_size, ..AppConfig::default() }), &options);
        assert_eq!(failure.map(|failure| (failure.seed, failure.shrunk_broken)), None, "with {pool_size} connections");
    }
}

#[test]
fn schedules_cut_only_links_that_exist() {
    for seed in 0..200 {
        let options =
            HuntOptions { mix: FaultMix::from_kinds(FaultKind::all()), faults_max: 100, ..HuntOptions::default() };
        let faulty = with_random_faults(&shop(AppConfig::default()), seed, &options);
        faulty.validate().unwrap_or_else(|error| panic!("seed {seed}: {error}"));
    }
}
