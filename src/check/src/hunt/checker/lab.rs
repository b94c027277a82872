//! Checks a run against its lab's promise.

use model::scenario::ValidationError;
use model::words::{Sentence, brief, figure_name, say};
use registry::{Run, Scenario};
use sim::{Span, Time};

use super::{BrokenPromise, FailureKind, NEVER_PANICS, RunChecker, RunVerdict, history_promise, workload};
use crate::facts::{Facts, QuotedEvents};
use crate::history::Level;
use crate::hunt::promise::{LabPromise, changes_setting, unhealed_faults};
use crate::predicate::Predicate;
use crate::stop::{EarlyStop, event_count};

/// The time between two evaluations of a promise's predicate.
const POLL_INTERVAL: Span = Span::from_secs(1);

impl LabPromise {
    /// Checks a run against the promise, and against `consistency` if that is set.
    pub(super) fn check(&self, scenario: &Scenario, consistency: Option<Level>) -> Result<RunVerdict, ValidationError> {
        let mut verdict = RunVerdict {
            broken: None,
            replay_scenario: None,
            stopped: None,
            simulated_until: Time::ZERO,
            event_count: 0,
            disruption: None,
        };
        if !self.is_fair(scenario) {
            verdict.stopped = Some(EarlyStop { at: Time::ZERO, reason: "a fault is never healed".to_owned() });
            return Ok(verdict);
        }
        let consistency = consistency.or(self.promise.consistency);
        if !self.invariants.is_empty() || consistency.is_some() {
            verdict = self.check_safety(scenario, consistency)?;
        }
        if let Some(predicate) = self.promise.that.as_ref().filter(|_| verdict.broken.is_none()) {
            let polled = self.poll_predicate(scenario, predicate)?;
            verdict = RunVerdict { stopped: polled.stopped.or(verdict.stopped), ..polled };
        }
        Ok(verdict)
    }

    fn check_safety(&self, scenario: &Scenario, consistency: Option<Level>) -> Result<RunVerdict, ValidationError> {
        let checker_for = |name: Option<&str>| RunChecker {
            only_promise: name.map(str::to_owned),
            consistency,
            ..RunChecker::default()
        };
        let history = consistency.map(history_promise);
        let promised_names = || self.invariants.iter().copied().chain(history.as_deref());
        let is_promised = |name: &str| {
            promised_names().any(|promised| promised == name)
                || name == NEVER_PANICS
                || (workload(scenario).is_some_and(|workload| workload.promise == name) && !self.promise.has_checks())
        };
        let mut verdict = checker_for(None).check(scenario)?;
        // A run ends at its first violation, so an invariant outside the promise can hide one inside it.
        if verdict.broken.as_ref().is_some_and(|broken| !is_promised(&broken.promise)) {
            for name in promised_names() {
                verdict = checker_for(Some(name)).check(scenario)?;
                if verdict.broken.is_some() {
                    break;
                }
            }
        }
        let declared_history = self.promise.consistency.map(history_promise);
        if let Some(broken) = &mut verdict.broken
            && self.promise.invariants.iter().chain(&declared_history).any(|name| *name == broken.promise)
        {
            broken.promise.clone_from(&self.promise.text);
        }
        Ok(verdict)
    }

    /// Evaluates the predicate whenever it is due. The run is undecided if the last result is unknown.
    fn poll_predicate(&self, scenario: &Scenario, predicate: &Predicate) -> Result<RunVerdict, ValidationError> {
        let mut run = scenario.start()?;
        let mut quoted_events = QuotedEvents::default();
        let mut broken = None;
        let mut undecided_reason = Some("the run ends before the promise is due".to_owned());
        for at in self.due_times(scenario) {
            run.seek(at);
            if let Some(stop) = EarlyStop::find(&run).filter(|stop| stop.at <= at) {
                undecided_reason = Some(stop.reason);
                break;
            }
            let facts = Facts::gather(&run, [predicate], quoted_events);
            let finding = facts.evaluate(predicate);
            undecided_reason = (!finding.is_known).then(|| finding.description.default_clause());
            if finding.is_known && !finding.holds {
                let earlier = self.promise.within.is_none().then(|| first_failure_before(&mut run, predicate, at));
                let (at, failure) = earlier.flatten().unwrap_or_else(|| (at, describe_failure(&facts, predicate)));
                let description = say!("{failure} (at {at})", at = brief(Span(at.0)));
                let kind = if self.promise.within.is_some() { FailureKind::Liveness } else { FailureKind::Safety };
                broken = Some(BrokenPromise::new(&self.promise.text, kind, at, description));
                break;
            }
            quoted_events = facts.quoted_events;
        }
        let simulated_until = run.cursor_time();
        let stopped = undecided_reason.map(|reason| EarlyStop { at: simulated_until, reason });
        Ok(RunVerdict {
            // It matters only if the promise is kept.
            disruption: broken.is_none().then(|| run.disruption()).flatten(),
            broken,
            replay_scenario: None,
            stopped,
            simulated_until,
            event_count: event_count(&run),
        })
    }

