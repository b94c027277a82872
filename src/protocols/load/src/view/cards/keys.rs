//! Cards for runs with keys: each cache's contents, or each machine's load.

use model::chart::METRICS_WINDOW;
use model::view::{Bar, BarSegment, Cards, Figure, Fill};
use model::words::with_commas;
use sim::ProcessId;

use super::{CardContext, figure, percent, percent_failing, recent, sum};
use crate::Member;
use crate::keys::KeyMap;

/// The maximum number of bars per tier.
const BARS_MAX: usize = 8;
/// Extra calls are rare, so they are counted over this many windows.
const EXTRA_CALL_WINDOWS: usize = 100;

/// The calls that a machine gets, or that several get on average.
struct NodeLoad {
    title: String,
    /// Calls per second, like `capacity`.
    calls: u64,
    capacity: Option<u64>,
    fill: Fill,
}

pub(super) fn cards(context: &CardContext<'_>) -> Cards {
    let (tiers, client) = (&context.load.config.tiers, context.client);
    let (front, in_use, map) = (&tiers[0], client.pool.configured_size, client.outgoing_calls.routing.key_map.as_ref());
    let (mut cards, mut busy) = (Cards::default(), Vec::new());
    cards.figures.extend((front.nodes.len() > 1).then(|| figure("Machines", in_use)));
    cards.reserved_bar_rows = front.nodes.len().min(BARS_MAX) - in_use.min(BARS_MAX);
    match (client.initial_key_map.as_ref().zip(map), front.cache) {
        (Some((first, now)), Some(_)) => {
            let moved = first
                .primary_node_by_key()
                .iter()
                .zip(now.primary_node_by_key())
                .filter(|(first, now)| first != now)
                .count();
            cards.figures.push(figure("Keys moved", moved));
            cards.bars = cache_bars(context, first, now);
            cards.legend = vec![(Fill::Hue(1), "a colour for each old home"), (Fill::Hollow, "not cached yet")];
        }
        (None, Some(_)) => cards.figures.extend(tiers.get(1).map(|tier| context.calls_to(tier.nodes[0]))),
        (_, None) => {
            let hot = |index| map.is_some_and(|map| map.is_held_by(0, index));
            busy = context.busy(&front.nodes[..in_use], hot);
            cards.legend.extend(map.map(|_| (Fill::Hue(2), "holds the hot key")));
            let writes = context.load.config.workload.key_distribution.is_some_and(|keys| keys.write_share.0 > 0);
            cards.figures.extend(writes.then(|| context.extra()));
        }
    }
    let behind = busy.len();
    busy.extend(tiers.iter().skip(1).flat_map(|tier| context.busy(&tier.nodes, |_| false)));
    // In steps of the capacity, so that the scale seldom changes.
    let step = busy.iter().filter_map(|one| one.capacity).max().unwrap_or(100).max(1);
    let whole = busy.iter().map(|one| one.calls).max().unwrap_or(0).div_ceil(step).max(2) * step;
    for (nth, one) in busy.into_iter().enumerate() {
        let is_total = nth == behind && !cards.bars.is_empty();
        cards.bars.push(Bar { is_total, ..one.bar(whole) });
    }
    cards.legend.push((Fill::FaultColour, "beyond the mark: over capacity"));
    cards.figures.push(context.failing_now());
    cards
}

impl NodeLoad {
    /// Draws a bar whose full length represents `whole` calls.
    fn bar(self, whole: u64) -> Bar {
        let Self { title, calls, capacity, fill } = self;
        let done = capacity.map_or(calls, |capacity| calls.min(capacity));
        let segments =
            vec![BarSegment::new(0, done, whole, fill), BarSegment::new(done, calls, whole, Fill::FaultColour)];
        let capacity_marker = capacity.map(|capacity| BarSegment::scale_to_bar(capacity, whole));
        Bar { title, summary: with_commas(calls) + "/s", segments, capacity_marker, is_total: false }
    }
}

