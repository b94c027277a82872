//! A piece of other people's work that we ship, and its notices.

use std::fs;
use std::path::Path;

use walkdir::WalkDir;

use crate::{Result, policy};

/// A file with one of these words in its name is a notice.
const NOTICE_WORDS: [&str; 6] = ["license", "licence", "copying", "copyright", "notice", "notices"];
const UNSHIPPED_DIRS: [&str; 4] = ["tests", "benches", "examples", "node_modules"];

pub(crate) struct Component {
    /// Includes the version, if there is one.
    pub(crate) name: String,
    pub(crate) source_url: String,
    /// The SPDX names of the licences that we use it under.
    pub(crate) licences: Vec<String>,
    pub(crate) notices: Vec<String>,
}

impl Component {
    /// Fails unless we accept the licence.
    pub(crate) fn new(name: &str, source_url: &str, licence_expression: &str) -> Result<Self> {
        let licences = policy::choose(licence_expression).map_err(|error| format!("{name}: {error}"))?;
        Ok(Self { name: name.to_owned(), source_url: source_url.to_owned(), licences, notices: Vec::new() })
    }

    pub(crate) fn with_notice(mut self, text: &str) -> Self {
        self.notices.push(text.to_owned());
        self
    }

    /// Adds the notices in a package's directory, including those of code that it has copied from elsewhere.
    pub(crate) fn with_notices_from(mut self, dir: &Path) -> Result<Self> {
        let entries = WalkDir::new(dir).sort_by_file_name().into_iter();
        for entry in entries.filter_entry(|entry| UNSHIPPED_DIRS.iter().all(|name| entry.file_name() != *name)) {
            let entry = entry?;
            if entry.file_type().is_file() && self.needs_file(&entry.file_name().to_string_lossy()) {
                self.notices.push(String::from_utf8_lossy(&fs::read(entry.path())?).into_owned());
            }
        }
        Ok(self)
    }

    fn needs_file(&self, file_name: &str) -> bool {
        let name = file_name.to_lowercase();
        let is_notice = name.split(['-', '_', '.']).any(|word| NOTICE_WORDS.contains(&word)) && !name.ends_with(".rs");
        // Most crates offer this long licence as an alternative that we don't take.
        let is_unused = name.contains("apache") && !self.licences.iter().any(|id| id.starts_with("Apache"));
        is_notice && !is_unused
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_notices_of_shipped_code_under_the_chosen_licence_are_found() {
        let dir = tempfile::tempdir().unwrap();
        for file in ["LICENSE-APACHE", "MIT-LICENSE", "NOTICE", "src/license.rs", "src/x/COPYING", "tests/LICENSE"] {
            let path = dir.path().join(file);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, file).unwrap();
        }
        let notices =
            |licence| Component::new("a", "", licence).unwrap().with_notices_from(dir.path()).unwrap().notices;
        assert_eq!(notices("MIT OR Apache-2.0"), ["MIT-LICENSE", "NOTICE", "src/x/COPYING"]);
        assert_eq!(notices("MIT AND Apache-2.0")[0], "LICENSE-APACHE");
    }
}
