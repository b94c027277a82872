//! The connection pool and dependencies.

use model::op::OpKind;
use model::view::Status;

use super::*;

/// Has `clients` clients order at the same time.
fn crowd(config: AppConfig, clients: usize) -> (Scenario, Vec<At>) {
    let mut scenario = shop(config);
    scenario.clients = (0..clients).map(|nth| client(&format!("c{nth}"))).collect();
    let script = (0..clients).map(|nth| (100, order_by(&scenario, nth))).collect();
    (scenario, script)
}

fn count(run: &Run, wanted: &Outcome) -> usize {
    outcomes(run).iter().filter(|outcome| outcome.as_ref() == Some(wanted)).count()
}

#[test]
fn requests_queue_for_a_connection_until_the_queue_is_full() {
    let (scenario, script) =
        crowd(AppConfig { connection_pool_size: 2, pool_queue_capacity: 3, ..without_retries() }, 7);
    let run = run(scenario, script);
    assert_eq!((count(&run, &Outcome::Written), count(&run, &Outcome::Refused)), (5, 2));
    assert!(has_event(&run, "App refuses c5's cart + tea: no connection is free, and 3 requests are waiting already"));
    assert_eq!(rows(&run).len(), 5);
}

#[test]
fn a_request_that_queues_too_long_is_refused() {
    let (scenario, mut script) = crowd(AppConfig { connection_pool_size: 1, ..without_retries() }, 2);
    script.insert(0, (50, Action::Pause(target(DATABASE))));
    script.push((200, Action::Resume(target(DATABASE))));
    let run = run(scenario, script);
    // The first holds the only connection until it is done; the second gets it after that.
    assert_eq!(count(&run, &Outcome::Written), 2);
    let (scenario, mut script) = crowd(AppConfig { connection_pool_size: 1, ..without_retries() }, 2);
    script.insert(0, (50, Action::Pause(target(DATABASE))));
    let run = super::run(scenario, script);
    assert_eq!((count(&run, &Outcome::Unknown), count(&run, &Outcome::Refused)), (1, 1));
    assert!(has_event(&run, "App refuses c1's cart + tea: no connection became free for 200 ms"));
}

#[test]
fn a_dependency_that_is_slow_uses_up_the_connections() {
    let auth = Dependency { timeout: Span::from_secs(2), ..Dependency::with_schedule(LookupSchedule::EachRequest) };
    let config = AppConfig { connection_pool_size: 2, pool_queue_capacity: 0, ..without_retries() };
    let (mut scenario, _) = crowd(AppConfig { dependencies: vec![auth], ..config }, 6);
    for client in &mut scenario.clients {
        client.op_interval = Some(Span::from_millis(500));
    }
    let run = run(scenario, vec![(10_000, slow(900))]);
    assert!(has_event(&run, "no connection is free"));
    assert!(count(&run, &Outcome::Refused) > 100, "most are refused though the service and the database are well");
    assert_eq!(broken_invariants(&run), [""; 0]);
}

#[test]
fn the_timeout_limits_the_impact_of_a_slow_dependency() {
    let read = |timeout| {
        let auth =
            Dependency { timeout: Span::from_millis(timeout), ..Dependency::with_schedule(LookupSchedule::EachWrite) };
        let config = AppConfig { connection_pool_size: 2, pool_queue_capacity: 4, ..without_retries() };
        let (mut scenario, _) = crowd(AppConfig { dependencies: vec![auth], ..config }, 7);
        for (nth, client) in scenario.clients.iter_mut().enumerate() {
            client.op_interval = Some(Span::from_millis(240 + 10 * nth as u64));
            client.op_kinds = vec![if nth < 4 { OpKind::Append } else { OpKind::Get }];
        }
        let run = run(scenario, vec![(0, slow(1_000))]);
        let reads: Vec<bool> = (run.op_history().iter())
            .filter(|op| matches!(op.op, Op::Get { .. }))
            .filter_map(|op| op.completion.as_ref().map(|(_, outcome)| matches!(outcome, Outcome::Value(_))))
            .collect();
        100 * reads.iter().filter(|answered| **answered).count() / reads.len()
    };
    assert!(read(2_000) < 50, "orders hold the connections that pages need, and pages do not need auth");
    assert!(read(100) > 90, "orders fail soon, and pages are read");
}

