//! The facts that tell a course's own text from the text that it takes from the stock course.

use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Authorship {
    pub authors: Vec<String>,
    /// The authors' terms for their text, as HTML; may be empty.
    pub licence: String,
    /// The language of the authors' text; `None` for English.
    pub language: Option<Language>,
    /// The address at which a lesson's file can be edited, by the lesson's id.
    pub edit_urls: BTreeMap<String, String>,
    /// The address for reporting a problem, with the placeholders `{title}` and `{body}`.
    pub report_url: Option<String>,
    /// The ids that this course shares with stock lessons.
    pub stock_lesson_ids: BTreeSet<String>,
    /// The titles, symptoms and definitions that are still in Cutset's words.
    pub stock_texts: BTreeSet<String>,
}

impl Authorship {
    /// Returns the language of a title, a symptom or a definition; `None` for English.
    pub fn language_of(&self, text: &str) -> Option<&Language> {
        self.language.as_ref().filter(|_| !self.stock_texts.contains(text))
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Language {
    /// A BCP 47 tag, such as `pt-BR`.
    pub tag: String,
    pub is_right_to_left: bool,
}

impl Language {
    /// Returns the value for HTML's `dir` attribute.
    pub fn direction(&self) -> &'static str {
        if self.is_right_to_left { "rtl" } else { "ltr" }
    }
}
