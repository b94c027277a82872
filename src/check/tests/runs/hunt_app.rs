//! Hunting through an application: each of its rules, once broken, breaks its promise; kept, none breaks.

use check::hunt::{Judge, Kind, Mix, Options, stage};
use model::op::OpKind;
use model::scenario::ClientConfig;
use model::testing::{self, writer};
use protocol_app::{AppConfig, BrokenAppRules, Dependency, DependencyCaller, LookupSchedule};
use registry::{ProtocolConfig, Scenario};
use sim::{Span, Time};

use crate::common::found;

/// Two services, a database, a dependency of each kind, and three clients, with these settings otherwise.
fn shop(config: AppConfig) -> Scenario {
    let client = |name: &str, every| ClientConfig {
        op_kinds: vec![OpKind::Append, OpKind::Put, OpKind::Get],
        ..writer(name, every, 2_000)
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

/// The rules, the promise that each breaks, and with how many connections: one is soon in use, and what comes over it
/// late is taken for another's; only several requests at once share a variable.
type Case = (fn(&mut BrokenAppRules), &'static str, u32);

const CASES: [Case; 7] = [
    (|rules| rules.ack_before_commit = true, "No acknowledged order is lost", 4),
    (|rules| rules.volatile_dedup_keys = true, "At most once", 4),
    (|rules| rules.new_dedup_key_per_try = true, "At most once", 4),
    (|rules| rules.report_timeout_as_failure = true, "Failed is not done", 4),
    (|rules| rules.accept_mismatched_results = true, "No acknowledged order is lost", 1),
    (|rules| rules.requests_share_state = true, "No order from nowhere", 4),
    (|rules| rules.no_pool_limit = true, "Pool limit", 1),
];

fn options(promise: Option<&str>) -> Options {
    let judge = Judge { promise: promise.map(str::to_owned), ..Judge::default() };
    Options { judge, seeds: 0..100, faults: 60, until: Time(20_000_000), jobs: 2, ..Options::default() }
}

#[test]
fn each_broken_rule_breaks_its_promise() {
    for (rule, promise, pool) in CASES {
        let mut rules = BrokenAppRules::default();
        rule(&mut rules);
        let scenario = shop(AppConfig { broken_rules: rules, connection_pool_size: pool, ..AppConfig::default() });
        let Some(found) = found(&scenario, &options(Some(promise))) else {
            panic!("{promise}: nothing with {pool} connections")
        };
        println!("{promise}: seed {}, {} actions", found.seed, found.shrunk.script.len());
        assert_eq!(found.shrunk_broken.promise, promise);
        let again = Judge::default().judge(&found.shrunk).expect("what is found can be run").broken;
        assert!(again.is_some(), "{promise}: it replays");
    }
}

#[test]
fn retries_without_keys_break_at_most_once_and_nothing_else_ever_does() {
    let scenario = shop(AppConfig { use_idempotency_keys: false, ..AppConfig::default() });
    assert!(found(&scenario, &options(Some("At most once"))).is_some());
    for promise in ["No acknowledged order is lost", "Failed is not done"] {
        assert_eq!(found(&scenario, &options(Some(promise))).map(|found| found.broken), None);
    }
}

#[test]
fn with_the_rules_kept_nothing_breaks_and_the_application_recovers() {
    let judge = Judge { live: Some(Span::from_secs(5)), ..Judge::default() };
    for pool in [1, 4] {
        let options =
            Options { judge: judge.clone(), seeds: testing::seeds(150), until: Time(30_000_000), ..options(None) };
        let found = found(&shop(AppConfig { connection_pool_size: pool, ..AppConfig::default() }), &options);
        assert_eq!(found.map(|found| (found.seed, found.shrunk_broken)), None, "with {pool} connections");
    }
}

#[test]
fn every_schedule_cuts_only_links_that_there_are() {
    for seed in 0..200 {
        let options = Options { mix: Mix::of(Kind::all()), faults: 100, ..Options::default() };
        let staged = stage(&shop(AppConfig::default()), seed, &options);
        staged.validate().unwrap_or_else(|invalid| panic!("seed {seed}: {invalid}"));
    }
}
