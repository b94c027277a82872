//! The settings of a system under load: its clients, its tiers, and how each handles overload.

mod keys;
mod pool;
pub(super) mod v2;

use serde::{Deserialize, Serialize};
use sim::{ProcessId, Share, Span};

pub use keys::{KeyDistribution, KeyPlacement, Popularity};
pub use pool::{ControlPlane, HealthCheck, Zone};

const MILLION: u64 = 1_000_000;

/// The protocol's settings. The default has no tiers, so it can't be run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct LoadConfig {
    /// The load that each client generates.
    pub workload: Workload,
    /// The tiers, front to back.
    pub tiers: Vec<Tier>,
    /// The rules that are broken on purpose; none by default.
    #[serde(rename = "rules")]
    pub broken_rules: BrokenLoadRules,
    /// The zones, to which first-tier nodes are assigned round-robin.
    pub zones: Vec<Zone>,
    /// The control plane, which starts first-tier spares when other nodes fail their health checks.
    pub control_plane: Option<ControlPlane>,
}

/// A client's workload. A client represents many people and sends without waiting for answers (an open loop), unless
/// `closed_loop_users` is set.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Workload {
    /// Requests per second.
    pub requests_per_second: u32,
    /// Scheduled rate changes, in time order.
    pub rate_changes: Vec<RateChange>,
    /// The arrival process.
    pub arrivals: ArrivalProcess,
    /// Answers slower than this count as late. `None`: no answer is late.
    pub response_deadline: Option<Span>,
    /// The settings for calls to the first tier.
    pub call_config: CallConfig,
    /// The number of users in a closed loop, each waiting for an answer before sending again. Overrides the rate.
    pub closed_loop_users: Option<u32>,
    /// The mean think time between a user's answer and their next request.
    pub think_time: Span,
    /// The key distribution, if requests have keys.
    pub key_distribution: Option<KeyDistribution>,
    /// The number of first-tier nodes initially in use; the rest are spares. `None`: all.
    pub initial_nodes_in_use: Option<u32>,
    /// The health check for those nodes, if any.
    pub health_check: Option<HealthCheck>,
}

/// A change of a client's rate.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RateChange {
    /// The time of the change, on the client's clock.
    pub at: Span,
    /// Requests a second from then on.
    pub requests_per_second: u32,
}

model::named_enum! {
    /// The distribution of requests over time.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum ArrivalProcess {
        /// A Poisson process: independent arrivals with exponentially distributed gaps.
        #[default]
        Poisson = "poisson",
        /// Evenly spaced.
        EvenlySpaced = "even",
    }
}

/// A group of interchangeable machines.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Tier {
    /// The tier's name, such as `database`.
    pub name: String,
    /// The nodes in this tier.
    pub nodes: Vec<ProcessId>,
    /// The concurrency limit per node, including requests that wait for the next tier. 0: unlimited.
    pub concurrency_limit: u32,
    /// The queue capacity per node. Requests beyond it are refused immediately.
    pub queue_capacity: u32,
    /// The order in which the queue is served.
    pub queue_order: QueueOrder,
    /// The service time, excluding calls to the next tier.
    pub service_time: ServiceTime,
    /// Extra service time for each other node in the tier: the cost of coordinating with it.
    pub overhead_per_peer: Span,
    /// Requests queued for longer than this are refused when dequeued. `None`: no load shedding.
    pub max_queue_wait: Option<Span>,
    /// A per-node cache that answers without calling the next tier.
    pub cache: Option<CacheConfig>,
    /// Nodes that are slower than the rest.
    pub slow_nodes: Vec<SlowNode>,
    /// The settings for calls to the next tier.
    pub downstream_calls: CallConfig,
}

impl Tier {
    /// Returns the requests per second that `node` can serve, ignoring later tiers; `None` if unlimited.
    pub fn max_node_throughput(&self, node: ProcessId) -> Option<u32> {
        let mean = self.service_time.mean().0;
        let others = self.nodes.len().saturating_sub(1) as u64;
        let times =
            self.slow_nodes.iter().find(|slow| slow.node == node).map_or(1, |slow| u64::from(slow.slowdown_factor));
        let each = (mean + self.overhead_per_peer.0 * others).saturating_mul(times);
        let capacity = (u64::from(self.concurrency_limit) * MILLION + each / 2).checked_div(each)?;
        u32::try_from(capacity).ok().filter(|_| self.concurrency_limit > 0)
    }
}

