//! Attacks: hunts that report their progress, so that a page can show it.
//!
//! [`run`] attacks a lab, and [`repair::run`] attacks a reader's script. The page calls them in a Web Worker, and
//! `cutset` calls them natively to check the lessons' claims. Errors are clauses that the page puts into a sentence.

mod message;
mod plan;
pub mod repair;
mod report;
mod shrink;
mod target;

use check::hunt::with_random_faults;
use model::scenario::ValidationError;

use crate::encoding::decode_run;
use message::VERSION_MISMATCH;
use shrink::{describe_counterexample, shrink_lab_run};

pub use message::{decode_message, encode_message};
pub use plan::{FaultGroup, Plan, Preset, RUN_COUNTS};
pub use report::{Counterexample, Mark, Outcome, Report, RunReport, Violation};
pub use target::{DeclaredPromise, Target};

/// The worker's entry point. `job` holds a run code, an optional promise and a [`Plan`]; see [`encode_message`].
pub fn run_job(job: &str, report: &mut dyn FnMut(Report)) -> Result<(), String> {
    let (code, declared_promise, plan): (String, _, Plan) = decode_message(job).ok_or(VERSION_MISMATCH)?;
    let (scenario, _) = decode_run(&code).map_err(|error| error.to_string())?;
    run(&Target { scenario, declared_promise }, &plan, report)
}

/// Tries the plan's seeds in order, and shrinks the first run that breaks the promise.
///
/// If the target already breaks it without random faults, that counts as run 1, because other seeds and faults could
/// hide the failure that the reader is looking at.
pub fn run(target: &Target, plan: &Plan, report: &mut dyn FnMut(Report)) -> Result<(), String> {
    target.validate()?;
    try_seeds(target, plan, report).map_err(|error| error.to_string())
}

fn try_seeds(target: &Target, plan: &Plan, report: &mut dyn FnMut(Report)) -> Result<(), ValidationError> {
    let options = target.hunt_options(plan);
    let checker = &options.checker;
    let original = target.original_run();
    for seed in plan.seeds() {
        let (scenario, verdict) = if seed == 1
            && let verdict = checker.check(&original)?
            && verdict.broken.is_some()
        {
            (original.clone(), verdict)
        } else {
            let scenario = with_random_faults(&target.scenario, seed.into(), &options);
            let verdict = checker.check(&scenario)?;
            (scenario, verdict)
        };
        let outcome = match (&verdict.broken, verdict.stopped) {
            (Some(_), _) => Outcome::Broken,
            (None, Some(stop)) => Outcome::Undecided(stop.reason),
            (None, None) => Outcome::Survived,
        };
        report(Report::Run(RunReport { number: seed, outcome, marks: Mark::from_script(&scenario) }));

        if let Some(violation) = verdict.broken {
            let find_violation = |candidate: &_| checker.check(candidate).ok()?.broken;
            let (shrunk, violation) = shrink_lab_run(&find_violation, &original, &scenario, violation, report);
            let mut replay = shrunk.start()?;
            replay.seek(shrunk.script.last().map_or(violation.at, |last| last.at.max(violation.at)));
            report(Report::Shrunk(describe_counterexample(seed, &shrunk, violation, Some(&replay))));
            break;
        }
    }
    Ok(())
}
