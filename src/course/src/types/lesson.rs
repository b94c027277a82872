//! A lesson and its front matter.

use super::page::Page;

#[derive(Clone, Debug, PartialEq)]
pub struct Lesson {
    /// Unique within the course.
    pub id: String,
    /// The id of its part.
    pub part: String,
    pub meta: Meta,
    pub page: Page,
}

impl Lesson {
    /// Returns the path relative to the site's root: `agreement/electing-a-leader/`.
    pub fn path(&self) -> String {
        format!("{}/{}/", self.part, self.id)
    }
}

/// A lesson's front matter.
#[derive(Clone, Debug, PartialEq)]
pub struct Meta {
    /// Counts from 1, across all parts.
    pub number: u32,
    pub title: String,
    /// The paragraph under the title.
    pub deck: String,
    /// The planned duration, labs included.
    pub minutes: u32,
    /// The things that a reader can do by the end, as HTML.
    pub goals: Vec<String>,
    /// The belief that the lesson corrects, as HTML.
    pub misconception: Option<String>,
    /// The ids of its prerequisites.
    pub builds_on: Vec<String>,
    pub incident: Option<Incident>,
    /// HTML.
    pub takeaways: Vec<String>,
    pub sources: Vec<Source>,
}

/// A real outage that a section of the lesson describes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Incident {
    pub title: String,
    /// The organisation that it happened to.
    pub organisation: String,
    /// Free text, such as `1 May 2020`.
    pub date: String,
    /// The organisation's own report, if it is public.
    pub url: Option<String>,
}

impl Incident {
    /// The id of that section's heading.
    pub const ANCHOR: &str = "incident";
}

/// An entry in a lesson's bibliography. Everything but the title and the URL may be empty.
#[derive(Clone, Debug, PartialEq)]
pub struct Source {
    pub title: String,
    pub authors: String,
    /// The place and date of publication.
    pub venue: String,
    pub url: String,
    /// A pointer to the part that matters here.
    pub note: String,
}
