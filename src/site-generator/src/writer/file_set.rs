//! Keeps a set of generated files on disk up to date while a course is edited.

use std::collections::BTreeSet;
use std::path::Path;

use crate::error::Error;
use crate::util::files::{self, TextFile};

#[derive(Debug, Default)]
pub(super) struct FileSet {
    written_paths: BTreeSet<String>,
}

impl FileSet {
    /// Writes `new_files`, and removes those that only the previous call wrote. Returns how many are new or changed.
    pub(super) fn replace(&mut self, out: &Path, new_files: &[TextFile]) -> Result<usize, Error> {
        let mut changed_count = 0;
        for file in new_files {
            if files::update(&out.join(&file.path), file.content.as_bytes())? {
                changed_count += 1;
            }
        }
        let new_paths = new_files.iter().map(|file| file.path.clone()).collect();
        for stale_path in self.written_paths.difference(&new_paths) {
            files::remove_with_copies(&out.join(stale_path))?;
        }
        self.written_paths = new_paths;
        Ok(changed_count)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_changes_are_counted_and_only_files_of_the_set_are_removed() {
        let folder = tempfile::tempdir().unwrap();
        let out = folder.path();
        files::write(&out.join("site.css"), b"").unwrap();
        let page = |path| TextFile::page(path, "text".to_owned());
        let mut set = FileSet::default();

        assert_eq!(set.replace(out, &[page("a/"), page("b/")]).unwrap(), 2);
        assert_eq!(set.replace(out, &[page("b/"), page("c/")]).unwrap(), 1);
        assert_eq!(files::relative_paths(out).unwrap(), ["b/index.html", "c/index.html", "site.css"]);
    }
}
