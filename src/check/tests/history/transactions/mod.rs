//! The judge of transactions against simulated stores, injected anomalies and brute force.

mod brute;
mod catalog;
mod evidence;
mod puzzles;
mod real_time;
mod store;

use std::collections::BTreeMap;

use check::history::{Bound, Kind, Limits};
use check::transactions::{AnomalyKind, Evidence, KeyKind, Level, Report, Verdict, judge};

use crate::chance::Chance;
use catalog::{CATALOG, parse};
use store::{Logged, Op, Workload, apply, record, run};

const KINDS: [KeyKind; 2] = [KeyKind::List, KeyKind::Register];

/// The levels that don't depend on the order of the events.
const TIMELESS: [Level; 3] = [Level::ReadCommitted, Level::SnapshotIsolation, Level::Serializable];

fn judged(log: &[Logged]) -> Report {
    judged_up_to(Level::Serializable, log)
}

/// The report on a log, with its evidence verified.
fn judged_up_to(level: Level, log: &[Logged]) -> Report {
    let mut log = log.to_vec();
    log.sort_by_key(|logged| logged.span.0);
    let report = judge(&record(&log), level, Limits::default());
    evidence::verify(&log, &report);
    report
}

fn kinds(report: &Report) -> Vec<AnomalyKind> {
    report.anomalies.iter().map(|anomaly| anomaly.kind).collect()
}

fn verdict(holds: bool) -> Verdict {
    if holds { Verdict::Holds } else { Verdict::Fails }
}

fn workload(chance: &mut Chance, level: Level, kind: KeyKind, transactions: usize) -> Workload {
    let (clients, keys, ops_max) = (2 + chance.below(4), 1 + chance.below(4), 2 + chance.below(3));
    Workload { level, kind, transactions, clients, keys, ops_max, unknown: *chance.pick(&[0, 0, 10, 30]) }
}

/// Gives each transaction a random moment, so that the order of the events is no help to the search.
fn shuffle(chance: &mut Chance, log: &mut [Logged]) {
    for logged in log {
        let moment = chance.below(100);
        logged.span = (moment, moment);
    }
}

#[test]
fn the_history_of_a_store_satisfies_its_level_and_is_decided_at_the_others() {
    let mut next_level_fails = BTreeMap::new();
    for seed in 0..6_000 {
        let mut chance = Chance(seed);
        let (level, kind) = (*chance.pick(&TIMELESS), *chance.pick(&KINDS));
        let workload = workload(&mut chance, level, kind, 20);
        let mut log = run(&mut chance, &workload);
        if chance.percent(50) {
            shuffle(&mut chance, &mut log);
        }
        let report = judged(&log);
        for other in TIMELESS {
            let verdict = report.verdict(other);
            assert!(verdict == Verdict::Holds || (other > level && verdict == Verdict::Fails), "{seed}: {report:?}");
            *next_level_fails.entry((level, other)).or_insert(0) += u32::from(verdict == Verdict::Fails);
        }
    }
    for pair in TIMELESS.windows(2) {
        assert!(next_level_fails[&(pair[0], pair[1])] > 100, "the stores are too strong: {next_level_fails:?}");
    }
}

#[test]
fn an_anomaly_among_serializable_transactions_is_named_and_nothing_else_is() {
    for seed in 0..6_000 {
        let mut chance = Chance(seed);
        let &(anomaly, shows_on, text) = chance.pick(&CATALOG);
        let kind = *chance.pick(shows_on);
        let workload = workload(&mut chance, Level::Serializable, kind, 10);
        let mut log = parse(kind, text);
        shuffle(&mut chance, &mut log);
        log.extend(run(&mut chance, &workload));
        let report = judged(&log);
        assert_eq!(kinds(&report), [anomaly], "{seed}: {text}");
        for level in TIMELESS {
            assert_eq!(report.verdict(level), verdict(level < anomaly.rules_out()), "{seed}: {text}");
        }
    }
}

#[test]
fn brute_force_confirms_which_levels_each_anomaly_rules_out() {
    for (anomaly, shows_on, text) in CATALOG {
        for (&kind, level) in shows_on.iter().flat_map(|kind| TIMELESS.map(|level| (kind, level))) {
            assert_eq!(brute::satisfies(&parse(kind, text), level), level < anomaly.rules_out(), "{text} {level:?}");
        }
    }
}

/// Replaces what some reads found with the writes to their key up to some point, now and then with one left out.
fn falsify(chance: &mut Chance, log: &mut [Logged], percent: u64) {
    let writes: Vec<Op> = log.iter().flat_map(|logged| logged.ops.clone()).collect();
    for logged in log {
        for op in &mut logged.ops {
            let Op::Read(key, found) = op else { continue };
            if !chance.percent(percent) {
                continue;
            }
            found.clear();
            for write in writes.iter().take(chance.below(writes.len() as u64 + 1) as usize) {
                if let Op::Write(written, value) = write
                    && written == key
                    && chance.percent(90)
                {
                    apply(logged.kind, found, *value);
                }
            }
        }
    }
}

