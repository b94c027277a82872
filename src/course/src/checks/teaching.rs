//! The rules of good teaching.
//!
//! They are warnings, so that a new rule never rejects a course that an earlier release accepted. Only the stock course
//! has to follow them (`cutset claims --strict`).

use core::ops::RangeInclusive;

use crate::problem::{Diagnostics, Location, Problem, ProblemKind, sort_by_location};
use crate::types::{Course, Incident, LabBlock, Lesson, Meta, Origin, Page, Prediction};

const LABS_MIN: usize = 3;
const PREDICTIONS_MIN: usize = 2;
const RECALLS_MIN: usize = 3;
const WORD_COUNT: RangeInclusive<usize> = 1_200..=2_500;
/// The length of one sitting.
const MINUTES_MAX: u32 = 45;

/// Returns advice on the lessons that the author wrote or adapted, plus [`Course::warnings`], sorted by file and line.
pub fn teaching_warnings(course: &Course) -> Vec<Problem> {
    let diagnostics = Diagnostics::default();
    for lesson in course.lessons().filter(|lesson| lesson.page.origin != Origin::Stock) {
        check_lesson(lesson, course, diagnostics.at(&lesson.page.file, 1));
    }
    let mut warnings = diagnostics.take_warnings();
    warnings.extend_from_slice(&course.warnings);
    sort_by_location(&mut warnings);
    warnings
}

/// Returns the advice about each question of a page whose answer no claim checks.
pub fn unchecked_answers(page: &Page) -> Vec<Problem> {
    let diagnostics = Diagnostics::default();
    for prediction in page.predictions() {
        check_answer_is_backed(prediction, page, diagnostics.at(&page.file, prediction.line));
    }
    diagnostics.take_warnings()
}

fn check_lesson(lesson: &Lesson, course: &Course, file: Location<'_>) {
    let page = &lesson.page;
    for prediction in page.predictions() {
        check_answer_is_backed(prediction, page, file.with_line(prediction.line));
    }
    // A post-mortem wasn't written to these rules, and is itself the source of its numbers. Stating goals opts in.
    if lesson.meta.goals.is_empty() && course.entry(&lesson.id).is_some_and(|entry| entry.is_listed_by_path) {
        return;
    }
    check_front_matter(&lesson.meta, file);
    check_incident(lesson, file);
    check_contents(page, file);
    check_minutes(lesson, course, file);
    check_prerequisites_are_written(lesson, course, file);
    check_introduced_terms(lesson, course, file);
    for block in page.labs() {
        check_lab(block, file.with_line(block.line));
    }
    for unsourced in &page.unsourced_numbers {
        file.with_line(unsourced.line).advise(
            format!("no lab of this page has the number {}, and its paragraph names no source", unsourced.number),
            "have it computed ({{…}}), link its source, or leave it out",
        );
    }
}

fn check_front_matter(meta: &Meta, file: Location<'_>) {
    if meta.goals.is_empty() {
        file.advise("the lesson has no goals", "add `goals`");
    }
    if meta.takeaways.is_empty() {
        file.advise("the lesson has no takeaways", "add `takeaways`");
    }
    if meta.sources.is_empty() {
        file.advise("the lesson has no sources", "add [[sources]]");
    }
    if meta.misconception.is_none() {
        file.advise("the lesson corrects no misconception", "add `misconception`");
    }
}

fn check_incident(lesson: &Lesson, file: Location<'_>) {
    let Some(incident) = &lesson.meta.incident else {
        file.advise("the lesson describes no incident", "add [incident] and a section for it");
        return;
    };
    if !lesson.page.has_section(Incident::ANCHOR) {
        file.advise("no section describes the incident", "end the heading of its section with {#incident}");
    }
    if let Some(url) = &incident.url
        && !lesson.meta.sources.iter().any(|source| source.url == *url)
    {
        file.advise("the incident report is not among the sources", "add its `url` to [[sources]]");
    }
}

