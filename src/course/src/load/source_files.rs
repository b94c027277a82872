//! Records the files that a read looked for, so that a preview can watch them wherever they are.

use std::collections::BTreeMap;
use std::fs::{self, Metadata};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

/// The state of each file just before it was read. Missing files are listed too, because they may appear.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SourceFiles(BTreeMap<PathBuf, Option<Version>>);

impl SourceFiles {
    /// Returns the current state of the same files.
    pub fn refreshed(&self) -> Self {
        Self(self.0.keys().map(|path| (path.clone(), Version::read(path))).collect())
    }

    pub(super) fn record(&mut self, path: PathBuf) {
        self.0.entry(path).or_insert_with_key(|path| Version::read(path));
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Version {
    bytes: u64,
    modified: Option<SystemTime>,
}

impl Version {
    pub(super) fn new(metadata: &Metadata) -> Self {
        Self { bytes: metadata.len(), modified: metadata.modified().ok() }
    }

    fn read(path: &Path) -> Option<Self> {
        fs::metadata(path).ok().as_ref().map(Self::new)
    }
}
