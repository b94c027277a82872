//! A client and its load balancer. It represents many independent people (an open loop), or a few users who each wait
//! for their answer (a closed loop).
//!
//! Each request is counted once when it starts and once when it ends, and has its own stopwatch.

mod configure;
mod pool;
mod users;

use litemap::LiteMap;
use model::op::Op;
use model::process::RoleHandler;
use sim::{ProcessId, Span, Time};

use super::calls::{Caller, Ended};
use super::config::{ArrivalProcess, BrokenLoadRules, LoadConfig, Workload};
use super::keys::{KeyMap, KeySampler};
use super::message::{CallOptions, CallResult, Message, RequestId, ScalingMessage};
use super::note::{CallFailure, Note};
use super::{Ctx, Timer, exponential};
use crate::LoadProcess;
pub(crate) use pool::NodePool;
use users::Users;

type RequestSeq = u32;

/// A second, in µs.
const SECOND: u64 = 1_000_000;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Client {
    workload: Workload,
    rules: BrokenLoadRules,
    pub requests_per_second: u32,
    /// The index of the next scheduled rate change.
    step: usize,
    /// The local time of the next request; `None` at a rate of 0.
    next: Option<Time>,
    /// The fraction of a µs carried over from the last gap, in units of 1 / `requests_per_second`.
    gap_remainder: u64,
    pub outgoing_calls: Caller,
    /// The local start time of each request in flight.
    requests: LiteMap<u32, Time>,
    pub stats: RequestStats,
    /// The request events of the last step.
    moves: Vec<RequestEvent>,
    ops: u32,
    /// The users, in a closed loop.
    users: Option<Users>,
    key_sampler: Option<KeySampler>,
    pub pool: NodePool,
    /// The key placement at the start of the run, if keys have home nodes.
    pub initial_key_map: Option<KeyMap>,
}

/// A client's request counts so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct RequestStats {
    pub offered: u32,
    pub answered: u32,
    /// Refused, failed or never sent.
    pub refused_or_failed: u32,
    pub timed_out: u32,
}

/// An event in the life of the request with this number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RequestEvent {
    Started(RequestSeq),
    LatencyTimerReset(RequestSeq),
    Ended(RequestSeq, Option<CallFailure>),
}

impl Client {
    /// Creates a client that calls the first-tier nodes `targets`.
    pub fn new(config: &LoadConfig, targets: &[ProcessId]) -> Self {
        let (workload, rules, pool) = (&config.workload, &config.broken_rules, NodePool::new(config, targets));
        let mut caller = Caller::new(&workload.call_config, targets, 0, 1, rules.overdraw_retry_budget);
        caller.routing.nodes_in_rotation = pool.rotation(rules);
        let Workload { key_distribution, closed_loop_users, think_time, .. } = *workload;
        let placement = workload.call_config.key_placement;
        caller.routing.key_map = key_distribution.and_then(|keys| KeyMap::new(placement, &keys, pool.configured_size));
        // The highest rate that the users can reach.
        let rate =
            closed_loop_users.map(|users| u32::try_from(u64::from(users) * SECOND / think_time.0).unwrap_or(u32::MAX));
        Self {
            users: closed_loop_users.map(|_| Users::default()),
            key_sampler: key_distribution.map(KeySampler::new),
            initial_key_map: caller.routing.key_map.clone(),
            pool,
            requests_per_second: rate.unwrap_or(workload.requests_per_second),
            step: 0,
            next: None,
            gap_remainder: 0,
            outgoing_calls: caller,
            requests: LiteMap::new(),
            stats: RequestStats::default(),
            moves: Vec::new(),
            ops: 0,
            workload: workload.clone(),
            rules: rules.clone(),
        }
    }

    /// Returns the number of requests that haven't ended.
    pub fn in_flight(&self) -> u32 {
        u32::try_from(self.requests.len()).unwrap_or(u32::MAX)
    }

