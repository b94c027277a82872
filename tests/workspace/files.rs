//! Finds the project's files.

use std::fs;
use std::path::{Path, PathBuf};

pub(crate) fn project_root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..")
}

/// Returns the files with this extension at or below `path`, outside of `node_modules`.
pub(crate) fn find_files(path: &Path, extension: &str) -> Vec<PathBuf> {
    if path.is_dir() && !path.ends_with("node_modules") {
        let entries = fs::read_dir(path).expect("the folder is readable").flatten();
        entries.flat_map(|entry| find_files(&entry.path(), extension)).collect()
    } else if path.extension().is_some_and(|found| found == extension) {
        vec![path.to_owned()]
    } else {
        assert!(path.exists(), "{} is missing", path.display());
        Vec::new()
    }
}
