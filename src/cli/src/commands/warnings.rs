//! Reports a course's warnings, which `--strict` turns into a failure.

use course::Problem;

use crate::error::CliError;
use crate::output;

pub(super) fn report(warnings: &[Problem], is_strict: bool) -> Result<(), CliError> {
    for warning in warnings {
        output::eprintln(format_args!("warning: {warning}"));
    }
    if is_strict && !warnings.is_empty() {
        let noun = if warnings.len() == 1 { "warning" } else { "warnings" };
        return Err(CliError(format!("Stopped at {} {noun}, because of --strict", warnings.len())));
    }
    Ok(())
}