    /// Returns the local time at which the oldest of those began.
    pub(crate) fn oldest_request_start(&self) -> Option<Time> {
        self.requests.first().map(|(_, start)| *start)
    }

    /// Returns the request events of the last step, in order.
    pub fn request_events(&self) -> &[RequestEvent] {
        &self.moves
    }

    fn begin_step(&mut self) {
        self.moves.clear();
        self.outgoing_calls.begin_step();
    }

    /// Adopts the pool's rotation. Returns whether it changed.
    fn rotate(&mut self, ctx: &Ctx<'_>) -> bool {
        self.outgoing_calls.routing.rotate(self.pool.rotation(&self.rules), ctx.clock())
    }

    /// Adopts the pool's rotation, and notes any change.
    fn rotate_and_report(&mut self, ctx: &mut Ctx<'_>) {
        if self.rotate(ctx) {
            let counts = [
                self.outgoing_calls.routing.nodes_in_rotation.len(),
                self.pool.joined_node_count(),
                self.pool.unhealthy_count(),
            ];
            let [in_rotation, pool_size, unhealthy] = counts.map(|count| u32::try_from(count).unwrap_or(u32::MAX));
            ctx.note(Note::NodesInRotationChanged { in_rotation, pool_size, unhealthy });
        }
    }

    fn begin(&mut self, ctx: &mut Ctx<'_>) {
        self.stats.offered += 1;
        let number = self.stats.offered;
        self.requests.insert(number, ctx.clock());
        self.moves.push(RequestEvent::Started(number));
        let options = self.key_sampler.as_ref().map_or_else(CallOptions::default, |key_sampler| key_sampler.draw(ctx));
        self.outgoing_calls.begin(number, RequestId { client: ctx.id(), sequence: number }, options, None, ctx);
    }

    /// Sets the timer of the next arrival, or of the next change of the rate if that comes first.
    fn arm_arrival_timer(&mut self, ctx: &mut Ctx<'_>) {
        let now = ctx.clock();
        while let Some(step) = self.workload.rate_changes.get(self.step).filter(|step| Time::ZERO + step.at <= now) {
            let rate = step.requests_per_second;
            self.step += 1;
            self.set_rate(rate, ctx);
        }
        match self.next.into_iter().chain(self.next_rate_change()).min() {
            Some(due) => ctx.set_timer(Timer::NextRequest, due.since(now)),
            None => ctx.cancel_timer(Timer::NextRequest),
        }
    }

    fn next_rate_change(&self) -> Option<Time> {
        self.workload.rate_changes.get(self.step).map(|step| Time::ZERO + step.at)
    }

    /// Changes the rate, including for the rest of the current gap: even arrivals rescale it, and Poisson arrivals,
    /// being memoryless, redraw it.
    fn set_rate(&mut self, rate: u32, ctx: &mut Ctx<'_>) {
        let before = self.requests_per_second;
        if rate != before {
            (self.requests_per_second, self.gap_remainder) = (rate, 0);
            ctx.note(Note::RequestRateChanged { requests_per_second: rate });
        }
        let now = ctx.clock();
        self.next = match self.next {
            Some(next) if rate > 0 && self.workload.arrivals == ArrivalProcess::EvenlySpaced => {
                Some(now + Span(next.since(now).0 * u64::from(before) / u64::from(rate)))
            }
            _ => self.draw_next(ctx),
        };
    }

    fn draw_next(&mut self, ctx: &mut Ctx<'_>) -> Option<Time> {
        self.gap(ctx).map(|gap| ctx.clock() + gap)
    }

    /// Returns the time until the next request; `None` at a rate of 0.
    fn gap(&mut self, ctx: &mut Ctx<'_>) -> Option<Span> {
        let rate = u64::from(self.requests_per_second);
        if rate == 0 {
            return None;
        }
        Some(match self.workload.arrivals {
            ArrivalProcess::Poisson => exponential(Span(SECOND), rate, ctx),
            ArrivalProcess::EvenlySpaced => {
                let whole = SECOND + self.gap_remainder;
                self.gap_remainder = whole % rate;
                Span(whole / rate)
            }
        })
    }

