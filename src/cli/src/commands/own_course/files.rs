//! Adds files to a host's folder.

use std::fs::{self, File};
use std::io::Write as _;
use std::path::Path;

use crate::error::CliError;

/// Writes a file and creates its folder. Fails rather than replace anything.
pub(super) fn create_new(path: &Path, text: &str) -> Result<(), CliError> {
    if let Some(folder) = path.parent() {
        fs::create_dir_all(folder).map_err(|error| CliError::at(folder, &error))?;
    }
    File::create_new(path)
        .and_then(|mut file| file.write_all(text.as_bytes()))
        .map_err(|error| CliError::at(path, &error))
}
