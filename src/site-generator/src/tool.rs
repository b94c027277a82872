//! Other programs that a site is finished with.

use std::path::PathBuf;
use std::process::Command;

use super::problem::Problem;

/// Runs a tool; what it says is told if it fails.
pub(super) fn run(tool: &mut Command) -> Result<(), Problem> {
    let name = PathBuf::from(tool.get_program());
    let ran = tool.output().map_err(|source| Problem::io(&name, source))?;
    if ran.status.success() {
        return Ok(());
    }
    Err(Problem::Shell(format!("{} failed: {}", name.display(), String::from_utf8_lossy(&ran.stderr))))
}
