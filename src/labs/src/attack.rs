//! Attacks: hunts that report as they go, so that a page can show them.
//!
//! The page runs them in a worker, and `cutset` runs the same code to check what lessons claim.

mod plan;
pub mod repair;
mod report;
mod target;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use check::hunt::{Broken, round_amounts, shrink_actions, stage, without_readers_faults};
use model::headline::format_span;
use model::scenario::{Scheduled, ValidationError};
use model::words::{Names, describe_action};
use registry::{Run, Scenario};
use serde::Serialize;
use serde::de::DeserializeOwned;
use sim::Span;

use crate::{decode_run, encode_run};
pub use plan::{FaultGroup, Plan, Preset, RUN_COUNTS};
pub use report::{Counterexample, Mark, Outcome, Report, RunReport};
pub use target::{DeclaredPromise, Target};

/// How long a counterexample goes on after its violation.
const AFTERMATH: Span = Span::from_secs(2);
/// The most runs that shrinking takes.
const SHRINK_RUNS: u32 = 1_500;
const UNREADABLE_JOB: &str = "the page and its worker are of different versions. Reload the page";

/// Carries out what a page has sent to its worker: a [`Target`]'s code and promise, and a [`Plan`], in [`to_text`].
///
/// # Errors
/// Why it can't be run, as a clause.
pub fn run_job(job: &str, report: &mut dyn FnMut(Report)) -> Result<(), String> {
    let (code, declared, plan): (String, _, Plan) = from_text(job).ok_or(UNREADABLE_JOB)?;
    let (scenario, _) = decode_run(&code).map_err(|bad| bad.to_string())?;
    run(&Target { run: scenario, declared }, &plan, report)
}

/// Tries the plan's seeds in order, and shrinks the first run that breaks the promise.
///
/// If the lab's own run breaks it, that is run 1, because other seeds and faults could hide what the reader sees.
///
/// # Errors
/// Why the attack can't be run, as a clause.
pub fn run(target: &Target, plan: &Plan, report: &mut dyn FnMut(Report)) -> Result<(), String> {
    target.check()?;
    try_seeds(target, plan, report).map_err(|invalid| invalid.to_string())
}

fn try_seeds(target: &Target, plan: &Plan, report: &mut dyn FnMut(Report)) -> Result<(), ValidationError> {
    let (options, own_run) = (target.options(plan), target.own_run());
    let judge = &options.judge;
    for seed in plan.seeds() {
        let own_failure = (seed == 1).then(|| judge.judge(&own_run)).transpose()?.filter(|it| it.broken.is_some());
        let staged = if own_failure.is_some() { own_run.clone() } else { stage(&target.run, seed.into(), &options) };
        let verdict = own_failure.map_or_else(|| judge.judge(&staged), Ok)?;
        let outcome = match (&verdict.broken, verdict.stopped) {
            (Some(_), _) => Outcome::Broken,
            (None, Some(stop)) => Outcome::Undecided(stop.why),
            (None, None) => Outcome::Survived,
        };
        report(Report::Run(RunReport { number: seed, outcome, marks: Mark::all_of(&staged) }));
        if let Some(broken) = verdict.broken {
            let (shrunk, broken) =
                shrink_lab_run(&|run| judge.judge(run).ok()?.broken, &own_run, &staged, broken, report);
            let mut replay = shrunk.start()?;
            replay.seek(shrunk.script.last().map_or(broken.at, |last| last.at.max(broken.at)));
            report(Report::Shrunk(counterexample(seed, &shrunk, broken, Some(&replay))));
            break;
        }
    }
    Ok(())
}

/// Shrinks a failure of a lab, and rounds its amounts.
fn shrink_lab_run(
    judge: &dyn Fn(&Scenario) -> Option<Broken>,
    own_run: &Scenario,
    staged: &Scenario,
    broken: Broken,
    report: &mut dyn FnMut(Report),
) -> (Scenario, Broken) {
    let promise = broken.promise.clone();
    let judge = |run: &Scenario| judge(run).filter(|again| again.promise == promise);
    // The reader's faults can hide the lesson's own failure. Then random faults may do no more than undo them.
    let undisturbed = Scenario { script: without_readers_faults(own_run), ..own_run.clone() };
    let start = if staged != own_run && undisturbed != *own_run && judge(&undisturbed).is_some() {
        report(Report::Smaller { marks: Mark::all_of(staged), code: encode_run(staged, broken.at.min(staged.until)) });
        &undisturbed
    } else {
        staged
    };
    let (mut shrunk, mut broken) = shrink_and_report(&judge, start, broken, report);
    round_amounts(&mut shrunk, &mut |rounded| judge(rounded).map(|again| broken = again).is_some());
    shrunk.until = shrunk.until.max((broken.at + AFTERMATH).min(start.until));
    (shrunk, broken)
}

/// Reports the run as it is, and again whenever it has become smaller.
fn shrink_and_report(
    judge: &dyn Fn(&Scenario) -> Option<Broken>,
    staged: &Scenario,
    mut broken: Broken,
    report: &mut dyn FnMut(Report),
) -> (Scenario, Broken) {
    let mut fewest = usize::MAX;
    let shrunk = shrink_actions(staged, SHRINK_RUNS, &mut |candidate| {
        broken = judge(candidate).filter(|again| again.promise == broken.promise)?;
        let marks = Mark::all_of(candidate);
        if marks.len() < fewest {
            fewest = marks.len();
            report(Report::Smaller { marks, code: encode_run(candidate, broken.at.min(candidate.until)) });
        }
        Some(broken.at)
    });
    (shrunk.scenario, broken)
}

/// Puts a shrunk run into words. With a `replay` of it, they are those of its lab.
fn counterexample(
    number: u32,
    shrunk: &Scenario,
    Broken { promise, at, facts }: Broken,
    replay: Option<&Run>,
) -> Counterexample {
    let names = Names::of_scenario(shrunk);
    let describe = |scheduled: &Scheduled| {
        let action = &scheduled.action;
        let action = replay.map_or_else(|| describe_action(&names, action), |run| run.describe_action(action));
        format!("At {}, {action}", format_span(Span(scheduled.at.0)))
    };
    Counterexample {
        number,
        code: encode_run(shrunk, at.min(shrunk.until)),
        promise,
        invariant: replay.and_then(|run| run.headline_at(at)?.violated_invariant).map(str::to_owned),
        facts,
        marks: Mark::all_of(shrunk),
        actions: shrunk.script.iter().map(describe).collect(),
    }
}

/// Encodes a message between a page and its worker, or an attribute of the page. Both are of the same build.
pub fn to_text(message: &impl Serialize) -> String {
    URL_SAFE_NO_PAD.encode(postcard::to_allocvec(message).expect("it is made of strings, numbers, lists and enums"))
}

/// Decodes what [`to_text`] wrote.
pub fn from_text<T: DeserializeOwned>(text: &str) -> Option<T> {
    postcard::from_bytes(&URL_SAFE_NO_PAD.decode(text).ok()?).ok()
}
