//! A running scenario of any protocol.

use core::any::Any;
use core::ops::{Deref, DerefMut};

use sim::{Action, EventId, EventSet, ProcessId, Time};

use crate::chart::{Chart, Metrics};
use crate::chunks::AnyConfig;
use crate::headline::Headline;
use crate::op::Op;
use crate::playback::{BranchAndCausalityTools, BranchDivergence, Refusal, RunQueries, SeekableRun};
use crate::probing::ProbedRun;
use crate::scenario::{LinkPredicate, Scenario, ValidationError};
use crate::screening::{Screening, ScreeningQuery};
use crate::settings::LiveSetting;
use crate::validation;
use crate::view::service::{Obstacle, Service};
use crate::view::{
    BusinessImpact, CauseStep, Diagram, EventView, Hop, ImpactQuery, LogCell, LogEntryEvents, ServerRequests, Stall,
    View,
};
use crate::words::{Sentence, cant_be_done, verbatim};

const LOADED: &str = "the page loads a protocol's code before it uses it";

impl<C: AnyConfig> Scenario<C> {
    /// Checks everything that a hostile or careless author could get wrong.
    ///
    /// # Errors
    /// Returns the first thing that is wrong.
    pub fn validate(&self) -> Result<(), ValidationError> {
        let chunk = self.protocol.query_chunk().ok_or_else(not_loaded)?;
        let (mut protocol, setup) = (self.protocol.clone(), self.with_protocol(()));
        let links = || (chunk.links)(self.protocol.as_any(), &setup);
        validation::check(
            &setup,
            self.protocol.protocol_name(),
            (chunk.settings)(protocol.as_any_mut()),
            &chunk.vocabulary,
            &links,
        )
    }

    /// Returns the links of a valid scenario.
    pub fn link_predicate(&self) -> LinkPredicate {
        (self.protocol.query_chunk().expect(LOADED).links)(self.protocol.as_any(), &self.with_protocol(()))
    }

    /// Validates the scenario and starts it, paused at time zero.
    ///
    /// # Errors
    /// Returns what [`Scenario::validate`] finds, or that the page has not loaded the protocol's code.
    pub fn start(&self) -> Result<Run<C>, ValidationError> {
        self.validate()?;
        self.protocol.simulation_chunk().ok_or_else(not_loaded)?;
        Ok(self.start_unchecked())
    }

    /// Validates the scenario and plays it without a trace, which is several times as fast.
    ///
    /// # Errors
    /// Returns what [`Scenario::validate`] finds.
    pub fn screen(&self, query: ScreeningQuery<'_>) -> Result<Screening, ValidationError> {
        self.validate()?;
        Ok((self.protocol.query_chunk().expect(LOADED).screen)(self.protocol.as_any(), self.with_protocol(()), query))
    }

    /// Starts a valid scenario without a trace, to search for its cut sets. Returns `None` if its protocol has no groups.
    pub fn start_probed(&self) -> Option<Box<dyn ProbedRun>> {
        Some(self.protocol.query_chunk().expect(LOADED).probe?(self.protocol.as_any(), self.with_protocol(())))
    }

    /// Starts a scenario that was validated when its lesson was read. Anything that a reader can influence has to go
    /// through [`Scenario::start`].
    ///
    /// # Panics
    /// If it has too many servers, or the protocol's code is not loaded.
    pub fn start_unchecked(&self) -> Run<C> {
        let chunk = self.protocol.simulation_chunk().expect(LOADED);
        Run::new(self.protocol.clone(), (chunk.start)(self.protocol.as_any(), self.with_protocol(())))
    }
}

fn not_loaded() -> ValidationError {
    ValidationError {
        path: "protocol".to_owned(),
        problem: "this page runs no lab of that protocol; open it in the lesson that it comes from".to_owned(),
    }
}

/// A running scenario, with the methods of [`SeekableRun`], [`RunQueries`] and [`BranchAndCausalityTools`].
pub struct Run<C> {
    protocol: C,
    simulation: Box<dyn SeekableRun>,
}

impl<C> Deref for Run<C> {
    type Target = dyn SeekableRun;

    fn deref(&self) -> &Self::Target {
        &*self.simulation
    }
}

impl<C> DerefMut for Run<C> {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut *self.simulation
    }
}

