//! The runs of an attack on a reader's own Raft: the traps of its stage and the earlier ones, then random plans, and
//! some runs with the hunt's faults, in which timers and latencies are left to chance.

use std::collections::BTreeMap;

use check::hunt::{BrokenPromise, ScheduleParams, generate_schedule};
use model::Op;
use model::rng::SeededRng;
use model::scenario::Scheduled;
use registry::scripts::{HandlerCache, OwnRaftConfig, PROGRESS, Stage, clusters};
use registry::{ProtocolConfig, Scenario};
use sim::{Action, Initiator, Network, ProcessId, Span, Time};

use super::replay::{CheckedRun, SHRINK_BUDGET, check, find_violation, replay, verdict_of};
use super::run_source::{AttackSpec, Failure, FailureKind, RunSource};
use super::scenarios::encode_without_source;
use crate::options::{AttackOptions, FaultGroup};
use crate::plans::{self, AttackedRaft, Plan, Trap};
use crate::report::Report;
use crate::shrink::{describe_counterexample, shrink_and_report};

const PLANS_PER_RUN: u64 = 6;
/// Searching pauses while the runs so far have cost more than this on average, in units of [`HandlerCache::cost`].
const BUDGET_PER_RUN: u64 = 40_000;
/// One in this many generated runs has the hunt's faults.
const HUNT_ONE_IN: u32 = 10;
const HUNT_LENGTH: Time = Time(2_000_000);
const HUNT_FAULTS_MAX: u32 = 12;
const HUNT_REQUESTS: u32 = 5;
const HUNT_LATENCY: (Span, Span) = (Span::from_millis(2), Span::from_millis(15));
/// A counterexample keeps running this long, so that the reader can see the consequences.
const TIME_AFTER_VIOLATION: Span = Span::from_millis(500);

impl AttackSpec {
    /// Returns the attack on a stage. Its traps depend on the script, so they have no codes.
    pub fn of_raft(stage: Stage) -> Self {
        let example = encode_without_source(&registered(&clusters::example("", stage)));
        Self { example, raft_stage: Some(stage), ..Self::default() }
    }
}

pub(super) struct RaftRuns<'a> {
    stage: Stage,
    target: AttackedRaft<'a>,
    traps: Vec<Trap>,
    /// The plans of the runs so far, by number.
    plans: BTreeMap<u32, Plan>,
    cache: &'a HandlerCache,
}

