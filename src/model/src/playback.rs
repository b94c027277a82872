//! The object-safe interface of a simulation, whatever its protocol.
//!
//! It is three traits, because a trait object pulls all its methods into a WASM module, and a page should only fetch
//! the code that it needs ([`crate::chunks`]).

use core::any::Any;

use sim::{Action, EventId, EventSet, OpId, ProcessId, Time};

use crate::chart::{Chart, Metrics};
use crate::headline::Headline;
use crate::op::{Op, OpRecord};
use crate::scenario::Scenario;
use crate::view::scene::{SceneKind, SceneView};
use crate::view::service::{Obstacle, Service};
use crate::view::{
    BranchView, BusinessImpact, CauseStep, Diagram, EventView, Hop, ImpactQuery, LogCell, LogEntryEvents, RunOverview,
    ServerRequests, Stall, Summary, View,
};
use crate::words::Sentence;

/// A live run. It has a cursor (the time being viewed) and a frontier (the time simulated so far). Time travel only
/// moves the cursor.
pub trait SeekableRun: Any {
    fn cursor_time(&self) -> Time;

    /// Returns the time up to which this branch has been simulated.
    fn simulated_until(&self) -> Time;

    /// Returns the time at which the run ends.
    fn end_time(&self) -> Time;

    /// Moves the cursor, simulating past the frontier or replaying from a checkpoint as needed. Stops at the end.
    fn seek(&mut self, to: Time);

    /// Performs a reader's action at the cursor; a lesson's actions are in the scenario's script. Acting before the
    /// frontier starts a new branch and keeps the old one.
    ///
    /// # Errors
    /// Tells the reader why the action isn't possible now.
    fn act(&mut self, action: Action<Op>) -> Result<(), Refusal>;

    /// The branches; the first is the original run and its own parent.
    fn branches(&self) -> Vec<BranchView>;

    /// Returns the index of the current branch.
    fn current_branch(&self) -> usize;

    /// Switches to another branch, at the same time or at its frontier if that is earlier.
    ///
    /// # Panics
    /// If there is no such branch.
    fn switch_branch(&mut self, branch: usize);

    /// Returns the view at the cursor. It may leave out details that only the inspector and the logs show.
    fn brief_view(&self) -> View;

    /// Returns how the logs differ at the cursor, given the view there. Returns `None` unless a few servers
    /// [replicate a log](crate::system::Descriptor::replicated_data).
    fn replication(&self, _view: &View) -> Option<crate::view::ReplicationView> {
        None
    }

    /// Returns each server's values of this key, or of the first few keys, if the protocol replicates values.
    fn replicated_values(&self, _key: Option<&str>) -> Option<crate::view::ValuesView> {
        None
    }

    /// The figures and the summary at the cursor; empty if its protocol has none.
    fn summary(&self) -> Summary {
        Summary::default()
    }

    /// Returns the run at the cursor as a scene of this kind, if it can be drawn as one.
    fn scene(&self, _kind: SceneKind) -> Option<SceneView> {
        None
    }

    /// Like [`RunQueries::business_impact`], but only if the protocol's
    /// [scenes show it](crate::system::Descriptor::has_business_impact_in_scenes).
    fn business_impact_in_scenes(&self, _of: &ImpactQuery) -> Option<BusinessImpact> {
        None
    }

    /// Returns the writes acknowledged up to the cursor that are in neither a server's log nor its snapshot.
    fn missing_acked_writes(&self, node: ProcessId) -> Vec<OpId>;

    /// The whole run so far, for the timeline.
    fn overview(&self) -> RunOverview;

    /// Returns this branch's events in an inclusive time range, as far as they have been simulated.
    fn events(&self, from: Time, to: Time) -> Vec<EventView>;

    /// Like [`Self::events`], but without messages and timers, which are most events and slow to describe.
    fn notable_events(&self, from: Time, to: Time) -> Vec<EventView> {
        let mut events = self.events(from, to);
        events.retain(|event| event.kind.is_notable());
        events
    }

    fn event(&self, id: EventId) -> Option<EventView>;

