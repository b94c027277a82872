//! Parsed lessons, kept between reads of a course so that only edited files are parsed again.

use std::collections::BTreeMap;

use super::links::Links;
use super::targets::Targets;
use super::values::Measured;
use crate::course::Lesson;

/// Lessons that parsed without a problem, for [`Course::read_cached`](crate::Course::read_cached).
#[derive(Debug, Default)]
pub struct ReadCache {
    /// The titles that `course.toml` gives, and the targets that the lessons were read with.
    inputs: (Vec<Option<String>>, Targets),
    /// By the lesson's file.
    lessons: BTreeMap<String, Parsed>,
    pub(super) measured: Measured,
}

#[derive(Debug)]
struct Parsed {
    text: String,
    lesson: Lesson,
    links: Links,
}

impl ReadCache {
    /// Drops every lesson if the shared inputs have changed.
    pub(super) fn validate(&mut self, titles: Vec<Option<String>>, targets: &Targets) {
        if self.inputs.0 != titles || self.inputs.1 != *targets {
            self.inputs = (titles, targets.clone());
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
