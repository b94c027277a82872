//! Against queueing theory.

use super::*;
use crate::{ArrivalProcess, BalancingPolicy, SlowNode};

/// Returns a call's mean time at a node in µs: by Little's law, the total time divided by the number of calls.
fn mean_at_node(metrics: &Metrics, node: usize) -> u64 {
    let windows = &metrics.nodes[node].windows;
    windows.iter().map(|window| window.active_time_integral_us + window.queue_time_integral_us).sum::<u64>()
        / arrived(metrics, node)
}

#[test]
fn the_mean_time_in_system_is_that_of_an_m_m_1_queue() {
    // One server, 1 ms on average: 1 / (1 − ρ) ms. The tolerances are those that runs of 100 s allow.
    for (rate, expected_us, percent) in [(300, 1_429, 3), (500, 2_000, 3), (800, 5_000, 8), (900, 10_000, 15)] {
        let tier = Tier { queue_capacity: 10_000, service_time: ServiceTime::Exponential(MS), ..Tier::default() };
        let calls = CallConfig { timeout: Span::from_secs(10), ..CallConfig::default() };
        let metrics = measured(&scenario(&[(1, tier)], demand(rate, calls), 100));
        let mean = mean_at_node(&metrics, 0);
        let off = mean.abs_diff(expected_us) * 100 / expected_us;
        assert!(off <= percent, "at {rate} a second: {mean} µs, not {expected_us} µs");
        let busy: u64 = metrics.nodes[0].windows.iter().map(|window| window.active_time_integral_us).sum();
        let busy_percent = busy / 1_000_000;
        assert!(busy_percent.abs_diff(u64::from(rate) / 10) <= 2, "at work for {busy_percent} percent");
    }
}

#[test]
fn evenly_spaced_requests_never_queue() {
    let tier = Tier { service_time: ServiceTime::Fixed(Span(900)), ..Tier::default() };
    let client = Workload { arrivals: ArrivalProcess::EvenlySpaced, ..demand(1_000, CallConfig::default()) };
    let metrics = measured(&scenario(&[(1, tier)], client, 20));
    assert_eq!(mean_at_node(&metrics, 0), 900);
    assert!(metrics.nodes[0].windows.iter().all(|window| window.queue_time_integral_us == 0));
    assert_eq!(total(&metrics.windows, |window| window.requests_started), 19_999);
}

#[test]
fn what_is_above_capacity_fills_the_queue_and_is_refused() {
    let tier = Tier { queue_capacity: 20, ..Tier::default() };
    let metrics = measured(&scenario(&[(1, tier)], demand(150, CallConfig::default()), 30));
    let refused = total(&metrics.windows, |window| window.refused_or_failed);
    let answered = total(&metrics.windows, |window| window.answered_in_time);
    assert!((2_985..=3_000).contains(&answered), "a hundred a second are answered, not {answered}");
    assert!((1_300..=1_700).contains(&refused), "the others are refused: {refused}");
    assert!(metrics.nodes[0].windows.iter().all(|window| window.peak_queue_length <= 20));
}

#[test]
fn a_fan_out_of_100_with_1_percent_slow_calls_is_slow_63_percent_of_the_time() {
    let service = ServiceTime::Bimodal { usual: millis(10), slow: Span::from_secs(1), slow_share: Share(10_000) };
    let tier = Tier { concurrency_limit: 0, service_time: service, ..Tier::default() };
    let slow = |fan_out| {
        let calls = CallConfig { fan_out, timeout: Span::from_secs(5), ..CallConfig::default() };
        let metrics = measured(&scenario(&[(100, tier.clone())], demand(20, calls), 30));
        let all = metrics.windows.iter().flat_map(|window| &window.latency_buckets);
        let slow = |bucket: u16| LatencyHistogram::bucket_upper_bound(bucket) > millis(500);
        let count = |only_slow: bool| -> u64 {
            all.clone().filter(|(bucket, _)| !only_slow || slow(*bucket)).map(|(_, count)| u64::from(*count)).sum()
        };
        count(true) * 100 / count(false)
    };
    assert!(slow(1) <= 3, "{} percent", slow(1));
    // 1 − 0.99^100 = 63.4 percent; some 560 requests allow for four percent more or less.
    assert!((59..=68).contains(&slow(100)), "{} percent", slow(100));
}

#[test]
fn two_choices_are_better_than_one_and_nearly_as_good_as_all() {
    let tier = Tier { queue_capacity: 1_000, service_time: ServiceTime::Exponential(millis(10)), ..Tier::default() };
    let p99 = |balancing_policy| {
        let calls = CallConfig { balancing_policy, timeout: Span::from_secs(10), ..CallConfig::default() };
        percentile(&measured(&scenario(&[(10, tier.clone())], demand(850, calls), 60)), 99, 5, 60)
    };
    let [random, two, all] =
        [BalancingPolicy::Random, BalancingPolicy::PowerOfTwoChoices, BalancingPolicy::LeastConnections].map(p99);
    assert!(two.0 * 2 < random.0, "two choices {two}, one {random}");
    assert!(all < two, "all {all}, two choices {two}");
}

#[test]
fn a_slow_node_spoils_round_robin_and_hardly_least_connections() {
    let p99 = |balancing_policy| {
        let tier = Tier { slow_nodes: vec![SlowNode { node: node(1), slowdown_factor: 10 }], ..Tier::default() };
        let calls = CallConfig { balancing_policy, timeout: Span::from_secs(5), ..CallConfig::default() };
        percentile(&measured(&scenario(&[(4, tier)], demand(100, calls), 30)), 99, 5, 30)
    };
    assert!(p99(BalancingPolicy::RoundRobin) > millis(500));
    assert!(p99(BalancingPolicy::LeastConnections) < millis(220));
}

#[test]
fn coordination_costs_each_request_its_part_for_each_other_node() {
    let mean = |count: usize| {
        let tier = Tier { overhead_per_peer: MS, concurrency_limit: 0, ..Tier::default() };
        mean_at_node(&measured(&scenario(&[(count, tier)], demand(50, CallConfig::default()), 10)), 0)
    };
    // Requests still in progress at the end are only partly counted.
    assert!((9_900..=10_000).contains(&mean(1)));
    assert!((12_800..=13_000).contains(&mean(4)));
}

#[test]
fn a_rate_can_be_changed_in_steps_and_from_outside() {
    let rate_changes = vec![crate::RateChange { at: Span::from_secs(10), requests_per_second: 50 }];
    let client =
        Workload { rate_changes, arrivals: ArrivalProcess::EvenlySpaced, ..demand(100, CallConfig::default()) };
    let tier = Tier { concurrency_limit: 0, ..Tier::default() };
    let mut scenario = scenario(&[(1, tier)], client, 30);
    scenario.script = vec![set(20_000, node(1), "rate", "200")];
    let metrics = measured(&scenario);
    let offered = |from, to| total(metrics.windows_between(secs(from), secs(to)), |window| window.requests_started) / 9;
    assert_eq!([offered(0, 9), offered(11, 20), offered(21, 30)], [99, 50, 200]);
}
