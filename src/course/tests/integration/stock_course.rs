//! The course of this repository, read. `cargo xtask test` replays its claims in a step of their own.

use course::{Page, Predict};

use crate::common::COURSE;

#[test]
fn the_course_reads_without_a_problem() {
    let course = &*COURSE;
    assert_eq!(course.entries().count(), 28, "twenty-eight lessons are planned");
    assert!(course.lesson("electing-a-leader").is_some(), "the first lesson is written");
    assert_eq!(course.home.page.labs().count(), 1, "the home page has one lab");
}

#[test]
fn no_letter_is_a_good_guess() {
    let course = &*COURSE;
    let answers: Vec<usize> = course.pages().flat_map(Page::predicts).map(Predict::answer_shown).collect();
    for place in 0..5 {
        let right = answers.iter().filter(|answer| **answer == place).count();
        assert!(right * 5 <= answers.len() * 2, "choice {place} is right in {right} of {} questions", answers.len());
    }
}

#[test]
fn every_lesson_is_in_a_track() {
    let tracks = &COURSE.workshops.as_ref().expect("there is a page for hosts").tracks;
    for lesson in COURSE.lessons() {
        assert!(tracks.iter().any(|track| track.lessons.iter().any(|(id, _)| *id == lesson.id)), "{}", lesson.id);
    }
}

#[test]
fn each_track_has_time_to_arrive_and_a_break() {
    for track in &COURSE.workshops.as_ref().expect("there is a page for hosts").tracks {
        assert!(track.arrival >= 15 && !track.breaks.is_empty(), "{}", track.title);
    }
}
