//! The script that polls the status of a running build, and reloads the page when the site has changed.

use std::path::Path;

use crate::error::Error;
use crate::util::files;

/// Returns whether `cargo xtask` has written a status for the script to poll.
pub(crate) fn has_status_file(out: &Path) -> bool {
    out.join("building.json").is_file()
}

/// Returns the script's file name.
pub(crate) fn write_script(out: &Path) -> Result<String, Error> {
    files::write_hashed(out, "building", "js", include_str!("../../../page/building.js"))
}
