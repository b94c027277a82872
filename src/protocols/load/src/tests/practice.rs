//! Closed loops, deadlines, slow start and a cap on backoff.

use super::*;
use crate::ArrivalProcess;

#[test]
fn a_closed_loop_has_the_throughput_of_the_machine_repairman_model() {
    // One server of 10 ms and users who think for 100 ms: it is idle for 1 / Σ N! / (N − k)! · 0.1^k of the time.
    for (users, a_second) in [(1, 9.09), (5, 43.6), (10, 78.5), (50, 100.0)] {
        let tier = Tier { service_time: ServiceTime::Exponential(millis(10)), ..Tier::default() };
        let calls = CallConfig { timeout: Span::from_secs(10), ..CallConfig::default() };
        let workload = Workload { closed_loop_users: Some(users), think_time: millis(100), ..demand(0, calls) };
        let metrics = measured(&scenario(&[(1, tier)], workload, 400));
        let found = total(&metrics.windows, |window| window.answered_in_time) as f64 / 400.0;
        assert!((found - a_second).abs() <= a_second * 0.04, "{found} a second of {users} users");
        assert!(metrics.windows.iter().all(|window| window.in_flight_at_end <= users && window.refused_or_failed == 0));
    }
}

#[test]
fn users_who_think_evenly_ask_once_in_each_round_trip_and_pause() {
    let client = Workload {
        closed_loop_users: Some(4),
        think_time: millis(90),
        arrivals: ArrivalProcess::EvenlySpaced,
        ..Workload::default()
    };
    let metrics = measured(&scenario(&[(1, Tier::default())], client, 10));
    assert!((396..=400).contains(&total(&metrics.windows, |window| window.requests_started)));
}

/// A database behind a service is paused for two seconds, while its clients wait for half a second.
fn paused(client_sends: bool, service_sends: bool) -> Metrics {
    let calls =
        |ms, propagate_deadline| CallConfig { timeout: millis(ms), propagate_deadline, ..CallConfig::default() };
    let service = Tier { downstream_calls: calls(60_000, service_sends), ..pass_through_tier() };
    let database = Tier { queue_capacity: 1_000, ..Tier::default() };
    let mut scenario = scenario(&[(1, service), (1, database)], demand(90, calls(500, client_sends)), 10);
    scenario.script =
        vec![action_at(2_000, Action::Pause(node(1).into())), action_at(4_000, Action::Resume(node(1).into()))];
    measured(&scenario)
}

#[test]
fn a_deadline_clears_a_backlog_only_if_every_tier_hands_it_on() {
    assert_eq!(goodput(&paused(true, false), 5, 10), 0, "the database works on what nobody waits for");
    assert_eq!(goodput(&paused(false, true), 5, 10), 0, "the service's own timeout is no use");
    assert!(goodput(&paused(true, true), 5, 10) >= 80);
}

#[test]
fn nobody_retries_past_the_deadline_that_it_was_sent() {
    let tries = |propagate_deadline| {
        let downstream_calls = CallConfig { timeout: millis(200), max_retries: 9, ..CallConfig::default() };
        let service = Tier { downstream_calls, ..pass_through_tier() };
        let calls = CallConfig { timeout: millis(500), propagate_deadline, ..CallConfig::default() };
        let database = Tier { service_time: ServiceTime::Fixed(Span::from_secs(60)), ..pass_through_tier() };
        let workload = Workload { arrivals: ArrivalProcess::EvenlySpaced, ..demand(1, calls) };
        let mut scenario = scenario(&[(1, service), (1, database)], workload, 10);
        scenario.script = vec![set(1_500, node(2), "rate", "0")];
        arrived(&measured(&scenario), 1)
    };
    assert_eq!([tries(false), tries(true)], [10, 3]);
}

#[test]
fn with_slow_start_a_new_machine_gets_its_share_bit_by_bit() {
    let calls = CallConfig { slow_start_window: Some(Span::from_secs(8)), ..CallConfig::default() };
    let mut scenario =
        scenario(&[(4, pass_through_tier())], Workload { initial_nodes_in_use: Some(3), ..demand(2_000, calls) }, 12);
    scenario.script = vec![set(1_000, node(4), "policy/machines", "4")];
    let metrics = measured(&scenario);
    // With the weight w against three of 1, it gets w / (3 + w): for w = 1/8, 3/8, 5/8, 7/8 and 1.
    for (from, expected) in [(1, 40), (3, 111), (5, 172), (7, 226), (9, 250)] {
        let all: u64 = (0..4).map(|node| arrived_within(&metrics, node, from, from + 2)).sum();
        let per_mille = arrived_within(&metrics, 3, from, from + 2) * 1_000 / all;
        assert!(per_mille.abs_diff(expected) <= 12, "{per_mille} from {from} s");
    }
}