impl CardContext<'_> {
    fn failing_now(&self) -> Figure {
        let percent = percent_failing(recent(&self.metrics.windows));
        let name =
            if self.load.config.workload.response_deadline.is_some() { "% failing or late" } else { "% failing" };
        figure(name, percent).with_error_flag(percent > 1)
    }

    fn extra(&self) -> Figure {
        let windows = &self.metrics.windows[self.metrics.windows.len().saturating_sub(EXTRA_CALL_WINDOWS)..];
        let extra_calls = sum(windows, |window| window.retries_and_fanout);
        figure("% extra calls", percent(extra_calls, sum(windows, |window| window.requests_started)))
    }

    /// Returns the total number of calls that a node has received.
    fn calls_to(&self, id: ProcessId) -> Figure {
        let calls = self.metrics.nodes[id.index()].windows.iter().map(|window| window.calls_received as usize).sum();
        figure(&["Calls to ", self.names.of(id)].concat(), calls)
    }

    /// Returns the load of `nodes`. If they don't all fit, the first few and the busiest of the rest get a bar each,
    /// and the last bar averages the others.
    fn busy(&self, nodes: &[ProcessId], holds_hot_key: impl Fn(usize) -> bool) -> Vec<NodeLoad> {
        let one = |(index, id): (usize, &ProcessId)| {
            let windows = recent(&self.metrics.nodes[id.index()].windows);
            let calls: u64 = windows.iter().map(|window| u64::from(window.calls_received)).sum();
            let capacity =
                self.load.config.tier_of(*id).and_then(|tier| self.load.config.tiers[tier].max_node_throughput(*id));
            NodeLoad {
                title: self.names.of(*id).to_owned(),
                calls: calls * 1_000_000 / (windows.len().max(1) as u64 * METRICS_WINDOW.0),
                capacity: capacity.map(|capacity| if self.world.process(*id).is_some() { capacity.into() } else { 0 }),
                fill: if holds_hot_key(index) { Fill::Hue(2) } else { Fill::Solid },
            }
        };
        let mut all: Vec<NodeLoad> = nodes.iter().enumerate().map(one).collect();
        if all.len() > BARS_MAX {
            let mut others = all.split_off(BARS_MAX - 2);
            let busiest = (0..others.len()).max_by_key(|nth| others[*nth].calls).unwrap_or(0);
            all.push(others.remove(busiest));
            let calls = others.iter().map(|other| other.calls).sum::<u64>() / others.len() as u64;
            let title = format!("{} more", others.len());
            all.push(NodeLoad { title, calls, capacity: others[0].capacity, fill: Fill::Solid });
        }
        all
    }
}

/// Returns a bar per cache: its cached keys, grouped by original home, then the keys it hasn't cached yet.
fn cache_bars(context: &CardContext<'_>, first: &KeyMap, now: &KeyMap) -> Vec<Bar> {
    let nodes = &context.load.config.tiers[0].nodes[..now.node_count.min(BARS_MAX)];
    let caches: Vec<_> =
        nodes.iter().map(|id| context.world.process(*id).and_then(Member::server)?.cache.as_ref()).collect();
    // Per node: the cached keys by original home, and the total number of keys assigned to it.
    let mut counts = vec![(vec![0_u64; first.node_count], 0_u64); nodes.len()];
    for (key, (from, to)) in (0..).zip(first.primary_node_by_key().iter().zip(now.primary_node_by_key())) {
        let Some((held, all)) = counts.get_mut(usize::from(*to)) else { continue };
        held[usize::from(*from)] += u64::from(caches[usize::from(*to)].is_some_and(|cache| cache.contains(key)));
        *all += 1;
    }
    let fair = now.primary_node_by_key().len() as u64 * 5 / 4 / first.node_count as u64;
    let whole = counts.iter().map(|(_, all)| *all).max().unwrap_or(0).max(fair);
    let bar = |(index, (held, all)): (usize, &(Vec<u64>, u64))| {
        let (mut segments, mut end) = (vec![BarSegment::new(0, *all, whole, Fill::Hollow)], 0);
        // Its own keys come first.
        for from in (0..held.len()).map(|nth| (index + nth) % held.len()).filter(|from| held[*from] > 0) {
            let fill = Fill::Hue(u8::try_from(from + 1).unwrap_or(1));
            segments.push(BarSegment::new(end, end + held[from], whole, fill));
            end += held[from];
        }
        let value = [with_commas(end), with_commas(*all)].join(" of ");
        Bar { title: context.names.of(nodes[index]).to_owned(), summary: value, segments, ..Bar::default() }
    };
    counts.iter().enumerate().map(bar).collect()
}
