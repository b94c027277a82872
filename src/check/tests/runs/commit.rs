//! Hunts in two-phase commit. Every broken rule and heuristic decision is caught, and the correct protocol survives.

use check::hunt::{FailingRun, HuntOptions, RunChecker};
use model::op::OpKind;
use model::scenario::ClientConfig;
use model::testing::{self, writer};
use protocol_commit::{CommitConfig, InDoubtPolicy, Method};
use registry::ProtocolConfig;
use sim::{Span, Time};

const END: Time = Time(24_000_000);

type Configure = fn(&mut CommitConfig);

fn hunt_with(nodes: &str, configure: Configure, seeds: u64) -> Option<FailingRun> {
    let mut config = CommitConfig::default();
    configure(&mut config);
    let client =
        |name, interval_ms| ClientConfig { op_kinds: vec![OpKind::Append], ..writer(name, interval_ms, 3_000) };
    let clients = vec![client("c1", 210), client("c2", 370)];
    let scenario = testing::scenario(ProtocolConfig::Commit(config), nodes.chars(), clients, END);
    let checker = RunChecker { recovery_time: Some(Span::from_secs(8)), ..RunChecker::default() };
    let options =
        HuntOptions { checker, seeds: 0..seeds, until: END, jobs: 2, shrink_runs_max: 300, ..HuntOptions::default() };
    crate::common::find_failure(&scenario, &options)
}

#[test]
fn each_broken_rule_and_heuristic_decision_is_found_and_shrunk() {
    let cases: [Configure; 4] = [
        |config| config.broken_rules.vote_before_fsync = true,
        |config| config.broken_rules.announce_before_logging = true,
        |config| config.in_doubt_policy = InDoubtPolicy::Abort,
        |config| config.in_doubt_policy = InDoubtPolicy::Commit,
    ];
    for (index, configure) in cases.into_iter().enumerate() {
        let failure = hunt_with("CNS", configure, 200).unwrap_or_else(|| panic!("case {index} breaks nothing"));
        assert!(
            ["One outcome", "Unanimity", "Durable commits"].contains(&&*failure.shrunk_broken.promise),
            "case {index}"
        );
        assert!(
            failure.shrunk.script.len() <= 12,
            "case {index}: too many actions after shrinking: {:#?}",
            failure.shrunk.script
        );
    }
}

#[test]
fn the_correct_protocol_keeps_its_promises_and_finishes_every_transfer() {
    let cases: [(&str, Configure); 4] = [
        ("CNS", |_| ()),
        ("ABCNS", |_| ()),
        ("CDNS", |config| config.is_replicated = false),
        ("ABCNS", |config| config.method = Method::Saga),
    ];
    for (index, (nodes, configure)) in cases.into_iter().enumerate() {
        assert_eq!(
            hunt_with(nodes, configure, 30).map(|failure| (failure.seed, failure.shrunk_broken)),
            None,
            "case {index}"
        );
    }
}
