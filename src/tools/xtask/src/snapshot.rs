//! Lists files recursively, and detects changes by modification time and size.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

/// The state of a set of files, keyed by their paths relative to a root.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Snapshot(BTreeMap<PathBuf, FileState>);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct FileState {
    modified: Option<SystemTime>,
    size: u64,
}

impl Snapshot {
    pub(crate) fn of_dir(dir: &Path) -> Self {
        Self::of_paths(dir, &[""])
    }

    /// Records the given files and directories under `root`.
    pub(crate) fn of_paths(root: &Path, paths: &[&str]) -> Self {
        let mut snapshot = Self::default();
        for path in paths {
            snapshot.add(root, Path::new(path));
        }
        snapshot
    }

    /// Ignores I/O errors, because a file can be deleted at any moment.
    fn add(&mut self, root: &Path, path: &Path) {
        let full_path = root.join(path);
        let Ok(metadata) = fs::metadata(&full_path) else { return };
        if metadata.is_file() {
            self.0.insert(path.to_owned(), FileState { modified: metadata.modified().ok(), size: metadata.len() });
        } else if let Ok(entries) = fs::read_dir(&full_path) {
            for entry in entries.flatten() {
                self.add(root, &path.join(entry.file_name()));
            }
        }
    }

    /// Returns the relative paths in sorted order.
    pub(crate) fn files(&self) -> impl Iterator<Item = &Path> {
        self.0.keys().map(PathBuf::as_path)
    }

    pub(crate) fn retain(&mut self, keep: impl Fn(&Path) -> bool) {
        self.0.retain(|path, _| keep(path));
    }

    /// Returns the files that were deleted, added or modified.
    pub(crate) fn diff<'a>(&'a self, later: &'a Self) -> impl Iterator<Item = &'a Path> {
        let deleted = self.files().filter(|&path| !later.0.contains_key(path));
        let added_or_modified = later.files().filter(|&path| self.0.get(path) != later.0.get(path));
        deleted.chain(added_or_modified)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn snapshot(sizes: &[(&str, u64)]) -> Snapshot {
        Snapshot(sizes.iter().map(|&(path, size)| (path.into(), FileState { modified: None, size })).collect())
    }

    #[test]
    fn a_diff_has_deleted_added_and_modified_files() {
        let before = snapshot(&[("same", 1), ("modified", 1), ("deleted", 1)]);
        let after = snapshot(&[("same", 1), ("modified", 2), ("added", 1)]);
        let changed: Vec<_> = before.diff(&after).collect();
        assert_eq!(changed, ["deleted", "added", "modified"].map(Path::new));
    }
}
