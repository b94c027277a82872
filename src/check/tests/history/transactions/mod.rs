//! Tests the transaction checker against simulated stores, injected anomalies and brute force.

mod backtracking;
mod brute_force;
mod catalog;
mod evidence;
mod real_time;
mod store;

use std::collections::BTreeMap;

use check::history::{EventType, ExceededLimit, Limits};
use check::transactions::{AnomalyKind, Evidence, KeyKind, Level, Report, Verdict, check_transactions};

use crate::generator::Rng;
use catalog::{CATALOG, parse};
use store::{LoggedTransaction, Op, Workload, apply, record, run};

const KINDS: [KeyKind; 2] = [KeyKind::List, KeyKind::Register];

/// The levels that don't depend on the order of the events.
const UNTIMED_LEVELS: [Level; 3] = [Level::ReadCommitted, Level::SnapshotIsolation, Level::Serializable];

fn check_log(log: &[LoggedTransaction]) -> Report {
    check_log_up_to(Level::Serializable, log)
}

/// Checks a log, and verifies the evidence in the report.
fn check_log_up_to(level: Level, log: &[LoggedTransaction]) -> Report {
    let mut log = log.to_vec();
    log.sort_by_key(|transaction| transaction.span.0);
    let report = check_transactions(&record(&log), level, Limits::default());
    evidence::verify(&log, &report);
    report
}

fn anomaly_kinds(report: &Report) -> Vec<AnomalyKind> {
    report.anomalies.iter().map(|anomaly| anomaly.kind).collect()
}

fn verdict(holds: bool) -> Verdict {
    if holds { Verdict::Holds } else { Verdict::Fails }
}

fn random_workload(rng: &mut Rng, level: Level, kind: KeyKind, transactions: usize) -> Workload {
    Workload {
        level,
        kind,
        transaction_count: transactions,
        client_count: 2 + rng.below(4),
        key_count: 1 + rng.below(4),
        ops_max: 2 + rng.below(3),
        unknown_percent: *rng.pick(&[0, 0, 10, 30]),
    }
}

/// Gives each transaction a random time, so that the order of the events is no help to the search.
fn shuffle(rng: &mut Rng, log: &mut [LoggedTransaction]) {
    for transaction in log {
        let time = rng.below(100);
        transaction.span = (time, time);
    }
}

#[test]
fn the_history_of_a_store_satisfies_its_level_and_is_decided_at_the_others() {
    let mut next_level_fails = BTreeMap::new();
    for seed in 0..6_000 {
        let mut rng = Rng(seed);
        let level = *rng.pick(&UNTIMED_LEVELS);
        let kind = *rng.pick(&KINDS);
        let workload = random_workload(&mut rng, level, kind, 20);
        let mut log = run(&mut rng, &workload);
        if rng.percent_chance(50) {
            shuffle(&mut rng, &mut log);
        }
        let report = check_log(&log);
        for other in UNTIMED_LEVELS {
            let verdict = report.verdict(other);
            assert!(verdict == Verdict::Holds || (other > level && verdict == Verdict::Fails), "{seed}: {report:?}");
            *next_level_fails.entry((level, other)).or_insert(0) += u32::from(verdict == Verdict::Fails);
        }
    }
    for pair in UNTIMED_LEVELS.windows(2) {
        assert!(next_level_fails[&(pair[0], pair[1])] > 100, "the stores are too strong: {next_level_fails:?}");
    }
}

#[test]
fn an_anomaly_among_serializable_transactions_is_named_and_nothing_else_is() {
    for seed in 0..6_000 {
        let mut rng = Rng(seed);
        let &(anomaly, key_kinds, text) = rng.pick(&CATALOG);
        let kind = *rng.pick(key_kinds);
        let workload = random_workload(&mut rng, Level::Serializable, kind, 10);
        let mut log = parse(kind, text);
        shuffle(&mut rng, &mut log);
        log.extend(run(&mut rng, &workload));
        let report = check_log(&log);
        assert_eq!(anomaly_kinds(&report), [anomaly], "{seed}: {text}");
        for level in UNTIMED_LEVELS {
            assert_eq!(report.verdict(level), verdict(level < anomaly.weakest_forbidding_level()), "{seed}: {text}");
        }
    }
}

#[test]
fn brute_force_confirms_which_levels_each_anomaly_rules_out() {
    for (anomaly, key_kinds, text) in CATALOG {
        for (&kind, level) in key_kinds.iter().flat_map(|kind| UNTIMED_LEVELS.map(|level| (kind, level))) {
            assert_eq!(
                brute_force::satisfies(&parse(kind, text), level),
                level < anomaly.weakest_forbidding_level(),
                "{text} {level:?}"
            );
        }
    }
}

/// Replaces the results of some reads with a random prefix of the key's writes, occasionally skipping one.
fn corrupt_reads(rng: &mut Rng, log: &mut [LoggedTransaction], percent: u64) {
    let writes: Vec<Op> = log.iter().flat_map(|transaction| transaction.ops.clone()).collect();
    for transaction in log {
        for op in &mut transaction.ops {
            let Op::Read(key, found) = op else { continue };
            if !rng.percent_chance(percent) {
                continue;
            }
            found.clear();
            for write in writes.iter().take(rng.below(writes.len() as u64 + 1) as usize) {
                if let Op::Write(written, value) = write
                    && written == key
                    && rng.percent_chance(90)
                {
                    apply(transaction.kind, found, *value);
                }
            }
        }
    }
}

