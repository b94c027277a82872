//! Counts of what happens to the calls to each node and tier: the data behind the queue scene.

use std::collections::VecDeque;

use model::chart::{METRICS_WINDOW, MOVING_AVERAGE_WINDOWS};
use model::collections::chunked::ChunkedVec;
use model::view::scene::queue::{ClientSettings, Flow, TierSample, Traffic};
use sim::{ProcessId, Span, Time};

use crate::{BalancingPolicy, Client};

/// Failures that are closer than this belong to one outage.
const OUTAGE_GAP: Span = Span::from_secs(1);

/// All counts are running totals, so any period's are the difference of two.
#[derive(Clone, Debug, Default)]
pub(crate) struct FlowMeters {
    pub nodes: Vec<NodeFlows>,
    pub tiers: Vec<TierFlows>,
    pub failures: u32,
    pub outages: Vec<(Time, Time)>,
    pub settings: Vec<(Time, ClientSettings)>,
    /// The node whose answer was counted as in time in this step.
    responder: Option<ProcessId>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct NodeFlows {
    tier: usize,
    totals: Traffic,
    /// The totals at the boundaries of the latest windows.
    recent: VecDeque<Traffic>,
    pub peak_queue: u32,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct TierFlows {
    pub totals: Traffic,
    /// The number of its callers whose circuit breaker is open or half-open.
    tripped_breakers: u32,
    /// The totals at the end of each window.
    closed: ChunkedVec<TierSample>,
}

impl FlowMeters {
    /// Adds the next node. The control plane has no tier.
    pub(super) fn add_node(&mut self, tier: Option<usize>) {
        self.tiers.resize_with(self.tiers.len().max(tier.map_or(0, |tier| tier + 1)), TierFlows::default);
        let recent = VecDeque::from([Traffic::default()]);
        self.nodes.push(NodeFlows { tier: tier.unwrap_or(usize::MAX), recent, ..NodeFlows::default() });
    }

    pub(super) fn record(&mut self, id: ProcessId, flow: Flow, count: u32) {
        let node = &mut self.nodes[id.index()];
        node.totals[flow] += count;
        self.tiers[node.tier].totals[flow] += count;
    }

    /// Records what happened to a caller's calls in one step.
    pub(super) fn record_step(&mut self, flows: &[(ProcessId, Flow)]) {
        self.responder = None;
        for &(id, flow) in flows {
            self.record(id, flow, 1);
            if flow == Flow::InTime {
                self.responder = Some(id);
            }
        }
    }

    /// Counts the answer of this step as late, because its request has missed the response deadline.
    pub(super) fn record_missed_deadline(&mut self) {
        let Some(id) = self.responder.take() else { return };
        let node = &mut self.nodes[id.index()];
        node.totals[Flow::InTime] -= 1;
        self.tiers[node.tier].totals[Flow::InTime] -= 1;
        self.record(id, Flow::Late, 1);
    }

    /// Records that the circuit breaker of one of a tier's callers has tripped, or has closed again.
    pub(super) fn record_breaker_change(&mut self, tier: usize, is_tripped: bool) {
        let count = &mut self.tiers[tier].tripped_breakers;
        *count = if is_tripped { *count + 1 } else { *count - 1 };
    }

    pub(super) fn record_failure(&mut self, at: Time) {
        self.failures += 1;
        match self.outages.last_mut() {
            Some((_, end)) if at.since(*end) < OUTAGE_GAP => *end = at,
            _ => self.outages.push((at, at)),
        }
    }

    pub(super) fn record_settings(&mut self, at: Time, client: &Client) {
        let calls = &client.outgoing_calls.config;
        let (policy, prefers_idle) = match calls.balancing_policy {
            BalancingPolicy::RoundRobin => ("round robin", false),
            BalancingPolicy::Random => ("random", false),
            BalancingPolicy::LeastConnections => ("least connections", true),
            BalancingPolicy::PowerOfTwoChoices => ("two choices", true),
        };
        let (rate, retries, hedge_after) = (client.requests_per_second, calls.max_retries, calls.hedge_after);
        let settings = ClientSettings { rate, retries, hedge_after, policy, prefers_idle };
        if self.settings.last().is_none_or(|(_, last)| *last != settings) {
            self.settings.pop_if(|(since, _)| *since == at);
            self.settings.push((at, settings));
        }
    }

    /// Ends a window. `waiting` returns the length of a node's queue.
    pub(super) fn close_window(&mut self, waiting: &dyn Fn(usize) -> u32) {
        for tier in &mut self.tiers {
            let is_breaker_tripped = tier.tripped_breakers > 0;
            tier.closed.push(TierSample { calls: tier.totals, backlog: 0, is_breaker_tripped });
        }
        for (index, node) in self.nodes.iter_mut().enumerate() {
            if node.recent.len() > MOVING_AVERAGE_WINDOWS {
                node.recent.pop_front();
            }
            node.recent.push_back(node.totals);
            node.peak_queue = node.peak_queue.max(waiting(index));
            if let Some(sample) = self.tiers.get_mut(node.tier).and_then(|tier| tier.closed.last_mut()) {
                sample.backlog += waiting(index);
            }
        }
    }

    pub(super) fn bytes(&self) -> usize {
        let nodes = self.nodes.iter().map(|node| size_of::<NodeFlows>() + node.recent.len() * size_of::<Traffic>());
        let tiers = self.tiers.iter().map(|tier| size_of::<TierFlows>() + tier.closed.bytes_per_clone());
        nodes.chain(tiers).sum::<usize>() + size_of_val(&*self.outages) + size_of_val(&*self.settings)
    }
}

pub(crate) const fn span_of(windows: usize) -> Span {
    Span(windows as u64 * METRICS_WINDOW.0)
}

impl NodeFlows {
    pub(super) fn has_recent_retries(&self, windows: usize) -> bool {
        self.totals[Flow::Retry] > self.recent[self.recent.len().saturating_sub(windows + 1)][Flow::Retry]
    }

    /// Returns the rates in the latest windows.
    pub(crate) fn rates(&self, windows: usize) -> Traffic {
        let last = self.recent.len() - 1;
        self.recent[last].since(&self.recent[last - windows]).per_second(span_of(windows))
    }
}

impl TierFlows {
    /// Returns the sample of the windows `from..to`.
    pub(crate) fn sample(&self, from: usize, to: usize) -> TierSample {
        let before = |end: usize| end.checked_sub(1).and_then(|it| self.closed.get(it)).copied().unwrap_or_default();
        TierSample { calls: before(to).calls.since(&before(from).calls), ..before(to) }
    }
}
