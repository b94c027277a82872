//! Strict serializability, against a store that has it and against brute force.

use std::collections::BTreeMap;

use check::transactions::{AnomalyKind, Evidence, KeyKind, Level, Verdict};

use super::catalog::parse;
use super::store::{Workload, run};
use super::{KINDS, anomaly_kinds, brute_force, check_log_up_to, corrupt_reads, random_workload, verdict};
use crate::generator::Rng;

const STRICT: Level = Level::StrictSerializable;

#[test]
fn strict_verdicts_match_brute_force() {
    let mut anomaly_counts: BTreeMap<Option<AnomalyKind>, u32> = BTreeMap::new();
    for seed in 0..10_000 {
        let mut rng = Rng(seed);
        let kind = *rng.pick(&KINDS);
        let workload = random_workload(&mut rng, STRICT, kind, 6);
        let mut log = run(&mut rng, &workload);
        let percent = *rng.pick(&[0, 0, 15]);
        corrupt_reads(&mut rng, &mut log, percent);
        for transaction in &mut log {
            if rng.percent_chance(30) {
                let start = rng.below(40);
                transaction.span = (start, start + rng.below(15));
            }
        }
        let report = check_log_up_to(STRICT, &log);
        let expected = Level::ALL.map(|level| verdict(brute_force::satisfies(&log, level)));
        assert_eq!(Level::ALL.map(|level| report.verdict(level)), expected, "{seed}: {log:?}");
        *anomaly_counts.entry(anomaly_kinds(&report).first().copied()).or_default() += 1;
    }
    let strict = [AnomalyKind::StaleRead, AnomalyKind::RealTimeCycle, AnomalyKind::NoWriteOrder(STRICT)];
    assert!(
        strict.map(Some).iter().chain(&[None]).all(|kind| anomaly_counts.get(kind) > Some(&50)),
        "{anomaly_counts:?}"
    );
}

#[test]
fn a_long_history_of_a_strict_store_is_decided_within_the_default_limits() {
    for kind in KINDS {
        let workload = Workload {
            level: STRICT,
            kind,
            transaction_count: 20_000,
            client_count: 10,
            key_count: 20,
            ops_max: 4,
            unknown_percent: 2,
        };
        let report = check_log_up_to(STRICT, &run(&mut Rng(1), &workload));
        assert_eq!(report.verdict(STRICT), Verdict::Holds, "{kind:?}");
    }
}

#[test]
fn the_evidence_for_a_stale_read_skips_the_transactions_in_between() {
    let log = parse(KeyKind::List, "wx1 wy1 | ry1 wy2 | rz | ry12 wz1 | rx");
    let report = check_log_up_to(STRICT, &log);
    assert_eq!(anomaly_kinds(&report), [AnomalyKind::StaleRead]);
    assert!(matches!(&report.anomalies[0].evidence, Evidence::Cycle(cycle) if cycle.len() == 2));
    assert_eq!(report.anomalies[0].evidence.transactions(), [0, 4]);
}

#[test]
fn a_write_of_unknown_outcome_may_take_effect_late_but_not_early() {
    assert_eq!(anomaly_kinds(&check_log_up_to(STRICT, &parse(KeyKind::List, "wx1 info | rx | rx1"))), []);
    assert_eq!(
        anomaly_kinds(&check_log_up_to(STRICT, &parse(KeyKind::List, "rx1 | wx1 info"))),
        [AnomalyKind::RealTimeCycle]
    );
}