/// Forwards methods to the trait object that `$target` returns.
macro_rules! forward {
    ($Trait:ident by $target:ident: $($(#[$cfg:meta])? fn $name:ident(&self $(, $arg:ident: $Arg:ty)*) -> $Out:ty;)*) => {$(
        #[doc = concat!("See [`", stringify!($Trait), "::", stringify!($name), "`].")]
        $(#[$cfg])?
        pub fn $name(&self $(, $arg: $Arg)*) -> $Out {
            self.$target().expect(LOADED).$name($($arg),*)
        }
    )*};
}

impl<C: AnyConfig> Run<C> {
    /// Wraps a simulation of the protocol with these settings.
    pub fn new(protocol: C, simulation: Box<dyn SeekableRun>) -> Self {
        Self { protocol, simulation }
    }

    /// See [`SeekableRun::seek`]. Without this, `run.seek(run.end())` would borrow the run twice.
    pub fn seek(&mut self, to: Time) {
        self.simulation.seek(to);
    }

    /// Returns the protocol with its settings.
    pub fn protocol(&self) -> &C {
        &self.protocol
    }

    /// Returns the scenario with the reader's actions on this branch in its script. Starting it gives this run again.
    pub fn scenario(&self) -> Scenario<C> {
        self.simulation.scenario_without_protocol().with_protocol(self.protocol.clone())
    }

    /// Returns the picture at the cursor. Until the protocol's queries are loaded, that is [`SeekableRun::brief_view`].
    pub fn view(&self) -> View {
        self.queries().map_or_else(|| self.brief_view(), RunQueries::view)
    }

    /// See [`RunQueries::business_impact`]. A scene can ask before the protocol's queries are loaded.
    pub fn business_impact(&self, of: &ImpactQuery) -> BusinessImpact {
        self.business_impact_in_scenes(of).unwrap_or_else(|| self.queries().expect(LOADED).business_impact(of))
    }

    /// See [`RunQueries::stalls`]. It is `None` until the protocol's queries are loaded.
    pub fn stalls(&self) -> Option<Vec<Stall>> {
        self.queries().map(RunQueries::stalls)
    }

    /// Returns the headline at the cursor; `None` before anything has happened.
    pub fn headline(&self) -> Option<Headline> {
        self.headline_at(self.cursor_time())
    }

    /// Returns the headline at a moment up to the cursor, for a run that is played in real time.
    pub fn headline_at(&self, at: Time) -> Option<Headline> {
        self.paced_headline_at(at, 1)
    }

    /// Returns the settings that clients can change during the run.
    pub fn live_settings(&self) -> &'static [LiveSetting] {
        self.protocol.query_chunk().expect(LOADED).live_settings
    }

    /// Checks that an action is possible at the cursor, and that the scenario stays valid with it, so that a link to the
    /// run still opens.
    ///
    /// # Errors
    /// Tells the reader why not.
    pub fn check_action(&self, action: &Action<Op>) -> Result<(), Refusal> {
        let queries = self.queries().expect(LOADED);
        queries.check_action(action)?;
        let scenario = queries.scenario_with(action);
        // Menus ask about many actions at once, so the whole scenario is checked only if its settings change.
        let checked = if matches!(action, Action::Set(_) | Action::Revert(_)) {
            scenario.with_protocol(self.protocol.clone()).validate().map_err(|invalid| invalid.problem)
        } else {
            validation::check_added_action(&scenario, &self.protocol.query_chunk().expect(LOADED).vocabulary, action)
        };
        checked.map_err(|problem| Refusal(cant_be_done(&verbatim(&problem))))
    }

    forward! { RunQueries by queries:
        fn log_cells(&self, node: ProcessId, from: u64, to: u64) -> Vec<LogCell>;
        fn cause_chain(&self, id: EventId) -> Vec<CauseStep>;
        fn short_cause_chain(&self, id: EventId) -> Vec<CauseStep>;
        fn critical_path(&self, id: EventId, since: Time) -> Vec<Hop>;
        fn paced_headline_at(&self, at: Time, slowdown: u64) -> Option<Headline>;
        #[cfg(not(split))] fn memory_usage(&self) -> crate::playback::MemoryUsage;
        #[cfg(not(split))] fn trace_hash(&self) -> u64;
        fn responds_to(&self, action: &Action<Op>) -> bool;
        fn rejection_of(&self, request: &Action<Op>) -> Option<Sentence>;
        fn service(&self, since: Time) -> Service;
        fn disruption(&self) -> Option<crate::view::service::Disruption>;
        fn service_wording(&self) -> crate::words::ServiceWording;
        fn faults_behind(&self, obstacle: &Obstacle, at: Time) -> Vec<EventView>;
        fn is_large(&self) -> bool;
        fn reader_actions(&self, from: Time, to: Time) -> Vec<EventView>;
        fn first_message_stopped_by(&self, fault: EventId, since: Time) -> Option<EventView>;
        fn describe_action(&self, action: &Action<Op>) -> Sentence;
        fn sequence(&self) -> Option<crate::view::sequence::Sequence>;
        #[cfg(not(split))] fn all_steps(&self) -> Vec<crate::view::sequence::Step>;
        fn handler_step(&self, message: sim::MsgId) -> Option<crate::view::sequence::Step>;
        fn metrics(&self) -> Option<Metrics>;
        fn charts(&self) -> Vec<Chart>;
        fn supports(&self, op: &Op) -> bool;
        fn server_requests(&self) -> Vec<ServerRequests>;
        #[cfg(not(split))] fn liveness_goals(&self) -> Vec<crate::view::LivenessGoal>;
        fn live_setting(&self, asked: ProcessId, key: &str) -> Option<String>;
    }

    forward! { BranchAndCausalityTools by details:
        fn first_difference(&self, a: usize, b: usize) -> Option<BranchDivergence>;
        fn log_entry_events(&self, node: ProcessId, index: u64) -> LogEntryEvents;
        fn diagram(&self, from: Time, to: Time) -> Diagram;
        fn causal_past(&self, id: EventId) -> EventSet;
        fn causal_future(&self, id: EventId) -> EventSet;
    }

    /// See [`BranchAndCausalityTools::name_branch`].
    pub fn name_branch(&mut self, branch: usize, name: Option<String>) -> Result<(), Refusal> {
        self.details_mut().expect(LOADED).name_branch(branch, name)
    }

    /// See [`BranchAndCausalityTools::delete_branch`].
    pub fn delete_branch(&mut self, branch: usize) -> Result<(), Refusal> {
        self.details_mut().expect(LOADED).delete_branch(branch)
    }

    fn queries(&self) -> Option<&dyn RunQueries> {
        (self.protocol.query_chunk()?.queries)(&*self.simulation as &dyn Any)
    }

    fn details(&self) -> Option<&dyn BranchAndCausalityTools> {
        (self.protocol.details_panel_chunk()?.details)(&*self.simulation as &dyn Any)
    }

    fn details_mut(&mut self) -> Option<&mut dyn BranchAndCausalityTools> {
        (self.protocol.details_panel_chunk()?.details_mut)(&mut *self.simulation as &mut dyn Any)
    }
}
