//! The target of an attack: a lab's current scenario and its promise.

use check::hunt::{HuntOptions, LabPromise, Promise, with_random_faults};
use registry::Scenario;
use serde::{Deserialize, Serialize};
use sim::{Span, Time};

use super::message::decode_message;
use super::plan::{FaultGroup, Plan};
use super::repair;
use super::report::{Mark, Outcome, RunReport};
use crate::lesson_text::AttackMode;

/// The length of a random run, unless the lab's actions need longer.
const RUN_LENGTH: Time = Time(10_000_000);
/// The time that a run continues after the lab's last action.
const SETTLING_TIME: Span = Span::from_secs(5);

/// A lab's `[promise]` table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeclaredPromise {
    pub promise: Promise,
    /// The faults that are selected by default.
    pub faults: Vec<FaultGroup>,
    /// The table's source, for the lab file that the page saves.
    pub toml: String,
}

impl DeclaredPromise {
    /// Returns `None` if the lab declares no promise.
    pub fn decode(attack: &AttackMode) -> Option<Self> {
        if let AttackMode::Promise(encoded) = attack { decode_message(encoded) } else { None }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Target {
    /// The lab's scenario with the reader's settings and actions.
    pub scenario: Scenario,
    pub declared_promise: Option<DeclaredPromise>,
}

impl Target {
    /// Checks that the scenario is valid and that at least one promise applies to it.
    pub fn validate(&self) -> Result<(), String> {
        self.scenario.validate().map_err(|error| error.to_string())?;
        if self.promise().checked.is_empty() {
            return Err("no promise applies with these settings".to_owned());
        }
        Ok(())
    }

    /// Returns the promise as it applies with the scenario's settings.
    pub fn promise(&self) -> LabPromise {
        LabPromise::new(&self.scenario, self.declared_promise.as_ref().map(|declared| &declared.promise))
    }

    /// Returns the plan for the lab's *Attack it* button.
    pub fn default_plan(&self) -> Plan {
        match &self.declared_promise {
            Some(declared) => Plan { faults: declared.faults.clone(), ..Plan::default() },
            None => Plan::default(),
        }
    }

    /// Returns the length of a random run, excluding its time to recover.
    fn run_length(&self, promise: &Promise) -> Time {
        let last_action = self.scenario.script.last().map_or(Time::ZERO, |scheduled| scheduled.at);
        let length = match self.scenario.protocol.script_source() {
            Some(_) => repair::RUN_LENGTH,
            None => RUN_LENGTH.max((last_action + SETTLING_TIME).min(self.scenario.until)),
        };
        length.max(promise.to.map_or(Time::ZERO, |to| (to + SETTLING_TIME).min(self.scenario.until)))
    }

    pub fn hunt_options(&self, plan: &Plan) -> HuntOptions {
        let lab_promise = self.promise();
        let seeds = plan.seeds();
        let mut options = plan.hunt_options(&self.scenario);
        options.seeds = seeds.start.into()..seeds.end.into();
        options.until = self.run_length(&lab_promise.promise);
        options.checker.lab = Some(lab_promise);
        options
    }

    /// Returns the scenario that the attack generates for `seed`.
    pub fn generate_run(&self, plan: &Plan, seed: u32) -> Scenario {
        with_random_faults(&self.scenario, seed.into(), &self.hunt_options(plan))
    }

    /// Returns the scenario without random faults, extended so that the promise can be checked.
    pub fn original_run(&self) -> Scenario {
        self.promise().promise.with_time_to_recover(self.scenario.clone())
    }

    /// Counts the faults of one group in `runs`, excluding those that the target already had.
    pub fn count_added_faults(&self, runs: &[RunReport], group: FaultGroup) -> usize {
        let count = |marks: &[Mark]| marks.iter().filter(|mark| mark.group == Some(group)).count();
        let original_count = count(&Mark::from_script(&self.scenario));
        runs.iter().map(|run| count(&run.marks).saturating_sub(original_count)).sum()
    }

    /// Whether `report` is about [`Self::original_run`], which replaces run 1 if it breaks the promise.
    pub fn is_original_run(&self, report: &RunReport) -> bool {
        report.number == 1 && report.outcome == Outcome::Broken && report.marks == Mark::from_script(&self.scenario)
    }
}
