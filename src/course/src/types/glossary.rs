//! The glossary's entries.

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Term {
    /// The term as a slug, for `term:` links.
    pub id: String,
    pub term: String,
    /// Other forms that a lesson may use.
    pub aliases: Vec<String>,
    /// Spellings that are an error in a lesson.
    pub forbidden_forms: Vec<String>,
    /// HTML without links.
    pub definition: String,
    /// The id of the lesson that introduces the term. It may be empty, or name a lesson that the course omits.
    pub lesson: String,
    pub line: usize,
}
