//! `cutset check` on a history of transactions: what the flags mean for it, and its exit code.

use ::check::transactions::{self, Level, Recorder, Report, Verdict};
use history_formats::first;
use history_formats::transactions::levels::NamedLevel;
use history_formats::transactions::report;

use super::{Asked, FAILS, Options, UNKNOWN};
use crate::problem::Problem;

/// Judges the transactions. Returns what to print, and the exit code.
pub(super) fn judge(name: &str, recorder: Recorder, options: &Options) -> Result<(String, u8), Problem> {
    let asked = asked(options).map_err(|what| Problem(format!("{name}: has transactions, and {what}")))?;
    let history = first::transactions(recorder, &options.initial)?;
    let report = transactions::judge(&history, asked[0].implied_by, options.limits());
    let other = Some(asked[0]).filter(|level| !level.is_judged());
    let mut notes = report::notes(&history, &report, !options.initial.is_empty());
    notes.extend(options.jobs.map(|_| "`--jobs` had no effect: transactions are judged on one thread.".to_owned()));
    let told = if options.json {
        report::json(&history, &report, other, &notes).map_err(|error| Problem(error.to_string()))? + "\n"
    } else {
        report::words(name, &history, &report, other, &notes)
    };
    Ok((told, code(&report, &asked)))
}

/// The levels that may set the exit code, the strongest first; or else the flag that does not apply.
fn asked(options: &Options) -> Result<Vec<NamedLevel>, String> {
    let refused = [
        (options.model.is_some(), "`--model` is for single operations; leave it out"),
        (options.pairs.is_some(), "`--pairs` is for single operations; leave it out"),
        (options.html.is_some(), "`--html` draws only single operations; leave it out, or use `--json`"),
    ];
    if let Some((_, why)) = refused.into_iter().find(|(is_given, _)| *is_given) {
        return Err(why.to_owned());
    }
    match options.consistency {
        None => Ok(vec![Level::Serializable.into()]),
        Some(Asked::Isolation(level)) => Ok(vec![level]),
        Some(Asked::Strongest) => Ok(Level::ALL.into_iter().rev().map(NamedLevel::from).collect()),
        Some(Asked::One(level)) => Err(format!(
            "`--consistency {}` is for single operations; choose strict-serializable, serializable, snapshot-isolation or read-committed",
            level.word()
        )),
    }
}

/// The strongest level that is not ruled out decides.
fn code(report: &Report, asked: &[NamedLevel]) -> u8 {
    let code = |level: &NamedLevel| match level.verdict(report) {
        Some(Verdict::Holds) => Some(0),
        Some(Verdict::Unknown(_)) | None => Some(UNKNOWN),
        Some(Verdict::Fails) => None,
    };
    asked.iter().find_map(code).unwrap_or(FAILS)
}
