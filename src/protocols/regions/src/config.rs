//! The settings of a service in two regions.

use model::settings::RULES_HEADING;
use serde::{Deserialize, Serialize};
use sim::{ProcessId, Span};

/// The maximum initial stock.
const PIECES_MAX: u32 = 1_000_000;
const POLICY_HELP: &str = "Refuse: the home puts it in order and a majority has to have it, or it is refused. Serve: \
                           whichever node is asked does it alone and tells the others later.";

model::settings_table! {
    /// The settings of a service in two regions. By default every operation is either committed by a majority or
    /// refused.
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct RegionsConfig {
        /// The nodes of the western region. If both lists are empty, the first half of the nodes, rounded down, is
        /// west.
        pub west_nodes: Vec<ProcessId> = Vec::new() => {
            key: "west", kind: Nodes,
        }
        /// The nodes of the eastern region: all the others.
        pub east_nodes: Vec<ProcessId> = Vec::new() => {
            key: "east", kind: Nodes,
        }
        /// The node that orders linearizable operations. Defaults to the first node of the larger region (east on a
        /// tie).
        pub home_node_override: Option<ProcessId> = None => {
            key: "home", kind: OptionalNode,
        }
        /// The policy for `stock`, a counter that must not go below zero.
        pub stock_policy: PartitionPolicy = PartitionPolicy::Linearizable => {
            key: "stock", kind: choice(&PartitionPolicy::NAMED), in_file: Always,
            heading: "Each operation", label: "Stock",
            help: POLICY_HELP,
        }
        /// The policy for `likes`, a counter.
        pub likes_policy: PartitionPolicy = PartitionPolicy::Linearizable => {
            key: "likes", kind: choice(&PartitionPolicy::NAMED), in_file: Always,
            heading: "Each operation", label: "Likes",
            help: POLICY_HELP,
        }
        /// The policy for `profile` and all other keys, which are registers.
        pub profile_policy: PartitionPolicy = PartitionPolicy::Linearizable => {
            key: "profile", kind: choice(&PartitionPolicy::NAMED), in_file: Always,
            heading: "Each operation", label: "Profile",
            help: POLICY_HELP,
        }
        /// Applies to reads that don't specify a mode.
        pub read_location: ReadLocation = ReadLocation::HomeNode => {
            key: "reads", kind: choice(&ReadLocation::NAMED), in_file: Always,
            heading: "Each operation", label: "Reads",
            help: "Local: by whichever node is asked, from what it knows, maybe stale. Home: by the home.",
        }
        pub session_mode: SessionMode = SessionMode::Sticky => {
            key: "sessions", kind: choice(&SessionMode::NAMED), in_file: Always,
            heading: "Clients and nodes", label: "Sessions",
            help: "Any: each operation goes to the next node. Sticky: a client stays with its node. Token: it goes to \
                   the next node with a token, and a node that has not caught up with that waits.",
        }
        pub forward_via_peers: bool = false => {
            key: "relay", kind: Switch,
            heading: "Clients and nodes", label: "Pass on by way of others",
            help: "A node that does not reach the home passes operations on through one that does.",
        }
        pub initial_stock: u32 = 100 => {
            key: "pieces", kind: Number(0, PIECES_MAX),
            heading: "Clients and nodes", label: "Pieces in stock",
            help: "How many there are to sell at first.",
        }
        /// Keep it well below `heartbeat_timeout`.
        pub heartbeat_interval: Span = Span::from_millis(100) => {
            key: "beat", kind: Period,
            heading: "Time", label: "Beat",
            help: "How often each node reports its progress to the others.",
        }
        /// The default allows for 100 ms of latency between the regions.
        pub heartbeat_timeout: Span = Span::from_millis(400) => {
            key: "silence", kind: Period,
            heading: "Time", label: "Out of reach after",
            help: "A peer counts as unreachable after this long without a heartbeat.",
        }
        pub broken_rules: BrokenRegionsRules = BrokenRegionsRules::default() => {
            key: "rules", kind: Table,
            heading: RULES_HEADING,
        }
    }

    display_order: [
        west_nodes, east_nodes, home_node_override, heartbeat_timeout, heartbeat_interval, stock_policy, likes_policy,
        profile_policy, read_location, session_mode, forward_via_peers, initial_stock, broken_rules,
    ]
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

model::settings_table! {
    /// Deliberate bugs that a lab can enable to show why each rule exists. All are off by default.
    #[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    pub struct BrokenRegionsRules {
        pub sell_during_partition: bool = false => {
            key: "sell_on_both_sides", kind: Switch,
            label: "Sell on both sides",
            help: "A node that does not reach the home sells stock all the same: both sides sell the same pieces.",
        }
        pub merge_counters_by_max: bool = false => {
            key: "max_merge", kind: Switch,
            label: "Merge by the maximum",
            help: "The nodes' shares of a counter are merged by their maximum: what the others counted is gone.",
        }
        pub drop_conflicts_silently: bool = false => {
            key: "forget_conflicts", kind: Switch,
            label: "Forget conflicts",
            help: "The loser of two concurrent writes is silently discarded.",
        }
        pub ignore_session_token: bool = false => {
            key: "drop_token", kind: Switch,
            label: "Do not heed tokens",
            help: "A node answers though it has not caught up with the client: a client does not see what it wrote.",
        }
        pub last_arrival_wins: bool = false => {
            kind: Switch,
            label: "The last to arrive wins",
            help: "A register keeps the last write to arrive, not the newest, so nodes with the same writes differ.",
        }
        pub ack_before_majority: bool = false => {
            key: "ack_alone", kind: Switch,
            label: "Acknowledge alone",
            help: "The home acknowledges a write before a majority has it, so it may be on one disk only.",
        }
        pub refuse_on_forward_timeout: bool = false => {
            key: "refuse_on_silence", kind: Switch,
            label: "Take silence for a no",
            help: "A node reports a forwarded operation as refused after a timeout, although it may have run.",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Region {
    West,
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
