//! Attacks on a reader's script in a repair exercise.
//!
//! In this module, `source` is the reader's script. A scenario's `script` field is its list of timed actions.

mod attack_loop;
mod raft;
mod replay;
mod runs;
mod scenarios;

use model::view::sequence::Warning;
use registry::scripts::{HandlerCache, check_syntax};
use serde::{Deserialize, Serialize};

use super::message::{VERSION_MISMATCH, decode_message};
use super::report::Report;
use crate::encoding::decode_run;
use attack_loop::RunSource as _;
use raft::RaftRuns;
use replay::{check_and_record, find_violation, replay, shrink_and_replay};
use runs::RunGenerator;
use scenarios::{decode_with_source, with_faults_undone, with_time_to_answer};

pub use runs::Schedules;
pub use scenarios::RUN_LENGTH;

/// The data embedded in a repair's page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Exercise {
    /// The source with the planted bug.
    pub script: String,
    /// A source without the bug.
    pub solution: String,
    pub schedules: Schedules,
    /// In the order of [`Schedules::traps`].
    pub trap_titles: Vec<String>,
}

/// A request from a repair's page to its worker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Task {
    /// Checks this many runs. The first failure is shrunk and replayed before the attack continues.
    Attack(u32),
    /// Replays the run with this number and code, after shrinking it if it fails.
    /// A Raft's faults follow its script, so there the run is generated again from its number alone.
    Open(u32, String),
    /// Replays the run with this code.
    Replay(String),
    /// Reports the source contained in this code, without running it.
    ReadLink(String),
}

/// The worker's entry point. `job` holds the arguments of [`run`]; see [`super::encode_message`].
pub fn run_job(job: &str, report: &mut dyn FnMut(Report)) -> Result<(), String> {
    let (schedules, source, task): (Schedules, String, Task) = decode_message(job).ok_or(VERSION_MISMATCH)?;
    run(&schedules, &source, &task, report)
}

/// Performs a task. Mistakes in `source` go to `report`; an error means that a run can't be decoded or started.
pub fn run(schedules: &Schedules, source: &str, task: &Task, report: &mut dyn FnMut(Report)) -> Result<(), String> {
    let runs_source = !matches!(task, Task::ReadLink(_));
    if runs_source && let Err(error) = check_syntax(source) {
        report(Report::SyntaxError { line: error.line, column: error.column, message: error.message });
        return Ok(());
    }

    let example = decode_with_source(&schedules.example, source)?;
    let cache = HandlerCache::enable();
    let replays_example = matches!(task, Task::Replay(code) if *code == schedules.example);
    if runs_source && !replays_example {
        let (_, sequence) = check_and_record(&example)?;
        report(Report::Warnings(sequence.warnings));
    }

    let decode_for_this_repair = |code: &str, source: &str| {
        let scenario = decode_with_source(code, source)?;
        let is_same_repair = match schedules.raft_stage {
            Some(_) => scenario.protocol.name() == example.protocol.name(),
            None => {
                scenario.protocol == decode_with_source(&schedules.example, source)?.protocol
                    && scenario.nodes == example.nodes
                    && scenario.clients == example.clients
            }
        };
        if is_same_repair { Ok(scenario) } else { Err("the run belongs to another repair".to_owned()) }
    };
    match (task, schedules.raft_stage) {
        (Task::Attack(run_count), Some(stage)) => {
            attack_loop::run(*run_count, &mut RaftRuns::new(stage, source, &cache), &cache, report)
        }
        (Task::Attack(run_count), None) => {
            attack_loop::run(*run_count, &mut RunGenerator::new(schedules, source, &cache)?, &cache, report)
        }
        (Task::Open(number, _), Some(stage)) => {
            let runs = RaftRuns::new(stage, source, &cache);
            runs.shrink_and_replay(*number, &runs.scenario(*number, &|| true), report)
        }
        (Task::Open(number, code), None) => {
            shrink_and_replay(*number, &decode_with_source(code, source)?, &cache, report)
        }
        (Task::Replay(code), Some(_)) => replay(&decode_for_this_repair(code, source)?, report),
        (Task::Replay(code), None) => {
            let mut scenario = with_time_to_answer(decode_for_this_repair(code, source)?);
            if find_violation(&scenario)?.is_none() {
                scenario = with_faults_undone(scenario);
            }
            replay(&scenario, report)
        }
        (Task::ReadLink(code), _) => {
            decode_for_this_repair(code, "")?;
            let (linked, _) = decode_run(code).map_err(|error| error.to_string())?;
            report(Report::LinkedScript(linked.protocol.script_source().unwrap_or_default().to_owned()));
            Ok(())
        }
    }
}

/// Adds the warnings for lines that have none in `known` yet, and returns the added ones.
pub fn add_warnings(known: &mut Vec<Warning>, mut incoming: Vec<Warning>) -> Vec<Warning> {
    incoming.retain(|warning| known.iter().all(|other| other.line != warning.line));
    known.extend(incoming.iter().cloned());
    incoming
}
