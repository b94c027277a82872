//! Hunts in replicas that merge their values. Every broken rule is caught, and the correct protocol survives.

use check::hunt::{FailingRun, HuntOptions, RunChecker};
use model::Op;
use model::op::OpKind;
use model::scenario::{ClientConfig, Scheduled};
use model::testing::{self, writer};
use model::view::Status;
use protocol_merge::{CapacityCheck, ListMerge, MergeConfig};
use registry::{ProtocolConfig, Scenario};
use sim::{Action, Initiator, ProcessId, Span, Time};

use crate::all_faults::{figure, is_broken, runs_with_all_faults};

const END: Time = Time(20_000_000);

/// Three replicas with a client at each, which change every kind of value.
fn scenario(configure: fn(&mut MergeConfig)) -> Scenario {
    let mut config = MergeConfig { initial_escrow_shares: vec![12, 4, 4], ..MergeConfig::default() };
    configure(&mut config);
    let client = |index: u64| ClientConfig {
        op_kinds: vec![OpKind::Append, OpKind::Take, OpKind::Append, OpKind::Delete, OpKind::Put, OpKind::Append],
        ..writer(&format!("c{}", index + 1), 110 + 20 * index, 2_000)
    };
    let clients = (0..3).map(client).collect();
    Scenario { seed: 0, ..testing::scenario(ProtocolConfig::Merge(config), "ABC".chars(), clients, END) }
}

fn hunt_with(configure: fn(&mut MergeConfig), promise: Option<&str>, seeds: u64) -> Option<FailingRun> {
    let checker = RunChecker {
        only_promise: promise.map(str::to_owned),
        recovery_time: Some(Span::from_secs(4)),
        ..RunChecker::default()
    };
    let options =
        HuntOptions { checker, seeds: 0..seeds, until: END, jobs: 2, shrink_runs_max: 300, ..HuntOptions::default() };
    crate::common::find_failure(&scenario(configure), &options)
}

/// A change to the configuration, and the promise that it violates.
type Case = (fn(&mut MergeConfig), &'static str);

const CASES: [Case; 7] = [
    (|config| config.broken_rules.non_idempotent_increments = true, "Exact count"),
    (|config| config.list_merge_strategy = ListMerge::UnionWithoutTombstones, "No resurrection"),
    (|config| config.list_merge_strategy = ListMerge::UnionWithoutTombstones, "Convergence"),
    (|config| config.list_merge_strategy = ListMerge::LastWriterWins, "Nothing is lost"),
    (|config| config.broken_rules.spend_peer_shares = true, "Escrow share"),
    (|config| config.broken_rules.spend_peer_shares = true, "Capacity limit"),
    (|config| config.capacity_check = CapacityCheck::MergedAdmittedCount, "Capacity limit"),
];

#[test]
fn each_broken_rule_is_found_and_shrunk() {
    for (index, (configure, promise)) in CASES.into_iter().enumerate() {
        let failure = hunt_with(configure, Some(promise), 200)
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
fn the_correct_protocol_keeps_its_promises_and_converges() {
    assert_eq!(hunt_with(|_| (), None, 60).map(|failure| (failure.seed, failure.shrunk_broken)), None);
}

#[test]
fn after_disk_loss_replicas_converge_and_an_overfull_room_is_reported() {
    let mut overfull_count = 0;
    // The requests end before the run does, so that the replicas come to rest.
    let mut quiet = scenario(|_| ());
    quiet.until = Time(60_000_000);
    for index in 0..300 {
        let ops = [
            Op::Take { key: "places".to_owned(), count: 1 },
            Op::Append { key: "visitors".to_owned(), value: "1".to_owned() },
        ];
        let action = Action::Request { to: ProcessId(3 + (index % 3) as u8).into(), op: ops[index % 2].clone() };
        quiet.script.push(Scheduled { at: Time(index as u64 * 120_000), by: Initiator::Lesson, action });
    }
    quiet.clients.iter_mut().for_each(|client| client.op_interval = None);
    for (seed, run) in runs_with_all_faults(&quiet, 60) {
        let view = run.view();
        let is_healed = view.nodes.iter().all(|node| node.status == Status::Up) && view.cuts.is_empty();
        assert!(!is_healed || view.nodes.iter().all(|node| node.kv_entries == view.nodes[0].kv_entries), "seed {seed}");
        assert_eq!(figure(&run, "Inside") > 20, is_broken(&run, "Capacity limit"), "seed {seed}");
        assert!(figure(&run, "Inside") + figure(&run, "Turned away") <= 150, "seed {seed}: a visitor is counted twice");
        overfull_count += u32::from(is_broken(&run, "Capacity limit"));
    }
    assert!(overfull_count > 0);
}
