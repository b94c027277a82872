//! The settings table, with validation and warnings.

use model::scenario::{Scenario, ValidationError};
use model::settings::{RULES_HEADING, Settings, max_latency};
use model::table;
use model::validation::{WithErrorPath as _, check_that, ensure};
use sim::ProcessId;

use super::config::{BrokenRegionsRules, PartitionPolicy, ReadLocation, RegionsConfig, SessionMode};

/// The maximum number of nodes, limited because every node sends heartbeats to every other.
const REGIONS_NODES_MAX: usize = 16;
/// The maximum initial stock.
const PIECES_MAX: u32 = 1_000_000;

const POLICY: &str = "Refuse: the home puts it in order and a majority has to have it, or it is refused. Serve: \
                      whichever node is asked does it alone and tells the others later.";

table!(RegionsConfig {
    west_nodes as "west": Nodes;
    east_nodes as "east": Nodes;
    home_node_override as "home": OptionalNode;
    heartbeat_timeout as "silence": Period, "Time", "Out of reach after",
        "A node that has heard nothing from another for so long takes it to be out of reach.";
    heartbeat_interval as "beat": Period, "Time", "Beat",
        "How often each node tells each other how far it is.";
    #[Always] stock_policy as "stock": choice(&PartitionPolicy::NAMED), "Each operation", "Stock", POLICY;
    #[Always] likes_policy as "likes": choice(&PartitionPolicy::NAMED), "Each operation", "Likes", POLICY;
    #[Always] profile_policy as "profile": choice(&PartitionPolicy::NAMED), "Each operation", "Profile", POLICY;
    #[Always] read_location as "reads": choice(&ReadLocation::NAMED), "Each operation", "Reads",
        "Local: by whichever node is asked, from what it knows, maybe stale. Home: by the home.";
    #[Always] session_mode as "sessions": choice(&SessionMode::NAMED), "Clients and nodes", "Sessions",
        "Any: each operation goes to the next node. Sticky: a client stays with its node. Token: it goes to the next \
             node with a token, and a node that has not caught up with that waits.";
    forward_via_peers as "relay": Switch, "Clients and nodes", "Pass on by way of others",
        "A node that does not reach the home passes operations on through one that does.";
    initial_stock as "pieces": Number(0, PIECES_MAX), "Clients and nodes", "Pieces in stock",
        "How many there are to sell at first.";
    broken_rules as "rules": Table, RULES_HEADING;
});

table!(BrokenRegionsRules {
    sell_during_partition as "sell_on_both_sides": Switch, "", "Sell on both sides",
        "A node that does not reach the home sells stock all the same: both sides sell the same pieces.";
    merge_counters_by_max as "max_merge": Switch, "", "Merge by the maximum",
        "The nodes' shares of a counter are merged by their maximum: what the others counted is gone.";
    drop_conflicts_silently as "forget_conflicts": Switch, "", "Forget conflicts",
        "The loser of two writes that did not know of each other vanishes, and nobody hears of it.";
    ignore_session_token as "drop_token": Switch, "", "Do not heed tokens",
        "A node answers though it has not caught up with the client: a client does not see what it wrote.";
    last_arrival_wins: Switch, "", "The last to arrive wins",
        "A register has what arrived last, not what was written last: nodes that know the same differ.";
    ack_before_majority as "ack_alone": Switch, "", "Acknowledge alone",
        "The home acknowledges before a majority has it: its disk alone has what was promised.";
    refuse_on_forward_timeout as "refuse_on_silence": Switch, "", "Take silence for a no",
        "A node says that what it passed on is refused when no answer comes: it may have been done.";
});

impl Settings for RegionsConfig {
    fn check(&self, scenario: &Scenario) -> Result<(), ValidationError> {
        let Self { west_nodes, east_nodes: east, heartbeat_interval: beat, heartbeat_timeout: silence, .. } = self;
        let nodes = scenario.nodes.len();
        ensure((2..=REGIONS_NODES_MAX).contains(&nodes), "nodes", || {
            format!("there are {nodes} nodes; two regions have 2 to {REGIONS_NODES_MAX} together")
        })?;
        check_that(west_nodes.is_empty() == east.is_empty(), "name the nodes of both regions, or of neither")
            .at(if west_nodes.is_empty() { "regions.west" } else { "regions.east" })?;
        if !west_nodes.is_empty() {
            let all = u8::try_from(scenario.nodes.len()).unwrap_or(u8::MAX);
            for id in (0..all).map(ProcessId) {
                let (in_west, in_east) = (west_nodes.contains(&id), east.contains(&id));
                ensure(in_west != in_east, if in_west { "regions.east" } else { "regions.west" }, || {
                    format!("{} has to be in one of the two regions, and in one only", scenario.nodes[id.index()])
                })?;
            }
        }
        ensure(beat < silence, "regions.beat", || {
            format!("a beat each {beat} comes too late for a silence of {silence}; choose a shorter one")
        })
    }

    fn warnings(&self, scenario: &Scenario) -> Vec<String> {
        let (latency, beat, silence) = (max_latency(scenario), self.heartbeat_interval, self.heartbeat_timeout);
        let mut all: Vec<String> = Vec::new();
        if beat + beat + latency > silence {
            all.push(format!(
            "A beat comes each {beat} and takes up to {latency}, and after {silence} without one a node counts as out of reach: \
             one lost beat is enough for it."
        ));
        }
        if self.stock_policy == PartitionPolicy::AlwaysAvailable {
            all.push("Any node may sell stock on its own, so the two regions can sell the same piece.".to_owned());
        }
        if self.profile_policy == PartitionPolicy::AlwaysAvailable && self.session_mode == SessionMode::RoundRobin {
            let why =
                "Nothing ties a client's operations together: it may not see what it wrote, and conflict with itself.";
            all.push(why.to_owned());
        }
        all
    }
}