/// A node that is slower than the others of its tier.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SlowNode {
    /// The node.
    pub node: ProcessId,
    /// The factor by which its service time is multiplied.
    pub slowdown_factor: u32,
}

model::named_enum! {
    /// The order in which a queue is served.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum QueueOrder {
        /// Oldest first.
        #[default]
        Fifo = "fifo",
        /// Newest first; a full queue rejects its oldest request.
        Lifo = "lifo",
    }
}

/// The distribution of service times.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum ServiceTime {
    /// Constant.
    Fixed(Span),
    /// Exponentially distributed, with this mean.
    Exponential(Span),
    /// Bimodal: usually short, occasionally long.
    Bimodal {
        /// The service time of most requests.
        usual: Span,
        /// The service time of slow requests.
        slow: Span,
        /// The share of requests that are slow.
        #[serde(rename = "share")]
        slow_share: Share,
    },
}

impl ServiceTime {
    pub(crate) fn mean(self) -> Span {
        match self {
            Self::Fixed(span) | Self::Exponential(span) => span,
            Self::Bimodal { usual, slow, slow_share } => {
                let slow_share = u64::from(slow_share.0);
                Span((usual.0 * (MILLION - slow_share) + slow.0 * slow_share) / MILLION)
            }
        }
    }
}

/// A read-through cache.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct CacheConfig {
    /// The share of requests that are cacheable, which is the hit rate of a warm cache. The rest always miss.
    pub warm_hit_rate: Share,
    /// The number of cacheable keys, all equally popular; ignored if requests have a [`KeyDistribution`]. The cache
    /// starts warm and is empty after a crash.
    pub key_count: u32,
    /// Whether concurrent misses for the same key share one call to the next tier.
    pub coalesce_misses: bool,
}

/// The settings for calls from a client or tier to the next tier.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct CallConfig {
    /// The load-balancing policy.
    pub balancing_policy: BalancingPolicy,
    /// The number of calls per request. The request is answered once all of them are.
    pub fan_out: u32,
    /// The timeout of each call.
    pub timeout: Span,
    /// The maximum number of retries after a failed call.
    pub max_retries: u32,
    /// The delay before the first retry, doubled for each further one. 0: retry immediately.
    pub initial_backoff: Span,
    /// Whether to wait a random fraction of the backoff instead ("full jitter").
    pub jitter: bool,
    /// The capacity of the retry token bucket, which starts full. A retry or hedge costs one token, and each answer
    /// earns a tenth of one. `None`: retries are free.
    pub max_retry_tokens: Option<u32>,
    /// The delay after which an unanswered call is also sent to another node; the first answer wins.
    pub hedge_after: Option<Span>,
    /// The number of consecutive failed calls that opens the circuit breaker.
    pub breaker_threshold: Option<u32>,
    /// The time the breaker stays open before it allows a single probe.
    pub breaker_cooldown: Span,
    /// The maximum backoff. `None`: it keeps doubling.
    pub backoff_cap: Option<Span>,
    /// Whether calls carry their deadline, so that servers can drop expired work.
    pub propagate_deadline: bool,
    /// The time over which a newly joined node's share of the traffic ramps up from zero.
    pub slow_start_window: Option<Span>,
    /// The mapping from keys to their home nodes.
    pub key_placement: KeyPlacement,
}

impl CallConfig {
    /// The upper limit of `max_retries`.
    pub const RETRIES_MAX: u32 = 10;
    /// The upper limit of `initial_backoff`.
    pub const INITIAL_BACKOFF_MAX: Span = Span::from_secs(60);
    /// The upper limit of `max_retry_tokens`.
    pub const RETRY_TOKENS_MAX: u32 = 10_000;
}

model::named_enum! {
    /// A load-balancing policy. A caller knows only its own in-flight calls to each node.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum BalancingPolicy {
        /// Each node in turn.
        #[default]
        RoundRobin = "round_robin",
        /// Uniformly at random.
        Random = "random",
        /// The node with the fewest calls in flight; ties are broken round-robin.
        LeastConnections = "least_connections",
        /// The less loaded of two random nodes, by calls in flight (Mitzenmacher 2001).
        PowerOfTwoChoices = "two_choices",
    }
}

