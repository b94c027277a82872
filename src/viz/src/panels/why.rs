//! The short answer to "Why?", under the sentence that it explains. The inspector has the whole chain of causes.

use maud::{Html, html};
use model::view::{EventKind, EventView};
use pictures::words;
use reactive_graph::prelude::*;
use sim::EventId;

use crate::dom::sight;
use crate::figure::handle::LabHandle;
use crate::figure::narration::render_narration;
use crate::lab::short_answer::ShortAnswer;
use crate::lab::state::LabState;

fn render_cause_item(state: &LabState, e: &EventView) -> Html {
    let fault = matches!(e.kind, EventKind::Fault | EventKind::Violation);
    let plain_text = state.voice().sentence(&e.text);
    let text = words::render_text(&plain_text);
    html! {
        li.is-fault[fault] {
            span { @if fault { b { (text) } } @else { (text) } }
            button.moment type="button" data-do="cause" data-us=(e.at.0) data-cause=(e.id.0) aria-label={ "Go to " (state.format_time(e.at)) ": " (plain_text.to_string()) } {
                (state.format_time(e.at))
            }
        }
    }
}

/// Draws a few causes under the sentence that they explain.
pub fn render_short_answer(state: &LabState, id: EventId) -> Html {
    state.snapshot.track();
    let ShortAnswer { events, measurements, conclusion } = state.short_answer(id);
    html! {
        div.why.why-note role="group" aria-label="Why" tabindex="-1" {
            ol {
                @for event in &events { (render_cause_item(state, event)) }
                @for text in &measurements { li { span { (render_narration(state, text)) } } }
                @if let Some(text) = &conclusion { li.is-conclusion { span { (render_narration(state, text)) } } }
            }
            @if events.is_empty() && measurements.is_empty() && conclusion.is_none() { p { "That was not caused by anything else in this run." } }
            p.why-do {
                button.btn type="button" data-do="whole-story" data-event=(events.last().filter(|_| measurements.is_empty()).map_or(id, |event| event.id).0) { "The whole story" }
                button.btn.is-quiet type="button" data-do="why-enough" { "Close" }
            }
        }
    }
}

/// Shows the short answer about an event, or hides it if it is shown.
pub(crate) fn toggle_short_answer(handle: &LabHandle, event: EventId) {
    let state = &handle.state;
    let opens = state.focus.why_event.get_untracked() != Some(event);
    state.playback.playing.set(false);
    state.focus.why_event.set(opens.then_some(event));
    if opens {
        sight::show_with_picture(&handle.figure, ".now");
    }
}

/// Hides the short answer, and gives the focus back to the button that asked for it.
pub(crate) fn close_short_answer(handle: &LabHandle) {
    handle.state.focus.why_event.set(None);
    handle.restore_focus(handle.find("[data-do=ask-why]"));
}
