//! A course and its table of contents.

use super::authorship::Authorship;
use super::files::CourseFiles;
use super::glossary::Term;
use super::lab::LabBlock;
use super::lesson::Lesson;
use super::page::{Origin, Page};
use super::repair::Repair;
use super::routes::{Route, Symptom};
use super::workshops::Workshops;
use crate::problem::Problem;

/// A course that was read without errors. See [`Course::read`].
#[derive(Clone, Debug, PartialEq)]
pub struct Course {
    pub title: String,
    /// One sentence on what the course offers; may be empty.
    pub promise: String,
    pub authorship: Authorship,
    pub parts: Vec<Part>,
    pub home: Home,
    pub workshops: Option<Workshops>,
    /// Sorted alphabetically.
    pub glossary: Vec<Term>,
    pub routes: Vec<Route>,
    pub symptoms: Vec<Symptom>,
    pub redirects: Vec<Redirect>,
    /// Sorted by edition, oldest first.
    pub frozen_labs: Vec<FrozenLabs>,
    pub repairs: Vec<Repair>,
    pub files: CourseFiles,
    /// Problems that don't stop the course from working. [`crate::teaching_warnings`] includes them.
    pub warnings: Vec<Problem>,
}

impl Course {
    /// Returns whether this is Cutset's own course, and not a host's that happens to have its name.
    pub fn is_cutset(&self) -> bool {
        let Authorship { authors, licence, .. } = &self.authorship;
        self.title == "Cutset"
            && authors.is_empty()
            && licence.is_empty()
            && self.pages().all(|page| page.origin == Origin::Own)
    }

    /// Returns the written lessons, in order.
    pub fn lessons(&self) -> impl Iterator<Item = &Lesson> {
        self.parts.iter().flat_map(Part::lessons)
    }

    pub fn lesson(&self, id: &str) -> Option<&Lesson> {
        self.lessons().find(|lesson| lesson.id == id)
    }

    /// Returns the table of contents, including lessons that are only planned.
    pub fn entries(&self) -> impl Iterator<Item = (&Part, &Entry)> {
        self.parts.iter().flat_map(|part| part.entries.iter().map(move |entry| (part, entry)))
    }

    pub fn entry(&self, id: &str) -> Option<&Entry> {
        self.entries().map(|(_, entry)| entry).find(|entry| entry.id == id)
    }

    /// Returns the home page, followed by the lessons' pages.
    pub fn pages(&self) -> impl Iterator<Item = &Page> {
        core::iter::once(&self.home.page).chain(self.lessons().map(|lesson| &lesson.page))
    }

    /// Returns the version of a lab that frames of an edition show: a frozen one if there is one, or else `block` itself.
    pub fn lab_in_edition<'a>(&'a self, edition: u32, lesson: &str, block: &'a LabBlock) -> &'a LabBlock {
        self.frozen_labs
            .iter()
            .filter(|frozen| frozen.edition >= edition && frozen.lesson == lesson)
            .flat_map(|frozen| &frozen.labs)
            .find(|frozen| frozen.lab.id == block.lab.id)
            .unwrap_or(block)
    }
}

/// A group of related lessons.
#[derive(Clone, Debug, PartialEq)]
pub struct Part {
    /// The name of its folder, and the first segment of its lessons' paths.
    pub id: String,
    pub title: String,
    pub blurb: String,
    pub entries: Vec<Entry>,
}

impl Part {
    /// Returns the written lessons, in order.
    pub fn lessons(&self) -> impl Iterator<Item = &Lesson> {
        self.entries.iter().filter_map(|entry| entry.lesson.as_ref())
    }
}

/// A lesson's entry in the table of contents.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// The last segment of its address.
    pub id: String,
    /// Counts from 1, across all parts.
    pub number: u32,
    pub title: String,
    pub blurb: String,
    /// Whether the manifest names the file, which may not have been written as a lesson.
    pub is_listed_by_path: bool,
    /// `None` if the lesson is planned but not written yet.
    pub lesson: Option<Lesson>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Home {
    pub title: String,
    /// The paragraph under the title.
    pub deck: String,
    pub page: Page,
}

impl Home {
    /// Stands in for a lesson's id in the addresses of frames.
    pub const ID: &str = "home";
}

/// A redirect from a lesson's former path. Both paths are relative to the site's root: `agreement/electing-a-leader/`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Redirect {
    pub from: String,
    pub to: String,
}

/// Earlier versions of a lesson's labs, kept so that embedded frames keep playing the same runs.
#[derive(Clone, Debug, PartialEq)]
pub struct FrozenLabs {
    /// The last edition that plays them.
    pub edition: u32,
    /// The lesson's id.
    pub lesson: String,
    pub labs: Vec<LabBlock>,
}