impl RaftRuns<'_> {
    fn generate(&mut self, number: u32, may_search: &dyn Fn() -> bool) -> Scenario {
        let Some(plan) = self.plan(number, may_search) else { return self.hunt(number) };
        let scenario = self.record(&plan, number);
        self.plans.insert(number, plan);
        scenario
    }

    /// A generated run tries several random plans while `may_search` allows it, and keeps one that fails or else the first.
    fn plan(&self, number: u32, may_search: &dyn Fn() -> bool) -> Option<Plan> {
        if let Some(trap) = self.traps.get(number as usize - 1) {
            return Some(trap.plan.clone());
        }
        if number.is_multiple_of(HUNT_ONE_IN) {
            return None;
        }
        let plan = |nth| plans::random_plan(self.stage, &self.traps, u64::from(number) * PLANS_PER_RUN + nth);
        let mut candidates = (0..PLANS_PER_RUN).take_while(|_| may_search()).map(plan);
        Some(candidates.find(|plan| self.record_violation(plan, number).is_some()).unwrap_or_else(|| plan(0)))
    }

    fn record(&self, plan: &Plan, number: u32) -> Scenario {
        registered(&self.target.record(plan, number.into()))
    }

    fn record_violation(&self, plan: &Plan, number: u32) -> Option<Scenario> {
        self.target.record_violation(plan, number.into()).as_ref().map(registered)
    }

    fn hunt(&self, number: u32) -> Scenario {
        // These faults change leaders, so they come without requests until a script can handle both.
        let stage = if self.stage == Stage::Replicate { Stage::Elect } else { self.stage };
        let mut rng = SeededRng::new(number.into());
        let server_count = rng.choose(&[3, 3, 5]);
        let mut scenario = registered(&self.target.cluster(stage, server_count));
        (scenario.seed, scenario.network) = (number.into(), Network::uniform(HUNT_LATENCY.0, HUNT_LATENCY.1));

        let mut faults = vec![FaultGroup::Cuts, FaultGroup::Pauses, FaultGroup::Messages];
        faults.extend((stage >= Stage::Restart).then_some(FaultGroup::Crashes));
        let mix = AttackOptions { faults, ..AttackOptions::default() }.hunt_options(&scenario).mix;
        let params = ScheduleParams {
            quiet_from: HUNT_LENGTH,
            workload: None,
            client_count: 0,
            ..ScheduleParams::new(&scenario, HUNT_FAULTS_MAX, &mix)
        };
        scenario.script = generate_schedule(scenario.seed, &params);
        for (nth, client) in (1..=HUNT_REQUESTS).zip((server_count..).take(scenario.clients.len()).cycle()) {
            let at = Time(HUNT_LENGTH.0 * u64::from(nth) / u64::from(HUNT_REQUESTS));
            let key = rng.choose(&scenario.nodes);
            let op = if stage == Stage::Serve && rng.random_bool() {
                Op::Get { key }
            } else {
                Op::Put { key, value: (10 * nth).to_string() }
            };
            let action = Action::Request { to: ProcessId(client).into(), op };
            scenario.script.push(Scheduled { at, by: Initiator::Lesson, action });
        }
        scenario.script.sort_by_key(|scheduled| scheduled.at);
        plans::with_time_to_recover(scenario)
    }

    /// A plan shrinks by its steps, because the others then adapt. Any other run shrinks by its timed actions.
    fn shrink(
        &self,
        number: u32,
        scenario: &Scenario,
        violation: &BrokenPromise,
        report: &mut dyn FnMut(Report),
    ) -> Scenario {
        let cost_max = self.cache.cost() + SHRINK_BUDGET;
        let has_time = || self.cache.cost() < cost_max;
        let reproduce =
            |candidate: &Scenario| find_violation(candidate).ok()?.filter(|found| found.promise == violation.promise);
        let Some(plan) = self.plans.get(&number) else {
            let check = |candidate: &Scenario| has_time().then(|| reproduce(candidate))?;
            return shrink_and_report(&check, scenario, violation.clone(), report).0;
        };
        // A failure that the plan brings about isn't traded for one that depends on the script's timeouts.
        let is_planned = self.record_violation(plan, number).is_some();
        let record = |plan: &Plan| {
            if is_planned { self.record_violation(plan, number) } else { Some(self.record(plan, number)) }
        };
        let shrunk =
            plan.shrink(&|candidate| has_time() && record(candidate).is_some_and(|run| reproduce(&run).is_some()));
        self.record(&shrunk, number)
    }
}

impl<'a> RunSource<'a> for RaftRuns<'a> {
    fn new(spec: &AttackSpec, source: &'a str, cache: &'a HandlerCache) -> Result<Self, String> {
        let stage = spec.raft_stage.ok_or("it is no Raft stage")?;
        Ok(Self {
            stage,
            target: AttackedRaft::new(source, stage),
            traps: plans::traps(stage),
            plans: BTreeMap::new(),
            cache,
        })
    }

    fn is_same_exercise(run: &Scenario, example: &Scenario) -> bool {
        run.protocol.name() == example.protocol.name()
    }

    fn trap_count(&self) -> u32 {
        self.traps.len() as u32
    }

    /// The traps go from simple to subtle, but a broken invariant says more than a lack of progress.
    fn rank(&self, failure: &Failure) -> (FailureKind, usize) {
        (failure.kind.max(FailureKind::WrongAnswer), failure.run_number as usize)
    }

    fn check_run(&mut self, number: u32, is_thorough: bool) -> Result<CheckedRun, String> {
        let cache = self.cache;
        check(self.generate(number, &|| is_thorough && cache.cost() < BUDGET_PER_RUN * u64::from(number)))
    }

    fn regenerate(&mut self, number: u32) -> Option<Scenario> {
        Some(self.generate(number, &|| true))
    }

    fn shrink_and_replay(
        &self,
        number: u32,
        scenario: &Scenario,
        report: &mut dyn FnMut(Report),
    ) -> Result<(), String> {
        let verdict = verdict_of(scenario)?;
        let Some(violation) = verdict.broken else {
            return replay(&Scenario { until: verdict.simulated_until, ..scenario.clone() }, report);
        };
        let mut shrunk = self.shrink(number, scenario, &violation, report);
        let violation = find_violation(&shrunk)?.unwrap_or(violation);
        shrunk.until = if violation.promise == PROGRESS { violation.at } else { violation.at + TIME_AFTER_VIOLATION };
        shrunk.script.retain(|scheduled| scheduled.at <= violation.at);
        report(Report::Shrunk(describe_counterexample(number, &shrunk, violation, None)));
        replay(&shrunk, report)
    }
}

fn registered(scenario: &model::scenario::Scenario<OwnRaftConfig>) -> Scenario {
    scenario.with_protocol(ProtocolConfig::OwnRaft(scenario.protocol.clone()))
}
