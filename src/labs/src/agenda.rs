//! The order and the times in which a workshop's tracks visit the sections of a course.

use serde::Deserialize;

/// What the presenter's window leads a room through.
pub struct Agenda {
    /// The sections of all lessons, in order. A position is an index into it.
    pub sections: Vec<AgendaSection>,
    pub tracks: Vec<Track>,
}

pub struct AgendaSection {
    pub lesson_id: String,
    pub anchor: String,
    pub minutes: u64,
}

/// A workshop's timetable.
pub struct Track {
    pub id: String,
    pub title: String,
    pub slots: Vec<TimetableSlot>,
}

/// A lesson in a [`Track`], in minutes from the moment at which people arrive.
#[derive(Deserialize)]
pub struct TimetableSlot {
    pub lesson: String,
    pub from: u64,
    pub minutes: u64,
    /// The anchors of the sections that are skipped.
    pub skipped_anchors: Vec<String>,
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
    pub fn describe_following(&self, next_lesson: Option<String>) -> Option<String> {
        let repairs = self.repairs.iter().map(|repair| format!("{} min for “{}”", repair.minutes, repair.title));
        let pause =
            (self.break_minutes > 0 && next_lesson.is_some()).then(|| format!("a break of {} min", self.break_minutes));
        let parts: Vec<String> = repairs.chain(pause).chain(next_lesson).collect();
        (!parts.is_empty()).then(|| model::words::capitalize(&parts.join(", then ")))
    }
}

impl Agenda {
    pub fn track(&self, id: &str) -> Option<&Track> {
        self.tracks.iter().find(|track| track.id == id)
    }

    pub fn timetable_slot(&self, track: &str, lesson: &str) -> Option<&TimetableSlot> {
        self.track(track)?.slots.iter().find(|slot| slot.lesson == lesson)
    }

    pub fn is_skipped(&self, track: &str, position: usize) -> bool {
        let section = &self.sections[position];
        self.timetable_slot(track, &section.lesson_id)
            .is_some_and(|slot| slot.skipped_anchors.contains(&section.anchor))
    }

    fn sections_of_lesson(&self, lesson: &str) -> Vec<usize> {
        (0..self.sections.len()).filter(|&nth| self.sections[nth].lesson_id == lesson).collect()
    }

    /// Finds a section. The title belongs to a lesson's first one, and an unknown anchor to its last.
    pub fn section_position(&self, lesson: &str, anchor: &str) -> Option<usize> {
        let own = self.sections_of_lesson(lesson);
        let nearest = if matches!(anchor, "" | "text") { own.first() } else { own.last() };
        own.iter().find(|&&nth| self.sections[nth].anchor == anchor).or(nearest).copied()
    }

    /// Returns the sections after one, or before it, the nearest first: those of the track, or else of the course.
    pub fn section_positions_beyond(&self, track: &str, from: usize, forward: bool) -> Vec<usize> {
        let mut order: Vec<usize> =
            match self.track(track).filter(|_| self.timetable_slot(track, &self.sections[from].lesson_id).is_some()) {
                Some(track) => track.slots.iter().flat_map(|slot| self.sections_of_lesson(&slot.lesson)).collect(),
                None => (0..self.sections.len()).collect(),
            };
        if !forward {
            order.reverse();
        }
        order.into_iter().skip_while(|&nth| nth != from).skip(1).filter(|&nth| !self.is_skipped(track, nth)).collect()
    }

    /// Returns the minutes at which a section is planned to begin and to end.
    pub fn planned_minute_range(&self, track: &str, position: usize) -> (u64, u64) {
        let lesson = &self.sections[position].lesson_id;
        let length = |nth: usize| {
            if self.is_skipped(track, nth) { 0 } else { self.sections[nth].minutes }
        };
        let before: u64 = self.sections_of_lesson(lesson).into_iter().filter(|&nth| nth < position).map(length).sum();
        let from = self.timetable_slot(track, lesson).map_or(0, |slot| slot.from) + before;
        (from, from + length(position))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Lessons `a`, `b` and `c` of two sections each. The track takes `c`, without its first section, and then `a`.
    fn agenda() -> Agenda {
        let section =
            |lesson: &str, anchor: &str| AgendaSection { lesson_id: lesson.into(), anchor: anchor.into(), minutes: 5 };
        let slot = |lesson: &str, from, skipped: &[&str]| TimetableSlot {
            lesson: lesson.into(),
            from,
            minutes: 10,
            skipped_anchors: skipped.iter().map(|&anchor| anchor.into()).collect(),
            repairs: Vec::new(),
            break_minutes: 15,
        };
        let slots = vec![slot("c", 10, &["one"]), slot("a", 30, &[])];
        Agenda {
            sections: ["a", "b", "c"].into_iter().flat_map(|id| [section(id, "one"), section(id, "two")]).collect(),
            tracks: vec![Track { id: "track".into(), title: String::new(), slots }],
        }
    }

    #[test]
    fn a_track_sets_the_order_unless_the_lesson_is_not_on_it() {
        assert_eq!(agenda().section_positions_beyond("track", 5, true), [0, 1]);
        assert_eq!(agenda().section_positions_beyond("track", 1, false), [0, 5]);
        assert_eq!(agenda().section_positions_beyond("track", 2, true), [3, 5]);
        assert_eq!(agenda().section_positions_beyond("", 2, true), [3, 4, 5]);
    }

    #[test]
    fn a_skipped_section_takes_no_time() {
        let planned = [4, 5, 1].map(|position| agenda().planned_minute_range("track", position));
        assert_eq!(planned, [(10, 10), (10, 15), (35, 40)]);
    }

    #[test]
    fn a_title_is_the_first_section_and_an_unknown_anchor_the_last() {
        let found = ["text", "two", "to-take-away"].map(|anchor| agenda().section_position("b", anchor));
        assert_eq!(found, [Some(2), Some(3), Some(3)]);
    }

    #[test]
    fn no_break_follows_the_last_lesson() {
        let follows =
            |next: Option<&str>| agenda().timetable_slot("track", "c")?.describe_following(next.map(Into::into));
        assert_eq!(follows(Some("“a”")).unwrap(), "A break of 15 min, then “a”");
        assert_eq!(follows(None), None);
    }
}
