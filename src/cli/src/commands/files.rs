//! Writes the user's files, so that a full disk or a kill never leaves half of one.

use std::fs;
use std::path::Path;

use site_generator::write_atomically;

use crate::error::CliError;

/// Writes a file and creates its folder. Fails rather than replace anything.
#[cfg(feature = "finish")]
pub(super) fn create_new(path: &Path, text: &str) -> Result<(), CliError> {
    if let Some(folder) = path.parent() {
        fs::create_dir_all(folder).map_err(|error| CliError::at(folder, &error))?;
    }
    if path.symlink_metadata().is_ok() {
        return Err(CliError::at(path, &"it already exists"));
    }
    Ok(write_atomically(path, text.as_bytes())?)
}

/// Writes a file, or the one that it links to.
pub(super) fn save(path: &Path, text: &str) -> Result<(), CliError> {
    // Renaming would replace a device such as `/dev/stdout`, and ignore that a file is read-only.
    if path.metadata().is_ok_and(|existing| !existing.is_file() || existing.permissions().readonly()) {
        return fs::write(path, text).map_err(|error| CliError(format!("can't write {}: {error}", path.display())));
    }
    let target = if path.is_symlink() { fs::canonicalize(path).ok() } else { None };
    write_atomically(target.as_deref().unwrap_or(path), text.as_bytes())
        .map_err(|error| CliError(format!("can't write {error}")))
}
