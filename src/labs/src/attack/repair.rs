//! Attacks on a reader's script: first the schedules that defeat known wrong fixes, then generated ones.

mod runs;

use check::hunt::judge::{ANSWERS, mended_at};
use check::hunt::{Broken, Judge};
use model::scenario::Scheduled;
use model::view::sequence::{Sequence, Warning};
use registry::Scenario;
use registry::scripts::{HandlerCache, NO_ERRORS, check_syntax, limits, schedules};
use serde::{Deserialize, Serialize};
use sim::{Action, By, ProcessId, Span, Target, Time};

use self::runs::Runs;
use super::{
    FaultGroup, Mark, Outcome, Report, RunReport, UNREADABLE_JOB, counterexample, from_text, shrink_and_report,
};
use crate::{decode_run, encode_run};

/// The length of most runs: 30 s with faults, and 20 s to answer what is left.
pub const RUN_LENGTH: Time = Time(50_000_000);
const FAULTS_END: Time = Time(30_000_000);
/// The most that shrinking may cost, and the runs after a failure, as [`HandlerCache::cost`] counts.
const SHRINK_COST: u64 = 5_000_000;
const COST_AFTER_FAILURE: u64 = 10_000_000;

/// The runs of a repair, as codes. Their scripts are empty: each job brings its own.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Schedules {
    /// A run without faults, which shows what the script does.
    pub example: String,
    /// The traps: runs that defeat the planted bug, or a tempting fix.
    pub traps: Vec<String>,
    /// The faults of the random runs.
    pub faults: Vec<FaultGroup>,
}

/// What a repair's page has to know.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Exercise {
    /// The script with the bug.
    pub script: String,
    /// A script without it.
    pub solution: String,
    /// Its example and its traps.
    pub schedules: Schedules,
    /// The title of each trap.
    pub trap_titles: Vec<String>,
}

/// Something to do with a script.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Task {
    /// Judges the runs with the numbers from 1 up to this one. The first failure is shrunk and replayed at once.
    Attack(u32),
    /// Replays the run with this number and code, shrunk if it fails.
    Open(u32, String),
    /// Replays the run with this code.
    Replay(String),
    /// Reports the script in this code, without running it.
    ReadLink(String),
}

/// Carries out what a page has sent to its worker: [`Schedules`], a script and a [`Task`], in [`super::to_text`].
///
/// # Errors
/// Why it can't be run, as a clause.
pub fn run_job(job: &str, report: &mut dyn FnMut(Report)) -> Result<(), String> {
    let (schedules, source, task): (Schedules, String, Task) = from_text(job).ok_or(UNREADABLE_JOB)?;
    run(&schedules, &source, &task, report)
}

/// Carries a task out.
///
/// # Errors
/// Why a run can't be read or played, as a clause.
pub fn run(schedules: &Schedules, source: &str, task: &Task, report: &mut dyn FnMut(Report)) -> Result<(), String> {
    if let (Err(error), false) = (check_syntax(source), matches!(task, Task::ReadLink(_))) {
        report(Report::SyntaxError { line: error.line, column: error.column, message: error.message });
        return Ok(());
    }
    let (example, cache) = (with_source(&schedules.example, source)?, HandlerCache::enable());
    let replays_example = matches!(task, Task::Replay(code) if *code == schedules.example);
    if !replays_example && !matches!(task, Task::ReadLink(_)) {
        report(Report::Warnings(judge_and_draw(&example)?.1.warnings));
    }
    let of_this_repair = |code: &str, source: &str| {
        let scenario = with_source(code, source)?;
        let fits = scenario.protocol == with_source(&schedules.example, source)?.protocol
            && (&scenario.nodes, &scenario.clients) == (&example.nodes, &example.clients);
        if fits { Ok(scenario) } else { Err("it is a run of another repair".to_owned()) }
    };
    match task {
        Task::Attack(runs) => attack(*runs, Runs::new(schedules, source, &cache)?, &cache, report),
        Task::Open(number, code) => open(*number, &with_source(code, source)?, &cache, report),
        Task::Replay(code) => {
            let scenario = with_time_to_answer(of_this_repair(code, source)?);
            replay(&if judge(&scenario)?.is_some() { scenario } else { with_faults_repaired(scenario) }, report)
        }
        Task::ReadLink(code) => {
            of_this_repair(code, "")?;
            let (linked, _) = decode_run(code).map_err(|bad| bad.to_string())?;
            report(Report::LinkedScript(linked.protocol.script_source().unwrap_or_default().to_owned()));
            Ok(())
        }
    }
}

/// Adds the warnings about lines that have none yet, and returns them.
pub fn add_warnings(known: &mut Vec<Warning>, mut more: Vec<Warning>) -> Vec<Warning> {
    more.retain(|warning| known.iter().all(|other| other.line != warning.line));
    known.extend(more.iter().cloned());
    more
}

/// Shrinking drops the repairs that a wrong answer doesn't need. Without them, a script that waits forever would pass.
fn with_faults_repaired(mut scenario: Scenario) -> Scenario {
    if mended_at(&scenario).is_none() {
        let nodes = || (0..).map(ProcessId).take(scenario.nodes.len()).map(Target::Process);
        let network = [Action::HealAll, Action::Shape { from: None, to: None, both: false, change: None }];
        let repairs = network.into_iter().chain(nodes().map(Action::Restart)).chain(nodes().map(Action::Resume));
        let repairs = repairs.chain(nodes().map(|who| Action::Slow { who, times: 0 }));
        let is_needed = |repair: &Scheduled| {
            let (repair, count) = (core::slice::from_ref(repair), scenario.nodes.len() as u8);
            scenario.script.iter().any(|it| it.action.does_harm() && it.action.is_repaired_by(repair, count))
        };
        let at = FAULTS_END.max(scenario.script.last().map_or(Time::ZERO, |last| last.at));
        let needed: Vec<_> = repairs.map(|action| Scheduled { at, by: By::Lesson, action }).filter(is_needed).collect();
        scenario.script.extend(needed);
    }
    with_time_to_answer(scenario)
}

