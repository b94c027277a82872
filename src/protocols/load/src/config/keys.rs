//! Key popularity and placement.

use model::scenario::NODES_MAX;
use serde::{Deserialize, Serialize};
use sim::Share;

use super::COUNT_MAX;

model::settings_table! {
    /// The keys that requests access, numbered by popularity. The first is the hot key.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct KeyDistribution {
        pub key_count: u32 = 1_000 => {
            key: "count", kind: Number(1, COUNT_MAX), in_file: Always,
            label: "Keys",
            help: "How many different things are asked for.",
        }
        /// On top of its share under `popularity`.
        pub hot_key_share: Share = Share(0) => {
            key: "hot", kind: Share,
            label: "For the hot key",
            help: "How many of all requests ask for one and the same key.",
        }
        pub popularity: Popularity = Popularity::Uniform => {
            kind: choice(&Popularity::NAMED),
            label: "Popularity",
            help: "Whether the other requests ask for all keys equally often, or for the nth in proportion to 1 / n.",
        }
        pub write_share: Share = Share(0) => {
            key: "writes", kind: Share,
            label: "Writes",
            help: "How many requests are writes. A write goes to every copy, and a cache drops its key.",
        }
        pub replica_count: u32 = 1 => {
            key: "copies", kind: Number(1, NODES_MAX as u32),
            label: "Copies",
            help: "How many nodes hold a popular key. A read asks one of them.",
        }
        pub replicated_key_count: u32 = 1 => {
            key: "copied", kind: Number(1, COUNT_MAX),
            label: "Keys with copies",
            help: "How many of the most popular keys are copied.",
        }
    }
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
