use model::rng::SeededRng;
use model::scenario::Scheduled;
use model::{dials, testing};
use sim::{Action, Initiator, ProcessId, Span, Time};

use super::{figures, lines, scenario};
use crate::Isolation;

/// Generates a transaction on three rows that reads and then runs one or two more statements, or sometimes a lone one.
fn transaction(rng: &mut SeededRng) -> String {
    let any = ["read #", "read # for update", "write # = 5", "write # = 7", "add 1 to #", "take 2 from #"];
    let statement =
        |rng: &mut SeededRng, shapes: &[&str]| rng.choose(shapes).replace('#', rng.choose(&["a", "b", "c"]));
    if rng.in_range(0, 5) == 0 {
        return statement(rng, &any);
    }
    let mut statements: Vec<String> = (0..rng.in_range(1, 2)).map(|_| statement(rng, &["read #"])).collect();
    statements.extend((0..rng.in_range(1, 2)).map(|_| statement(rng, &any)));
    format!("begin; {}; commit", statements.join("; "))
}

/// Returns the invariants that four services violate with random transactions.
fn violated_invariants(seed: u64, forget_reads: bool) -> Vec<&'static str> {
    let rng = &mut SeededRng::new(seed);
    let programs = [(); 4].map(|()| transaction(rng));
    let scenario = scenario(&programs.each_ref().map(String::as_str), Span::from_millis(60), |config| {
        (config.isolation_level, config.broken_rules.skip_read_set_tracking) = (Isolation::Serializable, forget_reads);
        for service in &mut config.services {
            (service.max_transaction_retries, service.random_order_arrivals) = (2, true);
        }
    });
    testing::broken_invariants(&testing::run_until(&scenario, Time(2_000_000)))
}

#[test]
fn random_transactions_are_serializable_unless_reads_are_forgotten() {
    for seed in 0..300 {
        assert_eq!(violated_invariants(seed, false), [""; 0], "seed {seed}");
    }
    let caught = (0..60).filter(|seed| violated_invariants(*seed, true) == ["Serializability"]).count();
    assert!(caught >= 10, "only {caught} of 60 runs have a cycle");
}

#[test]
fn random_inserts_are_serializable_unless_reads_are_forgotten() {
    let violated = |seed, forget_reads| {
        let rng = &mut SeededRng::new(seed);
        let any = ["read s", "read s for update", "insert into s", "insert into s", "read a", "add 1 to a"];
        let programs = [(); 3].map(|()| format!("begin; {}; commit", [(); 3].map(|()| rng.choose(&any)).join("; ")));
        let scenario = scenario(&programs.each_ref().map(String::as_str), Span::from_millis(60), |config| {
            config.initial_rows = lines("a = 10; s = 0 rows");
            (config.isolation_level, config.broken_rules.skip_read_set_tracking) =
                (Isolation::Serializable, forget_reads);
            config.services.iter_mut().for_each(|service| service.random_order_arrivals = true);
        });
        testing::broken_invariants(&testing::run_until(&scenario, Time(1_000_000)))
    };
    for seed in 0..200 {
        assert_eq!(violated(seed, false), [""; 0], "seed {seed}");
    }
    let caught = (0..60).filter(|seed| violated(*seed, true) == ["Serializability"]).count();
    assert!(caught >= 10, "only {caught} of 60 runs have a cycle");
}

/// Pollaczek–Khinchine: with random arrivals and constant work, the mean wait is work / 2 × busy / idle.
#[test]
fn the_wait_for_a_lane_is_that_of_queueing_theory() {
    for (every, lanes, expected) in [(40, 1, 10_000), (30, 1, 20_000), (20, 2, 10_000)] {
        let program = format!("wait for one of {lanes} lanes; wait 20 ms");
        let scenario = scenario(&[&program], Span::from_millis(every), |config| {
            config.services[0].random_order_arrivals = true;
            config.metric_formulas = lines("Microseconds: S0.queued * 1000 / S0.done");
        });
        let waited = figures(&scenario, Span::from_secs(400))[0];
        assert!((waited - expected).abs() * 10 <= expected, "every {every} ms: {waited} µs, not {expected}");
    }
}

#[test]
fn the_length_of_outages_moves_the_lessons_restarts_alone() {
    let mut scenario = scenario(&["", ""], Span::from_secs(1), |_| ());
    let step = |ms: u64, by, action| Scheduled { at: Time(ms * 1_000), by, action };
    let (first, second) = (ProcessId(0), ProcessId(1));
    scenario.script = vec![
        step(100, Initiator::Lesson, Action::Crash(first.into())),
        step(200, Initiator::Lesson, Action::Restart(first.into())),
        step(300, Initiator::Reader, Action::Crash(second.into())),
        step(400, Initiator::Reader, Action::Restart(second.into())),
    ];
    dials::set(&mut scenario, "programs.outage", "250ms").unwrap();
    let moments: Vec<_> = scenario.script.iter().map(|step| (step.at.0 / 1_000, step.by)).collect();
    assert_eq!(
        moments,
        [(100, Initiator::Lesson), (300, Initiator::Reader), (350, Initiator::Lesson), (400, Initiator::Reader)]
    );
    assert!(dials::set(&mut scenario, "programs.outage", "long").is_err());
}
