//! Nodes that each keep a list of who is alive.

use sim::{ProcessId, Span};

/// A cluster's membership lists.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GossipView {
    /// The nodes, by id.
    pub nodes: Vec<GossipNode>,
    /// Of the nodes that are down, the one that crashed last.
    pub crashed: Option<ProcessId>,
    /// The time until all healthy nodes knew of that crash, once they do.
    pub time_to_spread: Option<Span>,
    /// The healthy nodes whose own probes of it failed before they knew of its crash.
    pub witnesses: Vec<ProcessId>,
    /// The groups of healthy nodes that list each other as members, largest first.
    pub clusters: Vec<Vec<ProcessId>>,
    /// The node that stalls again and again, and for how long.
    pub busy: Option<(ProcessId, Span)>,
    /// The length of a suspicion while only one node has it.
    pub lone_timeout: Span,
    /// Its length once enough others have confirmed it.
    pub confirmed_timeout: Span,
    /// The packets that a node sent per second before the latest crash, or else lately.
    pub usual_packet_rate: u32,
    /// The cluster so far, at intervals of [`GossipSample::INTERVAL`].
    pub history: Vec<GossipSample>,
}

/// The cluster at the end of an interval.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct GossipSample {
    /// The number of members that a running node lists, on average.
    pub listed: u8,
    /// The number of healthy nodes that have been declared dead so far.
    pub wrongly_dead: u8,
    /// The number of healthy nodes that suspect the crashed node, or know that it is dead.
    pub suspecting: u8,
    /// The number of those that know it.
    pub knowing: u8,
    /// Whether the busy node is stalled.
    pub is_stalled: bool,
}

impl GossipSample {
    /// The time between two samples.
    pub const INTERVAL: Span = Span::from_millis(250);
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GossipNode {
    /// Its belief about each node, by id. Empty while it is down.
    pub beliefs: Vec<Belief>,
    /// Whether it is stalled now.
    pub is_stalled: bool,
    /// The node that first declared it dead while it was healthy, if any has.
    pub wrongly_accused_by: Option<ProcessId>,
    /// Its current probe.
    pub probe: Option<ProbeView>,
}

/// One node's belief about another.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Belief {
    /// It is a member.
    #[default]
    Alive,
    /// It has missed a probe, and will be declared dead unless it objects.
    Suspect,
    /// It is no longer a member.
    Dead,
}

/// A probe of one node by another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProbeView {
    /// The node that is probed.
    pub target: ProcessId,
    /// The nodes that were asked to probe it too, because it didn't answer in time.
    pub helpers: Vec<ProcessId>,
    /// Whether its acknowledgment is overdue.
    pub is_overdue: bool,
}
