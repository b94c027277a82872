//! The scene of queues and workers.

use model::chart::{LatencyHistogram, MOVING_AVERAGE_WINDOWS, WindowCounts, backlog_growth};
use model::scenario::SETUP_ENDS_AT;
use model::view::scene::queue::{Flow, QueueingView, Request, ServerView, TierCapacity, TierView};
use sim::{ProcessId, Protocol as _, Span, Time, Timeline, World};

use crate::calls::TENTHS_PER_TOKEN;
use crate::invariants::{Meters, span_of};
use crate::{CallId, Load, LoadProcess, Message, QueueOrder, Server, Tier};

/// The most samples in a history.
const SAMPLES_MAX: usize = 480;
/// The most points in the history of the tail latency, and the fewest windows between two.
const TAIL_POINTS_MAX: usize = 80;
const TAIL_WINDOWS: usize = 10;
/// A request is overdue once it has taken this many times the median latency.
const OVERDUE_FACTOR: u64 = 4;
/// The fewest overdue requests that count as an outage, and not as chance.
const OVERDUE_MIN: u32 = 10;

/// A run at its cursor.
struct Moment<'a> {
    load: &'a Load,
    world: &'a World<Load>,
    meters: Meters,
    /// The number of windows that have ended, and of those that count as recent.
    windows: usize,
    recent: usize,
    /// It may be after the cursor.
    first_fault_at: Option<Time>,
}

pub(super) fn view(timeline: &Timeline<Load>) -> QueueingView {
    let (load, world) = (timeline.protocol(), timeline.world());
    let meters = world.monitor().meters_at(world.now());
    let windows = meters.windows().len();
    let first_fault = timeline.script().iter().find(|it| it.at > SETUP_ENDS_AT && it.action.is_fault());
    let (recent, first_fault_at) = (windows.min(MOVING_AVERAGE_WINDOWS), first_fault.map(|it| it.at));
    let run = Moment { load, world, meters, windows, recent, first_fault_at };
    let tiers: Vec<TierView> = (0..load.config.tiers.len()).map(|index| run.tier(index)).collect();
    let bottleneck = bottleneck(&tiers);
    let step = windows.div_ceil(SAMPLES_MAX).next_power_of_two();
    let rate = |count: u32| (u64::from(count) * 1_000_000).div_ceil(span_of(run.recent).0.max(1)) as u32;
    let flows = &run.meters.flows;
    let has_tail = load.config.tiers.iter().any(|tier| !tier.slow_nodes.is_empty())
        || flows.settings.first().is_some_and(|(_, it)| it.hedge_after.is_some());
    QueueingView {
        history: (0..windows / step).map(|nth| flows.tiers[bottleneck].sample(nth * step, (nth + 1) * step)).collect(),
        step: span_of(step),
        offered: rate(run.recent_sum(|it| it.requests_started)),
        percent_answered: run.percent_answered(),
        tail_latency: if has_tail { run.tail_latency() } else { Vec::new() },
        failures: flows.failures,
        outages: flows.outages.clone(),
        settings: flows.settings.clone(),
        capacities: capacities(timeline, bottleneck),
        tiers,
        bottleneck,
    }
}

fn bottleneck(tiers: &[TierView]) -> usize {
    let missed_calls = |tier: &TierView| match tier.workers {
        0 => 0,
        _ => tier.totals[Flow::Late] + tier.totals[Flow::Refused] + tier.totals[Flow::Shed],
    };
    // Behind a swamped connection pool, a database misses a few calls and then keeps up. Its chart would hide the outage.
    let negligible = tiers.iter().map(missed_calls).max().unwrap_or(0) / 10;
    let has_fallen_behind = |tier: &TierView| missed_calls(tier) > negligible.min(tier.totals[Flow::InTime]);
    let capacity = |index: &usize| -> u64 {
        tiers[*index].servers.iter().map(|it| u64::from(it.capacity.unwrap_or(u32::MAX))).sum()
    };
    tiers.iter().rposition(has_fallen_behind).or_else(|| (0..tiers.len()).rev().min_by_key(capacity)).unwrap_or(0)
}

