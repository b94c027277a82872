//! What "Why?" is about, beside a lesson's sentence.

use labs::LessonSentence;

use super::{ms, parted};

/// The event that "Why?" explains at a moment, beside a sentence that stands from 3 s on and names an event so.
fn explained(why: &str, now: u64) -> Option<String> {
    let state = parted();
    state.seek(ms(5_000));
    state.seek(ms(now));
    let sentence = LessonSentence {
        at: ms(3_000),
        text: "It leads a new term.".to_owned(),
        why: why.to_owned(),
        ..LessonSentence::default()
    };
    let event = state.event_to_explain(Some(&sentence))?;
    state.with_run(|run| run.event(event)).map(|event| event.text)
}

#[test]
fn a_sentence_is_explained_by_the_event_that_it_names_whatever_its_own_words_are() {
    assert!(explained("becomes leader", 5_000).is_some_and(|event| event.contains("leader of term 1")));
    assert_eq!(explained("", 5_000), None);
}

#[test]
fn an_event_is_not_explained_before_it_has_happened() {
    assert_eq!(explained("leader of term 2", 3_000), None);
    assert!(explained("leader of term 2", 5_000).is_some_and(|event| event.contains("leader of term 2")));
}
