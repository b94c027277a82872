//! Judging a run by its lab's own promise.

use model::headline::format_span;
use model::scenario::ValidationError;
use registry::{Run, Scenario};
use sim::{Span, Time};

use super::{ANSWERS, Broken, Judge, NEVER_PANICS, Verdict, history_promise};
use crate::facts::{Facts, QuotedEvents};
use crate::history::Level;
use crate::hunt::promise::{LabPromise, changes_setting, unrepaired};
use crate::predicate::Predicate;
use crate::stop::{Stop, events_of};

/// The time between two looks at a predicate.
const STRIDE: Span = Span::from_secs(1);

impl LabPromise {
    /// Judges a run. `consistency` is a model to check besides the promise.
    pub(super) fn judge(&self, run: &Scenario, consistency: Option<Level>) -> Result<Verdict, ValidationError> {
        let mut verdict = Verdict { broken: None, asked: None, stopped: None, simulated: Time::ZERO, events: 0 };
        if !self.is_fair(run) {
            verdict.stopped = Some(Stop { at: Time::ZERO, why: "a fault is never repaired".to_owned() });
            return Ok(verdict);
        }
        let consistency = consistency.or(self.promise.consistency);
        if !self.invariants.is_empty() || consistency.is_some() {
            verdict = self.judge_safety(run, consistency)?;
        }
        if let Some(that) = self.promise.that.as_ref().filter(|_| verdict.broken.is_none()) {
            let watched = self.watch(run, that)?;
            verdict = Verdict { stopped: watched.stopped.or(verdict.stopped), ..watched };
        }
        Ok(verdict)
    }

    fn judge_safety(&self, run: &Scenario, consistency: Option<Level>) -> Result<Verdict, ValidationError> {
        let by = |name: Option<&str>| Judge { promise: name.map(str::to_owned), consistency, ..Judge::default() };
        let history = consistency.map(history_promise);
        let counted = || self.invariants.iter().copied().chain(history.as_deref());
        let counts = |name: &str| {
            counted().any(|it| it == name) || name == NEVER_PANICS || (name == ANSWERS && !self.promise.has_checks())
        };
        let mut verdict = by(None).judge(run)?;
        // A run ends at its first violation, so one that doesn't count can hide one that does.
        if verdict.broken.as_ref().is_some_and(|broken| !counts(&broken.promise)) {
            for name in counted() {
                verdict = by(Some(name)).judge(run)?;
                if verdict.broken.is_some() {
                    break;
                }
            }
        }
        let own_history = self.promise.consistency.map(history_promise);
        if let Some(broken) = &mut verdict.broken
            && self.promise.invariants.iter().chain(&own_history).any(|name| *name == broken.promise)
        {
            broken.promise.clone_from(&self.promise.text);
        }
        Ok(verdict)
    }

    /// Looks at the predicate whenever it is due. The run is undecided unless the last look can tell.
    fn watch(&self, scenario: &Scenario, that: &Predicate) -> Result<Verdict, ValidationError> {
        let (mut run, mut quoted_events) = (scenario.start()?, QuotedEvents::default());
        let (mut broken, mut unknown) = (None, Some("the run ends before the promise is due".to_owned()));
        for at in self.moments_due(scenario) {
            run.seek(at);
            if let Some(stop) = Stop::of(&run).filter(|stop| stop.at <= at) {
                unknown = Some(stop.why);
                break;
            }
            let facts = Facts::gather(&run, [that], quoted_events);
            let finding = facts.judge(that);
            unknown = (!finding.known).then(|| finding.found.clone());
            if finding.known && !finding.holds {
                let earlier = self.promise.within.is_none().then(|| first_failure_before(&mut run, that, at));
                let (at, found) = earlier.flatten().unwrap_or_else(|| (at, describe_failure(&facts, that)));
                let facts = format!("{found} (at {})", format_span(Span(at.0)));
                broken = Some(Broken { promise: self.promise.text.clone(), at, facts });
                break;
            }
            quoted_events = facts.quoted_events;
        }
        let simulated = run.cursor_time();
        let stopped = unknown.map(|why| Stop { at: simulated, why });
        Ok(Verdict { broken, asked: None, stopped, simulated, events: events_of(&run) })
    }

    /// Returns the moments at which the predicate has to hold. A fault that is never repaired excuses only its start.
    fn moments_due(&self, run: &Scenario) -> Vec<Time> {
        let lasting: Vec<usize> = unrepaired(run, run.script.len()).collect();
        let is_due = |at: &Time| {
            let Some(within) = self.promise.within else { return true };
            let done = run.script.partition_point(|it| it.at <= *at);
            let last = run.script[..done].iter().rfind(|it| !changes_setting(run, it)).map_or(Time::ZERO, |it| it.at);
            last + within <= *at && unrepaired(run, done).all(|nth| lasting.contains(&nth))
        };
        (1..=run.until.0.div_ceil(STRIDE.0)).map(|nth| Time(nth * STRIDE.0).min(run.until)).filter(is_due).collect()
    }
}

/// Looks closer at the stride before a failure, so that the lab opens while the cause is still in the picture.
fn first_failure_before(run: &mut Run, that: &Predicate, end: Time) -> Option<(Time, String)> {
    let start = end.0.saturating_sub(1) / STRIDE.0 * STRIDE.0;
    (1..10).map(|tenth| Time(start + tenth * STRIDE.0 / 10)).take_while(|at| *at < end).find_map(|at| {
        run.seek(at);
        let facts = Facts::gather(run, [that], QuotedEvents::default());
        let finding = facts.judge(that);
        (finding.known && !finding.holds).then(|| (at, describe_failure(&facts, that)))
    })
}

/// Says why a predicate doesn't hold, as a clause.
fn describe_failure(facts: &Facts, that: &Predicate) -> String {
    let fails = |part: &&Predicate| {
        let finding = facts.judge(part);
        finding.known && !finding.holds
    };
    let clause = match that {
        Predicate::All(parts) => parts.iter().find(fails).map(|part| describe_failure(facts, part)),
        Predicate::Figure { name, at_least, at_most } => facts.figure(name).and_then(|value| {
            let above = at_most.filter(|most| value > i64::from(*most)).map(|most| ("above", most));
            let (side, limit) = above.or(at_least.map(|least| ("below", least)))?;
            Some(format!("“{name}” is {value}, {side} the limit of {limit}"))
        }),
        _ => None,
    };
    clause.unwrap_or_else(|| facts.judge(that).found)
}
