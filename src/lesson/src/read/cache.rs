//! Parsed lessons, kept between reads of a course so that only edited files are parsed again.

use std::collections::BTreeMap;

use super::Links;
use super::values::Measured;
use crate::course::{Lesson, Term};

/// Lessons that parsed without a problem, for [`Course::read_cached`](crate::Course::read_cached).
#[derive(Debug, Default)]
pub struct ReadCache {
    shared: Shared,
    /// By the lesson's file.
    lessons: BTreeMap<String, Parsed>,
    pub(super) measured: Measured,
}

/// Everything besides its own file that parsing a lesson depends on.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Shared {
    /// The text of `course.toml`.
    pub(super) map: String,
    pub(super) addresses: BTreeMap<String, Option<String>>,
    pub(super) terms: Vec<Term>,
}

#[derive(Debug)]
struct Parsed {
    text: String,
    lesson: Lesson,
    links: Links,
}

impl ReadCache {
    /// Drops every lesson if the shared inputs have changed.
    pub(super) fn validate(&mut self, shared: Shared) {
        if self.shared != shared {
            self.shared = shared;
            self.lessons.clear();
        }
    }

    /// Returns the lesson, if its file still has the text that it was parsed from.
    pub(super) fn get(&self, file: &str, text: &str) -> Option<(Lesson, Links)> {
        let parsed = self.lessons.get(file).filter(|parsed| parsed.text == text)?;
        Some((parsed.lesson.clone(), parsed.links.clone()))
    }

    pub(super) fn insert(&mut self, file: String, text: String, lesson: Lesson, links: Links) {
        self.lessons.insert(file, Parsed { text, lesson, links });
    }
}
