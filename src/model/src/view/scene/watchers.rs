//! A coordination service, and the servers that keep a copy of one of its values.

use sim::{ProcessId, Span, Time};

/// The value and its copies, over time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WatchersView {
    /// The servers of the coordination service.
    pub servers: Vec<ProcessId>,
    /// The client that sets the value.
    pub operator: ProcessId,
    /// Whether the operator sends the value to each watcher, and not to the service.
    pub is_pushed: bool,
    /// The values that the service has stored or the operator has pushed, each from its time on.
    pub values: Vec<(Time, i64)>,
    pub watchers: Vec<Watcher>,
    /// The pages that customers have loaded, oldest first.
    pub pages: Vec<PageView>,
    /// The times at which the operator rolled back.
    pub rollbacks: Vec<Time>,
    /// The way in which the operator's next value would be rolled out, if that is in stages.
    pub plan: Option<RolloutPlan>,
}

/// A rollout in stages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RolloutPlan {
    /// The number of watchers in the first stage. They are the first ones.
    pub first_stage: usize,
    pub stage_length: Span,
    /// The time from the first harm to the rollback, if there is an alarm.
    pub alarm: Option<Span>,
}

/// A server with a copy of the value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Watcher {
    pub id: ProcessId,
    /// The values that it has shown, each from its time on.
    pub values: Vec<(Time, i64)>,
    /// The number of items that it has sold for nothing.
    pub giveaways: u32,
}

/// A page that a watcher has served.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PageView {
    pub watcher: ProcessId,
    /// The value on the page.
    pub value: i64,
}
