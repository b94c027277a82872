//! Hunts in the coordination service. Every broken rule is caught, and the correct protocol survives.

use check::hunt::checker::PROGRESS_AFTER_FAULTS;
use check::hunt::{FailingRun, FaultKind, FaultMix, HuntOptions, RunChecker};
use model::op::OpKind;
use model::scenario::ClientConfig;
use model::testing::{self, writer};
use protocol_coordination::CoordinationConfig;
use registry::{ProtocolConfig, Scenario};
use sim::{Span, Time};

use crate::all_faults::{count_events, figure, is_broken, runs_with_all_faults};

const END: Time = Time(30_000_000);

/// Three servers, two cashiers with their book, two shops, their operator, and a client that watches two keys.
fn scenario(configure: fn(&mut CoordinationConfig)) -> Scenario {
    let mut config = CoordinationConfig {
        cashier_count: 2,
        shop_count: 2,
        session_timeout: Span::from_millis(600),
        ping_interval: Span::from_millis(200),
        request_timeout: Span::from_millis(200),
        cashier_step_delay: Span::from_millis(50),
        ..CoordinationConfig::default()
    };
    configure(&mut config);
    let client = |name: &str, interval_ms, op_kinds: &[OpKind]| ClientConfig {
        op_kinds: op_kinds.to_vec(),
        ..writer(name, interval_ms, 1_000)
    };
    let nodes = ["S1", "S2", "S3", "A", "B", "Book", "P", "Q"];
    let clients = vec![
        client("c1", 170, &[OpKind::Put, OpKind::Cas, OpKind::Delete]),
        client("c2", 130, &[OpKind::Get, OpKind::Take, OpKind::Put]),
    ];
    Scenario { seed: 0, ..testing::scenario(ProtocolConfig::Coordination(config), nodes, clients, END) }
}

fn hunt_with(configure: fn(&mut CoordinationConfig), promise: Option<&str>, seeds: u64) -> Option<FailingRun> {
    let checker = RunChecker {
        only_promise: promise.map(str::to_owned),
        recovery_time: Some(Span::from_secs(7)),
        ..RunChecker::default()
    };
    let options =
        HuntOptions { checker, seeds: 0..seeds, until: END, jobs: 2, shrink_runs_max: 300, ..HuntOptions::default() };
    crate::common::find_failure(&scenario(configure), &options)
}

/// A change to the configuration, and the promise that it violates.
type Case = (fn(&mut CoordinationConfig), &'static str);

const CASES: [Case; 9] = [
    (|config| config.broken_rules.expire_by_client_clock = true, "One holder"),
    (|config| config.broken_rules.expire_by_client_clock = true, "Same order"),
    (|config| config.broken_rules.lose_watches_on_reconnect = true, "Watch event first"),
    (|config| config.broken_rules.lose_watches_on_reconnect = true, PROGRESS_AFTER_FAULTS),
    (|config| config.broken_rules.fence_writes_only = true, "No lost payout"),
    (|config| config.broken_rules.reorder_watch_events = true, "Watch event first"),
    (|config| config.broken_rules.reorder_watch_events = true, "Monotonic reads"),
    (|config| config.broken_rules.skip_last_seen_check = true, "Monotonic reads"),
    (|config| config.fencing_enabled = false, "No lost payout"),
];

#[test]
fn each_broken_rule_is_found_and_shrunk() {
    for (index, (configure, promise)) in CASES.into_iter().enumerate() {
        let failure = hunt_with(configure, Some(promise), 1_000)
            .unwrap_or_else(|| panic!("case {index}: nothing breaks {promise}"));
        assert_eq!(failure.shrunk_broken.promise, promise, "case {index}");
        assert!(
            failure.shrunk.script.len() <= 12,
            "case {index}: too many actions after shrinking: {:#?}",
            failure.shrunk.script
        );
    }
}

#[test]
fn the_correct_protocol_keeps_its_promises_and_recovers() {
    assert_eq!(hunt_with(|_| (), None, 60).map(|failure| (failure.seed, failure.shrunk_broken)), None);
}

#[test]
fn after_disk_loss_payouts_are_counted_and_a_wrong_book_is_reported() {
    let mut wrong_books = 0;
    for (seed, run) in runs_with_all_faults(&scenario(|_| ()), 40) {
        let paid = figure(&run, "Paid out");
        assert_eq!(paid, 10 * count_events(&run, "Book accepts"), "seed {seed}");
        let is_wrong = paid != figure(&run, "Taken off the book");
        assert!(!is_wrong || is_broken(&run, "No lost payout"), "seed {seed}");
        wrong_books += u32::from(is_wrong);
    }
    assert!(wrong_books > 0);
}

#[test]
fn shrinking_preserves_the_role_of_each_node() {
    let mix = FaultMix::from_kinds([FaultKind::Crash, FaultKind::Wipe]);
    let checker = RunChecker { only_promise: Some("No lost payout".to_owned()), ..RunChecker::default() };
    let options =
        HuntOptions { mix, checker, seeds: 0..50, until: END, shrink_runs_max: 300, ..HuntOptions::default() };
    let failure = crate::common::find_failure(&scenario(|_| ()), &options).expect("a wiped book is wrong");
    assert!(failure.shrunk.nodes.len() < 8, "a server should have been removed");
    assert!(
        failure.shrunk.nodes.ends_with(&["A", "B", "Book", "P", "Q"].map(str::to_owned)),
        "{:?}",
        failure.shrunk.nodes
    );
}
