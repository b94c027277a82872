//! The target of an attack: a lab's current scenario and its promise.

use check::hunt::{LabPromise, Options, Promise, stage};
use registry::Scenario;
use serde::{Deserialize, Serialize};
use sim::{Span, Time};

use super::message::from_text;
use super::plan::{FaultGroup, Plan};
use super::repair;
use super::report::{Mark, Outcome, RunReport};
use crate::lesson_text::Attack;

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
    pub fn of(attack: &Attack) -> Option<Self> {
        if let Attack::Promise(encoded) = attack { from_text(encoded) } else { None }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Target {
    /// The lab's scenario with the reader's settings and actions.
    pub run: Scenario,
    pub declared: Option<DeclaredPromise>,
}

impl Target {
    /// Checks that the scenario is valid and that at least one promise applies to it.
    pub fn check(&self) -> Result<(), String> {
        self.run.validate().map_err(|error| error.to_string())?;
        if self.promise().checked.is_empty() {
            return Err("no promise applies with these settings".to_owned());
        }
        Ok(())
    }

    /// Returns the promise as it applies with the scenario's settings.
    pub fn promise(&self) -> LabPromise {
        LabPromise::new(&self.run, self.declared.as_ref().map(|declared| &declared.promise))
    }

    /// Returns the plan for the lab's *Attack it* button.
    pub fn default_plan(&self) -> Plan {
        match &self.declared {
            Some(declared) => Plan { faults: declared.faults.clone(), ..Plan::default() },
            None => Plan::default(),
        }
    }

    /// Returns the length of a random run, excluding its time to recover.
    fn run_length(&self, promise: &Promise) -> Time {
        let last_action = self.run.script.last().map_or(Time::ZERO, |scheduled| scheduled.at);
        let length = match self.run.protocol.script_source() {
            Some(_) => repair::RUN_LENGTH,
            None => RUN_LENGTH.max((last_action + SETTLING_TIME).min(self.run.until)),
        };
        length.max(promise.to.map_or(Time::ZERO, |to| (to + SETTLING_TIME).min(self.run.until)))
    }

    pub fn options(&self, plan: &Plan) -> Options {
        let lab_promise = self.promise();
        let seeds = plan.seeds();
        let mut options = plan.hunt_options(&self.run);
        options.seeds = seeds.start.into()..seeds.end.into();
        options.until = self.run_length(&lab_promise.promise);
        options.judge.lab = Some(lab_promise);
        options
    }

    /// Returns the scenario that the attack generates for `seed`.
    pub fn staged_run(&self, plan: &Plan, seed: u32) -> Scenario {
        stage(&self.run, seed.into(), &self.options(plan))
    }

    /// Returns the scenario without random faults, extended so that the promise can be checked.
    pub fn own_run(&self) -> Scenario {
        self.promise().promise.with_time_to_recover(self.run.clone())
    }

    /// Counts the faults of one group in `runs`, excluding those that the target already had.
    pub fn added_faults(&self, runs: &[RunReport], group: FaultGroup) -> usize {
        let count = |marks: &[Mark]| marks.iter().filter(|mark| mark.group == Some(group)).count();
        let original_count = count(&Mark::from_script(&self.run));
        runs.iter().map(|run| count(&run.marks).saturating_sub(original_count)).sum()
    }

    /// Whether `report` is about [`Self::original_run`], which replaces run 1 if it breaks the promise.
    pub fn is_own_run(&self, report: &RunReport) -> bool {
        report.number == 1 && report.outcome == Outcome::Broken && report.marks == Mark::from_script(&self.run)
    }
}
