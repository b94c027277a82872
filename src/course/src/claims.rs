//! Replays what the lessons claim: each lab's claims, each history's models, each question's answer, and each challenge.

mod attacks;
mod attempt;
mod luck;
mod missed;
mod why;

use core::fmt;

use check::history::{Level, Verdict};
use check::{Finding, stop};
use registry::Scenario;
use serde::Serialize;
use sim::Time;

use crate::course::{BoardBlock, Course, LabBlock, Page, Prevented};
use crate::repair::Repair;
use attempt::{attempt, first_reached};
use labs::board::{self, Act, Aim};
use labs::{Challenge, Claim, Lab};
use why::Mismatch;

pub use luck::{Luck, SEEDS, Unlucky, replay_with_seeds};

/// What replaying found.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// How many claims, answers, moments that readers are shown, challenge runs and searches were judged.
    pub replayed: usize,
    /// How many runs were searched for what is prevented.
    pub searched: usize,
    /// Those that are false.
    pub failed: Vec<Failure>,
}

/// A claim that is false.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Failure {
    /// The lesson's file.
    pub file: String,
    /// The claim's line in it, from 1.
    pub line: usize,
    /// The lab's id.
    pub lab: String,
    /// What was claimed.
    pub claimed: String,
    /// What happened.
    pub found: String,
}

/// `lesson.md:42: lab two-leaders: claimed at 4000 ms: 2 leaders at this moment; found: D leads in term 3`.
impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { file, line, lab, claimed, found } = self;
        write!(f, "{file}:{line}: lab {lab}: claimed {claimed}; found: {found}")
    }
}

/// Replays every claim of the course.
pub fn replay(course: &Course) -> Report {
    let mut report = replay_pages(course.pages());
    report.add(replay_repairs(&course.repairs));
    report
}

/// Attacks the script and the solution of each repair.
pub fn replay_repairs<'c>(repairs: impl IntoIterator<Item = &'c Repair>) -> Report {
    Report::of(repairs.into_iter().flat_map(attacks::replay_repair))
}

/// Replays every claim of some of its pages.
pub fn replay_pages<'c>(pages: impl IntoIterator<Item = &'c Page>) -> Report {
    let mut report = Report::default();
    for page in pages {
        report.add(replay_page(page));
    }
    report
}

/// Replays every claim of one page.
pub fn replay_page(page: &Page) -> Report {
    let mut report = Report::default();
    for block in page.labs() {
        report.add(replay_lab(&page.file, block));
    }
    for block in page.boards() {
        report.board(&page.file, block);
    }
    let attacks = page.attacks.iter().chain(page.predicts().filter_map(|predict| predict.attack.as_deref()));
    report.add(Report::of(attacks.filter_map(|claim| attacks::replay(&page.file, claim))));
    for predict in page.predicts() {
        if let Some(block) = page.lab(&predict.plate) {
            let answer = predict.at.map(|at| Shown { line: predict.line, what: "the answer to a question", at });
            report.judge(&page.file, &block.lab, &predict.claims, answer.as_slice());
        }
    }
    report
}

/// Replays one lab's claims and its challenge, and searches for what is prevented. `file` is named in failures.
pub fn replay_lab(file: &str, block: &LabBlock) -> Report {
    let mut report = replay_alone(file, block.line, &block.lab, &block.claims);
    let linked = block.linked.iter().map(|&at| Shown { line: block.line, what: "what a text links to", at });
    report.judge(file, &block.lab, &[], &linked.collect::<Vec<_>>());
    for (line, result) in why::replay(block) {
        report.replayed += 1;
        let (file, lab) = (file.to_owned(), block.lab.id.clone());
        report.failed.extend(result.err().map(|Mismatch { claimed, found }| Failure {
            file,
            line,
            lab,
            claimed,
            found,
        }));
    }
    if let (Some(challenge), Some(prevented)) = (&block.lab.challenge, &block.prevented) {
        report.search(file, block, challenge, prevented);
    }
    report
}

/// Replays claims about a lab and its challenge, without any search. `file` is named in failures, and the `line` at which
/// the lab begins in it.
pub fn replay_alone(file: &str, line: usize, lab: &Lab, claims: &[Claim]) -> Report {
    let mut report = Report::default();
    report.judge(file, lab, claims, &[Shown { line, what: "its poster", at: lab.poster }]);
    if let Some(challenge) = &lab.challenge {
        report.challenge(file, line, lab, challenge);
    }
    report
}

/// Replays claims about a lab. `file` is named in failures.
pub fn replay_claims(file: &str, lab: &Lab, claims: &[Claim]) -> Report {
    let mut report = Report::default();
    report.judge(file, lab, claims, &[]);
    report
}

/// A moment of a lab that readers are shown.
struct Shown {
    line: usize,
    what: &'static str,
    at: Time,
}

/// What is found of claims in a run of this scenario.
fn findings<'c>(scenario: &Scenario, claims: impl IntoIterator<Item = &'c Claim>) -> Result<Vec<Finding>, String> {
    let mut run = scenario.start().map_err(|invalid| invalid.to_string())?;
    Ok(claims.into_iter().map(|claim| claim.that.judge(&mut run, claim.at)).collect())
}

impl Report {
    /// Whether everything that was claimed is true.
    pub fn holds(&self) -> bool {
        self.failed.is_empty()
    }