/// Transactions that each read from one snapshot and write without any check: the reads are all plausible, so the
/// verdict often depends on the search.
fn unchecked_snapshots(chance: &mut Chance, kind: KeyKind, transactions: u64) -> Vec<Logged> {
    let mut states = vec![BTreeMap::<u64, Vec<u64>>::new()];
    let mut log = Vec::new();
    for value in 0..transactions {
        let (snapshot, mut state) = (chance.pick(&states).clone(), states[states.len() - 1].clone());
        let (mut reads, mut writes) = (Vec::new(), Vec::new());
        for key in 0..4 {
            if chance.percent(35) {
                apply(kind, state.entry(key).or_default(), value);
                writes.push(Op::Write(key, value));
            } else if chance.percent(60) {
                reads.push(Op::Read(key, snapshot.get(&key).cloned().unwrap_or_default()));
            }
        }
        states.push(state);
        log.push(Logged { kind, ops: [reads, writes].concat(), end: Kind::Ok, span: (0, 0) });
    }
    log
}

fn agrees_with_brute_force(kind: KeyKind) {
    let mut by_levels_held = [0; 4];
    let mut searched = 0;
    for seed in 0..4_000 {
        let mut chance = Chance(seed);
        let mut log = if chance.percent(40) {
            unchecked_snapshots(&mut chance, kind, 5)
        } else {
            let level = *chance.pick(&TIMELESS);
            let workload = workload(&mut chance, level, kind, 5);
            run(&mut chance, &workload)
        };
        let percent = *chance.pick(&[0, 10, 30]);
        falsify(&mut chance, &mut log, percent);
        shuffle(&mut chance, &mut log);
        let report = judged(&log);
        let expected = TIMELESS.map(|level| brute::satisfies(&log, level));
        assert_eq!(TIMELESS.map(|level| report.verdict(level)), expected.map(verdict), "{seed}: {log:?}");
        by_levels_held[expected.iter().filter(|&&holds| holds).count()] += 1;
        searched += u32::from(matches!(kinds(&report)[..], [AnomalyKind::NoWriteOrder(_), ..]));
    }
    assert!(by_levels_held.iter().all(|&count| count > 30) && searched > 30, "{by_levels_held:?} {searched}");
}

#[test]
fn lists_are_judged_as_by_trying_all_orders() {
    agrees_with_brute_force(KeyKind::List);
}

#[test]
fn registers_are_judged_as_by_trying_all_orders() {
    agrees_with_brute_force(KeyKind::Register);
}

#[test]
fn a_transaction_of_unknown_outcome_counts_only_if_it_was_seen_and_its_reads_never_do() {
    for text in
        ["wx1 info | rx", "wx1 info | rx1", "rx7 wx1 info | rx1", "rx wx1 fail | rx wx2", "wx1 wy1 info | rx ry"]
    {
        for kind in KINDS {
            assert_eq!(kinds(&judged(&parse(kind, text))), [], "{text}");
        }
    }
}

#[test]
fn a_search_that_meets_a_limit_leaves_the_verdict_unknown() {
    let history = record(&parse(KeyKind::Register, "wx1 | wx2 | rx1 | wy1 | wy2 | ry1"));
    assert_eq!(judge(&history, Level::Serializable, Limits::default()).verdict(Level::Serializable), Verdict::Holds);
    for (limits, bound) in [
        (Limits { steps: 0, ..Limits::default() }, Bound::Steps(0)),
        (Limits { bytes: 0, ..Limits::default() }, Bound::Bytes(0)),
    ] {
        let report = judge(&history, Level::Serializable, limits);
        assert_eq!(report.anomalies, []);
        let unknown = Verdict::Unknown(bound);
        assert_eq!(TIMELESS.map(|level| report.verdict(level)), [Verdict::Holds, unknown, unknown]);
    }
}

#[test]
fn a_cycle_as_long_as_the_history_needs_no_deep_stack() {
    const LENGTH: u64 = 20_000;
    let link = |key: u64| {
        let ops = vec![Op::Read(key, vec![1]), Op::Write((key + 1) % LENGTH, 1)];
        Logged { kind: KeyKind::Register, ops, end: Kind::Ok, span: (key, key) }
    };
    let history = record(&(0..LENGTH).map(link).collect::<Vec<_>>());
    let small_stack = std::thread::Builder::new().stack_size(128 << 10);
    let report =
        small_stack.spawn(move || judge(&history, Level::Serializable, Limits::default())).unwrap().join().unwrap();
    assert_eq!(kinds(&report), [AnomalyKind::CircularFlow]);
    assert!(matches!(&report.anomalies[0].evidence, Evidence::Cycle(cycle) if cycle.len() as u64 == LENGTH));
}