fn capacities(timeline: &Timeline<Load>, tier: usize) -> Vec<(Time, TierCapacity)> {
    let changes = timeline.world().reconfigurations().iter().map(|change| (change.at, &change.protocol));
    let capacity = |(at, load): (Time, &Load)| {
        let tiers = &load.config.tiers[tier..];
        let servers = tiers[0].nodes.iter().map(|&id| (id, tiers[0].max_node_throughput(id))).collect();
        (at, TierCapacity { servers, downstream: downstream_capacity(tiers) })
    };
    core::iter::once((Time::ZERO, timeline.initial_protocol())).chain(changes).map(capacity).collect()
}

/// Returns the limit that later tiers put on the first one's throughput. Behind a cache, that depends on the hit rate.
fn downstream_capacity(tiers: &[Tier]) -> Option<u32> {
    let [tier @ Tier { cache: None, .. }, next, ..] = tiers else { return None };
    let capacity =
        next.nodes.iter().try_fold(0, |sum: u32, &node| Some(sum.saturating_add(next.max_node_throughput(node)?)));
    capacity.into_iter().chain(downstream_capacity(&tiers[1..])).min()?.checked_div(tier.downstream_calls.fan_out)
}

impl Moment<'_> {
    fn recent_sum(&self, count: fn(&WindowCounts) -> u32) -> u32 {
        self.meters.windows().iter_from(self.windows - self.recent).map(count).sum()
    }

    fn is_stopped(&self, id: ProcessId) -> bool {
        self.world.process(id).is_none() || self.world.is_paused(id)
    }

    /// Returns by how much the waiting requests have grown lately, while a cut or a stopped server may hold them. What
    /// came before the first fault doesn't count.
    fn stuck_requests(&self) -> u32 {
        let has_fault =
            !self.world.cuts().is_empty() || (0..self.load.process_count()).any(|id| self.is_stopped(ProcessId(id)));
        let Some(fault_at) = self.first_fault_at.filter(|_| has_fault) else { return 0 };
        let first = (fault_at.0.div_ceil(span_of(1).0) as usize).clamp(self.windows - self.recent, self.windows);
        let (mut begun, mut ended, mut waiting) = (0, 0, 0);
        for window in self.meters.windows().iter_from(first) {
            begun += window.requests_started;
            ended += window.answered_in_time + window.failed();
            waiting = window.in_flight_at_end;
        }
        backlog_growth(begun, ended, waiting)
    }

    /// Returns the share of recent requests that were answered in time, or 0 while no server can take a request.
    /// Overdue and stuck requests count as unanswered, so that an outage shows before its first timeout.
    fn percent_answered(&self) -> Option<u32> {
        if self.load.config.tiers[0].nodes.iter().all(|id| self.is_stopped(*id)) {
            return Some(0);
        }
        let answered = self.recent_sum(|it| it.answered_in_time);
        let ended = answered + self.recent_sum(WindowCounts::failed);
        let recent = || self.meters.windows().iter_from(self.windows - self.recent);
        let Some((last_answer, _)) = recent().enumerate().filter(|(_, it)| it.answered_in_time > 0).last() else {
            let has_stalled = self.windows > self.recent && self.recent_sum(|it| it.requests_started) >= OVERDUE_MIN;
            return (ended > 0 || has_stalled).then_some(0);
        };
        let median = LatencyHistogram::from_windows(recent().take(last_answer + 1)).percentile(50)?;
        let due_windows = self.recent.saturating_sub((OVERDUE_FACTOR * median.0).div_ceil(span_of(1).0) as usize);
        let due_since = |start| recent().take(due_windows).skip(start).map(|it| it.requests_started).sum::<u32>();
        if due_since(last_answer + 1) >= OVERDUE_MIN {
            return Some(0);
        }
        let due = due_since(0);
        let all = if due >= ended + OVERDUE_MIN { due } else { ended + self.stuck_requests() };
        let percent = 100 * answered / all;
        // A failure counts at once, although its window hasn't ended.
        let open_window = Time::ZERO + span_of(self.windows);
        let has_just_failed = self.meters.flows.outages.last().is_some_and(|(_, last)| *last >= open_window);
        Some(if has_just_failed { percent.min(99) } else { percent })
    }

    fn tail_latency(&self) -> Vec<(Time, Span)> {
        let step = TAIL_WINDOWS * self.windows.div_ceil(TAIL_WINDOWS * TAIL_POINTS_MAX).next_power_of_two();
        let point = |end: usize| {
            let windows = self.meters.windows().iter_from(end.saturating_sub(TAIL_WINDOWS)).take(TAIL_WINDOWS);
            Some((Time::ZERO + span_of(end), LatencyHistogram::from_windows(windows).percentile(99)?))
        };
        (1..=self.windows.div_ceil(step)).filter_map(|nth| point(self.windows.min(nth * step))).collect()
    }

    fn tier(&self, index: usize) -> TierView {
        let (config, flows) = (&self.load.config, &self.meters.flows.tiers[index]);
        let tier = &config.tiers[index];
        let mut view = TierView {
            servers: tier.nodes.iter().map(|id| self.server(tier, *id)).collect(),
            workers: tier.concurrency_limit,
            queue_limit: tier.queue_capacity,
            is_lifo: tier.queue_order == QueueOrder::Lifo,
            timeout: config.config_for_calls_to_tier(index).timeout,
            has_retries: false,
            tokens: None,
            breakers: Vec::new(),
            rates: flows.sample(self.windows - self.recent, self.windows).calls.per_second(span_of(self.recent)),
            totals: flows.totals,
        };
        let callers =
            (0..self.load.process_count()).map(ProcessId).filter(|id| config.tier_of(*id) == index.checked_sub(1));
        for (id, caller) in callers.filter_map(|id| Some((id, self.world.process(id)?.caller()?))) {
            view.has_retries |= caller.config.max_retries > 0;
            view.breakers.extend(caller.config.breaker_threshold.map(|_| (id, caller.breaker.state())));
            if let Some((tenths, most)) = caller.retry_budget.token_tenths_left().zip(caller.config.max_retry_tokens) {
                let (left, all) = view.tokens.unwrap_or_default();
                view.tokens = Some((left + tenths / TENTHS_PER_TOKEN, all + most));
            }
        }
        view
    }

    fn server(&self, tier: &Tier, id: ProcessId) -> ServerView {
        let (server, flows) =
            (self.world.process(id).and_then(LoadProcess::server), &self.meters.flows.nodes[id.index()]);
        let request = |from, call, is_repeat| Request { patience: self.patience(from, call), is_repeat };
        let (active, mut queue) = server.map_or_default(|it| it.describe_requests(&request));
        for flight in self.world.inbox(id) {
            if let Message::Call { id: call, attempt, .. } = flight.message {
                queue.push(request(flight.from, call, attempt > 1));
            }
        }
        if tier.queue_order == QueueOrder::Lifo {
            queue.reverse();
        }
        let cached = server.and_then(|it| Some(it.cache.as_ref()?.key_count())).unwrap_or(0);
        let keys = self.load.config.workload.key_distribution;
        ServerView {
            id,
            peak_queue: flows.peak_queue.max(queue.len() as u32),
            queue,
            active,
            capacity: tier.max_node_throughput(id),
            percent_busy: self.meters.percent_busy(id.index(), self.recent),
            slowdown: tier.slow_nodes.iter().find(|slow| slow.node == id).map_or(1, |slow| slow.slowdown_factor),
            fails_fast: server.is_some_and(Server::has_lost_data),
            cache: tier.cache.map(|cache| (cached, keys.map_or(cache.key_count, |keys| keys.key_count))),
            rates: flows.rates(self.recent),
        }
    }

    fn patience(&self, from: ProcessId, call: CallId) -> u8 {
        match self.world.process(from) {
            Some(process) if call.is_health_check() => 100 * u8::from(process.is_awaiting(call)),
            process => process.and_then(LoadProcess::caller).map_or(0, |it| it.patience(call, self.world.clock(from))),
        }
    }
}
