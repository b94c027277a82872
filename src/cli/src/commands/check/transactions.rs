//! Checks a history of transactions.

use check::transactions::{Level, Recorder, Report, Verdict};
use history_formats::transactions::levels::NamedLevel;
use history_formats::transactions::report;

use super::exit_code;
use super::options::{Consistency, Options};
use crate::error::CliError;

/// Returns the report to print and the exit code.
pub(super) fn check(name: &str, recorder: Recorder, options: &Options) -> Result<(String, u8), CliError> {
    let flag_error = |reason: String| CliError(format!("{name}: has transactions, and {reason}"));
    reject_single_operation_flags(options).map_err(flag_error)?;
    let levels = requested_levels(options).map_err(flag_error)?;
    let strongest = levels[0];

    let history = history_formats::initial::finish_transactions(recorder, &options.initial)?;
    let report = check::transactions::check_transactions(&history, strongest.implied_by, options.limits());

    // A level that isn't checked directly gets a verdict derived from the levels around it.
    let derived_level = if strongest.is_checked_directly() { None } else { Some(strongest) };
    let mut notes = report::collect_notes(&history, &report, !options.initial.is_empty());
    if options.jobs.is_some() {
        notes.push("`--jobs` had no effect: transactions are checked on one thread.".to_owned());
    }
    let text = if options.json {
        report::render_json(&history, &report, derived_level, &notes)? + "\n"
    } else {
        report::render_text(name, &history, &report, derived_level, &notes)
    };
    Ok((text, exit_code_for(&report, &levels)))
}

fn reject_single_operation_flags(options: &Options) -> Result<(), String> {
    if options.model.is_some() {
        return Err("`--model` is for single operations; leave it out".into());
    }
    if options.pairs.is_some() {
        return Err("`--pairs` is for single operations; leave it out".into());
    }
    if options.html.is_some() {
        return Err("`--html` draws only single operations; leave it out, or use `--json`".into());
    }
    Ok(())
}

/// Returns the levels that decide the exit code, strongest first. There is always at least one.
fn requested_levels(options: &Options) -> Result<Vec<NamedLevel>, String> {
    match options.consistency {
        None => Ok(vec![Level::Serializable.into()]),
        Some(Consistency::ForTransactions(level)) => Ok(vec![level]),
        Some(Consistency::Strongest) => Ok(Level::ALL.into_iter().rev().map(NamedLevel::from).collect()),
        Some(Consistency::ForOperations(level)) => Err(format!(
            "`--consistency {}` is for single operations; \
             choose strict-serializable, serializable, snapshot-isolation or read-committed",
            level.name()
        )),
    }
}

/// Returns the code for the strongest requested level that isn't ruled out.
fn exit_code_for(report: &Report, levels: &[NamedLevel]) -> u8 {
    for level in levels {
        match level.verdict(report) {
            Some(Verdict::Holds) => return exit_code::HOLDS,
            Some(Verdict::Unknown(_)) | None => return exit_code::UNKNOWN,
            Some(Verdict::Fails) => {}
        }
    }
    exit_code::FAILS
}
