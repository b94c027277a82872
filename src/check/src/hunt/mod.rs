//! Hunting: many runs of one scenario, each with its own seed and its own random faults, until one breaks a promise;
//! and the smallest scenario that still breaks it.
//!
//! It knows no protocol's insides: runs are judged by their invariants, and by what their clients saw.

mod aimed;
#[cfg(not(split))]
mod fewer;
pub mod judge;
pub mod mix;
#[cfg(not(split))]
mod panics;
mod promise;
mod round;
pub mod schedule;
pub mod shrink;
mod simpler;
mod story;

use core::ops::Range;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc;
use std::thread;

use model::scenario::ValidationError;
use registry::Scenario;
use sim::Time;

pub use crate::stop::Stop;
pub use judge::{Broken, Judge, Verdict};
pub use mix::{Kind, Mix};
pub use promise::{LabPromise, Promise, without_readers_faults};
pub use round::round_amounts;
pub use schedule::Shape;
pub use shrink::{Shrunk, shrink, shrink_actions};

/// How a hunt goes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Options {
    /// Which seeds are tried, in this order.
    pub seeds: Range<u64>,
    /// The most faults and requests of a run.
    pub faults: u32,
    /// Which, and how often.
    pub mix: Mix,
    /// How long each run is.
    pub until: Time,
    /// What each run is judged by.
    pub judge: Judge,
    /// How many threads run. The result does not depend on it.
    pub jobs: u32,
    /// The most runs that shrinking takes.
    pub shrink_runs: u32,
}

/// A thousand seeds of a minute each, on one thread.
impl Default for Options {
    fn default() -> Self {
        Self {
            seeds: 0..1_000,
            faults: 40,
            mix: Mix::default(),
            until: Time(60_000_000),
            judge: Judge::default(),
            jobs: 1,
            shrink_runs: 4_000,
        }
    }
}

/// How much was tried.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// How many seeds.
    pub seeds: u64,
    /// How much virtual time they had together, in µs.
    pub simulated_us: u64,
    /// How many events.
    pub events: u64,
    /// The runs that a limit of the simulator stopped before their end, if there were any.
    pub stopped: Option<Stopped>,
}

/// Runs that were not judged to their end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stopped {
    /// How many.
    pub runs: u64,
    /// The smallest seed of them.
    pub seed: u64,
    /// Where its run was stopped, and why.
    pub first: Stop,
}

impl Tally {
    fn add(&mut self, seed: u64, verdict: &Verdict) {
        self.seeds += 1;
        self.simulated_us += verdict.simulated.0;
        self.events += u64::from(verdict.events);
        let Some(stop) = &verdict.stopped else { return };
        let stopped = self.stopped.get_or_insert_with(|| Stopped { runs: 0, seed, first: stop.clone() });
        stopped.runs += 1;
        if seed < stopped.seed {
            (stopped.seed, stopped.first) = (seed, stop.clone());
        }
    }
}

/// What a hunt came to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// No seed broke a promise.
    Clean(Tally),
    /// One did.
    Found(Box<Found>),
}

/// A run that broke a promise. The same for the same scenario and options, but for the tally.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    /// The smallest seed that broke one.
    pub seed: u64,
    /// The scenario as it was staged for that seed.
    pub staged: Scenario,
    /// What it broke.
    pub broken: Broken,
    /// The smallest scenario found that breaks the same promise.
    pub shrunk: Scenario,
    /// How that breaks it.
    pub shrunk_broken: Broken,
    /// How many runs shrinking took.
    pub shrink_runs: u32,
    /// How much was tried before it was found. More threads try more.
    pub tally: Tally,
}

/// The schedule of this seed, in order of time. The same for the same seed and shape, everywhere.
pub fn schedule(seed: u64, shape: &Shape) -> Vec<model::scenario::Scheduled> {
    match &shape.workload {
        Some(workload) => aimed::schedule(seed, shape, workload),
        None => schedule::at_random_times(seed, shape),
    }
}

/// The scenario with this seed, and its own script joined by the faults that the seed draws.
pub fn stage(scenario: &Scenario, seed: u64, options: &Options) -> Scenario {
    let mut staged = Scenario { seed, until: options.until, ..scenario.clone() };
    staged.script.retain(|scheduled| scheduled.at <= staged.until);
    if let Some(lab) = &options.judge.lab {
        return stage_for(lab, staged, options);
    }
    let shape = Shape::of(&staged, options.faults, &options.mix).leaving(options.judge.live, staged.until);
    staged.script.extend(schedule(seed, &shape));
    staged.script.sort_by_key(|scheduled| scheduled.at);
    staged
}

