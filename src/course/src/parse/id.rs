//! Ids appear in URLs, so they are lower-case words joined by hyphens.

use std::collections::BTreeMap;

use crate::problem::ProblemKind;
use crate::snippet::Snippet;

pub(crate) fn is_valid_id(id: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit();
    id.split('-').all(|word| !word.is_empty() && word.bytes().all(is_allowed))
}

/// Reports a malformed id, and returns whether the id is valid.
pub(crate) fn check_id(id: Snippet<'_>) -> bool {
    let is_valid = is_valid_id(id.text);
    if !is_valid {
        id.location.report(ProblemKind::InvalidId { id: id.text.to_owned() });
    }
    is_valid
}

#[derive(Default)]
pub(crate) struct UniqueIds {
    first_lines: BTreeMap<String, usize>,
}

impl UniqueIds {
    /// Reports an id that is malformed or taken, and returns whether it is neither.
    pub(crate) fn insert(&mut self, id: Snippet<'_>) -> bool {
        if let Some(&first_line) = self.first_lines.get(id.text) {
            id.location.report(ProblemKind::DuplicateId { id: id.text.to_owned(), first_line });
            return false;
        }
        self.first_lines.insert(id.text.to_owned(), id.location.line);
        check_id(id)
    }
}

/// Derives an id from a title. Unlike an id that an author writes, it may contain letters of any script.
pub(crate) fn slug(title: &str) -> String {
    let title = title.to_lowercase().replace(['’', '\''], "");
    let words: Vec<&str> = title.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    words.join("-")
}
