//! The runs of an attack on a script: the traps, and then random faults, searches and long outages in turn.

use check::hunt::{Judge, Options, Verdict, stage};
use model::scenario::Scheduled;
use registry::Scenario;
use registry::scripts::schedules::{Faults, Outage, Target};
use registry::scripts::{HandlerCache, NO_ERRORS};

use super::{Schedules, with_source, with_time_to_answer};
use crate::attack::{FaultGroup, Plan};

/// The first run that can be an outage. They are slow and make long stories, so other runs come first.
const OUTAGES_FROM: u32 = 60;
/// The divisor that makes an outage no longer than the faults of other runs.
const ORDINARY_DIVISOR: u64 = 256;
/// The cost of one outage from which the later ones are shorter, as [`HandlerCache::cost`] counts.
const OUTAGE_COST: u64 = 4_000_000;
/// The most that one search may cost, for each pair of nodes.
const SEARCH_COST: u64 = 12_000;

pub(super) struct Runs<'a> {
    /// A run without actions.
    empty: Scenario,
    traps: Vec<Scenario>,
    options: Options,
    target: Target,
    can_search: bool,
    outages: Vec<Outage>,
    /// The divisors of the outages without a burst, and with one.
    divisors: [u64; 2],
    cache: &'a HandlerCache,
}

impl<'a> Runs<'a> {
    pub(super) fn new(schedules: &Schedules, source: &str, cache: &'a HandlerCache) -> Result<Self, String> {
        let empty = Scenario { script: Vec::new(), ..with_source(&schedules.example, source)? };
        let has = |group| schedules.faults.contains(&group);
        let delays = has(FaultGroup::Messages);
        let faults = Faults { crashes: has(FaultGroup::Crashes), losses: delays || has(FaultGroup::Cuts), delays };
        let target = Target::new(&empty, empty.protocol.script_config().ok_or("its nodes run no script")?, faults);
        Ok(Self {
            traps: schedules.traps.iter().map(|code| with_source(code, source)).collect::<Result<_, _>>()?,
            options: Plan { faults: schedules.faults.clone(), ..Plan::default() }.options(&empty),
            empty,
            outages: target.outages(),
            target,
            can_search: faults.losses,
            divisors: [1; 2],
            cache,
        })
    }

    pub(super) const fn trap_count(&self) -> u32 {
        self.traps.len() as u32
    }

    /// Stages and judges the next run. Unless it `is_thorough`, a search takes its first trial, and there are no outages.
    pub(super) fn judge(&mut self, number: u32, is_thorough: bool) -> Result<(Scenario, Verdict), String> {
        if let Some(trap) = self.traps.get(number as usize - 1) {
            return judged(trap.clone());
        }
        if number % 2 == 1 && self.can_search {
            let pairs = self.empty.nodes.len().min(3).pow(2) as u64;
            let cost_max = self.cache.cost() + SEARCH_COST * pairs;
            let script = self.target.search(number.into(), &mut || is_thorough && self.cache.cost() < cost_max);
            return judged(self.with_script(number, script));
        }
        match self.outages.pop_if(|_| is_thorough && number >= OUTAGES_FROM) {
            Some(outage) => self.judge_outage(number, outage),
            None => judged(stage(&self.empty, number.into(), &self.options)),
        }
    }

    /// Shortens the outage until the script stays within its limits, which are meant for runs of the ordinary size.
    fn judge_outage(&mut self, number: u32, outage: Outage) -> Result<(Scenario, Verdict), String> {
        let kind = usize::from(outage.has_burst);
        loop {
            let (divisor, cost_before) = (self.divisors[kind], self.cache.cost());
            let (staged, verdict) = judged(self.with_script(number, self.target.outage(outage, divisor)))?;
            let is_too_long = verdict.broken.as_ref().map_or(verdict.stopped.is_some(), |it| it.promise == NO_ERRORS);
            if is_too_long || self.cache.cost() - cost_before > OUTAGE_COST {
                self.divisors[kind] = ORDINARY_DIVISOR.min(divisor * if outage.has_burst { 2 } else { 4 });
            }
            if !is_too_long || divisor == ORDINARY_DIVISOR {
                return Ok((staged, verdict));
            }
        }
    }

    fn with_script(&self, number: u32, script: Vec<Scheduled>) -> Scenario {
        with_time_to_answer(Scenario { seed: number.into(), script, ..self.empty.clone() })
    }
}

fn judged(staged: Scenario) -> Result<(Scenario, Verdict), String> {
    let verdict = Judge::default().judge(&staged).map_err(|invalid| invalid.to_string())?;
    Ok((staged, verdict))
}