    /// Returns the time of the first event after the cursor, simulating ahead to find it; `None` at the end.
    fn next_event_time(&mut self) -> Option<Time>;

    /// Returns the time of the last event before the cursor.
    fn previous_event_time(&self) -> Option<Time>;

    /// Every client operation of this branch so far, in order of invocation.
    fn op_history(&self) -> Vec<OpRecord>;

    /// Returns the scenario without protocol settings. Its script includes the reader's actions on this branch.
    fn scenario_without_protocol(&self) -> Scenario;
}

/// The queries that an interactive lab makes of its run.
pub trait RunQueries {
    /// Returns the full view at the cursor.
    fn view(&self) -> View;

    /// Returns a server's log cells at the cursor in an inclusive range of indexes; at most [`crate::view::LOG_CELLS_PER_QUERY_MAX`].
    fn log_cells(&self, node: ProcessId, from: u64, to: u64) -> Vec<LogCell>;

    /// The chain of causes that ends in this event, newest first; empty if there is no such event.
    fn cause_chain(&self, id: EventId) -> Vec<CauseStep>;

    /// Returns a short chain without repetition: the event with its key causes, or with its trigger and root cause.
    fn short_cause_chain(&self, id: EventId) -> Vec<CauseStep>;

    /// Returns the messages sent since a time that led directly to an event, oldest first.
    fn critical_path(&self, id: EventId, since: Time) -> Vec<Hop>;

    /// Returns the headline at a moment up to the cursor; `None` before anything has happened. The greater the
    /// `slowdown` at which the run is played, the more headlines there is time to read.
    fn paced_headline_at(&self, at: Time, slowdown: u64) -> Option<Headline>;

    /// Checks whether [`SeekableRun::act`] would accept an action at the cursor.
    ///
    /// # Errors
    /// Tells the reader why the action isn't possible now.
    fn check_action(&self, action: &Action<Op>) -> Result<(), Refusal>;

    /// Returns the scenario, without protocol settings, as it would be after a reader's action at the cursor.
    fn scenario_with(&self, action: &Action<Op>) -> Scenario;

    /// Returns whether the system has what an action acts on: a network, a disk, a wall clock, or such an operation.
    /// If not, a run accepts the action, but nothing can come of it.
    fn responds_to(&self, action: &Action<Op>) -> bool;

    /// Returns the sentence with which a process would turn a request down at once, if it would.
    fn rejection_of(&self, request: &Action<Op>) -> Option<Sentence>;

    /// Returns whether the system works at the cursor. Of the requests that it has seen, only those from `since` on count.
    fn service(&self, since: Time) -> Service;

    /// Returns how much the service has been disturbed up to the cursor, unless it can't tell and has had no request.
    fn disruption(&self) -> Option<crate::view::service::Disruption>;

    /// Returns the words for the service.
    fn service_wording(&self) -> crate::words::ServiceWording;

    /// Returns the [main outages](Service::main_outages) up to the frontier.
    fn stalls(&self) -> Vec<Stall>;

    /// Returns the faults that were in force at a moment and are to blame for an obstacle, oldest first.
    fn faults_behind(&self, obstacle: &Obstacle, at: Time) -> Vec<EventView>;

    /// Returns whether the run, up to the cursor, has used over half of the memory that its limits allow.
    fn is_large(&self) -> bool;

    /// Returns the events of the reader's actions in an inclusive time range, oldest first.
    fn reader_actions(&self, from: Time, to: Time) -> Vec<EventView>;

    /// Returns the first event from `since` to the cursor in which a cut or a crash loses a message, or a pause or a
    /// slowdown holds one up. Its text leaves out the protocol's name for the message.
    fn first_message_stopped_by(&self, fault: EventId, since: Time) -> Option<EventView>;

    /// Describes an action in the infinitive, and a request in the protocol's own words.
    fn describe_action(&self, action: &Action<Op>) -> Sentence;

    #[cfg(not(split))]
    fn memory_usage(&self) -> MemoryUsage;

    /// A 64-bit digest of the whole trace so far, the same on every platform.
    #[cfg(not(split))]
    fn trace_hash(&self) -> u64;