fn check_contents(page: &Page, file: Location<'_>) {
    if page.real_system_count == 0 {
        file.advise("no real system is named", "add a `real` block");
    }
    if page.labs().all(|block| block.lab.challenge.is_none()) {
        file.advise("the lesson has no challenge", "add a [challenge] to a lab");
    }
    if page.notes().next().is_none() {
        file.advise("the lesson has no speaker notes", "add `notes` blocks");
    }
    let lab_count = page.labs().count();
    if lab_count < LABS_MIN {
        file.advise(format!("too few labs: {lab_count}"), "aim for three");
    }
    let recall_count = page.recalls.len();
    if recall_count < RECALLS_MIN {
        file.advise(format!("too few questions about earlier lessons: {recall_count}"), "write three `recall` blocks");
    }
    let prediction_count = page.predictions().count();
    if prediction_count < PREDICTIONS_MIN {
        file.advise(
            format!("too few questions before a lab: {prediction_count}"),
            "write at least two `predict` blocks",
        );
    }
    if !WORD_COUNT.contains(&page.word_count) {
        file.advise(format!("words of prose: {}", page.word_count), "write 1,200 to 2,500");
    }
}

/// Readers and hosts plan by a lesson's minutes, so they may exceed the estimate by a quarter, but never fall below it.
fn check_minutes(lesson: &Lesson, course: &Course, file: Location<'_>) {
    let minutes = lesson.meta.minutes;
    let estimate = lesson.page.estimated_minutes();
    let upper_bound = estimate + estimate.div_ceil(4);
    if !(estimate..=upper_bound).contains(&(minutes as usize)) {
        let word_count = lesson.page.words_before_practice();
        file.advise(
            format!("{minutes} minutes don't match the estimate for {word_count} words and the labs"),
            format!("plan {estimate} to {upper_bound}, with `minutes` in its front matter or its speaker notes"),
        );
    }
    if minutes > MINUTES_MAX {
        file.advise(
            format!("{minutes} minutes don't fit one sitting"),
            format!("cut the lesson to {MINUTES_MAX}, or split it"),
        );
    }
    let notes_minutes = lesson.page.minutes_in_speaker_notes();
    let is_rest_estimated = !course.is_cutset() && minutes == lesson.page.default_minutes();
    if notes_minutes > 0 && notes_minutes != minutes && !is_rest_estimated {
        file.advise(
            format!("the speaker notes take {notes_minutes} minutes, the lesson {minutes}"),
            "make them add up to the lesson's minutes",
        );
    }
}

fn check_prerequisites_are_written(lesson: &Lesson, course: &Course, file: Location<'_>) {
    let recalled = lesson.page.recalls.iter().map(|recall| (&recall.lesson, file.with_line(recall.line)));
    let prerequisites = lesson.meta.builds_on.iter().map(|id| (id, file));
    for (id, location) in recalled.chain(prerequisites) {
        if course.entry(id).is_some_and(|entry| entry.lesson.is_none()) {
            location.warn(ProblemKind::UnwrittenLesson { id: id.clone() });
        }
    }
}

fn check_introduced_terms(lesson: &Lesson, course: &Course, file: Location<'_>) {
    for term in &course.glossary {
        if term.lesson == lesson.id && !lesson.page.terms.contains(&term.id) {
            file.advise(
                format!("the glossary says that this lesson introduces `{}`", term.term),
                format!("mark it: [{}](term:{})", term.term, term.id),
            );
        }
    }
}

fn check_lab(block: &LabBlock, location: Location<'_>) {
    let id = &block.lab.id;
    if block.leaves_out.is_empty() {
        location.advise(format!("lab `{id}` does not say what its model leaves out"), "add `leaves_out`");
    }
    if block.point.is_empty() {
        location.advise(format!("lab `{id}` has no point"), "state its one idea in `point`");
    } else if block.point.trim_end_matches('.').contains(". ") {
        location.advise(format!("lab `{id}` has more than one point"), "say it in one sentence, or make two labs");
    }
}

fn check_answer_is_backed(prediction: &Prediction, page: &Page, location: Location<'_>) {
    let history = page.histories().find(|block| block.exercise.id == prediction.figure_id);
    let (is_backed, help) = if let Some(attack) = &prediction.attack {
        (attack.expected.is_some(), "end its `attack` with `survives` or `breaks within 10`")
    } else if let Some(history) = history {
        (!history.holds.is_empty() || !history.fails.is_empty(), "add `holds` or `fails` to its history")
    } else {
        (!prediction.claims.is_empty(), "add a [[claim]] to it, which its lab has to satisfy")
    };
    if !is_backed {
        location.advise(format!("nothing shows that the answer to `{}` is right", prediction.id), help);
    }
}
