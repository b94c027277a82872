//! Traces of a system under load, in which one request turns into many calls.

use sim::{ProcessId, Span};

use super::queue::Flow;

/// Pages that each wait for several calls to one tier.
#[derive(Clone, Debug, PartialEq)]
pub struct PagesView {
    /// The client that builds the pages.
    pub client: ProcessId,
    /// The machines that it calls.
    pub machines: Vec<ProcessId>,
    /// The time from which a call or a page counts as slow.
    pub slow_from: Span,
    /// The page that is shown call by call.
    pub opened: Page,
    /// The pages that finished last, oldest first.
    pub recent: Vec<Page>,
    /// The number of pages that are still waiting.
    pub unfinished: usize,
    /// The calls of all finished pages.
    pub calls: SpeedCounts,
    /// All finished pages of the run.
    pub pages: SpeedCounts,
}

impl PagesView {
    /// The most pages in [`Self::recent`].
    pub const RECENT_MAX: usize = 20;
    /// The most machines that the scene has room for.
    pub const MACHINES_MAX: usize = 10;
}

/// A request and its calls.
#[derive(Clone, Debug, PartialEq)]
pub struct Page {
    /// Its number, counted from 1; 0 for the first page before it starts.
    pub number: u32,
    /// The time that it took, or has taken so far.
    pub duration: Span,
    /// Its state.
    pub speed: Speed,
    /// Each call's state, with the machine that it went to first.
    pub calls: Vec<(ProcessId, Speed)>,
}

/// The state of a page or one of its calls.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Speed {
    /// It has no response. A call that is still awaited turns slow after [`PagesView::slow_from`].
    Unanswered,
    /// It succeeded before it was slow.
    Fast,
    /// The same, for a call that was hedged.
    Hedged,
    /// The same, for a call that was retried.
    Retried,
    /// It took at least [`PagesView::slow_from`].
    Slow,
    /// It ended with an error or a timeout, or its page failed before it was answered.
    Failed,
}

/// Counts of finished calls or pages.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SpeedCounts {
    /// All of them.
    pub total: u32,
    /// Those that succeeded slowly.
    pub slow: u32,
    /// Those that failed.
    pub failed: u32,
}

/// One request's calls through several tiers of one machine each.
#[derive(Clone, Debug, PartialEq)]
pub struct CallTreeView {
    /// The client, and then each tier.
    pub layers: Vec<CallLayer>,
    /// The request, and then its calls in the order in which they were sent. Very large trees lack their last calls.
    pub calls: Vec<TreeCall>,
}

impl CallTreeView {
    /// The most tiers that the scene has room for.
    pub const TIERS_MAX: usize = 4;
}

/// The client or a tier.
#[derive(Clone, Debug, PartialEq)]
pub struct CallLayer {
    pub process: ProcessId,
    /// Whether it returns an error for every call.
    pub is_failing: bool,
    /// The most retries after a failed call to the next tier, if there is one.
    pub retries: Option<u32>,
    /// The calls that were sent to it for this request.
    pub call_count: u32,
    /// All calls that were sent to it in the last second, or the client's requests. `None` in a run's first second.
    pub per_second: Option<u32>,
}

/// A request, or one attempt at a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TreeCall {
    /// The index of the call that its caller was serving; 0 for the request itself.
    pub parent: usize,
    /// The index of the layer that it was sent to.
    pub layer: usize,
    /// Whether it is a first attempt, a retry or a hedge.
    pub attempt: Flow,
    /// Its result, as its caller sees it.
    pub outcome: CallOutcome,
}

/// The result of a [`TreeCall`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallOutcome {
    /// The caller is still waiting.
    Pending,
    /// It returned a result.
    Succeeded,
    /// It returned an error or a refusal.
    Failed,
    /// No response arrived before the caller timed out or crashed.
    Unanswered,
}
