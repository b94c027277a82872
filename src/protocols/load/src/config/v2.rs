//! The settings as encoded in version 2 share links, in byte order. This format is frozen.
//!
//! Only types that have more fields in the current format are repeated here.

use serde::Deserialize;
use sim::{ProcessId, Share, Span};

use crate::{
    ArrivalProcess, BalancingPolicy, BrokenLoadRules, LoadConfig, QueueOrder, RateChange, ServiceTime, SlowNode,
};

#[derive(Deserialize)]
struct Workload {
    rate: u32,
    steps: Vec<RateChange>,
    arrivals: ArrivalProcess,
    deadline: Option<Span>,
    calls: Calls,
}

#[derive(Deserialize)]
struct Tier {
    name: String,
    nodes: Vec<ProcessId>,
    concurrency: u32,
    queue: u32,
    order: QueueOrder,
    service: ServiceTime,
    coordination: Span,
    shed_after: Option<Span>,
    cache: Option<(Share, u32)>,
    slow: Vec<SlowNode>,
    calls: Calls,
}

#[derive(Deserialize)]
struct Calls {
    policy: BalancingPolicy,
    fan_out: u32,
    timeout: Span,
    retries: u32,
    backoff: Span,
    jitter: bool,
    budget: Option<u32>,
    hedge_after: Option<Span>,
    breaker: Option<u32>,
    breaker_wait: Span,
}

/// Decodes the settings from the start of `bytes`, and returns them with the remaining bytes.
pub(crate) fn read(bytes: &[u8]) -> Option<(LoadConfig, &[u8])> {
    let ((old, tiers, rules), rest): ((Workload, Vec<Tier>, [bool; 6]), _) = postcard::take_from_bytes(bytes).ok()?;
    let rules = BrokenLoadRules {
        ignore_queue_bound: rules[0],
        no_concurrency_limit: rules[1],
        overdraw_retry_budget: rules[2],
        omit_refused_from_stats: rules[3],
        reset_latency_on_retry: rules[4],
        count_ended_requests: rules[5],
        ..BrokenLoadRules::default()
    };
    let workload = crate::Workload {
        requests_per_second: old.rate,
        rate_changes: old.steps,
        arrivals: old.arrivals,
        response_deadline: old.deadline,
        call_config: old.calls.into(),
        ..crate::Workload::default()
    };
    let tiers = tiers.into_iter().map(Into::into).collect();
    Some((LoadConfig { workload, tiers, broken_rules: rules, ..LoadConfig::default() }, rest))
}

impl From<Tier> for crate::Tier {
    fn from(old: Tier) -> Self {
        let cache =
            |(warm_hit_rate, key_count)| crate::CacheConfig { warm_hit_rate, key_count, coalesce_misses: false };
        Self {
            name: old.name,
            nodes: old.nodes,
            concurrency_limit: old.concurrency,
            queue_capacity: old.queue,
            queue_order: old.order,
            service_time: old.service,
            overhead_per_peer: old.coordination,
            max_queue_wait: old.shed_after,
            cache: old.cache.map(cache),
            slow_nodes: old.slow,
            downstream_calls: old.calls.into(),
        }
    }
}

impl From<Calls> for crate::CallConfig {
    fn from(old: Calls) -> Self {
        Self {
            balancing_policy: old.policy,
            fan_out: old.fan_out,
            timeout: old.timeout,
            max_retries: old.retries,
            initial_backoff: old.backoff,
            jitter: old.jitter,
            max_retry_tokens: old.budget,
            hedge_after: old.hedge_after,
            breaker_threshold: old.breaker,
            breaker_cooldown: old.breaker_wait,
            ..Self::default()
        }
    }
}
