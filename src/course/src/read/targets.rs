//! What the text of a page can refer to: the course's lessons and terms.

use std::collections::BTreeMap;

use crate::course::Term;
use crate::problem::{Problems, suggest};

/// Everything besides its own file that reading a page depends on.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Targets {
    /// Each lesson's address relative to the site's root, by its id; `None` for one that is to come.
    pub(crate) lessons: BTreeMap<String, Option<String>>,
    /// Each lesson's number.
    pub(crate) numbers: BTreeMap<String, u32>,
    /// The titles of the stock lessons that the course leaves out, by id. A reference to one is no error.
    pub(crate) left_out: BTreeMap<String, String>,
    /// The glossary, in any order.
    pub(crate) terms: Vec<Term>,
    /// Whether the course picks and orders its lessons itself. Their numbers and order are then not checked, and
    /// neither is the way it marks terms.
    pub(crate) is_remix: bool,
}

impl Targets {
    /// Reports an id that is neither a lesson of the course nor a stock lesson.
    pub(crate) fn check_lesson(&self, id: &str, line: usize, problems: &mut Problems<'_>) {
        if !self.lessons.contains_key(id) && !self.left_out.contains_key(id) {
            problems.add(line, format!("there is no lesson `{id}`"), self.suggest(id));
        }
    }

    /// Suggests the course's lesson that a wrong id may mean.
    pub(crate) fn suggest(&self, id: &str) -> String {
        suggest(id, self.lessons.keys().map(String::as_str))
    }

    /// Whether `lesson` or `lesson#anchor` names a stock lesson that is left out.
    pub(crate) fn is_left_out(&self, place: &str) -> bool {
        self.left_out.contains_key(place.split('#').next().unwrap_or(place))
    }
}

/// A page's place in its course.
pub(crate) struct Site<'a> {
    pub(crate) targets: &'a Targets,
    /// The page's address relative to the site's root: empty for the home page.
    pub(crate) here: &'a str,
}
