//! `cutset check`: checks a client history against a consistency model, and explains any violation.
//!
//! A history holds either single [`operations`] or [`transactions`]. `docs/history-formats.md` describes the files.

mod exit_code;
mod html;
mod input;
mod operations;
mod options;
#[cfg(test)]
mod tests;
mod transactions;

use std::process::ExitCode;

use history_formats::RecordedEvents;

use crate::error::CliError;
use crate::output;
pub(super) use options::Options;

pub(super) fn run(options: &Options) -> ExitCode {
    match check_file(options) {
        Ok(code) => ExitCode::from(code),
        Err(error) => {
            output::eprintln(error);
            ExitCode::from(exit_code::BAD_INPUT)
        }
    }
}

/// Prints the report, and returns the exit code for its verdict.
fn check_file(options: &Options) -> Result<u8, CliError> {
    let path = input::find_history(&options.history).map_err(|error| CliError::at(&options.history, &error))?;
    let recorded = input::read_history(&path, options.read_options()).map_err(|error| CliError::at(&path, &error))?;
    let name = path.display().to_string();
    let (report, code) = match recorded {
        RecordedEvents::Operations(recorder, notes) => operations::check(&name, recorder, notes, options)?,
        RecordedEvents::Transactions(recorder) => transactions::check(&name, recorder, options)?,
    };
    output::print(report);
    Ok(code)
}