/// Adds the faults that a lab's promise is meant to survive, and requests.
fn stage_for(lab: &LabPromise, mut staged: Scenario, options: &Options) -> Scenario {
    let promise = &lab.promise;
    let mut shape = Shape::of(&staged, options.faults, &options.mix);
    let delay = promise.from.since(Time::ZERO);
    shape.quiet_from = promise.to.map_or(shape.quiet_from, |to| to.min(staged.until) - delay);
    // A predicate measures the lab's own requests.
    shape.mix.weights.retain(|(kind, _)| *kind != Kind::Request || promise.that.is_none());
    for (position, mut scheduled) in (0..).zip(schedule(staged.seed, &shape)) {
        if let Some(requests) = lab.story_requests.as_ref().filter(|_| story::is_client_request(&scheduled.action)) {
            let Some(request) = story::draw(requests, staged.seed, position) else { continue };
            scheduled.action = request;
            if options.judge.consistency.or(promise.consistency).is_some() {
                story::make_distinct(&mut scheduled.action, &staged.script);
            }
        }
        scheduled.at = Time(scheduled.at.0 + delay.0);
        if scheduled.at <= staged.until && promise.allows(&scheduled.action, &staged.nodes) {
            staged.script.push(scheduled);
        }
    }
    staged.script.sort_by_key(|scheduled| scheduled.at);
    promise.with_time_to_recover(staged)
}

/// Judges a scenario with its own seed and without further faults, and shrinks it if it breaks a promise.
///
/// # Errors
/// Why the scenario can't be run.
pub fn as_it_stands(scenario: &Scenario, options: &Options) -> Result<Option<Found>, ValidationError> {
    let (verdict, mut tally) = (options.judge.judge(scenario)?, Tally::default());
    tally.add(scenario.seed, &verdict);
    Ok(verdict.broken.map(|broken| found(scenario.clone(), broken, options, tally)))
}

/// Tries each seed until one breaks a promise. Says after each how much has been tried.
///
/// # Errors
/// Why the scenario can't be run.
pub fn hunt(
    scenario: &Scenario,
    options: &Options,
    mut progress: impl FnMut(&Tally),
) -> Result<Outcome, ValidationError> {
    let next = AtomicU64::new(options.seeds.start);
    // No seed from here on matters: a smaller one has been found.
    let bound = AtomicU64::new(options.seeds.end);
    let mut tally = Tally::default();
    let mut first: Option<(u64, Result<Broken, ValidationError>)> = None;
    thread::scope(|scope| {
        let (sender, receiver) = mpsc::channel();
        for _ in 0..options.jobs.max(1) {
            let (sender, next, bound) = (sender.clone(), &next, &bound);
            scope.spawn(move || {
                loop {
                    let seed = next.fetch_add(1, Ordering::Relaxed);
                    if seed >= bound.load(Ordering::Relaxed) {
                        return;
                    }
                    let judged = options.judge.judge(&stage(scenario, seed, options));
                    if !matches!(&judged, Ok(Verdict { broken: None, .. })) {
                        bound.fetch_min(seed, Ordering::Relaxed);
                    }
                    if sender.send((seed, judged)).is_err() {
                        return;
                    }
                }
            });
        }
        drop(sender);
        for (seed, judged) in receiver {
            let end = match judged {
                Ok(verdict) => {
                    tally.add(seed, &verdict);
                    verdict.broken.map(Ok)
                }
                Err(invalid) => Some(Err(invalid)),
            };
            if let Some(end) = end
                && first.as_ref().is_none_or(|(other, _)| seed < *other)
            {
                first = Some((seed, end));
            }
            progress(&tally);
        }
    });
    let Some((seed, end)) = first else { return Ok(Outcome::Clean(tally)) };
    let broken = end?;
    Ok(Outcome::Found(Box::new(found(stage(scenario, seed, options), broken, options, tally))))
}

/// Shrinks what was found.
fn found(staged: Scenario, broken: Broken, options: &Options, tally: Tally) -> Found {
    let same = |scenario: &Scenario| {
        let verdict = options.judge.judge(scenario).ok()?;
        let again = verdict.broken.filter(|again| again.promise == broken.promise)?;
        Some((again, verdict.asked))
    };
    // A lab's promise is made for its own nodes.
    let shrink = if options.judge.lab.is_some() { shrink_actions } else { shrink };
    let small = shrink(&staged, options.shrink_runs, &mut |candidate| same(candidate).map(|(again, _)| again.at));
    let (shrunk_broken, asked) = same(&small.scenario).unwrap_or_else(|| (broken.clone(), None));
    Found {
        seed: staged.seed,
        broken,
        shrunk: asked.unwrap_or(small.scenario),
        shrunk_broken,
        shrink_runs: small.runs,
        staged,
        tally,
    }
}
