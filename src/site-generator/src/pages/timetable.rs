//! Divides a lesson into the steps that a presenter goes through, and schedules the lessons of a workshop's track.

use course::{Block, Course, LabBlock, Lesson, Practice, Prediction, SpeakerNotes, Track};
use labs::HistoryExercise;
use serde::Serialize;

/// A section of a lesson, with everything that the presenter does in it.
#[derive(Debug, Default)]
pub(super) struct Step<'a> {
    /// The id of the section's heading.
    pub(super) anchor: &'a str,
    pub(super) title: &'a str,
    /// The sum over its speaker notes. Steps without notes share the rest of the lesson's duration.
    pub(super) minutes: u32,
    pub(super) notes: Vec<&'a SpeakerNotes>,
    pub(super) figures: Vec<Figure<'a>>,
    pub(super) questions: Vec<Question<'a>>,
}

#[derive(Debug)]
pub(super) enum Figure<'a> {
    Lab(&'a LabBlock),
    History(&'a HistoryExercise),
}

#[derive(Debug)]
pub(super) struct Question<'a> {
    pub(super) prediction: &'a Prediction,
    /// The section's prose before the question, from any earlier question on.
    pub(super) preceding_html: Vec<&'a str>,
}

/// Returns a step for each section, and one for anything there is to present before the first section.
pub(super) fn lesson_steps(lesson: &Lesson) -> Vec<Step<'_>> {
    let has_sections = !lesson.page.sections.is_empty();
    let title = if has_sections { "Before the first section" } else { "The whole lesson" };
    let mut steps = vec![Step { anchor: "text", title, ..Step::default() }];
    let mut sections = lesson.page.sections.iter().peekable();
    let (mut preceding_html, mut is_after_question) = (Vec::new(), false);
    for block in &lesson.page.body {
        let step = steps.last_mut().expect("the list starts with one step");
        match block {
            Block::Html(html) => {
                if core::mem::take(&mut is_after_question) {
                    preceding_html.clear();
                }
                let mut rest = html.as_str();
                while let Some(&section) = sections.peek()
                    && let Some((_, after)) = rest.split_once(&format!("<h2 id=\"{}\">", section.anchor))
                {
                    rest = after.split_once("</h2>").map_or(after, |(_, text)| text);
                    preceding_html.clear();
                    sections.next();
                    steps.push(Step { anchor: &section.anchor, title: &section.title, ..Step::default() });
                }
                preceding_html.push(rest);
            }
            Block::Lab(block) => step.figures.push(Figure::Lab(block)),
            Block::History(block) => step.figures.push(Figure::History(&block.exercise)),
            Block::Prediction(prediction) => {
                step.questions.push(Question { prediction, preceding_html: preceding_html.clone() });
                is_after_question = true;
            }
            Block::Notes(notes) => {
                step.minutes += notes.minutes;
                step.notes.push(notes);
            }
            Block::Worksheet(_) => {}
        }
    }
    steps.retain(|step| {
        let has_activities = !step.notes.is_empty() || !step.figures.is_empty() || !step.questions.is_empty();
        has_activities || step.anchor != "text" || !has_sections
    });
    share_remaining_minutes(lesson.meta.minutes, &mut steps);
    steps
}

fn share_remaining_minutes(lesson_minutes: u32, steps: &mut [Step]) {
    let minutes = lesson_minutes.saturating_sub(steps.iter().map(|step| step.minutes).sum());
    // The optional practice isn't part of the lesson's duration.
    let taught_steps = steps.iter_mut().take_while(|step| step.anchor != Practice::ANCHOR);
    let steps: Vec<_> = taught_steps.filter(|step| step.notes.is_empty()).collect();
    let step_count = u32::try_from(steps.len()).unwrap_or(u32::MAX);
    for (index, step) in (0..).zip(steps) {
        let has_extra_minute = index < minutes % step_count;
        step.minutes = minutes / step_count + u32::from(has_extra_minute);
    }
}

/// A lesson in a track's timetable. The presenter's window reads it as JSON.
#[derive(Serialize)]
pub(super) struct Slot<'a> {
    #[serde(rename = "lesson")]
    pub(super) lesson_id: &'a str,
    /// Counted from when people arrive.
    #[serde(rename = "from")]
    pub(super) start_minute: u32,
    pub(super) minutes: u32,
    /// The sections that the track skips.
    pub(super) skipped_anchors: &'a [String],
    /// The repairs after the lesson.
    pub(super) repairs: Vec<RepairSlot<'a>>,
    /// The length of the break after those.
    pub(super) break_minutes: u32,
}

#[derive(Serialize)]
pub(super) struct RepairSlot<'a> {
    #[serde(skip)]
    pub(super) id: &'a str,
    pub(super) title: &'a str,
    #[serde(skip)]
    pub(super) start_minute: u32,
    pub(super) minutes: u32,
}

impl Slot<'_> {
    /// Returns the minute at which the lesson and its repairs are over.
    pub(super) fn end_minute(&self) -> u32 {
        self.start_minute + self.minutes + self.repairs.iter().map(|repair| repair.minutes).sum::<u32>()
    }
}

pub(super) fn track_slots<'a>(course: &'a Course, track: &'a Track) -> Vec<Slot<'a>> {
    let mut slots = Vec::new();
    let mut start_minute = track.arrival_minutes;
    for (lesson_id, skipped_anchors) in &track.lessons {
        let Some(lesson) = course.lesson(lesson_id) else { continue };
        let minutes = minutes_without(lesson, skipped_anchors);
        let break_minutes = track.breaks.get(lesson_id).copied().unwrap_or_default();
        let mut slot = Slot { lesson_id, start_minute, minutes, skipped_anchors, repairs: Vec::new(), break_minutes };
        for planned in track.repairs.iter().filter(|planned| planned.lesson_id == *lesson_id) {
            let Some(repair) = course.repairs.iter().find(|repair| repair.id == planned.id) else { continue };
            slot.repairs.push(RepairSlot {
                id: &repair.id,
                title: &repair.title,
                start_minute: slot.end_minute(),
                minutes: planned.minutes,
            });
        }
        start_minute = slot.end_minute() + break_minutes;
        slots.push(slot);
    }
    slots
}

fn minutes_without(lesson: &Lesson, skipped_anchors: &[String]) -> u32 {
    let steps = lesson_steps(lesson);
    let skipped_steps = steps.iter().filter(|step| skipped_anchors.iter().any(|anchor| anchor == step.anchor));
    lesson.meta.minutes.saturating_sub(skipped_steps.map(|step| step.minutes).sum())
}

/// Returns the id of a track's element on the presenter's page.
pub(super) fn track_id(index: usize) -> String {
    format!("track-{}", index + 1)
}
