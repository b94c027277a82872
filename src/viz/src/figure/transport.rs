//! Playback controls: Play, the status line and the speed.

use maud::{Markup, html};
use model::view::{EventKind, EventView};
use pictures::words;
use reactive_graph::prelude::*;
use sim::Initiator;

use crate::figure::narration::render_narration;
use crate::lab::attempt::PASSED_NOTICE;
use crate::lab::drive::REPLAYED_NOTICE;
use crate::lab::state::LabState;

/// The available slowdowns relative to real time. 0 stands for [`FASTEST_SPEED`].
const SPEEDS: [(u32, &str); 5] =
    [(100, "100× slower"), (20, "20× slower"), (5, "5× slower"), (1, "real time"), (0, "5× faster")];

/// The fastest playback speed, as a multiple of real time.
const FASTEST_SPEED: f64 = 5.0;

/// Returns the slowdown relative to real time, which is below 1 when sped up.
pub(crate) fn effective_slowdown(state: &LabState) -> f64 {
    match state.playback.slowdown.get_untracked() {
        0 => 1.0 / FASTEST_SPEED,
        times => times.into(),
    }
}

/// Draws the speed selector.
pub(crate) fn render_speed_select(state: &LabState) -> Markup {
    let slowed = state.playback.slowdown.get();
    // With a calendar, a year passes in seconds, so "real time" would be wrong.
    let is_compressed = state.snapshot.with_untracked(|snapshot| snapshot.view.calendar.is_some());
    html! {
        select.speed data-do="speed" data-on="speed" data-when="change" aria-label="Speed" disabled {
            @for (each, label) in SPEEDS { option value=(each) selected[each == slowed] { (if each == 1 && is_compressed { "normal speed" } else { label }) } }
        }
    }
}

/// Draws the latest notice, or else the latest event, in the lesson's narration or in generic wording. It is empty
/// while the code that describes events is loading.
pub(crate) fn render_status_line(state: &LabState) -> Markup {
    let notice = state.feedback.notice.get();
    let snapshot = state.snapshot.get();
    let names = words::process_names(&snapshot.view);
    if !notice.is_empty() && notice != REPLAYED_NOTICE && notice != PASSED_NOTICE {
        return html! { (state.in_lesson_terms(&notice, &names)) };
    }
    if !state.playback.playing.get()
        && let Some(verdict) = render_failure_verdict(state)
    {
        return verdict;
    }
    let headline = state.headline(snapshot.view.at);
    let outcome = state.playback.experiment_outcome.borrow().clone().filter(|outcome| outcome.at == snapshot.view.at);
    let outcome = outcome.or_else(|| state.first_cut_sentence());
    let broken = headline.as_ref().and_then(|headline| headline.violated_invariant).filter(|_| outcome.is_none());
    let sentence = state
        .lesson_sentence_at(snapshot.view.at)
        .filter(|sentence| broken.is_none() || headline.as_ref().is_some_and(|headline| headline.at <= sentence.at));
    let lessons = outcome.as_ref().or(sentence);
    let reached =
        state.last_reached_goal_text().filter(|_| notice == PASSED_NOTICE && broken.is_none() && outcome.is_none());
    let asks = state
        .event_to_explain(lessons.filter(|sentence| broken.is_none() || !sentence.why.is_empty()))
        .filter(|_| reached.is_none());
    let waits = outcome.is_none()
        && !state.playback.playing.get()
        && state
            .with_script(|script| script.iter().any(|act| act.by == Initiator::Reader && act.at == snapshot.view.at));
    let say = |text: &str| render_narration(state, text, &names);
    let last = snapshot.recent_events.last();
    html! {
        @if let Some(promise) = broken.filter(|_| notice != PASSED_NOTICE) { span.broken { "Broken promise: " (state.in_lesson_terms(promise, &names)) "." } " " } @else if !notice.is_empty() { b { (notice) } " " }
        @if let Some(goal) = reached {
            "Goal reached: " (words::render_caption(goal)) "."
        } @else if let Some(sentence) = lessons {
            (words::render_caption(&sentence.text))
        } @else if let Some(headline) = &headline {
            (say(&headline.text))
        } @else if last.is_some_and(|last| last.text.is_empty()) {
        } @else if last.is_some_and(is_startup) {
            @if snapshot.view.elects_by_vote && snapshot.leader().is_none() {
                "The servers are up, but they haven’t elected a leader yet."
            } @else {
                "Everything is up and running."
            }
        } @else if let Some(last) = last {
            (say(&last.text)) "."
        } @else {
            "Nothing has happened yet. Press Play."
        }
        @if waits && reached.is_none() { " Press Play to see what happens." }
        @if let Some(event) = asks {
            " " button.moment type="button" data-do="ask-why" data-event=(event.0) disabled[!state.is_live()] { "Why?" }
        }
    }
}

/// A process's start is the only step of a protocol that has no cause.
fn is_startup(event: &EventView) -> bool {
    event.kind == EventKind::OtherProtocolStep && event.cause.is_none()
}

/// Lists the missed goals, if a challenge's run has ended without passing.
pub(crate) fn render_failure_verdict(state: &LabState) -> Option<Markup> {
    let missed = state.missed_goal_texts();
    (!missed.is_empty()).then(|| {
        html! { b { "Not passed." } " Not achieved:" @for goal in missed { " “" (words::render_caption(goal)) "”." } }
    })
}

/// Moves `by` steps through the speeds, and announces the new one because the selector may be out of sight.
pub(crate) fn shift_speed(state: &LabState, by: isize) {
    let (slowed, last) = (state.playback.slowdown.get_untracked(), SPEEDS.len() - 1);
    let current = SPEEDS.iter().position(|(each, _)| *each <= slowed).unwrap_or(last);
    let (slowed, label) = SPEEDS[current.saturating_add_signed(by).min(last)];
    state.set_slowdown(slowed);
    state.feedback.notice.set(["Speed: ", label].concat());
}

#[cfg(test)]
mod tests {
    use crate::lab::fixture::{two_leaders_lab, unscripted_lab};

    #[test]
    fn a_cluster_without_a_leader_isnt_called_running() {
        let state = unscripted_lab(two_leaders_lab(labs::Size::Small));
        state.seek(model::testing::ms(50));
        assert!(super::render_status_line(&state).into_string().contains("haven’t elected a leader"));
    }
}