    fn of(results: impl Iterator<Item = Result<(), Failure>>) -> Self {
        let results: Vec<_> = results.collect();
        Self { replayed: results.len(), searched: 0, failed: results.into_iter().filter_map(Result::err).collect() }
    }

    /// Adds what another replay found.
    pub fn add(&mut self, other: Self) {
        self.replayed += other.replayed;
        self.searched += other.searched;
        self.failed.extend(other.failed);
    }

    fn judge(&mut self, file: &str, lab: &Lab, claims: &[Claim], shown: &[Shown]) {
        let mut failed = |line, claimed, found| {
            self.failed.push(Failure { file: file.to_owned(), line, lab: lab.id.clone(), claimed, found });
        };
        let lines = claims.iter().map(|claim| claim.line).chain(shown.iter().map(|shown| shown.line));
        let Some(first) = lines.min() else { return };
        self.replayed += claims.len() + shown.len();
        let mut run = match lab.scenario.start() {
            Ok(run) => run,
            Err(invalid) => return failed(first, "a lab that can be run".to_owned(), invalid.to_string()),
        };
        for claim in claims {
            let finding = claim.that.judge(&mut run, claim.at);
            if !finding.holds {
                let found = match missed::describe(&lab.scenario, &mut run, claim.at) {
                    Some(missed) => format!("{missed}, {}", finding.found),
                    None => finding.found,
                };
                failed(claim.line, claim.to_string(), found);
            }
        }
        for Shown { line, what, at } in shown {
            if let Err(short) = stop::reach(&mut run, *at) {
                failed(*line, format!("that {what} is at {at}"), short);
            }
        }
    }

    /// A history has to satisfy the models that the text says, and no others; its task has to be one.
    fn board(&mut self, file: &str, block: &BoardBlock) {
        let board = &block.board;
        self.replayed += block.holds.len() + block.fails.len() + if board.aim.is_some() { 2 } else { 0 };
        let mut failed = |claimed: String, found: String| {
            self.failed.push(Failure {
                file: file.to_owned(),
                line: block.line,
                lab: board.id.clone(),
                claimed,
                found,
            });
        };
        let history = board::history(&board.processes, &board.acts);
        let all: Vec<Level> = block.holds.iter().chain(&block.fails).copied().collect();
        let judged = board::report(&history, &all);
        let said = |wanted, levels: &[Level]| levels.iter().map(move |&level| (wanted, level)).collect::<Vec<_>>();
        for (wanted, level) in said(true, &block.holds).into_iter().chain(said(false, &block.fails)) {
            let (holds, found) = match judged.as_ref().and_then(|report| report.verdict(level)) {
                Some(Verdict::Holds) => (Some(true), format!("it is {}", level.phrase())),
                Some(Verdict::Fails(witness)) => (Some(false), witness.sentence.clone()),
                _ => (None, "unknown".to_owned()),
            };
            if holds != Some(wanted) {
                failed(format!("that it is {}{}", if wanted { "" } else { "not " }, level.phrase()), found);
            }
        }
        let Some(aim) = &board.aim else { return };
        if !aim.is_met(&board.processes, &aim.solution) {
            failed(SOLVED.to_owned(), missed(aim, &board.processes, &aim.solution));
        }
        if aim.is_met(&board.processes, &board.acts) {
            let found = "the goals are reached by doing nothing".to_owned();
            failed(TAKES_DOING.to_owned(), found);
        }
    }

    /// The solution has to reach the goals, and a reader who does nothing must not.
    fn challenge(&mut self, file: &str, line: usize, lab: &Lab, challenge: &Challenge) {
        let mut failed = |claimed: &str, found| {
            let (file, lab, claimed) = (file.to_owned(), lab.id.clone(), claimed.to_owned());
            self.failed.push(Failure { file, line, lab, claimed, found });
        };
        self.replayed += 2;
        if let Err(missed) = attempt(&challenge.solved(&lab.scenario), challenge) {
            failed(SOLVED, missed.why);
        }
        if let Some(found) = idly(&lab.scenario, challenge) {
            failed(TAKES_DOING, found);
        }
    }

    /// With the settings that prevent it, neither the solution nor any run of the search reaches the goals or breaks
    /// a promise. The first that does is the failure.
    fn search(&mut self, file: &str, block: &LabBlock, challenge: &Challenge, prevented: &Prevented) {
        self.replayed += 1;
        self.searched += 1 + prevented.seeds as usize;
        if let Some(found) = first_reached(challenge, prevented) {
            self.failed.push(Failure {
                file: file.to_owned(),
                line: prevented.line,
                lab: block.lab.id.clone(),
                claimed: "that the challenge is prevented".to_owned(),
                found,
            });
        }
    }
}

/// What is claimed of a challenge.
const SOLVED: &str = "that its solution reaches the goals";
const TAKES_DOING: &str = "that the challenge takes some doing";

/// Why a run in which nobody does anything does not show that a challenge takes some doing; `None` if it does.
fn idly(scenario: &Scenario, challenge: &Challenge) -> Option<String> {
    match attempt(scenario, challenge) {
        Ok(_) => Some("the goals are reached by doing nothing".to_owned()),
        Err(missed) => missed.stopped.then_some(missed.why),
    }
}

/// The goals that operations do not reach.
fn missed(aim: &Aim, processes: &[String], acts: &[Act]) -> String {
    let goals = aim.reached(processes, acts).into_iter().filter(|goal| !goal.holds);
    let texts: Vec<String> = goals.map(|goal| goal.text).collect();
    format!("not reached: {}", texts.join("; "))
}
