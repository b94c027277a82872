//! Scenes: pictures that show a system's own state. The protocol supplies the facts and the words, and the page places
//! them.

pub mod clocks;
mod commit;
pub mod curve;
pub mod dependencies;
mod design;
pub mod fan_out;
mod gossip;
mod keys;
mod lanes;
mod merge;
mod pipeline;
pub mod pool;
pub mod queue;
mod services;
mod sites;
mod topic;
pub mod trace;
mod watchers;

use sim::ProcessId;

use crate::op::Op;
pub use commit::{
    AccountState, CommitArrow, CommitLane, CommitLayout, CommitSequence, CommitSpan, CommitStep, CommitView,
    LocalOutcome, TransferRow,
};
pub use design::{Design, Designs};
pub use gossip::{Belief, GossipNode, GossipSample, GossipView, ProbeView};
pub use keys::{KeyHome, KeysView, MachineLoad, Placement};
pub use lanes::{
    Access, Activity, Anomaly, AnomalyKind, Attempt, AttemptsView, LaneStep, LanesView, RaceWindow, Tone, Track,
    ValueCell,
};
pub use merge::{
    CounterReplica, CounterUpdate, CounterView, IncomingState, ItemState, ListCell, ListReplica, ListView,
};
pub use pipeline::{CostCurve, PipelineView, ReleaseLane};
pub use services::{
    CallKind, ColumnState, ColumnView, DatabaseView, DeployStep, Effect, Instance, LineState, MapLayout, Outage,
    OutageImpact, ProgramLine, QueueView, QueuedMessage, RequestResult, RowView, ServicesView,
};
pub use sites::{Membership, SharedCause, SiteMachine, SitesView, ZoneMachine, ZoneView, ZonesView};
pub use topic::{ConsumerView, PartitionView, RecordView, TopicView};
pub use watchers::{PageView, RolloutPlan, Watcher, WatchersView};

/// The wordings of a label, longest first. The page shows the first that fits.
pub type Label = Vec<String>;

/// The kind of scene that a lab asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SceneKind {
    /// The places that hold data: services, queues, tables and watchers.
    Map,
    /// Each actor's reads and writes, in order.
    Lanes,
    /// Changes that queue for a release, and what that costs.
    Pipeline,
    /// Machines in rooms and zones, and their failures.
    Sites,
    /// Keys, their homes and their traffic.
    Keys,
    /// Each replica's state, and the states that it merges.
    Merge,
    /// Many nodes, and what they believe of each other.
    Gossip,
    /// A topic's partitions, with the consumers that read them.
    Topic,
    /// A coordinator between two databases.
    Commit,
    /// A row for each process, with its messages and states over time.
    Trace,
    /// Requests on their way through queues and workers.
    Queue,
    /// Throughput and latency, as measured and in theory.
    Curve,
}

impl SceneKind {
    /// Whether it is one of the scenes that follow requests, as opposed to showing a system's state.
    pub const fn follows_requests(self) -> bool {
        matches!(self, Self::Trace | Self::Queue | Self::Curve)
    }
}

/// Something that the reader can do by dragging one process onto another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Move {
    /// The process that is dragged.
    pub from: ProcessId,
    /// The process that it is dropped on.
    pub onto: ProcessId,
    /// The client that is asked to do it.
    pub client: ProcessId,
    /// The request to the client.
    pub op: Op,
    /// The label of a button that does the same.
    pub label: String,
}

/// A scene at one moment.
#[derive(Clone, Debug, PartialEq)]
pub enum SceneView {
    /// Two programs, and the data that they share.
    Lanes(LanesView),
    /// Many requests that compete for one row.
    Attempts(AttemptsView),
    /// Services, with their queues and their database.
    Services(ServicesView),
    /// A coordination service, and the servers that follow one of its keys.
    Watchers(WatchersView),
    /// Release pipelines.
    Pipeline(PipelineView),
    /// Machines that fail over the years.
    Sites(SitesView),
    /// Machines in zones, under load.
    Zones(ZonesView),
    /// Machines that share out keys.
    Keys(KeysView),
    /// Replicas of a counter.
    Counter(CounterView),
    /// Replicas of a list.
    List(ListView),
    /// Nodes that gossip about who is alive.
    Gossip(GossipView),
    /// A topic and its consumer group.
    Topic(TopicView),
    /// Transfers between two databases.
    Commit(CommitView),
    /// Requests on their way to a store and back.
    Trace(trace::TraceView),
    /// Replicas with their clocks, and the writes that they stamp.
    Clocks(Box<clocks::ClocksView>),
    /// A service's dependencies, with their faults and cached answers.
    Dependencies(Box<dependencies::DependenciesView>),
    /// Pages that each wait for many calls.
    Pages(fan_out::PagesView),
    /// One request's calls and retries through the tiers.
    CallTree(fan_out::CallTreeView),
    /// Named customers' requests in a service's pool.
    Pool(pool::PoolView),
    /// Tiers of queues and workers under load.
    Queueing(queue::QueueingView),
    /// One tier's measured throughput and latency.
    Curve(Box<curve::CurveView>),
}
