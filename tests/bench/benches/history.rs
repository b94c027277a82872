//! Benchmarks the history checkers: `cargo bench -p bench --bench history`.
//!
//! The histories come from a correct server under a random scheduler, so roughly one operation per client is in
//! progress at any time. Values repeat, which forces the general search, except in the cases named `distinct`.
//! Transactions come from a simulated store at each isolation level.

#[path = "../../../src/check/tests/history/generator.rs"]
mod generator;
#[path = "../../../src/check/tests/history/transactions/store.rs"]
mod store;

use std::hint::black_box;
use std::thread::available_parallelism;
use std::time::Duration;

use check::history::linear::Limits;
use check::history::{Function, History, Level, ModelKind, Options, Verdict, check_history};
use check::transactions::{self, KeyKind};
use criterion::{Criterion, criterion_group, criterion_main};
use generator::{HistoryShape, Rng, generate_history};

use Function::{Append, Cas, Dequeue, Enqueue, Read, Write};

struct Case {
    name: &'static str,
    kind: ModelKind,
    shape: HistoryShape,
}

fn cases() -> Vec<Case> {
    let shape = |op_count, client_count, key_count, value_count, functions: &[Function]| HistoryShape {
        op_count,
        client_count,
        key_count,
        value_count,
        unknown_percent: 0,
        functions: functions.to_vec(),
        falsified_percent: 0,
    };
    let case = |name, kind, shape| Case { name, kind, shape };
    let (register, kv, queue) = (ModelKind::Register, ModelKind::Kv, ModelKind::Queue);
    let cas = [Read, Write, Cas];
    let without_append = [Read, Read, Write];
    let with_append = [Read, Read, Read, Write, Append, Append, Append, Append];
    vec![
        case(
            "register, 80 ops, a third unknown",
            register,
            HistoryShape { unknown_percent: 33, ..shape(80, 10, 1, 5, &cas) },
        ),
        case("register, 10,000 ops, 50 clients, 1 key", register, shape(10_000, 50, 1, 5, &cas)),
        case("kv, 1,700 ops, 10 clients, 10 keys", kv, shape(1_700, 10, 10, 5, &with_append)),
        case("kv, 1,700 ops, 50 clients, 10 keys", kv, shape(1_700, 50, 10, 5, &with_append)),
        case("kv, 10,000 ops, 50 clients, 10 keys", kv, shape(10_000, 50, 10, 5, &with_append)),
        case("kv without append, 1,700 ops, 50 clients, 1 key", kv, shape(1_700, 50, 1, 5, &without_append)),
        case("kv without append, 10,000 ops, 50 clients, 1 key", kv, shape(10_000, 50, 1, 5, &without_append)),
        case(
            "kv without append, 10,000 ops, 50 clients, 1 key, distinct",
            kv,
            shape(10_000, 50, 1, 0, &without_append),
        ),
        case("queue, 1,700 ops, 10 clients", queue, shape(1_700, 10, 1, 0, &[Enqueue, Dequeue])),
        case("queue, 1,700 ops, 50 clients", queue, shape(1_700, 50, 1, 0, &[Enqueue, Dequeue])),
    ]
}

/// Checks keys in parallel on all cores, as `cutset check` does.
fn is_linearizable(history: &History, kind: ModelKind) -> bool {
    let threads = available_parallelism().map_or(1, |cores| cores.get() as u32);
    let options = Options { model: Some(kind), limits: Limits::default(), threads };
    let report = check_history(history, &[Level::Linearizable], options).expect("the history fits the model");
    matches!(report.verdicts[..], [(Level::Linearizable, Verdict::Holds)])
}

fn histories(c: &mut Criterion) {
    let mut group = c.benchmark_group("history");
    group.sample_size(10).warm_up_time(Duration::from_millis(200)).measurement_time(Duration::from_secs(1));
    for case in cases() {
        // Use several seeds, so that one lucky order doesn't skew the result.
        let histories: Vec<History> = (0..10).map(|seed| generate_history(&mut Rng(seed), &case.shape)).collect();
        for history in &histories {
            assert!(is_linearizable(history, case.kind), "{}", case.name);
        }
        group.bench_function(format!("10 times {}", case.name), |b| {
            b.iter(|| histories.iter().all(|history| is_linearizable(black_box(history), case.kind)));
        });
    }
    group.finish();
}

fn transactions(c: &mut Criterion) {
    let mut group = c.benchmark_group("transactions");
    group.sample_size(10).warm_up_time(Duration::from_millis(200)).measurement_time(Duration::from_secs(1));
    for (kind, name) in [(KeyKind::List, "lists"), (KeyKind::Register, "registers")] {
        for level in transactions::Level::ALL {
            let workload = store::Workload {
                level,
                kind,
                transaction_count: 100_000,
                client_count: 10,
                key_count: 20,
                ops_max: 4,
                unknown_percent: 2,
            };
            let history = store::record(&store::run(&mut Rng(1), &workload));
            let run_checker = || transactions::check_transactions(black_box(&history), level, Limits::default());
            assert_eq!(run_checker().verdict(level), transactions::Verdict::Holds, "{workload:?}");
            group.bench_function(format!("100,000 on {name}, {}", level.name()), |b| b.iter(run_checker));
        }
    }
    group.finish();
}

criterion_group!(benches, histories, transactions);
criterion_main!(benches);
