//! Results of slow tools, stored on disk under a digest of their inputs, so that a later build can reuse them.

use std::collections::BTreeSet;
use std::fs;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::sync::Mutex;

use tempfile::NamedTempFile;

use super::files;
use crate::error::Error;

const EXTENSION: &str = "cached";

/// A folder of results. Without a folder, nothing is stored and every lookup misses.
#[derive(Debug, Default)]
pub(crate) struct DiskCache {
    folder: Option<PathBuf>,
    used_paths: Mutex<BTreeSet<PathBuf>>,
}

#[derive(Debug)]
pub(crate) struct CacheKey(String);

impl CacheKey {
    /// `inputs` must hold everything that the result depends on, including the tool's version and settings.
    pub(crate) fn new(tool: &str, inputs: &[&[u8]]) -> Self {
        let digests: String = inputs.iter().map(|input| files::digest(input)).collect();
        Self(format!("{tool}-{}", files::digest(digests.as_bytes())))
    }
}

impl DiskCache {
    pub(crate) fn new(folder: Option<&Path>) -> Self {
        Self { folder: folder.map(Path::to_owned), ..Self::default() }
    }

    pub(crate) fn get(&self, key: &CacheKey) -> Option<Vec<u8>> {
        fs::read(self.path(key)?).ok()
    }

    /// Stores a result atomically, so that an interrupted build leaves no truncated one.
    pub(crate) fn put(&self, key: &CacheKey, result: &[u8]) -> Result<(), Error> {
        let (Some(folder), Some(path)) = (&self.folder, self.path(key)) else { return Ok(()) };
        let store = || {
            fs::create_dir_all(folder)?;
            let mut file = NamedTempFile::new_in(folder)?;
            file.write_all(result)?;
            file.persist(&path).map(drop).map_err(|failure| failure.error)
        };
        store().map_err(|source| Error::io(&path, source))
    }

    /// Returns the stored result, or computes and stores it.
    pub(crate) fn get_or_compute(&self, key: &CacheKey, compute: impl FnOnce() -> Vec<u8>) -> Result<Vec<u8>, Error> {
        if let Some(stored) = self.get(key) {
            return Ok(stored);
        }
        let result = compute();
        self.put(key, &result)?;
        Ok(result)
    }

    /// Removes the results that this build did not use, which bounds the folder's size.
    pub(crate) fn prune(&self) -> Result<(), Error> {
        let Some(folder) = self.folder.as_ref().filter(|folder| folder.is_dir()) else { return Ok(()) };
        let used_paths = self.used_paths.lock().expect("no thread panics while holding the lock");
        for path in files::walk(folder)? {
            // The user chooses the folder, so it may hold unrelated files.
            if files::has_extension(&path, EXTENSION) && !used_paths.contains(&path) {
                files::remove(&path)?;
            }
        }
        Ok(())
    }

    /// Returns the file of a result, and marks it as used.
    fn path(&self, CacheKey(name): &CacheKey) -> Option<PathBuf> {
        let path = self.folder.as_ref()?.join(name).with_extension(EXTENSION);
        self.used_paths.lock().expect("no thread panics while holding the lock").insert(path.clone());
        Some(path)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_result_is_computed_once_and_pruned_when_a_build_no_longer_uses_it() {
        let folder = tempfile::tempdir().unwrap();
        files::write(&folder.path().join("notes.txt"), b"not ours").unwrap();
        let build = |inputs: &[&[u8]], computed: &str| {
            let cache = DiskCache::new(Some(folder.path()));
            let result = cache.get_or_compute(&CacheKey::new("tool", inputs), || computed.into()).unwrap();
            cache.prune().unwrap();
            String::from_utf8(result).unwrap()
        };
        assert_eq!(build(&[b"a", b"bc"], "first"), "first");
        assert_eq!(build(&[b"a", b"bc"], "second"), "first");
        assert_eq!(build(&[b"ab", b"c"], "third"), "third");
        assert_eq!(build(&[b"a", b"bc"], "fourth"), "fourth");
        assert_eq!(files::walk(folder.path()).unwrap().len(), 2);
    }
}