/// Sets the latency to the first dependency, in ms.
fn slow(ms: u64) -> Action<Op> {
    let change = sim::LinkOverride { latency: Some(Latency::Fixed(Span::from_millis(ms))), ..Default::default() };
    Action::Shape { from: Some(target(APP)), to: Some(ProcessId(2).into()), both_ways: false, change: Some(change) }
}

/// Checks the outcomes of orders at these times (ms) when a dependency is down from 3 s to 20 s.
fn check(config: AppConfig, orders: &[u64], expected: &[Outcome]) {
    let scenario = shop(config);
    let dns = || ProcessId(2).into();
    let mut script = vec![(3_000, Action::Crash(dns())), (20_000, Action::Restart(dns()))];
    script.extend(orders.iter().map(|ms| (*ms, order(&scenario))));
    let run = run(scenario, script);
    assert_eq!(outcomes(&run), expected.iter().cloned().map(Some).collect::<Vec<_>>());
}

#[test]
fn a_per_request_dependency_fails_requests_immediately() {
    use Outcome::{Refused, Written};
    for (cache_ms, second) in [(None, Refused), (Some(2_000), Refused), (Some(9_000), Written)] {
        let config = with_dependency(LookupSchedule::EachRequest, cache_ms);
        check(config, &[1_000, 4_000, 21_000], &[Written, second, Written]);
    }
}

#[test]
fn a_polled_dependency_fails_requests_once_the_cache_expires() {
    use Outcome::{Refused, Written};
    let every = LookupSchedule::Periodic(Span::from_secs(1));
    check(with_dependency(every, None), &[4_000, 12_000], &[Written, Written]);
    check(with_dependency(every, Some(5_000)), &[4_000, 6_000, 9_000, 22_000], &[Written, Written, Refused, Written]);
}

#[test]
fn a_startup_dependency_fails_requests_after_a_restart() {
    use Outcome::{Refused, Written};
    check(with_dependency(LookupSchedule::AtStartup, None), &[4_000, 12_000], &[Written, Written]);
    let scenario = shop(with_dependency(LookupSchedule::AtStartup, None));
    let script = vec![
        (3_000, Action::Crash(ProcessId(2).into())),
        (4_000, order(&scenario)),
        (5_000, Action::Crash(target(APP))),
        (5_100, Action::Restart(target(APP))),
        (6_000, order(&scenario)),
        (8_000, Action::Restart(ProcessId(2).into())),
        (9_000, order(&scenario)),
    ];
    let run = run(scenario, script);
    assert_eq!(outcomes(&run), [Some(Written), Some(Refused), Some(Written)]);
}

#[test]
fn a_dependency_is_drawn_only_while_it_is_unresponsive() {
    let scenario = shop(with_dependency(LookupSchedule::Periodic(Span::from_secs(1)), Some(30_000)));
    let dns = || Target::from(ProcessId(2));
    let script = vec![
        (2_000, Action::Pause(dns())),
        (5_000, Action::Resume(dns())),
        (10_000, Action::Cut { from: dns(), to: target(APP), both_ways: false }),
        (15_000, Action::HealAll),
        (20_000, Action::Slow { target: dns(), ms_per_input: 2 }),
        (25_000, Action::Slow { target: dns(), ms_per_input: 0 }),
        (30_000, Action::Crash(dns())),
        (35_000, Action::Restart(dns())),
        (40_000, lose("answer")),
        (40_011, lose("answer")),
    ];
    let mut run = run(scenario, script);
    for (ms, hidden) in [
        (1_000, true),
        (3_000, false),
        (7_000, true),
        (11_000, false),
        (17_000, true),
        (22_000, false),
        (27_000, true),
        (32_000, false),
        (37_000, true),
    ] {
        run.seek(Time(ms * 1_000));
        let view = run.view();
        assert_eq!(view.nodes[2].hidden, hidden, "at {ms} ms");
        assert!(!view.nodes[0].hidden && !view.nodes[1].hidden, "what is drawn stays so");
    }
    run.seek(Time(32_000_000));
    assert_eq!(run.view().nodes[2].status, Status::Down);
}
