//! Keeps the author's pictures, attachments, logo and stylesheet on disk up to date.

use std::collections::BTreeSet;
use std::path::Path;

use course::{CourseFiles, PublishedFile};

use crate::error::Error;
use crate::util::files::{self, TextFile};

#[derive(Debug, Default)]
pub(super) struct AuthorFiles {
    written_paths: BTreeSet<String>,
    needed_paths: BTreeSet<String>,
}

impl AuthorFiles {
    /// Writes the files that the pages mention. So a block that is left out, such as a speaker note, publishes nothing.
    pub(super) fn write(&mut self, out: &Path, course_files: &CourseFiles, pages: &[TextFile]) -> Result<(), Error> {
        let CourseFiles { linked, logo, stylesheet, stylesheet_assets } = course_files;
        let mut mentioned = BTreeSet::new();
        if !linked.is_empty() {
            mentioned.extend(pages.iter().flat_map(|page| PublishedFile::digests_in(&page.content)));
        }
        let is_mentioned = |path| PublishedFile::digests_in(path).any(|digest| mentioned.contains(digest));

        self.needed_paths.clear();
        for file in
            linked.iter().filter(|file| is_mentioned(&file.path)).chain(logo).chain(stylesheet).chain(stylesheet_assets)
        {
            // A path has a digest of the content, so a file that has been written is still current.
            if !self.written_paths.contains(&file.path) {
                files::write(&out.join(&file.path), &file.content)?;
                self.written_paths.insert(file.path.clone());
            }
            self.needed_paths.insert(file.path.clone());
        }
        Ok(())
    }

    /// Removes the files of earlier versions. Call this only once their pages have been replaced.
    pub(super) fn remove_stale(&mut self, out: &Path) -> Result<(), Error> {
        for path in self.written_paths.difference(&self.needed_paths) {
            files::remove_with_copies(&out.join(path))?;
        }
        self.written_paths.clone_from(&self.needed_paths);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;

    #[test]
    fn a_file_is_published_only_while_a_page_mentions_it() {
        let out = tempfile::tempdir().unwrap();
        let linked = ["a b.txt", "answers.txt"].map(|name| Arc::new(PublishedFile::new(name, Vec::new(), None)));
        let course_files = CourseFiles { linked: linked.to_vec(), ..CourseFiles::default() };
        let mut author_files = AuthorFiles::default();
        for file in linked.iter().cycle().take(3) {
            author_files.write(out.path(), &course_files, &[TextFile::page("", file.url())]).unwrap();
            author_files.remove_stale(out.path()).unwrap();
            assert_eq!(files::relative_paths(out.path()).unwrap(), [file.path.as_str()]);
        }
    }
}
