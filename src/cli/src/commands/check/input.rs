//! Where a history's text comes from: a file, what comes in, or a folder of Jepsen's store.

use std::fs::File;
use std::io::{Read, stdin};
use std::path::{Path, PathBuf};

use crate::problem::Problem;

/// What a folder of a test may have, the best first: the others leave something out, or tell it among other things.
const OF_STORE: [&str; 6] =
    ["history.edn", "history.edn.gz", "history.jsonl", "history.json", "history.txt", "jepsen.log"];

/// The text of a history, as UTF-8 unless it is something else than text.
pub(super) fn open(path: &Path) -> Result<Box<dyn Read>, Problem> {
    if path.as_os_str() == "-" {
        return Ok(history_formats::text(stdin().lock())?);
    }
    let file = File::open(path).map_err(|error| Problem(format!("can't be opened: {error}")))?;
    Ok(history_formats::text(file)?)
}

/// The file to read: of a folder, the one that has the history.
pub(super) fn file(path: &Path) -> Result<PathBuf, Problem> {
    if !path.is_dir() {
        return Ok(path.to_owned());
    }
    // Jepsen keeps a link to the last run beside all runs, and beside all tests.
    for folder in [path.to_owned(), path.join("latest")] {
        let has_text = |file: &PathBuf| file.metadata().is_ok_and(|about| about.is_file() && about.len() > 0);
        if let Some(file) = OF_STORE.iter().map(|name| folder.join(name)).find(has_text) {
            return Ok(file);
        }
    }
    if let Some(empty) = OF_STORE.iter().find(|name| path.join(name).is_file()) {
        return Err(Problem(format!("its {empty} is empty: the run recorded no operation")));
    }
    let files = OF_STORE.join(", ");
    Err(Problem(format!("is a folder without a history: it has none of {files}, nor has a folder `latest` in it")))
}
