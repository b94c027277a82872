//! Which nodes are overloaded, and which are only spares.

use model::Op;
use model::protocol_view::{AggregatedTraffic as _, Reach, ReportsService};
use model::view::ServerRequests;
use model::view::service::Obstacle;
use sim::{ProcessId, Protocol as _, Span, Time, World};

use crate::{Load, LoadProcess};

/// A queue that isn't full counts as overload only from this length on.
const LONG_QUEUE: u32 = 5;

impl ReportsService<Self> for Load {
    /// Callers queue up behind a slow node, so of several with long queues, those in the last tier are to blame.
    fn bottleneck(&self, _client: ProcessId, _op: Option<&Op>, world: &World<Self>, reach: &Reach) -> Option<Obstacle> {
        let loads = reach.running().iter().filter_map(|id| self.server_requests(id, world)).filter(is_overloaded);
        let overloaded: Vec<ProcessId> = loads.map(|load| load.server).collect();
        let last_tier = overloaded.iter().map(|id| self.config.tier_of(*id)).max()?;
        let servers = overloaded.into_iter().filter(|id| self.config.tier_of(*id) == last_tier).collect();
        Some(Obstacle::Overloaded { servers })
    }

    fn load_timeout(&self) -> Span {
        self.config.config_for_calls_to_tier(0).timeout
    }

    fn has_load_from_before(&self, time: Time, world: &World<Self>) -> bool {
        let oldest = |id| Some(world.time_of_reading(id, world.process(id)?.client()?.oldest_request_start()?));
        (0..self.process_count()).map(ProcessId).filter_map(oldest).any(|start| start < time)
    }

    fn is_in_reserve(&self, server: ProcessId, world: &World<Self>) -> bool {
        let clients = world.processes().iter().flatten().filter_map(LoadProcess::client);
        let entries = clients.flat_map(|client| &client.pool.nodes).filter(|node| node.id == server);
        entries.map(|node| node.has_joined).max() == Some(false)
    }
}

fn is_overloaded(ServerRequests { active, queued, .. }: &ServerRequests) -> bool {
    let is_full = active.count > 0 && Some(active.count) == active.capacity && Some(queued.count) == queued.capacity;
    is_full || queued.count >= active.count.max(LONG_QUEUE)
}