/// Transactions that each read from one snapshot and write without any check: the reads are all plausible, so the
/// verdict often depends on the search.
fn unchecked_snapshots(rng: &mut Rng, kind: KeyKind, transactions: u64) -> Vec<LoggedTransaction> {
    let mut states = vec![BTreeMap::<u64, Vec<u64>>::new()];
    let mut log = Vec::new();
    for value in 0..transactions {
        let snapshot = rng.pick(&states).clone();
        let mut state = states[states.len() - 1].clone();
        let mut reads = Vec::new();
        let mut writes = Vec::new();
        for key in 0..4 {
            if rng.percent_chance(35) {
                apply(kind, state.entry(key).or_default(), value);
                writes.push(Op::Write(key, value));
            } else if rng.percent_chance(60) {
                reads.push(Op::Read(key, snapshot.get(&key).cloned().unwrap_or_default()));
            }
        }
        states.push(state);
        log.push(LoggedTransaction { kind, ops: [reads, writes].concat(), completion: EventType::Ok, span: (0, 0) });
    }
    log
}

fn assert_matches_brute_force(kind: KeyKind) {
    let mut by_levels_held = [0; 4];
    let mut searched_count = 0;
    for seed in 0..4_000 {
        let mut rng = Rng(seed);
        let mut log = if rng.percent_chance(40) {
            unchecked_snapshots(&mut rng, kind, 5)
        } else {
            let level = *rng.pick(&UNTIMED_LEVELS);
            let workload = random_workload(&mut rng, level, kind, 5);
            run(&mut rng, &workload)
        };
        let percent = *rng.pick(&[0, 10, 30]);
        corrupt_reads(&mut rng, &mut log, percent);
        shuffle(&mut rng, &mut log);
        let report = check_log(&log);
        let expected = UNTIMED_LEVELS.map(|level| brute_force::satisfies(&log, level));
        assert_eq!(UNTIMED_LEVELS.map(|level| report.verdict(level)), expected.map(verdict), "{seed}: {log:?}");
        by_levels_held[expected.iter().filter(|&&holds| holds).count()] += 1;
        searched_count += u32::from(matches!(anomaly_kinds(&report)[..], [AnomalyKind::NoWriteOrder(_), ..]));
    }
    assert!(
        by_levels_held.iter().all(|&count| count > 30) && searched_count > 30,
        "{by_levels_held:?} {searched_count}"
    );
}

#[test]
fn list_verdicts_match_brute_force() {
    assert_matches_brute_force(KeyKind::List);
}

#[test]
fn register_verdicts_match_brute_force() {
    assert_matches_brute_force(KeyKind::Register);
}

#[test]
fn a_transaction_of_unknown_outcome_counts_only_if_it_was_seen_and_its_reads_never_do() {
    for text in
        ["wx1 info | rx", "wx1 info | rx1", "rx7 wx1 info | rx1", "rx wx1 fail | rx wx2", "wx1 wy1 info | rx ry"]
    {
        for kind in KINDS {
            assert_eq!(anomaly_kinds(&check_log(&parse(kind, text))), [], "{text}");
        }
    }
}

#[test]
fn a_search_that_exceeds_a_limit_leaves_the_verdict_unknown() {
    let history = record(&parse(KeyKind::Register, "wx1 | wx2 | rx1 | wy1 | wy2 | ry1"));
    assert_eq!(
        check_transactions(&history, Level::Serializable, Limits::default()).verdict(Level::Serializable),
        Verdict::Holds
    );
    for (limits, limit) in [
        (Limits { steps: 0, ..Limits::default() }, ExceededLimit::Steps(0)),
        (Limits { bytes: 0, ..Limits::default() }, ExceededLimit::Bytes(0)),
    ] {
        let report = check_transactions(&history, Level::Serializable, limits);
        assert_eq!(report.anomalies, []);
        let unknown = Verdict::Unknown(limit);
        assert_eq!(UNTIMED_LEVELS.map(|level| report.verdict(level)), [Verdict::Holds, unknown, unknown]);
    }
}

#[test]
fn a_cycle_as_long_as_the_history_needs_no_deep_stack() {
    const LENGTH: u64 = 20_000;
    let link = |key: u64| {
        let ops = vec![Op::Read(key, vec![1]), Op::Write((key + 1) % LENGTH, 1)];
        LoggedTransaction { kind: KeyKind::Register, ops, completion: EventType::Ok, span: (key, key) }
    };
    let history = record(&(0..LENGTH).map(link).collect::<Vec<_>>());
    let small_stack = std::thread::Builder::new().stack_size(128 << 10);
    let report = small_stack
        .spawn(move || check_transactions(&history, Level::Serializable, Limits::default()))
        .unwrap()
        .join()
        .unwrap();
    assert_eq!(anomaly_kinds(&report), [AnomalyKind::CircularFlow]);
    assert!(matches!(&report.anomalies[0].evidence, Evidence::Cycle(cycle) if cycle.len() as u64 == LENGTH));
}
