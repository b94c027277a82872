//! The settings of a service in two regions.

use serde::{Deserialize, Serialize};
use sim::{ProcessId, Span};

/// The settings of a service in two regions. By default every operation is either committed by a majority or refused.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RegionsConfig {
    /// The nodes of the western region. If both lists are empty, the first half of the nodes, rounded down, is west.
    pub west_nodes: Vec<ProcessId>,
    /// The nodes of the eastern region: all the others.
    pub east_nodes: Vec<ProcessId>,
    /// The node that orders linearizable operations. Defaults to the first node of the larger region (east on a tie).
    pub home_node_override: Option<ProcessId>,
    /// The policy for `stock`, a counter that must not go below zero.
    pub stock_policy: PartitionPolicy,
    /// The policy for `likes`, a counter.
    pub likes_policy: PartitionPolicy,
    /// The policy for `profile` and all other keys, which are registers.
    pub profile_policy: PartitionPolicy,
    /// The location of reads that don't specify a mode.
    pub read_location: ReadLocation,
    /// The clients' session guarantee.
    pub session_mode: SessionMode,
    /// Whether a node that can't reach the home forwards operations through one that can.
    pub forward_via_peers: bool,
    /// The initial stock.
    pub initial_stock: u32,
    /// The heartbeat interval. Should be well below `heartbeat_timeout`.
    pub heartbeat_interval: Span,
    /// The time without a heartbeat after which a peer counts as unreachable.
    pub heartbeat_timeout: Span,
    /// Deliberate bugs, all off by default.
    pub broken_rules: BrokenRegionsRules,
}

model::named_enum! {
    /// A key's choice between consistency and availability: a partition rules out having both (Gilbert and Lynch 2002).
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum PartitionPolicy {
        /// Linearizable: the home orders each operation and a majority stores it. A node that can't reach them refuses.
        #[default]
        Linearizable = "refuse",
        /// Available: any node executes the operation locally and replicates it asynchronously.
        AlwaysAvailable = "serve",
    }
}

model::named_enum! {
    /// The node that serves reads.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum ReadLocation {
        /// The node that the client asks. May be stale.
        LocalNode = "local",
        /// The home. Never stale for committed operations.
        #[default]
        HomeNode = "home",
    }
}

model::named_enum! {
    /// A session guarantee (Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", 1994).
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum SessionMode {
        /// None: the client goes round-robin over its nearby nodes.
        RoundRobin = "any",
        /// The client stays with one node while it responds, and reads its own writes there.
        #[default]
        Sticky = "sticky",
        /// The client goes round-robin with a token of its reads and writes. A node waits until it has caught up.
        CausalToken = "token",
    }
}

/// Deliberate bugs that a lab can enable to show why each rule exists. All are off by default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct BrokenRegionsRules {
    /// A node that can't reach the home sells stock even though the policy is `refuse`.
    pub sell_during_partition: bool,
    /// Merges the nodes' shares of a counter by maximum instead of by sum.
    pub merge_counters_by_max: bool,
    /// Discards the loser of two concurrent writes.
    pub drop_conflicts_silently: bool,
    /// A node answers without catching up with the client's token.
    pub ignore_session_token: bool,
    /// A register keeps the write that arrived last instead of the one with the latest timestamp.
    pub last_arrival_wins: bool,
    /// The home acknowledges a write before a majority has it.
    pub ack_before_majority: bool,
    /// A node reports a forwarded operation as refused when it gets no response.
    pub refuse_on_forward_timeout: bool,
}

impl Default for RegionsConfig {
    /// A 100 ms heartbeat and a 400 ms timeout allow for 100 ms of latency between the regions.
    fn default() -> Self {
        Self {
            west_nodes: Vec::new(),
            east_nodes: Vec::new(),
            home_node_override: None,
            stock_policy: PartitionPolicy::Linearizable,
            likes_policy: PartitionPolicy::Linearizable,
            profile_policy: PartitionPolicy::Linearizable,
            read_location: ReadLocation::HomeNode,
            session_mode: SessionMode::Sticky,
            forward_via_peers: false,
            initial_stock: 100,
            heartbeat_interval: Span::from_millis(100),
            heartbeat_timeout: Span::from_millis(400),
            broken_rules: BrokenRegionsRules::default(),
        }
    }
}

/// A region.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Region {
    /// The western one.
    West,
    /// The eastern one.
    East,
}

impl Region {
    /// Returns the region's number, from 1, which determines its hue.
    pub const fn colour_index(self) -> u64 {
        match self {
            Self::West => 1,
            Self::East => 2,
        }
    }

    /// Returns the region's name in lab files and labels.
    pub const fn name(self) -> &'static str {
        match self {
            Self::West => "west",
            Self::East => "east",
        }
    }
}

impl RegionsConfig {
    /// Returns a node's region in a cluster of `nodes` nodes.
    pub fn region_of(&self, id: ProcessId, nodes: u8) -> Region {
        let west = if self.west_nodes.is_empty() && self.east_nodes.is_empty() {
            id.0 < nodes / 2
        } else {
            self.west_nodes.contains(&id)
        };
        if west { Region::West } else { Region::East }
    }

    /// Returns the home of a non-empty cluster of `nodes` nodes.
    pub fn home_node(&self, nodes: u8) -> ProcessId {
        let of = |region: Region| (0..nodes).map(ProcessId).filter(move |id| self.region_of(*id, nodes) == region);
        let larger = if of(Region::West).count() > of(Region::East).count() { Region::West } else { Region::East };
        self.home_node_override.or_else(|| of(larger).next()).unwrap_or(ProcessId(0))
    }
}
