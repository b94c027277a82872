//! Key popularity and placement.

use serde::{Deserialize, Serialize};
use sim::Share;

/// The keys that requests access, numbered by popularity. The first is the hot key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct KeyDistribution {
    /// The number of keys.
    pub key_count: u32,
    /// The share of requests for the hot key, on top of its share under `popularity`.
    pub hot_key_share: Share,
    /// The distribution of the remaining requests over all keys.
    pub popularity: Popularity,
    /// The share of writes. A write goes to every replica, and passes through a cache, invalidating the key.
    pub write_share: Share,
    /// The number of replicas of each replicated key. A read goes to one of them.
    pub replica_count: u32,
    /// The number of keys that are replicated, starting with the most popular.
    pub replicated_key_count: u32,
}

model::named_enum! {
    /// The distribution of requests over keys.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub enum Popularity {
        /// All keys are equally popular.
        Uniform = "uniform",
        /// The nth key's popularity is proportional to 1 / n.
        Zipf = "zipf",
    }
}

model::named_enum! {
    /// The mapping from keys to their home nodes.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub enum KeyPlacement {
        /// Keys have no home; any node can serve them.
        AnyNode = "anywhere",
        /// The key's hash modulo the number of nodes.
        HashModulo = "modulo",
        /// Consistent hashing: each node owns the arc up to the next node on the ring (Karger et al., 1997).
        HashRing = "ring",
        /// Consistent hashing with 160 virtual nodes per node, as in nginx.
        VirtualNodes = "many_points",
        /// Range partitioning: each added node takes half of one of the widest ranges.
        RangePartitioned = "range",
    }
}

impl Default for KeyDistribution {
    fn default() -> Self {
        Self {
            key_count: 1_000,
            hot_key_share: Share(0),
            popularity: Popularity::Uniform,
            write_share: Share(0),
            replica_count: 1,
            replicated_key_count: 1,
        }
    }
}
