//! Hunting among replicas with stamps: each broken rule is found, and with the rules kept nothing is.

use check::hunt::{Found, Judge, Kind, Mix, Options};
use check::{Predicate, SpanText};
use model::Op;
use model::op::OpKind;
use model::scenario::ClientConfig;
use model::testing::{self, action_at, writer};
use protocol_clocks::{BrokenClocksRules, ClocksConfig, ConcurrentWritePolicy, StampKind};
use registry::{ProtocolConfig, Scenario};
use sim::{Action, ClockChange, ProcessId, Span, Time};

/// Replicas A, B and C with a client near each, which write the same key at the same times, by themselves read and
/// write other keys, and may go elsewhere.
fn cluster(config: ClocksConfig) -> Scenario {
    let client = |nth: u64| ClientConfig {
        op_kinds: vec![OpKind::Put, OpKind::Get, OpKind::Append, OpKind::Cas, OpKind::Delete],
        ..writer(&format!("c{}", nth + 1), 90 + 20 * nth, 2_000)
    };
    let write = |round: u64, nth: u8| {
        let op = Op::Put { key: "k".to_owned(), value: format!("{round}{nth}") };
        action_at(round * 200, Action::Request { to: ProcessId(3 + nth).into(), op })
    };
    let script = (1..50).flat_map(|round| (0..3).map(move |nth| write(round, nth))).collect();
    let (protocol, clients) = (ProtocolConfig::Clocks(config), (0..3).map(client).collect());
    Scenario { seed: 0, script, ..testing::scenario(protocol, "ABC".chars(), clients, Time(20_000_000)) }
}

fn found(config: ClocksConfig, promise: Option<&str>, mix: Mix, seeds: u64) -> Option<Found> {
    let judge = Judge { promise: promise.map(str::to_owned), ..Judge::default() };
    let options = Options { judge, seeds: 0..seeds, mix, until: Time(20_000_000), jobs: 2, ..Options::default() };
    crate::common::found(&cluster(config), &options)
}

/// A rule that can be broken, and what a hunt finds when it is.
struct Case {
    breaks: fn(&mut BrokenClocksRules),
    stamp: StampKind,
    promise: &'static str,
}

const fn case(breaks: fn(&mut BrokenClocksRules), stamp: StampKind, promise: &'static str) -> Case {
    Case { breaks, stamp, promise }
}

/// All rules that can be broken, some with more than one promise that breaks.
const CASES: [Case; 12] = [
    case(|rules| rules.no_merge_on_receive = true, StampKind::Lamport, "Clock condition"),
    case(|rules| rules.no_merge_on_receive = true, StampKind::Lamport, "Causality"),
    case(|rules| rules.no_merge_on_receive = true, StampKind::Vector, "Clock condition"),
    case(|rules| rules.no_tick_on_write_or_send = true, StampKind::Lamport, "Clock condition"),
    case(|rules| rules.clients_drop_timestamps = true, StampKind::Lamport, "Clock condition"),
    case(|rules| rules.reset_clock_on_restart = true, StampKind::Lamport, "Clock condition"),
    case(|rules| rules.share_one_vector_slot = true, StampKind::Vector, "Strong clock condition"),
    case(|rules| rules.share_one_vector_slot = true, StampKind::Vector, "No silent loss"),
    case(|rules| rules.drop_concurrent_writes = true, StampKind::Vector, "No silent loss"),
    case(|rules| rules.drop_concurrent_writes = true, StampKind::Vector, "Convergence"),
    case(|rules| rules.break_ties_by_arrival = true, StampKind::Lamport, "Convergence"),
    case(|rules| rules.accept_far_future_stamps = true, StampKind::Hybrid, "Bounded drift"),
];

#[test]
fn each_broken_rule_breaks_its_promise_within_a_few_seeds() {
    for (nth, Case { breaks, stamp, promise }) in CASES.iter().enumerate() {
        let mut config = ClocksConfig { timestamp_kind: *stamp, ..ClocksConfig::default() };
        breaks(&mut config.broken_rules);
        let found = found(config.clone(), Some(promise), Mix::default(), 20);
        let Some(found) = found else { panic!("case {nth}, {:?}: nothing in 20 seeds", config.broken_rules) };
        assert_eq!(found.shrunk_broken.promise, *promise, "case {nth}");
        assert!(found.shrunk.script.len() <= 20, "case {nth}: it is shrunk: {:#?}", found.shrunk.script);
    }
}

#[test]
fn by_wall_clocks_causality_is_lost_as_soon_as_they_disagree_and_not_before() {
    let wall = || ClocksConfig { timestamp_kind: StampKind::Wall, ..ClocksConfig::default() };
    let off = Mix::of([Kind::Step, Kind::Drift]);
    assert!(found(wall(), Some("Causality"), off, 20).is_some());
    let clocks = [Kind::Step, Kind::Drift, Kind::WildDrift];
    let others = Mix::of(Kind::all().filter(|kind| kind.beyond().is_none() && !clocks.contains(kind)));
    let found = found(wall(), None, others, 60);
    assert_eq!(found.map(|found| (found.seed, found.shrunk_broken)), None);
}

#[test]
fn with_the_rules_kept_nothing_breaks_whatever_fails_that_may() {
    let using = |timestamp_kind| ClocksConfig { timestamp_kind, ..ClocksConfig::default() };
    for config in [
        using(StampKind::Lamport),
        using(StampKind::Vector),
        ClocksConfig {
            concurrent_write_policy: ConcurrentWritePolicy::HighestReplicaIdWins,
            ..using(StampKind::Vector)
        },
        using(StampKind::Hybrid),
        ClocksConfig { max_hybrid_clock_lead: Span::from_millis(50), ..using(StampKind::Hybrid) },
    ] {
        let found = found(config.clone(), None, Mix::default(), testing::seeds(60).end);
        assert_eq!(found.map(|found| (found.seed, found.shrunk_broken)), None, "{config:?}");
    }
}

#[test]
fn a_skew_is_how_far_the_two_clocks_are_apart_that_are_furthest_from_each_other() {
    let mut run = cluster(ClocksConfig::default()).start().expect("it can be run");
    let step = |who, us| Action::SetClock { who: ProcessId(who).into(), change: ClockChange::Step(us) };
    run.seek(Time(1_000));
    run.act(step(0, 150_000)).expect("it runs");
    run.act(step(1, -50_000)).expect("it runs");
    let at_most = |ms| Predicate::SkewAtMost(SpanText(Span::from_millis(ms)));
    let found = at_most(200).judge(&mut run, Time(2_000));
    assert!(found.holds && found.found == "two wall clocks are 200 ms apart", "{found:?}");
    assert!(!at_most(199).judge(&mut run, Time(2_000)).holds);
}
