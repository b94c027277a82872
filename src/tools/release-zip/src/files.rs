//! Lists and reads a directory tree. Hidden files are skipped.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use crate::Result;

/// File contents, keyed by their relative path with forward slashes.
pub(crate) type Files = BTreeMap<String, Vec<u8>>;

/// Returns sorted relative paths with forward slashes.
pub(crate) fn list(dir: &Path) -> Result<Vec<String>> {
    let mut paths = Vec::new();
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        let name = entry.file_name().into_string().map_err(|name| format!("{} is not valid UTF-8", name.display()))?;
        if name.starts_with('.') {
            continue;
        }
        if entry.path().is_dir() {
            paths.extend(list(&entry.path())?.iter().map(|child| format!("{name}/{child}")));
        } else {
            paths.push(name);
        }
    }
    paths.sort();
    Ok(paths)
}

pub(crate) fn read_all(dir: &Path) -> Result<Files> {
    let mut files = Files::new();
    for path in list(dir)? {
        let content = fs::read(dir.join(&path))?;
        files.insert(path, content);
    }
    Ok(files)
}

/// Creates a temporary directory from pairs of path and content.
#[cfg(test)]
pub(crate) fn temp_dir_with(files: &[(&str, &str)]) -> tempfile::TempDir {
    let dir = tempfile::tempdir().unwrap();
    for (path, content) in files {
        let path = dir.path().join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, content).unwrap();
    }
    dir
}
