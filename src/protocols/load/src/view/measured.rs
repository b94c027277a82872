//! The measurements of a run with zones or keys, from its first client's point of view.

use model::chart::{METRICS_WINDOW, MOVING_AVERAGE_WINDOWS, Metrics, WindowCounts};
use model::view::Figure;
use model::view::scene::{Design, MachineLoad};
use model::words::{Names, Sentence, count, say};
use sim::{ProcessId, Span, Time, World};

use crate::{Client, Load, LoadConfig, LoadProcess, Server};

/// The time after which a share of failed requests says something about a design.
const CONCLUSIVE_AFTER: Span = Span::from_secs(2);

pub(super) struct Measured<'a> {
    pub config: &'a LoadConfig,
    pub names: &'a Names,
    pub world: &'a World<Load>,
    pub client_id: ProcessId,
    pub client: &'a Client,
    pub metrics: Metrics,
}

impl<'a> Measured<'a> {
    /// Returns `None` for a system that has neither zones nor keys.
    pub(super) fn of(load: &'a Load, names: &'a Names, world: &'a World<Load>) -> Option<Self> {
        let (config, client_id) = (&*load.config, ProcessId(load.node_count));
        let client = world.processes().iter().flatten().find_map(LoadProcess::client)?;
        let is_drawn = !config.zones.is_empty() || config.workload.key_distribution.is_some();
        is_drawn.then(|| Self {
            config,
            names,
            world,
            client_id,
            client,
            metrics: world.monitor().metrics_until(world.now()),
        })
    }

    pub(super) fn server(&self, id: ProcessId) -> Option<&Server> {
        self.world.process(id)?.server()
    }

    /// Returns a node's traffic over the last so many windows.
    pub(super) fn load(&self, id: ProcessId, windows: usize) -> MachineLoad {
        let lately = last(&self.metrics.nodes[id.index()].windows, windows);
        let tier = self.config.tier_of(id).map(|tier| &self.config.tiers[tier]);
        MachineLoad {
            id,
            calls: per_second(lately.iter().map(|window| window.calls_received as usize).sum(), lately.len()),
            capacity: tier.and_then(|tier| tier.max_node_throughput(id)),
            queued: self.server(id).map_or(0, Server::queue_len),
            queue_capacity: tier.map_or(0, |tier| tier.queue_capacity),
        }
    }

    /// Whether the client's calls to a node go unanswered. The node's meter doesn't count those.
    pub(super) fn is_unresponsive(&self, id: ProcessId) -> bool {
        self.server(id).is_none() || self.world.is_paused(id) || self.world.is_cut(self.client_id, id)
    }

    pub(super) fn percent_failing_now(&self) -> usize {
        percent_failing(last(&self.metrics.windows, MOVING_AVERAGE_WINDOWS))
    }

    /// Returns a design whose result is the share of requests that failed between two moments.
    pub(super) fn design(&self, settings: Vec<Sentence>, from: Time, to: Time) -> Design {
        let (windows, duration) = (self.metrics.windows_between(from, to), to.since(from));
        let failing = percent_failing(windows);
        let result = if windows.is_empty() { "no data".to_owned() } else { format!("{failing}%") };
        let (parts, is_conclusive) = (vec![failing as u64], duration >= CONCLUSIVE_AFTER);
        Design { settings, parts, result, duration, is_conclusive, ..Design::default() }
    }

    /// Returns the settings that all designs of a system under load assume.
    pub(super) fn assumptions(&self) -> Vec<u64> {
        let keys = self.config.workload.key_distribution.unwrap_or_default();
        let mut numbers =
            vec![self.client.requests_per_second, keys.key_count, keys.hot_key_share.0, keys.write_share.0];
        for tier in &self.config.tiers {
            numbers.extend([tier.queue_capacity, tier.max_node_throughput(tier.nodes[0]).unwrap_or(0)]);
        }
        numbers.into_iter().map(u64::from).collect()
    }
}

/// Returns a count as the value of a figure.
pub(super) fn saturate(value: usize) -> i64 {
    i64::try_from(value).unwrap_or(i64::MAX)
}

pub(super) fn machines_figure(machines: usize) -> Figure {
    Figure::counting("Machines", saturate(machines), say!("machine"), say!("machines"))
}

/// Returns the number of machines as a design's setting.
pub(super) fn machines_setting(machines: impl TryInto<u64>) -> Sentence {
    say!("{machines} {machines|machine|machines}", machines = count(machines))
}

pub(super) fn last<T>(windows: &[T], count: usize) -> &[T] {
    &windows[windows.len().saturating_sub(count)..]
}

pub(super) fn per_second(count: usize, windows: usize) -> u32 {
    u32::try_from(count as u64 * 1_000_000 / (windows.max(1) as u64 * METRICS_WINDOW.0)).unwrap_or(u32::MAX)
}

/// Returns the number of finished requests that failed or were late.
pub(super) fn failed(windows: &[WindowCounts]) -> usize {
    sum(windows, WindowCounts::failed)
}

/// Returns the rounded percentage of finished requests that failed or were late.
pub(super) fn percent_failing(windows: &[WindowCounts]) -> usize {
    percent(failed(windows), failed(windows) + sum(windows, |window| window.answered_in_time))
}

pub(super) fn sum(windows: &[WindowCounts], count: fn(&WindowCounts) -> u32) -> usize {
    windows.iter().map(|window| count(window) as usize).sum()
}

/// Rounds to the nearest percent.
pub(super) fn percent(part: usize, whole: usize) -> usize {
    (part * 100 + whole / 2) / whole.max(1)
}
