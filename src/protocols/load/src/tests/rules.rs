//! Each rule that can be broken, and the invariant that catches it.

use super::*;
use crate::BrokenLoadRules;

/// A node that is asked for more than it can do, by a client that retries and hedges within a budget.
fn overloaded(rules: BrokenLoadRules) -> Scenario {
    let calls = CallConfig {
        timeout: millis(100),
        max_retries: 2,
        max_retry_tokens: Some(20),
        hedge_after: Some(millis(50)),
        ..CallConfig::default()
    };
    let tier = Tier { queue_capacity: 20, concurrency_limit: 2, ..Tier::default() };
    let mut scenario = scenario(&[(1, tier)], demand(300, calls), 10);
    load(&mut scenario).broken_rules = rules;
    scenario
}

#[test]
fn no_invariant_is_violated_when_all_rules_are_kept() {
    measured(&overloaded(BrokenLoadRules::default()));
}

#[test]
fn each_broken_rule_is_caught_by_its_invariant() {
    let none = BrokenLoadRules::default;
    for (invariant, rules) in [
        ("Bounded queue", BrokenLoadRules { ignore_queue_bound: true, ..none() }),
        ("Bounded concurrency", BrokenLoadRules { no_concurrency_limit: true, ..none() }),
        ("Retry budget", BrokenLoadRules { overdraw_retry_budget: true, ..none() }),
        ("Conservation", BrokenLoadRules { omit_refused_from_stats: true, ..none() }),
        ("Little's law", BrokenLoadRules { reset_latency_on_retry: true, ..none() }),
        ("One answer", BrokenLoadRules { count_ended_requests: true, ..none() }),
    ] {
        let run = run(&overloaded(rules));
        assert!(
            broken_invariants(&run).contains(&invariant),
            "{invariant} is not broken, but {:?}",
            broken_invariants(&run)
        );
    }
}

#[test]
fn measuring_from_the_last_try_makes_what_is_slow_look_fast() {
    let p99 = |reset_latency_on_retry| {
        let mut scenario = overloaded(BrokenLoadRules { reset_latency_on_retry, ..BrokenLoadRules::default() });
        load(&mut scenario).workload.call_config.max_retry_tokens = None;
        percentile(&run(&scenario).metrics().unwrap(), 99, 2, 10)
    };
    assert!(p99(true).0 * 2 < p99(false).0, "{} and {}", p99(true), p99(false));
}
