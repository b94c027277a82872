//! Checks the outcomes of attacks: those that a lesson's text starts, and those on a repair's two scripts.

use attacks::{Outcome, Report};

use super::report::Mismatch;
use crate::types::Repair;
use crate::{AttackClaim, ExpectedOutcome};

pub(super) fn check_outcome(claim: &AttackClaim, expected: ExpectedOutcome) -> Result<(), Mismatch> {
    let claimed = match expected {
        ExpectedOutcome::Survives => "that it survives the attack".to_owned(),
        ExpectedOutcome::BreaksWithin(run_count) => format!("that the attack breaks it within {run_count} runs"),
    };
    let first_failure = find_first_failure(claim).map_err(|error| Mismatch::new(&claimed, error))?;
    let found = match (first_failure, expected) {
        (None, ExpectedOutcome::Survives) => return Ok(()),
        (Some((number, Outcome::Broken)), ExpectedOutcome::BreaksWithin(run_count)) if number <= run_count => {
            return Ok(());
        }
        (None, _) => format!("it survives {} runs", claim.preset.options.run_count),
        (Some((number, Outcome::Undecided(reason))), _) => format!("run {number} is undecided: {reason}"),
        (Some((number, _)), _) => format!("run {number} breaks it"),
    };
    Err(Mismatch { claimed, found })
}

/// Returns the number and outcome of the first run that is broken or undecided.
fn find_first_failure(claim: &AttackClaim) -> Result<Option<(u32, Outcome)>, String> {
    let mut first_failure = None;
    attacks::run(&claim.target, &claim.preset.options, &mut |report| {
        if let Report::Run(run) = report
            && run.outcome != Outcome::Survived
        {
            first_failure.get_or_insert((run.number, run.outcome));
        }
    })?;
    Ok(first_failure)
}

pub(super) fn check_planted_bug(repair: &Repair) -> Result<(), Mismatch> {
    let result = repair.attack(&repair.exercise.script);
    if result.count(&Outcome::Broken) > 0 {
        return Ok(());
    }
    Err(Mismatch::new("that its script has a bug", "no run breaks it; add a [[trap]] that does"))
}

pub(super) fn check_solution(repair: &Repair) -> Result<(), Mismatch> {
    let result = repair.attack(&repair.exercise.solution);
    if result.has_survived() {
        return Ok(());
    }
    Err(Mismatch::new("that its solution survives", result.failure_summary.as_deref().unwrap_or("a run is undecided")))
}
