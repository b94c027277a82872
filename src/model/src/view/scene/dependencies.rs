//! The trace of an application's dependencies: their faults, the cached answers that hide them, and the failed requests.

use crate::view::Verdict;
use sim::{ProcessId, Span, Time};

use super::trace::TraceView;

/// The latest part of a run, up to the cursor.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DependenciesView {
    /// The rows, with the dependencies first, and the outages and cuts of the other processes.
    pub trace: TraceView,
    pub dependencies: Vec<DependencyHistory>,
    /// The completed writes, the reads of clients that only read, and reads that went unanswered.
    pub requests: Vec<CompletedRequest>,
    /// The periods in which requests failed, in order of their start. Those with different causes can overlap.
    pub failures: Vec<FailurePeriod>,
    /// The periods in which a service had started, but still lacked a dependency's first answer.
    pub stalled_starts: Vec<StalledStart>,
}

/// One dependency over time.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DependencyHistory {
    /// Its server.
    pub process: ProcessId,
    /// Whether its callers keep its answers.
    pub is_cached: bool,
    /// The time to live of a cached answer; `None` for no limit.
    pub ttl: Option<Span>,
    /// The cached answer, one after another. Among several callers it is the one that expires first.
    pub answers: Vec<CachedAnswer>,
    /// Its faults in order, divided wherever their effect changes.
    pub faults: Vec<DependencyFaultSpan>,
}

/// A period in which one cached answer was valid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CachedAnswer {
    pub from: Time,
    /// The end, or the cursor.
    pub to: Time,
    /// The end of its time to live.
    pub expires_at: Time,
    /// The caller whose crash ended it, if one did.
    pub lost_by: Option<ProcessId>,
}

/// A period in which a dependency had one fault, with one effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DependencyFaultSpan {
    pub from: Time,
    /// The end, or the cursor.
    pub to: Time,
    pub fault: DependencyFault,
    pub effect: FaultEffect,
}

/// A fault of a dependency, the gravest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DependencyFault {
    /// It has crashed.
    Down,
    Paused,
    /// A link to a caller is cut.
    CutOff,
}

/// The effect of a dependency's fault on the clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultEffect {
    /// No request has failed because of it.
    Unnoticed,
    /// Its callers use a cached answer.
    HiddenByCache,
    /// Requests fail at another dependency first.
    HiddenByFault,
    /// It makes requests fail.
    Failure,
}

/// A client's request that has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CompletedRequest {
    pub client: ProcessId,
    /// The time it began.
    pub from: Time,
    /// The time it ended.
    pub to: Time,
    /// Whether it only read.
    pub is_read: bool,
    /// Its result.
    pub verdict: Verdict,
}

/// A period in which at least one client's requests failed for one cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FailurePeriod {
    /// The start of the first request that failed.
    pub from: Time,
    /// The start of the next request that fared differently, or the cursor.
    pub to: Time,
    pub cause: FailureCause,
}

/// The reason why a request didn't succeed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FailureCause {
    /// There was no valid answer from this dependency.
    Dependency(ProcessId),
    /// No connection was free.
    PoolExhausted,
    /// The service or the database didn't respond.
    NoResponse,
}

/// A service's wait for an answer that it needs to start, once a lookup has timed out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StalledStart {
    pub service: ProcessId,
    pub dependency: ProcessId,
    /// The time the service started.
    pub from: Time,
    /// The end of the wait; `None` while it lasts.
    pub to: Option<Time>,
}

impl DependencyFault {
    /// Returns its adjective, such as `down`.
    pub const fn adjective(self) -> &'static str {
        match self {
            Self::Down => "down",
            Self::Paused => "paused",
            Self::CutOff => "cut off",
        }
    }
}
