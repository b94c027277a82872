//! What a course claims of attacks: how those in a lesson's text end, and that each repair is broken and can be fixed.

use super::Failure;
use crate::course::{AttackClaim, Expected};
use crate::repair::Repair;
use labs::attack::{self, Outcome, Report};

/// Runs an attack of a lesson, unless nothing is claimed of it.
pub(super) fn replay(file: &str, claim: &AttackClaim) -> Option<Result<(), Failure>> {
    let expected = claim.expected?;
    let mut first_other = None;
    let result = attack::run(&claim.target, &claim.preset.plan, &mut |report| {
        if let Report::Run(run) = report
            && run.outcome != Outcome::Survived
        {
            first_other.get_or_insert((run.number, run.outcome));
        }
    });
    let found = match (result, first_other, expected) {
        (Err(why), ..) => why,
        (_, None, Expected::Survives) => return Some(Ok(())),
        (_, Some((number, Outcome::Broken)), Expected::BreaksWithin(runs)) if number <= runs => return Some(Ok(())),
        (_, None, _) => format!("it survives {} runs", claim.preset.plan.runs),
        (_, Some((number, Outcome::Undecided(why))), _) => format!("run {number} is undecided: {why}"),
        (_, Some((number, _)), _) => format!("run {number} breaks it"),
    };
    let claimed = match expected {
        Expected::Survives => "that it survives the attack".to_owned(),
        Expected::BreaksWithin(runs) => format!("that the attack breaks it within {runs} runs"),
    };
    Some(Err(Failure { file: file.to_owned(), line: claim.line, lab: claim.lab.clone(), claimed, found }))
}

/// Attacks a repair's script, which has to break, and its solution, which has to survive.
pub(super) fn replay_repair(repair: &Repair) -> [Result<(), Failure>; 2] {
    let failure = |claimed: &str, found| {
        Err(Failure { file: repair.file.clone(), line: 1, lab: repair.id.clone(), claimed: claimed.to_owned(), found })
    };
    let (planted, solved) = (repair.attack(&repair.exercise.script), repair.attack(&repair.exercise.solution));
    [
        match planted.count(&Outcome::Broken) {
            0 => failure("that its script has a bug", "no run breaks it; add a [[trap]] that does".to_owned()),
            _ => Ok(()),
        },
        if solved.has_survived() {
            Ok(())
        } else {
            failure("that its solution survives", solved.facts.unwrap_or_else(|| "a run is undecided".to_owned()))
        },
    ]
}
