//! Figures and bars for runs with zones or keys, from the first client's point of view.

mod keys;
mod zones;

use model::chart::{MOVING_AVERAGE_WINDOWS, Metrics, WindowCounts};
use model::view::{Cards, Figure};
use model::words::Names;
use sim::World;

use crate::{Client, Load, Member};

struct CardContext<'a> {
    load: &'a Load,
    names: &'a Names,
    world: &'a World<Load>,
    client: &'a Client,
    metrics: Metrics,
}

pub(super) fn cards(load: &Load, names: &Names, world: &World<Load>) -> Cards {
    let config = &load.config;
    let client = world.processes().iter().flatten().find_map(Member::client);
    let Some(client) = client.filter(|_| !config.zones.is_empty() || config.workload.key_distribution.is_some()) else {
        return Cards::default();
    };
    let context = CardContext { load, names, world, client, metrics: world.monitor().metrics_until(world.now()) };
    if config.zones.is_empty() { keys::cards(&context) } else { zones::cards(&context) }
}

fn figure(name: &str, value: usize) -> Figure {
    Figure::new(name, i64::try_from(value).unwrap_or(i64::MAX))
}

fn recent<T>(windows: &[T]) -> &[T] {
    &windows[windows.len().saturating_sub(MOVING_AVERAGE_WINDOWS)..]
}

/// Returns the rounded percentage of finished requests that failed or were late.
fn percent_failing(windows: &[WindowCounts]) -> usize {
    let failed = sum(windows, |window| window.answered_late + window.refused_or_failed + window.timed_out);
    percent(failed, failed + sum(windows, |window| window.answered_in_time))
}

fn sum(windows: &[WindowCounts], count: fn(&WindowCounts) -> u32) -> usize {
    windows.iter().map(|window| count(window) as usize).sum()
}

/// Rounds to the nearest percent.
fn percent(part: usize, whole: usize) -> usize {
    (part * 100 + whole / 2) / whole.max(1)
}
