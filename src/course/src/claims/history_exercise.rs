//! Checks that a history exercise has the verdicts that its lesson claims, and that its challenge works.

use check::history::{Level, Verdict};
use labs::history_exercise::{self, Aim, Board};

use super::challenge::{NEEDS_ACTION, SOLUTION_WORKS, SOLVED_WITHOUT_ACTION};
use super::report::{Location, Mismatch, Report};
use crate::BoardBlock;

pub(super) fn replay(file: &str, block: &BoardBlock) -> Report {
    let exercise = &block.board;
    let location = Location { file, line: block.line, lab: &exercise.id };
    let history = history_exercise::history(&exercise.processes, &exercise.acts);
    let levels: Vec<Level> = block.holds.iter().chain(&block.fails).copied().collect();
    let verdicts = history_exercise::report(&history, &levels);

    let mut report = Report::default();
    for (levels, should_hold) in [(&block.holds, true), (&block.fails, false)] {
        for &level in levels {
            let verdict = verdicts.as_ref().and_then(|verdicts| verdicts.verdict(level));
            report.record(location, check_verdict(level, verdict, should_hold));
        }
    }
    if let Some(challenge) = &exercise.aim {
        report.record(location, check_solution(exercise, challenge));
        report.record(location, check_needs_action(exercise, challenge));
    }
    report
}

fn check_verdict(level: Level, verdict: Option<&Verdict>, should_hold: bool) -> Result<(), Mismatch> {
    let found = match verdict {
        Some(Verdict::Holds) if should_hold => return Ok(()),
        Some(Verdict::Fails(_)) if !should_hold => return Ok(()),
        Some(Verdict::Holds) => format!("it is {}", level.phrase()),
        Some(Verdict::Fails(witness)) => witness.sentence.clone(),
        _ => "unknown".to_owned(),
    };
    let negation = if should_hold { "" } else { "not " };
    Err(Mismatch::new(format!("that it is {negation}{}", level.phrase()), found))
}

fn check_solution(exercise: &Board, challenge: &Aim) -> Result<(), Mismatch> {
    let goals = challenge.reached(&exercise.processes, &challenge.solution);
    let unmet: Vec<String> = goals.into_iter().filter(|goal| !goal.holds).map(|goal| goal.text).collect();
    if unmet.is_empty() {
        return Ok(());
    }
    Err(Mismatch::new(SOLUTION_WORKS, format!("not reached: {}", unmet.join("; "))))
}

fn check_needs_action(exercise: &Board, challenge: &Aim) -> Result<(), Mismatch> {
    if challenge.is_met(&exercise.processes, &exercise.acts) {
        return Err(Mismatch::new(NEEDS_ACTION, SOLVED_WITHOUT_ACTION));
    }
    Ok(())
}