fn with_time_to_answer(scenario: Scenario) -> Scenario {
    Scenario { until: schedules::deadline(&scenario.script).clamp(RUN_LENGTH, limits::RUN_END), ..scenario }
}

fn with_source(code: &str, source: &str) -> Result<Scenario, String> {
    let (mut scenario, _) = decode_run(code).map_err(|bad| bad.to_string())?;
    scenario.protocol.set_script_source(source);
    Ok(scenario)
}

fn attack(count: u32, mut runs: Runs<'_>, cache: &HandlerCache, report: &mut dyn FnMut(Report)) -> Result<(), String> {
    let (mut failures, mut cost_max, mut last) = (Vec::new(), None, None);
    let (mut longest_outage, mut most_requests) = (Span::ZERO, 0);
    for number in 1..=count {
        let (staged, verdict) = runs.judge(number, cost_max.is_none())?;
        let outcome = match (&verdict.broken, verdict.stopped) {
            (Some(_), _) => Outcome::Broken,
            (None, Some(stop)) => {
                Outcome::Undecided(format!("the script causes a flood of timers or messages, and {}", stop.why))
            }
            (None, None) => Outcome::Survived,
        };
        // A script that fails outright may be slow to do so, and would fail most runs.
        let is_error = verdict.broken.as_ref().is_some_and(|broken| broken.promise == NO_ERRORS);
        let is_last = is_error && cost_max.is_none() || matches!(outcome, Outcome::Undecided(_)) || number == count;
        let marks = Mark::all_of(&staged);
        most_requests = most_requests.max(marks.iter().filter(|mark| mark.group.is_none()).count() as u32);
        longest_outage =
            staged.script.windows(2).map(|pair| pair[1].at.since(pair[0].at)).fold(longest_outage, Span::max);
        report(Report::Run(RunReport { number, outcome: outcome.clone(), marks }));
        report(Report::Schedule(code_without_source(&staged)));
        if let Some(broken) = verdict.broken.filter(|_| cost_max.is_none()) {
            // Among the traps, a wrong answer is easier to follow than a missing one, and a short schedule than a long one.
            failures.push(((!is_error, broken.promise == ANSWERS, staged.script.len()), number, staged.clone()));
        }
        if (is_last || number >= runs.trap_count())
            && let Some((_, number, failure)) = failures.drain(..).min_by_key(|(rank, ..)| *rank)
        {
            open(number, &failure, cache, report)?;
            cost_max = Some(cache.cost() + COST_AFTER_FAILURE);
        }
        last = (outcome == Outcome::Survived && cost_max.is_none()).then_some(staged);
        if is_last || cost_max.is_some_and(|max| cache.cost() > max) {
            break;
        }
    }
    if let Some(last) = last {
        report(Report::Extent(longest_outage, most_requests));
        let sequence = judge_and_draw(&last)?.1;
        report(Report::Warnings(sequence.warnings));
        if let Some((field, entries)) = sequence.growing_field {
            report(Report::Growth(field, entries));
        }
    }
    Ok(())
}

fn code_without_source(scenario: &Scenario) -> String {
    let mut scenario = scenario.clone();
    scenario.protocol.set_script_source("");
    encode_run(&scenario, Time::ZERO)
}

fn open(number: u32, staged: &Scenario, cache: &HandlerCache, report: &mut dyn FnMut(Report)) -> Result<(), String> {
    let Some(broken) = judge(staged)? else { return replay(staged, report) };
    let cost_max = cache.cost() + SHRINK_COST;
    let judge_within_budget =
        |run: &Scenario| if cache.cost() > cost_max { None } else { judge(&with_time_to_answer(run.clone())).ok()? };
    let (shrunk, broken) = shrink_and_report(&judge_within_budget, staged, broken, report);
    report(Report::Shrunk(counterexample(number, &shrunk, broken, None)));
    replay(&with_time_to_answer(shrunk), report)
}

fn judge(scenario: &Scenario) -> Result<Option<Broken>, String> {
    Ok(Judge::default().judge(scenario).map_err(|invalid| invalid.to_string())?.broken)
}

/// Returns the promise that a run breaks, if any, and its steps up to there.
fn judge_and_draw(scenario: &Scenario) -> Result<(Option<Broken>, Sequence), String> {
    let (broken, mut run) = (judge(scenario)?, scenario.start().map_err(|invalid| invalid.to_string())?);
    run.seek(broken.as_ref().map_or(scenario.until, |broken| broken.at));
    Ok((broken, run.sequence().unwrap_or_default()))
}

fn replay(scenario: &Scenario, report: &mut dyn FnMut(Report)) -> Result<(), String> {
    let (broken, mut sequence) = judge_and_draw(scenario)?;
    report(Report::Warnings(core::mem::take(&mut sequence.warnings)));
    let moment = sequence.steps.last().map_or(Time::ZERO, |step| step.at);
    report(Report::Replayed { code: encode_run(scenario, moment), sequence, facts: broken.map(|broken| broken.facts) });
    Ok(())
}
