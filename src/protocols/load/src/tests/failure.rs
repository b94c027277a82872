//! Metastable overload, and ways to end it.

use super::*;
use crate::{BalancingPolicy, CacheConfig, QueueOrder};

/// The example from Bronson, Aghayev, Charapko and Zhu, "Metastable Failures in Distributed Systems" (HotOS 2021): a
/// database that can serve 300 requests a second gets 280, each with one retry, and pauses for three seconds.
fn paused(tier: Tier, calls: CallConfig) -> Scenario {
    let database = Tier { concurrency_limit: 3, queue_capacity: 2_000, ..tier };
    let mut scenario = scenario(&[(1, database)], demand(280, calls), 60);
    scenario.script =
        vec![action_at(5_000, Action::Pause(node(0).into())), action_at(8_000, Action::Resume(node(0).into()))];
    scenario
}

fn one_retry() -> CallConfig {
    CallConfig { max_retries: 1, ..CallConfig::default() }
}

#[test]
fn one_retry_keeps_a_database_down_after_a_short_pause() {
    let metrics = measured(&paused(Tier::default(), one_retry()));
    assert!(goodput(&metrics, 1, 5) >= 95);
    assert!(goodput(&metrics, 10, 60) <= 5, "{}", goodput(&metrics, 10, 60));
    let busy: u64 =
        metrics.nodes[0].windows_between(secs(10), secs(60)).iter().map(|window| window.active_time_integral_us).sum();
    assert!(busy >= 3 * 49_900_000, "and it is at work all the time");
}

#[test]
fn it_recovers_without_retries_with_a_budget_by_shedding_or_by_taking_the_newest_first() {
    let cures: [(&str, Tier, CallConfig); 4] = [
        ("no retries", Tier::default(), CallConfig::default()),
        ("a budget", Tier::default(), CallConfig { max_retry_tokens: Some(50), ..one_retry() }),
        ("shedding", Tier { max_queue_wait: Some(millis(500)), ..Tier::default() }, one_retry()),
        ("newest first", Tier { queue_order: QueueOrder::Lifo, ..Tier::default() }, one_retry()),
    ];
    for (cure, tier, calls) in cures {
        let metrics = measured(&paused(tier, calls));
        assert!(goodput(&metrics, 50, 60) >= 95, "{cure}: {} percent", goodput(&metrics, 50, 60));
    }
}

#[test]
fn an_empty_cache_lets_more_through_than_the_database_can_do() {
    // 90 percent are answered by the cache: 1,000 a second are 100 a second for the database, which can do 300.
    let run = |max_queue_wait| {
        let cache = Some(CacheConfig { warm_hit_rate: Share(900_000), key_count: 2_000, coalesce_misses: false });
        let downstream_calls = CallConfig { timeout: millis(500), ..one_retry() };
        let front = Tier { cache, downstream_calls, ..pass_through_tier() };
        let database = Tier { concurrency_limit: 3, queue_capacity: 1_000, max_queue_wait, ..Tier::default() };
        let mut scenario = scenario(&[(1, front), (1, database)], demand(1_000, CallConfig::default()), 40);
        scenario.script =
            vec![action_at(5_000, Action::Crash(node(0).into())), action_at(5_100, Action::Restart(node(0).into()))];
        measured(&scenario)
    };
    let plain = run(None);
    assert!(goodput(&plain, 1, 5) >= 95);
    assert!(goodput(&plain, 20, 40) <= 20, "{}", goodput(&plain, 20, 40));
    let shed = run(Some(millis(200)));
    assert!(goodput(&shed, 30, 40) >= 95, "{}", goodput(&shed, 30, 40));
}

#[test]
fn a_node_that_fails_fast_draws_the_traffic_of_least_connections() {
    let share = |balancing_policy| {
        let calls = CallConfig { balancing_policy, ..CallConfig::default() };
        let tier = Tier { service_time: ServiceTime::Exponential(millis(20)), ..Tier::default() };
        let mut scenario = scenario(&[(3, tier)], demand(140, calls), 20);
        scenario.script = lose_data(1_000, node(1));
        let metrics = measured(&scenario);
        let all: u64 = (0..3).map(|node| arrived(&metrics, node)).sum();
        arrived(&metrics, 1) * 100 / all
    };
    assert!(share(BalancingPolicy::LeastConnections) > 50, "{}", share(BalancingPolicy::LeastConnections));
    assert!(share(BalancingPolicy::RoundRobin) <= 34);
}

#[test]
fn a_pool_whose_next_tier_hangs_is_used_up() {
    let front =
        Tier { concurrency_limit: 20, queue_capacity: 50, service_time: ServiceTime::Fixed(MS), ..Tier::default() };
    let database = Tier { concurrency_limit: 10, ..Tier::default() };
    let mut scenario = scenario(&[(1, front), (1, database)], demand(200, CallConfig::default()), 20);
    scenario.script = vec![action_at(5_000, Action::Pause(node(1).into()))];
    let run = run(&scenario);
    let view = run.view();
    assert_eq!(view.nodes[0].role_name, "Full");
    let metrics = run.metrics().unwrap();
    assert!(
        metrics.nodes[0]
            .windows_between(secs(10), secs(20))
            .iter()
            .all(|window| window.active_time_integral_us > 1_990_000)
    );
    assert!(goodput(&metrics, 10, 20) == 0);
}
