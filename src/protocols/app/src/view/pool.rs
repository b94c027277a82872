//! The queue scene: the customers, and their requests in the service's connection pool.

use model::view::Verdict;
use model::view::scene::dependencies::DependencyFault;
use model::view::scene::pool::{
    Customer, DependencyState, POOL_CUSTOMERS_MAX, POOL_DEPENDENCIES_MAX, PoolView, PooledRequest,
};
use model::view::scene::queue::Request;
use model::view::scene::trace::recent_events;
use sim::{Latency, ProcessId, Protocol as _, Span, Timeline, World};

use super::completions::{Completions, only_reads};
use crate::server::service::{PendingRequest, WaitingFor};
use crate::{App, AppProcess, LookupSchedule};

const SERVICE: ProcessId = ProcessId(0);
/// The number of events that are searched for each customer's last request.
const EVENTS_MAX: usize = 2_048;

/// Returns the scene, if there is one service and the other processes fit.
pub(super) fn view(timeline: &Timeline<App>) -> Option<PoolView> {
    let (app, world) = (timeline.protocol(), timeline.world());
    let database = app.database_id();
    if database.0 != 1
        || app.clients.len() > POOL_CUSTOMERS_MAX
        || app.config.dependencies.len() > POOL_DEPENDENCIES_MAX
    {
        return None;
    }
    let pooled = |request: &PendingRequest| PooledRequest {
        client: request.op_id.client,
        is_read: !request.op.is_write(),
        mark: mark(world, request),
        connection: request.connection,
        waits_for: match &request.waiting_for {
            WaitingFor::PoolConnection => None,
            WaitingFor::Dependencies(nodes) => nodes.first().copied(),
            WaitingFor::Database(_) => Some(database),
        },
    };
    let (active, queued) = match world.process(SERVICE) {
        Some(AppProcess::Service(service)) => {
            (service.active_requests.iter().map(pooled).collect(), service.queued_requests.iter().map(pooled).collect())
        }
        _ => (Vec::new(), Vec::new()),
    };
    Some(PoolView {
        customers: customers(timeline),
        service: SERVICE,
        database,
        stored_orders: match world.process(database) {
            Some(AppProcess::Database(running)) => running.disk.row_count(),
            _ => world.disk(database).row_count(),
        },
        dependencies: app.dependency_ids().map(|id| dependency(app, world, id)).collect(),
        pool_size: app.config.connection_pool_size,
        queue_limit: app.config.pool_queue_capacity,
        active,
        queued,
    })
}

fn mark(world: &World<App>, request: &PendingRequest) -> Request {
    let is_awaited = matches!(world.process(request.op_id.client), Some(AppProcess::Browser(browser))
        if browser.pending_op.as_ref().is_some_and(|op| op.id == request.op_id));
    let left = 100 * request.deadline.since(world.clock(SERVICE)).0 / request.deadline.since(request.since).0.max(1);
    let patience = if is_awaited { u8::try_from(left.clamp(1, 100)).unwrap_or(100) } else { 0 };
    Request { patience, is_repeat: request.attempt > 0 }
}

fn customers(timeline: &Timeline<App>) -> Vec<Customer> {
    let app = timeline.protocol();
    let new = |process| Customer {
        process,
        only_reads: only_reads(app, process),
        last_request: None,
        was_refused_by_service: false,
    };
    let mut customers: Vec<Customer> = (app.node_count..app.process_count()).map(ProcessId).map(new).collect();
    let mut completions = Completions::default();
    for end in recent_events(timeline, EVENTS_MAX).filter_map(|event| completions.observe(event)) {
        let customer = &mut customers[usize::from(end.request.client.0 - app.node_count)];
        customer.last_request = Some(end.request);
        customer.was_refused_by_service = end.was_sent && end.request.verdict == Verdict::Failed;
    }
    customers
}

fn dependency(app: &App, world: &World<App>, id: ProcessId) -> DependencyState {
    let latency = |from, to| match world.link_quality(from, to).latency {
        Latency::Fixed(usual) | Latency::LongTail { usual, .. } => usual,
        Latency::Uniform(low, high) => Span(low.0.midpoint(high.0)),
    };
    let work = Span(sim::world::SLOWDOWN_UNIT.0 * u64::from(world.ms_per_input(id)));
    let slowest_call = app.callers_of(id).map(|caller| latency(caller, id) + work + latency(id, caller)).max();
    let is_cut = |caller| world.is_cut(caller, id) || world.is_cut(id, caller);
    let has_answer = |caller| {
        let cached = world.process(caller).and_then(|process| process.cached(id));
        cached.is_some_and(|it| it.has_fresh_answer(world.clock(caller)))
    };
    DependencyState {
        process: id,
        fault: match world.process(id) {
            None => Some(DependencyFault::Down),
            Some(_) if world.is_paused(id) => Some(DependencyFault::Paused),
            Some(_) => app.callers_of(id).any(is_cut).then_some(DependencyFault::CutOff),
        },
        // Nobody can change a process's link to itself, so that has the network's own latency.
        slow_call: slowest_call.filter(|call| call.0 > 2 * latency(id, id).0),
        is_only_for_writes: app.dependency_config(id).is_some_and(|it| it.lookup_schedule == LookupSchedule::EachWrite),
        is_cached: app.callers_of(id).all(has_answer),
    }
}