/// Rules that a lab can break, to show what each is for. All are kept by default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct BrokenLoadRules {
    /// Queues accept requests even when full.
    pub ignore_queue_bound: bool,
    /// Nodes start every request immediately, ignoring their concurrency limit.
    pub no_concurrency_limit: bool,
    /// A caller retries and hedges with an empty budget.
    pub overdraw_retry_budget: bool,
    /// Clients don't count refused requests.
    pub omit_refused_from_stats: bool,
    /// Clients measure latency from the last attempt instead of the first.
    pub reset_latency_on_retry: bool,
    /// Clients count answers to requests that have already timed out or been answered.
    pub count_ended_requests: bool,
    /// After a resize, every other call is still routed by the old key map.
    pub route_by_stale_key_map: bool,
    /// The health checker removes every failing node, ignoring its limit.
    pub ignore_removal_limit: bool,
    /// The health checker removes all nodes if all fail, instead of failing open.
    pub remove_all_unhealthy: bool,
}

impl Default for Workload {
    /// A hundred requests a second.
    fn default() -> Self {
        Self {
            requests_per_second: 100,
            rate_changes: Vec::new(),
            arrivals: ArrivalProcess::Poisson,
            response_deadline: None,
            call_config: CallConfig::default(),
            closed_loop_users: None,
            think_time: Span::from_secs(1),
            key_distribution: None,
            initial_nodes_in_use: None,
            health_check: None,
        }
    }
}

impl Default for Tier {
    /// One request at a time, 10 ms each, with a queue of 100.
    fn default() -> Self {
        Self {
            name: String::new(),
            nodes: Vec::new(),
            concurrency_limit: 1,
            queue_capacity: 100,
            queue_order: QueueOrder::Fifo,
            service_time: ServiceTime::Fixed(Span::from_millis(10)),
            overhead_per_peer: Span::ZERO,
            max_queue_wait: None,
            cache: None,
            slow_nodes: Vec::new(),
            downstream_calls: CallConfig::default(),
        }
    }
}

impl Default for CacheConfig {
    fn default() -> Self {
        Self { warm_hit_rate: Share(0), key_count: 1_000, coalesce_misses: false }
    }
}

impl Default for SlowNode {
    fn default() -> Self {
        Self { node: ProcessId(0), slowdown_factor: 1 }
    }
}

impl Default for CallConfig {
    /// Round robin, a one-second timeout, no retries.
    fn default() -> Self {
        Self {
            balancing_policy: BalancingPolicy::RoundRobin,
            fan_out: 1,
            timeout: Span::from_secs(1),
            max_retries: 0,
            initial_backoff: Span::ZERO,
            jitter: false,
            max_retry_tokens: None,
            hedge_after: None,
            breaker_threshold: None,
            breaker_cooldown: Span::from_secs(1),
            backoff_cap: None,
            propagate_deadline: false,
            slow_start_window: None,
            key_placement: KeyPlacement::AnyNode,
        }
    }
}

impl LoadConfig {
    /// Returns the zero-based index of the node's tier.
    pub fn tier_of(&self, node: ProcessId) -> Option<usize> {
        self.tiers.iter().position(|tier| tier.nodes.contains(&node))
    }

    /// Returns the settings for calls to the tier with this index.
    pub fn config_for_calls_to_tier(&self, tier: usize) -> &CallConfig {
        tier.checked_sub(1).map_or(&self.workload.call_config, |before| &self.tiers[before].downstream_calls)
    }

    /// Returns the number of the tier's nodes that are in use initially.
    pub fn initial_node_count(&self, tier: usize) -> usize {
        let in_use = self.workload.initial_nodes_in_use.filter(|_| tier == 0);
        in_use.map_or(self.tiers[tier].nodes.len(), |nodes| nodes as usize)
    }

    /// Returns the index of the node's zone, if it is in one.
    pub fn zone_of(&self, node: ProcessId) -> Option<usize> {
        match self.control_plane.filter(|control| control.node == node) {
            Some(control) => (control.zone? as usize).checked_sub(1),
            None => self.tiers.first()?.nodes.iter().position(|other| *other == node)?.checked_rem(self.zones.len()),
        }
    }
}
