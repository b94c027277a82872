//! The files of the stock course, whose lessons other courses can include by id.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use super::text_file;

/// The text of each stock file, by its relative path with forward slashes. The default is empty.
#[derive(Clone, Debug, Default)]
pub struct Stock(BTreeMap<String, String>);

impl Stock {
    /// Loads the files under `dir`, skipping any that can't be read.
    pub fn read(dir: &Path) -> Self {
        let load = |path: PathBuf| {
            let relative_path = path.strip_prefix(dir).ok()?.to_str()?.replace('\\', "/");
            Some((relative_path, text_file::read(&path).ok()?))
        };
        list_files(dir).into_iter().filter_map(load).collect()
    }

    pub(super) fn paths(&self) -> impl Iterator<Item = &str> {
        self.0.keys().map(String::as_str)
    }

    pub(crate) fn file(&self, path: &str) -> Option<&str> {
        self.0.get(path).map(String::as_str)
    }
}

/// Collects `(path, text)` pairs.
impl FromIterator<(String, String)> for Stock {
    fn from_iter<I: IntoIterator<Item = (String, String)>>(files: I) -> Self {
        Self(files.into_iter().collect())
    }
}

fn list_files(dir: &Path) -> Vec<PathBuf> {
    list_dir(dir).into_iter().flat_map(|path| if path.is_dir() { list_files(&path) } else { vec![path] }).collect()
}

/// Lists a folder's entries. A folder that can't be read counts as empty.
pub(super) fn list_dir(dir: &Path) -> Vec<PathBuf> {
    let Ok(entries) = fs::read_dir(dir) else { return Vec::new() };
    entries.flatten().map(|entry| entry.path()).collect()
}
