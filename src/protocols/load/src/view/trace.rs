//! The trace scene: pages and their calls for one tier, and a request's tree of calls for several.

use core::cmp::Reverse;

use model::chart::METRICS_WINDOW;
use model::view::scene::SceneView;
use model::view::scene::fan_out::{CallLayer, CallTreeView, Page, PagesView, Speed};
use sim::{EventKind, ProcessId, Span, Timeline, World};

use crate::tracer::{PageLog, PageRecord, Tracer, TreeSampler};
use crate::{BalancingPolicy, Client, KeyPlacement, Load, LoadProcess, Message, Server};

/// The time for which a page stays opened, so that it can be read while the run plays.
const OPENED_FOR: Span = Span::from_secs(1);
/// The most unanswered calls that are searched for a stuck page.
const SEARCHED_CALLS_MAX: usize = 500;
const WINDOWS_PER_SECOND: usize = (Span::from_secs(1).0 / METRICS_WINDOW.0) as usize;

pub(super) fn scene(load: &Load, timeline: &Timeline<Load>) -> Option<SceneView> {
    let (world, id) = (timeline.world(), ProcessId(load.node_count));
    let (tracer, client) = (world.monitor().tracer.as_ref()?, world.process(id)?.client()?);
    Some(match tracer {
        Tracer::Pages(log) => SceneView::Pages(Pages { timeline, log, id, client }.view()),
        Tracer::Tree(sampler) => SceneView::CallTree(call_tree(load, world, sampler, client)),
    })
}

fn call_tree(load: &Load, world: &World<Load>, sampler: &TreeSampler, client: &Client) -> CallTreeView {
    let (sample, tiers) = (sampler.sample(world.now()), &load.config.tiers);
    let is_failing =
        |id| !world.is_paused(id) && world.process(id).and_then(LoadProcess::server).is_some_and(Server::has_lost_data);
    let meters = world.monitor().meters_at(world.now());
    let windows = meters.windows();
    let layer = |nth: usize| {
        let (process, calls) = match nth.checked_sub(1) {
            None => (ProcessId(load.node_count), &client.outgoing_calls.config),
            Some(tier) => (tiers[tier].nodes[0], &tiers[tier].downstream_calls),
        };
        CallLayer {
            process,
            is_failing: is_failing(process),
            retries: (nth < tiers.len()).then_some(calls.max_retries),
            call_count: sample.map_or(0, |it| it.counts[nth]),
            per_second: windows.len().checked_sub(WINDOWS_PER_SECOND).map(|from| match nth {
                0 => windows.iter_from(from).map(|window| window.requests_started).sum(),
                _ => meters.flows.tiers[nth - 1].sample(from, windows.len()).calls.sent(),
            }),
        }
    };
    CallTreeView {
        layers: (0..=tiers.len()).map(layer).collect(),
        calls: sample.map_or_else(Vec::new, |it| it.calls.clone()),
    }
}

struct Pages<'a> {
    timeline: &'a Timeline<Load>,
    log: &'a PageLog,
    id: ProcessId,
    client: &'a Client,
}

impl Pages<'_> {
    fn view(&self) -> PagesView {
        let log = self.log;
        let opened = self.stuck().or_else(|| self.example()).or(log.open.front());
        PagesView {
            client: self.id,
            machines: self.timeline.protocol().config.tiers[0].nodes.clone(),
            slow_from: log.slow_from,
            opened: opened.map_or_else(|| self.unstarted(), |record| self.page(record)),
            recent: log.recent.iter().map(|record| self.page(record)).collect(),
            unfinished: log.open.len(),
            calls: log.calls,
            pages: log.pages,
        }
    }

    /// Returns the oldest page with the most calls to machines that can't respond, unless hedges are about to rescue it.
    fn stuck(&self) -> Option<&PageRecord> {
        let (world, caller) = (self.timeline.world(), &self.client.outgoing_calls);
        let is_unresponsive = |id| {
            world.process(id).is_none() || world.is_paused(id) || world.is_cut(self.id, id) || world.is_cut(id, self.id)
        };
        let calls = caller.unsettled().take(SEARCHED_CALLS_MAX).filter(|(.., to)| is_unresponsive(*to));
        let numbers: Vec<u32> = calls.map(|(request, ..)| request.sequence).collect();
        let number = numbers.chunk_by(u32::eq).min_by_key(|page| Reverse(page.len()))?[0];
        let page = &self.log.open[self.log.open_index(number)?];
        caller.config.hedge_after.is_none_or(|delay| world.now().since(page.started) > delay).then_some(page)
    }

    /// Returns a finished page: if possible one that was held up, lately, and by as few calls as possible.
    fn example(&self) -> Option<&PageRecord> {
        self.log.recent.iter().min_by_key(|page| {
            (page.exceptions.is_empty(), Reverse(page.ended.map(|at| at.0 / OPENED_FOR.0)), page.exceptions.len())
        })
    }

    /// Returns the first page before it starts. Only round robin says in advance where its calls will go.
    fn unstarted(&self) -> Page {
        let caller = &self.client.outgoing_calls;
        let is_known = caller.config.balancing_policy == BalancingPolicy::RoundRobin
            && caller.config.key_placement == KeyPlacement::AnyNode;
        let turns = caller.routing.nodes_in_rotation.iter().cycle().take(if is_known {
            caller.config.fan_out as usize
        } else {
            0
        });
        let calls = turns.map(|index| (self.client.pool.nodes[*index].id, Speed::Unanswered)).collect();
        Page { number: 0, duration: Span::ZERO, speed: Speed::Unanswered, calls }
    }

    fn page(&self, record: &PageRecord) -> Page {
        let mut calls = Vec::new();
        for event in self.timeline.trace().between(record.started, record.started) {
            if let EventKind::Sent { to, message: message @ Message::Call { attempt: 1, .. }, .. } = event.kind
                && message.request_id().is_some_and(|request| request.sequence == record.number)
            {
                calls.push((to, Speed::Fast));
            }
        }
        let duration = record.ended.unwrap_or(self.timeline.now()).since(record.started);
        let waiting = if duration < self.log.slow_from { Speed::Unanswered } else { Speed::Slow };
        let unsettled = self
            .client
            .outgoing_calls
            .unsettled()
            .take_while(|(request, ..)| record.ended.is_none() && request.sequence <= record.number);
        let awaited =
            unsettled.filter(|(request, ..)| request.sequence == record.number).map(|(_, nth, _)| (nth, waiting));
        for (nth, speed) in awaited.chain(record.exceptions.iter().copied()) {
            if let Some(call) = calls.get_mut(nth) {
                call.1 = speed;
            }
        }
        Page { number: record.number, duration, speed: record.speed, calls }
    }
}
