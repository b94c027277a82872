//! Key sampling and placement.

use std::sync::Arc;

use sim::{DrawPurpose, KeyedRng, Time};

use super::config::{KeyDistribution, KeyPlacement, Popularity};
use super::message::CallOptions;
use super::{Ctx, happens_with, random_below};

pub(crate) const VIRTUAL_NODES: u64 = 160;
/// The number of points of the ring whose owners are kept for drawing it.
const RING_SAMPLES: u64 = 120;

/// Draws the key of each request, and whether it is a write.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct KeySampler {
    settings: KeyDistribution,
    /// Empty if all keys are equally popular.
    cumulative_weights: Arc<[u64]>,
}

impl KeySampler {
    pub(crate) fn new(settings: KeyDistribution) -> Self {
        let weighted = if settings.popularity == Popularity::Zipf { settings.key_count } else { 0 };
        let cumulative_weights = (1..=u64::from(weighted)).scan(0, |sum, nth| {
            *sum += (1 << 32) / nth;
            Some(*sum)
        });
        Self { settings, cumulative_weights: cumulative_weights.collect() }
    }

    pub(super) fn draw(&self, ctx: &mut Ctx<'_>) -> CallOptions {
        let key = match self.cumulative_weights.last() {
            _ if happens_with(self.settings.hot_key_share, ctx) => 0,
            None => random_below(self.settings.key_count.into(), ctx),
            Some(all) => {
                let drawn = random_below(*all, ctx);
                self.cumulative_weights.partition_point(|sum| *sum <= drawn) as u64
            }
        };
        let is_write = happens_with(self.settings.write_share, ctx);
        CallOptions { key: u16::try_from(key).ok(), is_write, ..CallOptions::default() }
    }
}

/// Maps each key to its home among the first nodes of a tier. Nodes are identified by their index in the tier.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct KeyMap {
    homes: Arc<[u8]>,
    /// The owners of evenly spaced points on the ring. With a modulo there is no ring, and they are the first keys' homes.
    pub ring_owners: Arc<[u8]>,
    pub node_count: usize,
    /// Replicas per replicated key; the number of nodes caps it.
    pub replica_count: u32,
    copied: u32,
}

/// Independent of the run's seed; share links rely on that.
fn hash(kind: u64, identity: u64, nth: u64) -> u64 {
    KeyedRng::new(kind).bits(DrawPurpose::Process, identity, Time(nth), 0)
}

impl KeyMap {
    /// Returns `None` if keys have no home or there are no nodes.
    pub fn new(home: KeyPlacement, keys: &KeyDistribution, nodes: usize) -> Option<Self> {
        let count = u8::try_from(nodes).ok().filter(|count| *count > 0)?;
        let points = match home {
            KeyPlacement::AnyNode => return None,
            KeyPlacement::HashModulo => 0,
            KeyPlacement::HashRing | KeyPlacement::RangePartitioned => 1,
            KeyPlacement::VirtualNodes => VIRTUAL_NODES,
        };
        // Ranges begin at 0, 1/2, 1/4, 3/4, 1/8 of the keys: a ring without hashing.
        let point = |node: u8, nth| match home {
            KeyPlacement::RangePartitioned => (u64::from(node).reverse_bits(), node),
            _ => (hash(1, node.into(), nth), node),
        };
        let mut ring: Vec<(u64, u8)> =
            (0..count).flat_map(|node| (0..points).map(move |nth| point(node, nth))).collect();
        ring.sort_unstable();
        let owner = |place: u64| {
            let before = ring[..ring.partition_point(|(point, _)| *point <= place)].last().or(ring.last());
            before.map_or((place % u64::from(count)) as u8, |(_, node)| *node)
        };
        let home_of = |key: u64| match home {
            KeyPlacement::RangePartitioned => owner((u64::MAX / u64::from(keys.key_count)) * key + key),
            _ => owner(hash(0, key, 0)),
        };
        let sample = |nth| if points == 0 { home_of(nth) } else { owner(u64::MAX / RING_SAMPLES / 2 * (2 * nth + 1)) };
        Some(Self {
            homes: (0..keys.key_count.into()).map(home_of).collect(),
            ring_owners: (0..RING_SAMPLES).map(sample).collect(),
            node_count: nodes,
            replica_count: keys.replica_count,
            copied: keys.replicated_key_count,
        })
    }

    /// Returns each key's home node, indexed by key.
    pub fn primary_node_by_key(&self) -> &[u8] {
        &self.homes
    }

    pub(crate) fn is_held_by(&self, key: u16, node: usize) -> bool {
        self.replicas_of(key).any(|holder| holder == node)
    }

    /// Returns the nodes that hold `key`: its home, then the following nodes if it is replicated.
    pub fn replicas_of(&self, key: u16) -> impl ExactSizeIterator<Item = usize> + Clone + use<> {
        let copies = if u32::from(key) < self.copied { self.node_count.min(self.replica_count as usize) } else { 1 };
        let (home, nodes) = (usize::from(self.homes[usize::from(key)]), self.node_count);
        (0..copies).map(move |nth| (home + nth) % nodes)
    }
}
