//! The runs of an attack on a script: the traps, and then random faults, searches and long outages in turn.

use check::hunt::{Broken, Judge, Options, Verdict, stage};
use model::scenario::Scheduled;
use registry::Scenario;
use registry::scripts::schedules::{Faults, Outage, Target};
use registry::scripts::{HandlerCache, NO_ERRORS};

use super::{Schedules, with_source, with_time_to_answer};
use crate::attack::{FaultGroup, Plan};

/// The first run that can be an outage. They are slow and make long stories, so other runs come first.
const OUTAGES_FROM: u32 = 60;
/// The divisor that makes an outage a run of the ordinary size, without a burst and with one.
const FIRST_DIVISORS: [u64; 2] = [256, 32];
/// The most that the run of an outage is meant to cost, as [`HandlerCache::cost`] counts.
const OUTAGE_COST: u64 = 1_500_000;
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

    /// Doubles the outage until the script fails or gets slow. Its limits are meant for runs of the ordinary size, so
    /// a longer run that exceeds one doesn't count.
    fn judge_outage(&self, number: u32, outage: Outage) -> Result<(Scenario, Verdict), String> {
        let run = |divisor| {
            let cost_before = self.cache.cost();
            let judged = judged(self.with_script(number, self.target.outage(outage, divisor)));
            judged.map(|judged| (judged, 1 + self.cache.cost() - cost_before))
        };
        let mut divisor = FIRST_DIVISORS[usize::from(outage.has_burst)];
        let (mut longest, mut last_cost) = run(divisor)?;
        let mut next_cost = last_cost;
        while divisor > 1 && longest.1.broken.is_none() && next_cost <= OUTAGE_COST {
            divisor /= 2;
            let ((staged, verdict), cost) = run(divisor)?;
            // A state that grows makes each handler slower, so the cost can more than double.
            (next_cost, last_cost) = (cost * cost / last_cost, cost);
            if !outage.has_burst && next_cost > 3 * cost {
                // The bursts already try a large state.
                next_cost *= 8;
            }
            let is_at_limit = |it: &Broken| it.promise == NO_ERRORS && self.target.exceeds_capacity(&staged, it.at);
            if verdict.broken.as_ref().map_or(verdict.stopped.is_some(), is_at_limit) {
                break;
            }
            longest = (staged, verdict);
        }
        Ok(longest)
    }

    fn with_script(&self, number: u32, script: Vec<Scheduled>) -> Scenario {
        with_time_to_answer(Scenario { seed: number.into(), script, ..self.empty.clone() })
    }
}

fn judged(staged: Scenario) -> Result<(Scenario, Verdict), String> {
    let verdict = Judge::default().judge(&staged).map_err(|invalid| invalid.to_string())?;
    Ok((staged, verdict))
}
