//! The page for workshop hosts.

use std::collections::BTreeMap;

use super::page::Page;

#[derive(Clone, Debug, PartialEq)]
pub struct Workshops {
    pub title: String,
    /// The paragraph under the title.
    pub deck: String,
    /// Shown in the section whose heading has the id `tracks`.
    pub tracks: Vec<Track>,
    pub page: Page,
}

/// A workshop's schedule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Track {
    pub title: String,
    /// A line about the audience; may be empty.
    pub blurb: String,
    /// The ids of written lessons, each with the anchors of the sections to skip.
    pub lessons: Vec<(String, Vec<String>)>,
    /// The minutes before the first lesson, in which people arrive and open the course.
    pub arrival_minutes: u32,
    /// The minutes of each break, by the id of the lesson that it follows.
    pub breaks: BTreeMap<String, u32>,
    pub repairs: Vec<TrackRepair>,
}

/// Time for a repair, between a lesson and its break.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TrackRepair {
    pub id: String,
    pub lesson_id: String,
    pub minutes: u32,
}
