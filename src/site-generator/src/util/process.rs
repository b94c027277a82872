//! Runs external tools.

use std::path::PathBuf;
use std::process::Command;

use crate::error::Error;

/// Runs a command silently. If it fails, the error includes its standard error.
pub(crate) fn run(command: &mut Command) -> Result<(), Error> {
    let program = PathBuf::from(command.get_program());
    let output = command.output().map_err(|source| Error::io(&program, source))?;
    if output.status.success() {
        return Ok(());
    }
    Err(Error::Tool {
        name: program.display().to_string(),
        message: String::from_utf8_lossy(&output.stderr).into_owned(),
    })
}
