//! Finds the event that "Why?" explains: the one named by the sentence under the picture.

use core::cell::Cell;

use labs::LessonSentence;
use model::view::EventKind;
use sim::{EventId, Time};

use super::state::LabState;

/// The last lookup for a lesson's sentence: the sentence's time, and its event's id and time.
#[derive(Default)]
struct NamedEventCache(Cell<Option<(Time, EventId, Time)>>);

/// The last headline event checked: its id, its time, and whether its causes are informative.
#[derive(Default)]
struct CachedEvent(Cell<Option<(EventId, Time, bool)>>);

/// Returns the event for a lesson's sentence or, without one, for the run's headline.
pub(super) fn event_for_sentence(state: &LabState, sentence: Option<&LessonSentence>) -> Option<EventId> {
    sentence.map_or_else(|| event_for_headline(state), |sentence| event_for_lesson_sentence(state, sentence))
}

/// A sentence may appear shortly before its event. Returns `None` until the event happens.
fn event_for_lesson_sentence(state: &LabState, sentence: &LessonSentence) -> Option<EventId> {
    if sentence.why.is_empty() {
        return None;
    }
    let (named, now) = (state.extensions.get_or_default::<NamedEventCache>(), state.now());
    if named.0.get().is_none_or(|(cached_at, ..)| cached_at != sentence.at) {
        named.0.set(state.with_run(|run| sentence.find_event(run, now)).map(|event| (sentence.at, event.id, event.at)));
    }
    named.0.get().filter(|(.., at)| *at <= now).map(|(_, event, _)| event)
}

fn event_for_headline(state: &LabState) -> Option<EventId> {
    let headline = state.headline(state.now()).filter(|headline| headline.has_causal_chain)?;
    let known = state.extensions.get_or_default::<CachedEvent>();
    let tells = match known.0.get() {
        Some((id, at, tells)) if (id, at) == (headline.event, headline.at) => tells,
        // A timer firing and a client sending its request explain nothing.
        _ => (state.with_run(|run| run.short_cause_chain(headline.event)).iter().skip(1))
            .any(|cause| !matches!(cause.event.kind, EventKind::ClientOp | EventKind::Timer)),
    };
    known.0.set(Some((headline.event, headline.at, tells)));
    tells.then_some(headline.event)
}
