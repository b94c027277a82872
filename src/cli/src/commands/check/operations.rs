//! Checks a history of single operations.

use check::history::{Level, Recorder, Report, Verdict};

use super::options::{Consistency, Options};
use super::{exit_code, html};
use crate::commands::arguments::default_job_count;
use crate::commands::files;
use crate::error::CliError;

/// Returns the report to print and the exit code, and writes the `--html` page.
///
/// `notes` lists the assumptions that were made while reading the file. They are appended to the report.
pub(super) fn check(
    name: &str,
    recorder: Recorder,
    mut notes: Vec<String>,
    options: &Options,
) -> Result<(String, u8), CliError> {
    let (history, history_notes) =
        history_formats::initial::finish_history(recorder, &options.initial, options.read_options())?;
    let levels =
        requested_levels(options).map_err(|reason| CliError(format!("{name}: has single operations, but {reason}")))?;
    let settings = check::history::Options {
        model: options.model,
        limits: options.limits(),
        threads: options.jobs.unwrap_or_else(default_job_count),
    };
    let report = check::history::check_history(&history, &levels, settings)
        .map_err(|error| CliError(format!("{name}: {error}")))?;

    if let Some(path) = &options.html {
        files::save(path, &html::render_page(name, &history, &report, settings))?;
    }

    notes.extend(history_notes);
    notes.extend(history_formats::initial::suggest_initial_value(&history, &report).map(|suggestion| suggestion.note));
    let text = if options.json {
        history_formats::report::render_json(&history, &report, &notes)? + "\n"
    } else {
        let note_lines: String = notes.iter().map(|note| format!("{note}\n")).collect();
        history_formats::report::render_text(name, &history, &report) + &note_lines
    };
    Ok((text, exit_code_for(&report)))
}

/// Returns the consistency models to check, strongest first.
fn requested_levels(options: &Options) -> Result<Vec<Level>, String> {
    match options.consistency {
        None => Ok(vec![Level::Linearizable]),
        Some(Consistency::ForOperations(level)) => Ok(vec![level]),
        Some(Consistency::Strongest) => Ok(Level::ALL.to_vec()),
        Some(Consistency::ForTransactions(level)) => {
            Err(format!("`--consistency {}` is for transactions; try `linearizable` or `strongest`", level.name))
        }
    }
}

/// Returns the code for the strongest requested consistency model that isn't ruled out.
fn exit_code_for(report: &Report) -> u8 {
    for (_, verdict) in &report.verdicts {
        match verdict {
            Verdict::Holds => return exit_code::HOLDS,
            Verdict::Unknown(_) | Verdict::Unsupported { .. } => return exit_code::UNKNOWN,
            Verdict::Fails(_) => {}
        }
    }
    exit_code::FAILS
}
