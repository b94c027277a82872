//! Strict serializability, against a store that has it and against brute force.

use std::collections::BTreeMap;

use check::transactions::{AnomalyKind, Evidence, KeyKind, Level, Verdict};

use super::catalog::parse;
use super::store::{Workload, run};
use super::{KINDS, brute, falsify, judged_up_to, kinds, verdict, workload};
use crate::chance::Chance;

const STRICT: Level = Level::StrictSerializable;

#[test]
fn small_histories_are_judged_as_by_trying_all_orders() {
    let mut found: BTreeMap<Option<AnomalyKind>, u32> = BTreeMap::new();
    for seed in 0..10_000 {
        let mut chance = Chance(seed);
        let kind = *chance.pick(&KINDS);
        let workload = workload(&mut chance, STRICT, kind, 6);
        let mut log = run(&mut chance, &workload);
        let percent = *chance.pick(&[0, 0, 15]);
        falsify(&mut chance, &mut log, percent);
        for logged in &mut log {
            if chance.percent(30) {
                let start = chance.below(40);
                logged.span = (start, start + chance.below(15));
            }
        }
        let report = judged_up_to(STRICT, &log);
        let expected = Level::ALL.map(|level| verdict(brute::satisfies(&log, level)));
        assert_eq!(Level::ALL.map(|level| report.verdict(level)), expected, "{seed}: {log:?}");
        *found.entry(kinds(&report).first().copied()).or_default() += 1;
    }
    let strict = [AnomalyKind::StaleRead, AnomalyKind::RealTimeCycle, AnomalyKind::NoWriteOrder(STRICT)];
    assert!(strict.map(Some).iter().chain(&[None]).all(|kind| found.get(kind) > Some(&50)), "{found:?}");
}

#[test]
fn a_long_history_of_a_strict_store_is_decided_within_the_usual_limits() {
    for kind in KINDS {
        let workload =
            Workload { level: STRICT, kind, transactions: 20_000, clients: 10, keys: 20, ops_max: 4, unknown: 2 };
        let report = judged_up_to(STRICT, &run(&mut Chance(1), &workload));
        assert_eq!(report.verdict(STRICT), Verdict::Holds, "{kind:?}");
    }
}

#[test]
fn a_stale_read_is_shown_by_its_two_transactions_whatever_lies_between() {
    let log = parse(KeyKind::List, "wx1 wy1 | ry1 wy2 | rz | ry12 wz1 | rx");
    let report = judged_up_to(STRICT, &log);
    assert_eq!(kinds(&report), [AnomalyKind::StaleRead]);
    assert!(matches!(&report.anomalies[0].evidence, Evidence::Cycle(cycle) if cycle.len() == 2));
    assert_eq!(report.anomalies[0].evidence.transactions(), [0, 4]);
}

#[test]
fn a_write_of_unknown_outcome_may_take_effect_late_but_not_early() {
    assert_eq!(kinds(&judged_up_to(STRICT, &parse(KeyKind::List, "wx1 info | rx | rx1"))), []);
    assert_eq!(kinds(&judged_up_to(STRICT, &parse(KeyKind::List, "rx1 | wx1 info"))), [AnomalyKind::RealTimeCycle]);
}
