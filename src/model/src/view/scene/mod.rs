//! Scenes: pictures that show a system's own state. The protocol supplies the facts and the words, and the page places
//! them.

mod commit;
mod design;
mod gossip;
mod keys;
mod lanes;
mod merge;
mod pipeline;
mod services;
mod sites;
mod topic;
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
pub use merge::{CounterReplica, CounterUpdate, CounterView, ItemState, ListCell, ListReplica, ListView, Received};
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
    /// Where the data is: services, queues, tables and watchers.
    Map,
    /// Who read and wrote what, and in which order.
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

/// Something that the reader can do by dragging one process onto another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Move {
    /// The process that is dragged.
    pub from: ProcessId,
    /// The process that it is dropped on.
    pub onto: ProcessId,
    /// The client that is asked to do it.
    pub client: ProcessId,
    /// What the client is asked for.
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
    /// A view of the crate `scene-data`.
    Other(OtherScene),
}

/// A view of the crate `scene-data`.
#[derive(Clone, Debug)]
pub struct OtherScene(std::rc::Rc<dyn core::any::Any>);

impl PartialEq for OtherScene {
    fn eq(&self, other: &Self) -> bool {
        std::rc::Rc::ptr_eq(&self.0, &other.0)
    }
}

impl SceneView {
    /// Wraps a view.
    pub fn other<T: 'static>(view: T) -> Self {
        Self::Other(OtherScene(std::rc::Rc::new(view)))
    }

    /// Unwraps a view.
    #[must_use]
    pub fn get<T: 'static>(&self) -> Option<&T> {
        if let Self::Other(other) = self { other.0.downcast_ref() } else { None }
    }
}
