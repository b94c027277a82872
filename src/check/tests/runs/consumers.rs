//! Hunts in a consumer group. Every broken rule is caught, and only committing before processing loses orders.

use check::hunt::{FailingRun, HuntOptions, RunChecker};
use model::testing::{self, writer};
use protocol_consumers::{CommitMode, ConsumersConfig};
use registry::ProtocolConfig;
use sim::{Span, Time};

const END: Time = Time(40_000_000);

type Configure = fn(&mut ConsumersConfig);

fn hunt_with(configure: Configure, seeds: u64) -> Option<FailingRun> {
    let mut config = ConsumersConfig {
        record_time: Span::from_millis(50),
        max_poll_records: 4,
        max_poll_interval: Span::from_secs(2),
        commit_mode: CommitMode::After,
        ..ConsumersConfig::default()
    };
    configure(&mut config);
    let clients = vec![writer("c1", 230, 2_000)];
    let scenario = testing::scenario(ProtocolConfig::Consumers(config), "ABCKW".chars(), clients, END);
    let checker = RunChecker { recovery_time: Some(Span::from_secs(20)), ..RunChecker::default() };
    let options =
        HuntOptions { checker, seeds: 0..seeds, until: END, jobs: 2, shrink_runs_max: 300, ..HuntOptions::default() };
    crate::common::find_failure(&scenario, &options)
}

#[test]
fn each_broken_rule_is_found_and_shrunk() {
    let cases: [(Configure, &str); 3] = [
        (|config| config.broken_rules.accept_old_generation = true, "Offsets only advance"),
        (|config| config.broken_rules.random_partition = true, "Order per key"),
        (|config| config.commit_mode = CommitMode::Before, "Nothing is skipped"),
    ];
    for (configure, promise) in cases {
        let failure = hunt_with(configure, 200).unwrap_or_else(|| panic!("nothing breaks {promise}"));
        assert_eq!(failure.shrunk_broken.promise, promise);
        assert!(
            failure.shrunk.script.len() <= 12,
            "{promise}: too many actions after shrinking: {:#?}",
            failure.shrunk.script
        );
    }
}

#[test]
fn the_correct_protocol_keeps_its_promises_and_commits_every_order() {
    let cases: [Configure; 3] = [
        |config| config.commit_mode = CommitMode::Auto,
        |config| config.commit_mode = CommitMode::WithResult,
        |config| config.has_unique_order_ids = true,
    ];
    for (index, configure) in cases.into_iter().enumerate() {
        assert_eq!(hunt_with(configure, 40).map(|failure| (failure.seed, failure.shrunk_broken)), None, "case {index}");
    }
}
