//! Hunting in the coordination service: each broken rule is found and shrunk, and with the rules kept nothing is.

use check::hunt::judge::WORKS_AGAIN;
use check::hunt::{Found, Judge, Kind, Mix, Options};
use model::op::OpKind;
use model::scenario::ClientConfig;
use model::testing::{self, writer};
use protocol_coordination::CoordinationConfig;
use registry::{ProtocolConfig, Scenario};
use sim::{Span, Time};

use crate::lost_disks::{figure, is_broken, runs, told};

const END: Time = Time(30_000_000);

/// Three servers, two cashiers with their book, two shops, their operator, and a client that watches two keys.
fn scenario(change: fn(&mut CoordinationConfig)) -> Scenario {
    let ms = Span::from_millis;
    let mut config = CoordinationConfig { cashier_count: 2, shop_count: 2, ..CoordinationConfig::default() };
    (config.session_timeout, config.ping_interval, config.request_timeout, config.cashier_step_delay) =
        (ms(600), ms(200), ms(200), ms(50));
    change(&mut config);
    let client =
        |name: &str, every, does: &[OpKind]| ClientConfig { op_kinds: does.to_vec(), ..writer(name, every, 1_000) };
    let nodes = ["S1", "S2", "S3", "A", "B", "Book", "P", "Q"];
    let clients = vec![
        client("c1", 170, &[OpKind::Put, OpKind::Cas, OpKind::Delete]),
        client("c2", 130, &[OpKind::Get, OpKind::Take, OpKind::Put]),
    ];
    Scenario { seed: 0, ..testing::scenario(ProtocolConfig::Coordination(config), nodes, clients, END) }
}

fn found(change: fn(&mut CoordinationConfig), promise: Option<&str>, seeds: u64) -> Option<Found> {
    let judge = Judge { promise: promise.map(str::to_owned), live: Some(Span::from_secs(7)), ..Judge::default() };
    let options = Options { judge, seeds: 0..seeds, until: END, jobs: 2, shrink_runs: 300, ..Options::default() };
    crate::common::found(&scenario(change), &options)
}

/// What is changed, and the promise that breaks.
type Case = (fn(&mut CoordinationConfig), &'static str);

const CASES: [Case; 9] = [
    (|config| config.broken_rules.expire_by_client_clock = true, "One holder"),
    (|config| config.broken_rules.expire_by_client_clock = true, "Same order"),
    (|config| config.broken_rules.lose_watches_on_reconnect = true, "Notice first"),
    (|config| config.broken_rules.lose_watches_on_reconnect = true, WORKS_AGAIN),
    (|config| config.broken_rules.fence_writes_only = true, "Book and till"),
    (|config| config.broken_rules.reorder_watch_events = true, "Notice first"),
    (|config| config.broken_rules.reorder_watch_events = true, "Never back"),
    (|config| config.broken_rules.skip_last_seen_check = true, "Never back"),
    (|config| config.fencing_enabled = false, "Book and till"),
];

#[test]
fn each_broken_rule_is_found_and_shrunk() {
    for (nth, (change, promise)) in CASES.into_iter().enumerate() {
        let found =
            found(change, Some(promise), 1_000).unwrap_or_else(|| panic!("case {nth}: nothing breaks {promise}"));
        assert_eq!(found.shrunk_broken.promise, promise, "case {nth}");
        assert!(found.shrunk.script.len() <= 12, "case {nth} is shrunk: {:#?}", found.shrunk.script);
    }
}

#[test]
fn with_the_rules_kept_nothing_breaks_and_all_get_back_to_work() {
    assert_eq!(found(|_| (), None, 60).map(|found| (found.seed, found.shrunk_broken)), None);
}

#[test]
fn whatever_disks_are_lost_the_till_is_counted_and_a_wrong_book_is_noticed() {
    let mut wrong_books = 0;
    for (seed, run) in runs(&scenario(|_| ()), 40) {
        let paid = figure(&run, "Paid out");
        assert_eq!(paid, 10 * told(&run, "Book accepts"), "seed {seed}");
        let is_wrong = paid != figure(&run, "Taken off the book");
        assert!(!is_wrong || is_broken(&run, "Book and till"), "seed {seed}");
        wrong_books += u32::from(is_wrong);
    }
    assert!(wrong_books > 0);
}

#[test]
fn shrinking_leaves_each_name_its_role() {
    let (mix, judge) =
        (Mix::of([Kind::Crash, Kind::Wipe]), Judge { promise: Some("Book and till".to_owned()), ..Judge::default() });
    let options = Options { mix, judge, seeds: 0..50, until: END, shrink_runs: 300, ..Options::default() };
    let found = crate::common::found(&scenario(|_| ()), &options).expect("a wiped book is wrong");
    assert!(found.shrunk.nodes.len() < 8, "a server can go");
    assert!(found.shrunk.nodes.ends_with(&["A", "B", "Book", "P", "Q"].map(str::to_owned)), "{:?}", found.shrunk.nodes);
}
