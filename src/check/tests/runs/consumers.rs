//! Hunting through a consumer group: each broken rule is found, and of the ways to commit only one loses orders.

use check::hunt::{Found, Judge, Options};
use model::testing::{self, writer};
use protocol_consumers::{CommitMode, ConsumersConfig};
use registry::ProtocolConfig;
use sim::{Span, Time};

const END: Time = Time(40_000_000);

type Change = fn(&mut ConsumersConfig);

fn found(change: Change, seeds: u64) -> Option<Found> {
    let mut config = ConsumersConfig {
        record_time: Span::from_millis(50),
        max_poll_records: 4,
        max_poll_interval: Span::from_secs(2),
        commit_mode: CommitMode::After,
        ..ConsumersConfig::default()
    };
    change(&mut config);
    let clients = vec![writer("c1", 230, 2_000)];
    let scenario = testing::scenario(ProtocolConfig::Consumers(config), "ABCKW".chars(), clients, END);
    let judge = Judge { live: Some(Span::from_secs(20)), ..Judge::default() };
    let options = Options { judge, seeds: 0..seeds, until: END, jobs: 2, shrink_runs: 300, ..Options::default() };
    crate::common::found(&scenario, &options)
}

#[test]
fn each_broken_rule_is_found_and_shrunk() {
    let cases: [(Change, &str); 3] = [
        (|config| config.broken_rules.accept_old_generation = true, "Offsets only advance"),
        (|config| config.broken_rules.random_partition = true, "Order per key"),
        (|config| config.commit_mode = CommitMode::Before, "Nothing is skipped"),
    ];
    for (change, promise) in cases {
        let found = found(change, 200).unwrap_or_else(|| panic!("nothing breaks {promise}"));
        assert_eq!(found.shrunk_broken.promise, promise);
        assert!(found.shrunk.script.len() <= 12, "{promise} is shrunk: {:#?}", found.shrunk.script);
    }
}

#[test]
fn with_the_rules_kept_nothing_breaks_and_every_order_is_committed() {
    let cases: [Change; 3] = [
        |config| config.commit_mode = CommitMode::Auto,
        |config| config.commit_mode = CommitMode::WithResult,
        |config| config.has_unique_order_ids = true,
    ];
    for (nth, change) in cases.into_iter().enumerate() {
        assert_eq!(found(change, 40).map(|found| (found.seed, found.shrunk_broken)), None, "case {nth}");
    }
}
