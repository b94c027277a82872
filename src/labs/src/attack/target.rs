//! What an attack is aimed at: a lab's run as it stands, and its promise.

use check::hunt::{LabPromise, Options, Promise, stage};
use registry::Scenario;
use serde::{Deserialize, Serialize};
use sim::{Span, Time};

use super::{FaultGroup, Mark, Outcome, Plan, RunReport, from_text, repair};
use crate::lab::Attack;

/// The length of a run, unless the lab's own actions need longer.
const RUN_LENGTH: Time = Time(10_000_000);
/// How long a run goes on after its lab's last action.
const SETTLING: Span = Span::from_secs(5);

/// A lab's `[promise]`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeclaredPromise {
    /// The promise.
    pub promise: Promise,
    /// The faults that an attack begins with.
    pub faults: Vec<FaultGroup>,
    /// The table as TOML, for the lab file that the page saves.
    pub toml: String,
}

impl DeclaredPromise {
    /// Returns the promise that a lab declares, if any.
    pub fn of(attack: &Attack) -> Option<Self> {
        if let Attack::Promise(encoded) = attack { from_text(encoded) } else { None }
    }
}

/// A lab to attack.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Target {
    /// The lab's run, with the reader's settings and actions. It has to be valid.
    pub run: Scenario,
    /// Its promise, if it declares one.
    pub declared: Option<DeclaredPromise>,
}

impl Target {
    /// Checks that there is something to attack.
    ///
    /// # Errors
    /// Why there isn't, as a clause.
    pub fn check(&self) -> Result<(), String> {
        self.run.validate().map_err(|invalid| invalid.to_string())?;
        if self.promise().checked.is_empty() {
            return Err("no promise applies with these settings".to_owned());
        }
        Ok(())
    }

    /// Returns the promise as it applies to the run.
    pub fn promise(&self) -> LabPromise {
        LabPromise::new(&self.run, self.declared.as_ref().map(|it| &it.promise))
    }

    /// Returns the attack that the lab's button starts.
    pub fn default_plan(&self) -> Plan {
        self.declared.as_ref().map_or_else(Plan::default, |it| Plan { faults: it.faults.clone(), ..Plan::default() })
    }

    /// Returns the length of a random run, without the time that it gets to recover.
    fn run_length(&self, promise: &Promise) -> Time {
        let last_action = self.run.script.last().map_or(Time::ZERO, |scheduled| scheduled.at);
        let length = match self.run.protocol.script_source() {
            Some(_) => repair::RUN_LENGTH,
            None => RUN_LENGTH.max((last_action + SETTLING).min(self.run.until)),
        };
        length.max(promise.to.map_or(Time::ZERO, |to| (to + SETTLING).min(self.run.until)))
    }

    /// Returns the hunt that tries a plan's runs.
    pub fn options(&self, plan: &Plan) -> Options {
        let (lab, mut options, seeds) = (self.promise(), plan.options(&self.run), plan.seeds());
        options.seeds = seeds.start.into()..seeds.end.into();
        options.until = self.run_length(&lab.promise);
        options.judge.lab = Some(lab);
        options
    }

    /// Returns one of the random runs.
    pub fn staged_run(&self, plan: &Plan, seed: u32) -> Scenario {
        stage(&self.run, seed.into(), &self.options(plan))
    }

    /// Returns the run as it stands, long enough to be judged.
    pub fn own_run(&self) -> Scenario {
        self.promise().promise.with_time_to_recover(self.run.clone())
    }

    /// Counts the faults of a kind that these runs have besides the lab's own.
    pub fn added_faults(&self, runs: &[RunReport], group: FaultGroup) -> usize {
        let count = |marks: &[Mark]| marks.iter().filter(|mark| mark.group == Some(group)).count();
        let own = count(&Mark::all_of(&self.run));
        runs.iter().map(|run| count(&run.marks).saturating_sub(own)).sum()
    }

    /// Whether a report is of [`Self::own_run`], which takes the place of the first run if it breaks the promise.
    pub fn is_own_run(&self, report: &RunReport) -> bool {
        report.number == 1 && report.outcome == Outcome::Broken && report.marks == Mark::all_of(&self.run)
    }
}