    /// Ends a step: records finished requests and sets the timers.
    fn end_step(&mut self, ctx: &mut Ctx<'_>) {
        let retried = self.outgoing_calls.take_retried();
        if self.rules.reset_latency_on_retry {
            self.moves.extend(retried.into_iter().map(RequestEvent::LatencyTimerReset));
        }
        for Ended { owner, failure } in self.outgoing_calls.take_ended() {
            self.requests.remove(&owner);
            if let Some(users) = &mut self.users {
                users.think(&self.workload, ctx);
            }
            match failure {
                None => self.stats.answered += 1,
                Some(CallFailure::TimedOut) => self.stats.timed_out += 1,
                Some(_) if self.rules.omit_refused_from_stats => continue,
                Some(_) => self.stats.refused_or_failed += 1,
            }
            self.moves.push(RequestEvent::Ended(owner, failure));
        }
        self.outgoing_calls.arm(ctx);
        if let Some(next) = self.users.as_ref().and_then(Users::next).filter(|next| self.next != Some(*next)) {
            self.next = Some(next);
            ctx.set_timer(Timer::NextRequest, next.since(ctx.clock()));
        }
    }
}

impl RoleHandler<LoadProcess> for Client {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        self.pool.on_timer(ctx);
        if let Some((users, count)) = self.users.as_mut().zip(self.workload.closed_loop_users) {
            users.start(count, &self.workload, ctx);
            return self.end_step(ctx);
        }
        self.next = self.draw_next(ctx);
        self.arm_arrival_timer(ctx);
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        self.begin_step();
        match message {
            Message::Answer { id, result, .. } if id.is_health_check() => self.pool.on_answer(from, id, result),
            Message::Answer { id, request, result, .. } => {
                let waited_for = self.outgoing_calls.on_answer(from, id, result, ctx);
                if !waited_for && result == CallResult::Succeeded && self.rules.count_ended_requests {
                    self.stats.answered += 1;
                    self.moves.push(RequestEvent::Ended(request.sequence, None));
                }
            }
            Message::Scaling(ScalingMessage::SpareReady(spare)) if self.pool.join(spare) => {
                self.rotate(ctx);
                ctx.note(Note::SpareJoined(spare));
            }
            Message::Call { .. } | Message::Scaling(_) => {}
        }
        self.end_step(ctx);
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        self.begin_step();
        match timer {
            Timer::HealthCheck => {
                self.pool.on_timer(ctx);
                self.rotate_and_report(ctx);
            }
            Timer::NextRequest if self.users.is_some() => {
                self.next = None;
                if self.users.as_mut().is_some_and(Users::ask) {
                    self.begin(ctx);
                }
            }
            Timer::NextRequest => {
                // The timer may be for a rate change instead. Firing it early always sends a request.
                let now = ctx.clock();
                let changes = self.next_rate_change().is_some_and(|next_rate_change| next_rate_change <= now);
                if self.next.is_some_and(|next| next <= now || !changes) {
                    self.begin(ctx);
                    self.next = self.draw_next(ctx);
                }
                self.arm_arrival_timer(ctx);
            }
            Timer::CallTimeoutOrRetry => self.outgoing_calls.on_timer(ctx),
            Timer::ServiceDone => {}
        }
        self.end_step(ctx);
    }

    fn bytes(&self) -> usize {
        let others = self.users.as_ref().map_or(0, Users::bytes) + size_of_val(self.pool.nodes.as_slice());
        size_of::<Self>()
            + self.requests.len() * size_of::<(u32, Time)>()
            + self.outgoing_calls.approx_size_bytes()
            + others
    }

    fn on_request(&mut self, op: Op, ctx: &mut Ctx<'_>) {
        self.configure(op, ctx);
    }
}