    /// Returns the metrics up to the cursor, in whole windows, if the protocol measures anything.
    fn metrics(&self) -> Option<Metrics>;

    /// Returns the charts of this branch up to its frontier; none if the protocol measures nothing.
    fn charts(&self) -> Vec<Chart>;

    /// Returns whether the protocol supports an operation. Readers are offered no others.
    fn supports(&self, op: &Op) -> bool;

    /// The requests at each server at the cursor; none if the protocol's servers keep no queues.
    fn server_requests(&self) -> Vec<ServerRequests>;

    /// Returns the requested tallies, stock and ledger at the cursor.
    fn business_impact(&self, of: &ImpactQuery) -> BusinessImpact;

    /// Returns the run up to its frontier as a sequence diagram, if its nodes run scripts.
    fn sequence(&self) -> Option<crate::view::sequence::Sequence>;

    /// Returns all steps of a run of scripts up to its first violation, of which [`Self::sequence`] picks a few.
    #[cfg(not(split))]
    fn all_steps(&self) -> Vec<crate::view::sequence::Step>;

    /// Returns the step in which a scripted Raft handles or loses a message, even if that is still to come.
    fn handler_step(&self, message: sim::MsgId) -> Option<crate::view::sequence::Step>;

    /// Returns the liveness goals, with their progress at the cursor.
    #[cfg(not(split))]
    fn liveness_goals(&self) -> Vec<crate::view::LivenessGoal>;

    /// Returns the value at the cursor of the live setting that a client writes to `key`, if there is one.
    fn live_setting(&self, asked: ProcessId, key: &str) -> Option<String>;
}

/// The operations that only *Details and settings* needs.
pub trait BranchAndCausalityTools {
    /// Sets or clears a branch's name.
    ///
    /// # Errors
    /// If there is no such branch, or the name is too long, in words for the reader.
    fn name_branch(&mut self, branch: usize, name: Option<String>) -> Result<(), Refusal>;

    /// Deletes a branch but keeps its children. The indexes of later branches decrease by one.
    ///
    /// # Errors
    /// If it is the original run or the current branch, in words for the reader.
    fn delete_branch(&mut self, branch: usize) -> Result<(), Refusal>;

    /// Returns the first event at which two branches differ. Returns `None` if they agree as far as both have been
    /// simulated, or if either doesn't exist.
    fn first_difference(&self, a: usize, b: usize) -> Option<BranchDivergence>;

    /// Returns the events that appended and committed the entry at an index of a server's log, as of the cursor.
    fn log_entry_events(&self, node: ProcessId, index: u64) -> LogEntryEvents;

    /// The messages and other events between two moments, as far as they have been simulated, for a space-time
    /// diagram.
    fn diagram(&self, from: Time, to: Time) -> Diagram;

    /// Returns the events that happened before this one (Lamport 1978), and so could have influenced it. Takes time
    /// linear in the number of earlier events.
    fn causal_past(&self, id: EventId) -> EventSet;

    /// Returns the events of this branch so far that this one happened before, and so could have influenced. Takes time
    /// linear in the number of later events.
    fn causal_future(&self, id: EventId) -> EventSet;
}

/// The event on each of two branches where they diverge; `None` for a branch with no more events.
pub type BranchDivergence = (Option<EventView>, Option<EventView>);

/// The memory that a run uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MemoryUsage {
    /// The size of all branches' checkpoints; at most about [`sim::timeline::CHECKPOINT_BYTES_MAX`].
    pub checkpoint_bytes: usize,
    /// The approximate size of the current branch's events, excluding data that they share.
    pub trace_bytes: usize,
    /// The size of the values in those events, as far as it counts towards [`sim::limits::PAYLOAD_BYTES_MAX`].
    pub payload_bytes: usize,
    /// The number of events in the current branch. Branches share the events of their common past.
    pub event_count: usize,
}

/// The reason why an action isn't possible, as a sentence for the reader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal(pub Sentence);

impl core::fmt::Display for Refusal {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.write_str(&self.0.default_wording())
    }
}

impl std::error::Error for Refusal {}
