//! The structure of the stock course. `cargo xtask test` replays its claims in a separate step.

use course::{Page, Prediction};

use crate::common::COURSE;

#[test]
fn the_course_reads_without_a_problem() {
    let course = &*COURSE;
    assert_eq!(course.entries().count(), 28, "the course lists 28 lessons");
    assert!(course.lesson("electing-a-leader").is_some(), "a known lesson is missing");
    assert_eq!(course.home.page.labs().count(), 1, "the home page has one lab");
}

#[test]
fn the_course_gets_no_warnings_or_advice() {
    assert_eq!(course::teaching_warnings(&COURSE), []);
}

#[test]
fn no_answer_position_is_a_good_guess() {
    let course = &*COURSE;
    let answers: Vec<usize> = course.pages().flat_map(Page::predictions).map(Prediction::answer_position).collect();
    for position in 0..5 {
        let right_count = answers.iter().filter(|answer| **answer == position).count();
        assert!(
            right_count * 5 <= answers.len() * 2,
            "choice {position} is right in {right_count} of {} questions",
            answers.len()
        );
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
        assert!(track.arrival_minutes >= 15 && !track.breaks.is_empty(), "{}", track.title);
    }
}
