//! Writes the site's search: a Pagefind index, and our own dialog (`src/page/search.js`).
//!
//! Pages fetch none of it until a reader starts a search.

mod entries;
mod indexer;

use std::path::PathBuf;

use course::Course;

use self::indexer::Files;
use crate::assets::{css, hashed_folder, js};
use crate::error::Error;
use crate::util::files;

/// A draft's search has a fixed folder, so that pages can be written before the index.
const DRAFT_FOLDER: &str = "search";
const ENTRY_MODULE: &str = "search.js";
const FORWARDING_MODULE: &str = "current-search.js";

/// Created by [`SiteWriter::search_writer`](crate::SiteWriter::search_writer).
pub struct SearchWriter {
    /// Used instead of Pagefind's library, which the `cutset` for drafts omits to compile faster.
    pub(crate) pagefind_program: Option<PathBuf>,
    pub(crate) style_folder: PathBuf,
    pub(crate) out: PathBuf,
}

impl SearchWriter {
    /// Writes the search to a hashed folder, so that two versions of the index never mix. Returns the path of a module
    /// that forwards to it. That path is fixed, or else a change to any lesson would change every page.
    pub(crate) fn write_hashed(&self, course: &Course) -> Result<String, Error> {
        let mut search_files = self.index_files(course)?;
        search_files.extend(self.dialog_files()?);
        let contents: Vec<_> = search_files.iter().map(|(name, content)| (name.as_str(), content)).collect();
        let folder = hashed_folder::write(&self.out, "search", &contents)?;
        files::write(
            &self.out.join(FORWARDING_MODULE),
            format!("export * from './{folder}/{ENTRY_MODULE}';\n").as_bytes(),
        )?;
        Ok(FORWARDING_MODULE.to_owned())
    }

    /// Indexes the course for a draft.
    pub fn write_draft(&self, course: &Course) -> Result<(), Error> {
        self.write_to_draft_folder(&self.index_files(course)?)
    }

    /// Writes the files that a draft's pages link to. Returns the path of the entry module.
    pub(crate) fn write_draft_dialog(&self) -> Result<String, Error> {
        self.write_to_draft_folder(&self.dialog_files()?)?;
        Ok(format!("{DRAFT_FOLDER}/{ENTRY_MODULE}"))
    }

    fn write_to_draft_folder(&self, search_files: &Files) -> Result<(), Error> {
        let folder = self.out.join(DRAFT_FOLDER);
        search_files.iter().try_for_each(|(name, content)| files::write(&folder.join(name), content))
    }

    fn dialog_files(&self) -> Result<Files, Error> {
        let script = js::strip_comments(include_str!("../../../page/search.js"));
        let spellings = js::strip_comments(include_str!("../../../page/spellings.js"));
        let styles = css::read_minified(&self.style_folder.join("search.css"))?;
        Ok(Files::from([
            (ENTRY_MODULE.to_owned(), script.into_bytes()),
            ("spellings.js".to_owned(), spellings.into_bytes()),
            ("search.css".to_owned(), styles.into_bytes()),
        ]))
    }

    fn index_files(&self, course: &Course) -> Result<Files, Error> {
        let scratch_folder = self.out.join("search.new");
        indexer::build_index(&entries::render_all(course), self.pagefind_program.as_deref(), &scratch_folder)
    }
}