    /// Returns the times at which the predicate must hold. A fault that is never healed suspends the promise only for
    /// the recovery time after its start.
    fn due_times(&self, scenario: &Scenario) -> Vec<Time> {
        let permanent_faults: Vec<usize> = unhealed_faults(scenario, scenario.script.len()).collect();
        let is_due = |at: &Time| {
            let Some(within) = self.promise.within else { return true };
            let applied_count = scenario.script.partition_point(|scheduled| scheduled.at <= *at);
            let last = scenario.script[..applied_count]
                .iter()
                .rfind(|scheduled| !changes_setting(scenario, scheduled))
                .map_or(Time::ZERO, |scheduled| scheduled.at);
            last + within <= *at
                && unhealed_faults(scenario, applied_count).all(|index| permanent_faults.contains(&index))
        };
        (1..=scenario.until.0.div_ceil(POLL_INTERVAL.0))
            .map(|index| Time(index * POLL_INTERVAL.0).min(scenario.until))
            .filter(is_due)
            .collect()
    }
}

/// Rescans the interval before a failure in finer steps, so that the lab opens while the cause is still visible.
fn first_failure_before(run: &mut Run, predicate: &Predicate, end: Time) -> Option<(Time, Sentence)> {
    const STEP_COUNT: u64 = 10;
    let step_us = POLL_INTERVAL.0 / STEP_COUNT;
    let earlier_poll_count = end.0.saturating_sub(1) / POLL_INTERVAL.0;
    let previous_poll_us = earlier_poll_count * POLL_INTERVAL.0;
    (1..STEP_COUNT).map(|step| Time(previous_poll_us + step * step_us)).take_while(|at| *at < end).find_map(|at| {
        run.seek(at);
        let facts = Facts::gather(run, [predicate], QuotedEvents::default());
        let finding = facts.evaluate(predicate);
        (finding.is_known && !finding.holds).then(|| (at, describe_failure(&facts, predicate)))
    })
}

/// Explains why a predicate doesn't hold, as a clause.
fn describe_failure(facts: &Facts, predicate: &Predicate) -> Sentence {
    let fails = |operand: &&Predicate| {
        let finding = facts.evaluate(operand);
        finding.is_known && !finding.holds
    };
    let clause = match predicate {
        Predicate::All(operands) => operands.iter().find(fails).map(|operand| describe_failure(facts, operand)),
        Predicate::Figure { name, at_least, at_most } => facts.figure(name).and_then(|value| {
            let figure = figure_name(name);
            Some(match at_most.filter(|max| value > i64::from(*max)) {
                Some(0) => say!(figure_exceeds_zero, "{figure}: {value}, but the promise allows none"),
                Some(limit) => {
                    say!(figure_exceeds_promise, "{figure}: {value}, but the promise allows at most {limit}")
                }
                None => {
                    let limit = (*at_least)?;
                    say!(figure_misses_promise, "{figure}: {value}, but the promise needs at least {limit}")
                }
            })
        }),
        Predicate::Linearizable(true) => facts.history_failure(Level::Linearizable),
        Predicate::Consistent { model, holds: true } => facts.history_failure(*model),
        _ => None,
    };
    clause.unwrap_or_else(|| facts.evaluate(predicate).description)
}
