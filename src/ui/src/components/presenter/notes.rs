//! The prerendered speaker notes as data: lessons, their sections, and the order in which a track visits them.

use serde::Deserialize;
use viz::dom::events::number_attribute;
use viz::dom::page::{attribute, find, find_all};
use web_sys::Element;

use super::client::Place;

pub(super) struct Notes {
    pub(super) lessons: Vec<Element>,
    /// The sections of all lessons, in order. A position in the notes is an index into it.
    pub(super) sections: Vec<Section>,
    pub(super) tracks: Vec<Track>,
}

pub(super) struct Section {
    pub(super) element: Element,
    pub(super) lesson: Element,
    pub(super) lesson_id: String,
    pub(super) anchor: String,
}

/// A workshop's timetable.
pub(super) struct Track {
    pub(super) id: String,
    pub(super) title: String,
    slots: Vec<TimetableSlot>,
}

/// A lesson in a [`Track`], in minutes from the moment at which people arrive.
#[derive(Deserialize)]
pub(super) struct TimetableSlot {
    lesson: String,
    from: u64,
    pub(super) minutes: u64,
    /// The anchors of the sections that are skipped.
    skipped_anchors: Vec<String>,
    /// The repairs after it.
    repairs: Vec<RepairSlot>,
    /// The length of the break after those.
    break_minutes: u64,
}

#[derive(Deserialize)]
struct RepairSlot {
    title: String,
    minutes: u64,
}

impl TimetableSlot {
    /// Describes what follows the lesson, up to the next one.
    pub(super) fn describe_following(&self, next_lesson: Option<String>) -> Option<String> {
        let repairs = self.repairs.iter().map(|repair| format!("{} min for “{}”", repair.minutes, repair.title));
        let pause =
            (self.break_minutes > 0 && next_lesson.is_some()).then(|| format!("a break of {} min", self.break_minutes));
        let parts: Vec<String> = repairs.chain(pause).chain(next_lesson).collect();
        (!parts.is_empty()).then(|| model::words::capitalize(&parts.join(", then ")))
    }
}

pub(super) fn duration_minutes(lesson_or_section: &Element) -> u64 {
    number_attribute(lesson_or_section, "data-minutes").unwrap_or(0)
}

pub(super) fn text_of(root: &Element, selector: &str) -> Option<String> {
    find(root, selector)?.text_content()
}

impl Notes {
    pub(super) fn read_from_page(page: &Element) -> Self {
        let lessons = find_all(page, ".talk");
        let sections = lessons.iter().flat_map(|lesson| {
            let section = |element| Section {
                anchor: attribute(&element, "data-section"),
                element,
                lesson: lesson.clone(),
                lesson_id: lesson.id(),
            };
            find_all(lesson, "[data-section]").into_iter().map(section)
        });
        let tracks = find_all(page, ".desk data").into_iter().map(|track| Track {
            id: track.id(),
            title: track.text_content().unwrap_or_default(),
            slots: serde_json::from_str(&attribute(&track, "value")).unwrap_or_default(),
        });
        Self { sections: sections.collect(), lessons, tracks: tracks.collect() }
    }

    pub(super) fn track(&self, id: &str) -> Option<&Track> {
        self.tracks.iter().find(|track| track.id == id)
    }

    pub(super) fn timetable_slot(&self, track: &str, lesson: &str) -> Option<&TimetableSlot> {
        self.track(track)?.slots.iter().find(|slot| slot.lesson == lesson)
    }

    /// Returns the lessons in a track's order, followed by those that it leaves out.
    pub(super) fn lessons_in_track_order(&self, track: &str) -> Vec<Element> {
        let mut lessons = self.lessons.clone();
        lessons.sort_by_key(|lesson| self.timetable_slot(track, &lesson.id()).map_or(u64::MAX, |slot| slot.from));
        lessons
    }

    pub(super) fn is_skipped(&self, track: &str, section: &Section) -> bool {
        self.timetable_slot(track, &section.lesson_id)
            .is_some_and(|slot| slot.skipped_anchors.contains(&section.anchor))
    }

    fn sections_of_lesson(&self, lesson: &str) -> Vec<usize> {
        (0..self.sections.len()).filter(|&nth| self.sections[nth].lesson_id == lesson).collect()
    }

    /// Finds a section. The title belongs to a lesson's first one, and an unknown anchor to its last.
    pub(super) fn section_position(&self, lesson: &str, anchor: &str) -> Option<usize> {
        let own = self.sections_of_lesson(lesson);
        let nearest = if matches!(anchor, "" | "text") { own.first() } else { own.last() };
        own.iter().find(|&&nth| self.sections[nth].anchor == anchor).or(nearest).copied()
    }

    /// Returns the sections after one, or before it, the nearest first: those of the track, or else of the course.
    pub(super) fn section_positions_beyond(&self, track: &str, from: usize, forward: bool) -> Vec<usize> {
        let mut order: Vec<usize> =
            match self.track(track).filter(|_| self.timetable_slot(track, &self.sections[from].lesson_id).is_some()) {
                Some(track) => track.slots.iter().flat_map(|slot| self.sections_of_lesson(&slot.lesson)).collect(),
                None => (0..self.sections.len()).collect(),
            };
        if !forward {
            order.reverse();
        }
        order
            .into_iter()
            .skip_while(|&nth| nth != from)
            .skip(1)
            .filter(|&nth| !self.is_skipped(track, &self.sections[nth]))
            .collect()
    }

    /// Returns the minutes at which a section is planned to begin and to end.
    pub(super) fn planned_minute_range(&self, track: &str, position: usize) -> (u64, u64) {
        let lesson = &self.sections[position].lesson_id;
        let length = |nth: usize| {
            if self.is_skipped(track, &self.sections[nth]) { 0 } else { duration_minutes(&self.sections[nth].element) }
        };
        let before: u64 = self.sections_of_lesson(lesson).into_iter().filter(|&nth| nth < position).map(length).sum();
        let from = self.timetable_slot(track, lesson).map_or(0, |slot| slot.from) + before;
        (from, from + length(position))
    }
}

impl Section {
    pub(super) fn place(&self) -> Place {
        let heading = text_of(&self.element, "h3").filter(|_| self.anchor != "text");
        let title = heading.unwrap_or_else(|| attribute(&self.lesson, "data-title")).trim().to_owned();
        Place { page: attribute(&self.lesson, "data-page"), anchor: self.anchor.clone(), title }
    }

    /// Returns its address relative to the presenter's page.
    pub(super) fn address(&self) -> String {
        find(&self.element, "h3 a").map(|link| attribute(&link, "href")).unwrap_or_default()
    }
}
