//! Hunting through two-phase commit: each broken rule and each guess is found, and nothing else is.

use check::hunt::{Found, Judge, Options};
use model::op::OpKind;
use model::scenario::ClientConfig;
use model::testing::{self, writer};
use protocol_commit::{CommitConfig, InDoubtPolicy, Method};
use registry::ProtocolConfig;
use sim::{Span, Time};

const END: Time = Time(24_000_000);

type Change = fn(&mut CommitConfig);

fn found(nodes: &str, change: Change, seeds: u64) -> Option<Found> {
    let mut config = CommitConfig::default();
    change(&mut config);
    let client = |name, every| ClientConfig { op_kinds: vec![OpKind::Append], ..writer(name, every, 3_000) };
    let clients = vec![client("c1", 210), client("c2", 370)];
    let scenario = testing::scenario(ProtocolConfig::Commit(config), nodes.chars(), clients, END);
    let judge = Judge { live: Some(Span::from_secs(8)), ..Judge::default() };
    let options = Options { judge, seeds: 0..seeds, until: END, jobs: 2, shrink_runs: 300, ..Options::default() };
    crate::common::found(&scenario, &options)
}

#[test]
fn each_broken_rule_and_each_guess_is_found_and_shrunk() {
    let cases: [Change; 4] = [
        |config| config.broken_rules.vote_before_fsync = true,
        |config| config.broken_rules.announce_before_logging = true,
        |config| config.in_doubt_policy = InDoubtPolicy::Abort,
        |config| config.in_doubt_policy = InDoubtPolicy::Commit,
    ];
    for (nth, change) in cases.into_iter().enumerate() {
        let found = found("CNS", change, 200).unwrap_or_else(|| panic!("case {nth} breaks nothing"));
        assert!(["One outcome", "Unanimity", "Commits last"].contains(&&*found.shrunk_broken.promise), "case {nth}");
        assert!(found.shrunk.script.len() <= 12, "case {nth} is shrunk: {:#?}", found.shrunk.script);
    }
}

#[test]
fn with_the_rules_kept_nothing_breaks_and_every_transfer_ends() {
    let cases: [(&str, Change); 4] = [
        ("CNS", |_| ()),
        ("ABCNS", |_| ()),
        ("CDNS", |config| config.is_replicated = false),
        ("ABCNS", |config| config.method = Method::Saga),
    ];
    for (nth, (nodes, change)) in cases.into_iter().enumerate() {
        assert_eq!(found(nodes, change, 30).map(|found| (found.seed, found.shrunk_broken)), None, "case {nth}");
    }
}
