//! A lab that follows the text to a question's answer.

use core::cell::Cell;
use std::rc::Rc;

use pictures::snapshot::Selection;
use sim::Action;

use super::*;
use crate::lab::state::Question;

const ANSWER: Time = Time(5_000_000);

/// A question that stays open until a run meets it, which it records.
#[derive(Clone, Default)]
struct Asked {
    is_unread: bool,
    met_in_lesson_run: Rc<Cell<Option<bool>>>,
}

impl Question for Asked {
    fn answer_time(&self) -> Time {
        ANSWER
    }

    fn is_open(&self) -> bool {
        self.met_in_lesson_run.get().is_none()
    }

    fn is_reached(&self) -> bool {
        !self.is_unread
    }

    fn is_read_past(&self) -> bool {
        false
    }

    fn mark_met(&self, is_lesson_run: bool) {
        self.met_in_lesson_run.set(Some(is_lesson_run));
    }
}

/// Returns a lab that the text has just asked to go from its opening moment to the answer.
fn following(prepare: impl FnOnce(&LabState)) -> LabState {
    let state = parted();
    state.seek(state.lab().poster);
    state.register_questions(vec![Box::new(Asked::default())]);
    prepare(&state);
    state.follow_text(ANSWER, 0.0);
    state
}

#[test]
fn an_untouched_lab_glides_to_the_answer_and_jumps_back() {
    let state = following(|_| {});
    assert!(state.glide(350.0, true));
    assert!(state.lab().poster < state.now() && state.now() < ANSWER);
    assert!(!state.glide(700.0, true));
    assert_eq!((state.now(), state.is_untouched()), (ANSWER, true));

    state.follow_text(state.lab().poster, 1_000.0);
    assert_eq!((state.now(), state.is_untouched()), (state.lab().poster, true));
    assert!(state.with_run(|run| run.simulated_until()) < ANSWER);
}

#[test]
fn a_link_made_on_the_way_leads_to_the_answer_unless_the_reader_has_moved_the_lab() {
    let state = following(|_| {});
    assert!(state.glide(100.0, true));
    assert_eq!(state.linked_time(), ANSWER);

    state.pause_at(ms(4_000));
    assert_eq!(state.linked_time(), ms(4_000));
}

#[test]
fn with_reduced_motion_or_out_of_sight_it_jumps() {
    for (is_reduced, is_visible) in [(true, true), (false, false)] {
        let state = following(|state| state.playback.reduced_motion.set(is_reduced));
        assert!(!state.glide(1.0, is_visible));
        assert_eq!(state.now(), ANSWER);
    }
}

#[test]
fn a_lab_that_the_reader_has_changed_or_is_using_stays_where_it_is() {
    let uses: [fn(&LabState); 5] = [
        |state| assert!(state.apply_action(Action::Crash(ProcessId(0).into()))),
        |state| state.set_setting("raft.pre_vote", "true").unwrap(),
        |state| state.pause_at(ms(4_000)),
        |state| state.toggle_play(),
        |state| state.select(Selection::Process(ProcessId(1))),
    ];
    for use_lab in uses {
        // Before the text moves on, and while the lab is on its way.
        let gliding = following(|_| {});
        gliding.glide(100.0, true);
        use_lab(&gliding);
        for state in [following(use_lab), gliding] {
            let left_at = state.now();
            assert!(!state.glide(1_000.0, true));
            assert_eq!(state.now(), left_at);
        }
    }
}

#[test]
fn playback_pauses_at_an_answer_only_if_the_reader_has_reached_its_question() {
    for is_unread in [false, true] {
        let (state, question) = (parted(), Asked { is_unread, ..Asked::default() });
        state.register_questions(vec![Box::new(question.clone())]);
        state.toggle_play();
        state.seek(ms(5_100));
        state.mark_passed_questions(ms(4_900), ms(5_100));
        let expected = if is_unread { (ms(5_100), None) } else { (ANSWER, Some(true)) };
        assert_eq!((state.now(), question.met_in_lesson_run.get()), expected);
    }
}

#[test]
fn an_experiment_is_not_paused_by_an_answer_that_it_skips_or_plays_through() {
    let (before, after) = (ms(4_000), ms(6_000));
    for (from, stop) in [(after, None), (after, Some(ms(7_000))), (before, Some(ms(7_000)))] {
        let (state, question) = (parted(), Asked::default());
        state.register_questions(vec![Box::new(question.clone())]);
        state.seek_in_lesson_run(from);
        state.play_to(stop.map(|at| (at, 1)));
        state.play_through_answers();
        state.seek(ms(6_100));
        state.mark_passed_questions(Time::ZERO, state.now());
        assert_eq!((state.now(), state.playback.playing.get(), question.is_open()), (ms(6_100), true, false));
    }
}
