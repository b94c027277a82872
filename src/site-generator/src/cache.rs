//! Results of slow tools, stored on disk under a digest of their inputs, so that a later build can reuse them.

use std::collections::BTreeSet;
use std::fs;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::sync::Mutex;

use tempfile::NamedTempFile;

use super::files;
use super::problem::Problem;

/// A folder of results. Without a folder, nothing is stored and every lookup misses.
#[derive(Debug, Default)]
pub(super) struct Cache {
    folder: Option<PathBuf>,
    used: Mutex<BTreeSet<PathBuf>>,
}

/// The name of a result.
#[derive(Debug)]
pub(super) struct Key(String);

impl Key {
    /// `inputs` must hold everything that the result depends on, including the tool's version and settings.
    pub(super) fn new(tool: &str, inputs: &[&[u8]]) -> Self {
        let digests: String = inputs.iter().map(|input| files::digest(input)).collect();
        Self(format!("{tool}-{}", files::digest(digests.as_bytes())))
    }
}

impl Cache {
    pub(super) fn new(folder: Option<&Path>) -> Self {
        Self { folder: folder.map(Path::to_owned), ..Self::default() }
    }

    pub(super) fn get(&self, key: &Key) -> Option<Vec<u8>> {
        fs::read(self.path(key)?).ok()
    }

    /// Stores a result atomically, so that an interrupted build leaves no truncated one.
    pub(super) fn put(&self, key: &Key, result: &[u8]) -> Result<(), Problem> {
        let (Some(folder), Some(path)) = (&self.folder, self.path(key)) else { return Ok(()) };
        let store = || {
            fs::create_dir_all(folder)?;
            let mut file = NamedTempFile::new_in(folder)?;
            file.write_all(result)?;
            file.persist(&path).map(drop).map_err(|failed| failed.error)
        };
        store().map_err(|source| Problem::io(&path, source))
    }

    /// Returns the stored result, or computes and stores it.
    pub(super) fn get_or(&self, key: &Key, compute: impl FnOnce() -> Vec<u8>) -> Result<Vec<u8>, Problem> {
        if let Some(stored) = self.get(key) {
            return Ok(stored);
        }
        let result = compute();
        self.put(key, &result).map(|()| result)
    }

    /// Removes the results that this build did not ask for, which bounds the folder's size.
    pub(super) fn prune(&self) -> Result<(), Problem> {
        let Some(folder) = self.folder.as_ref().filter(|folder| folder.is_dir()) else { return Ok(()) };
        let used = self.used.lock().expect("no thread panics with the lock");
        // The folder is the user's choice, so files that we did not name stay.
        let is_result = |path: &Path| path.extension().is_some_and(|extension| extension == EXTENSION);
        let all = files::walk(folder)?;
        all.iter().filter(|path| is_result(path) && !used.contains(*path)).try_for_each(|path| files::remove(path))
    }

    /// Returns the file of a result, and marks it as used.
    fn path(&self, Key(name): &Key) -> Option<PathBuf> {
        let path = self.folder.as_ref()?.join(name).with_extension(EXTENSION);
        self.used.lock().expect("no thread panics with the lock").insert(path.clone());
        Some(path)
    }
}

const EXTENSION: &str = "cached";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_result_is_computed_once_and_kept_until_a_build_does_without_it() {
        let folder = tempfile::tempdir().unwrap();
        files::write(&folder.path().join("notes.txt"), b"not ours").unwrap();
        let build = |inputs: &[&[u8]], computed: &str| {
            let cache = Cache::new(Some(folder.path()));
            let result = cache.get_or(&Key::new("tool", inputs), || computed.into()).unwrap();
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
