//! The short answer to "Why?", under the sentence that it explains. The inspector has the whole chain of causes.

use maud::{Markup, html};
use model::view::{CauseStep, EventKind};
use pictures::words;
use reactive_graph::prelude::*;
use sim::EventId;

use crate::dom::sight;
use crate::figure::handle::LabHandle;
use crate::lab::state::LabState;

fn render_cause_item(state: &LabState, step: &CauseStep, names: &[String]) -> Markup {
    let e = &step.event;
    let fault = matches!(e.kind, EventKind::Fault | EventKind::Violation);
    let plain_text = state.in_lesson_terms(&e.text, names);
    let text = words::render_with_styled_names(&plain_text, names);
    html! {
        li.is-fault[fault] {
            span { @if fault { b { (text) } } @else { (text) } }
            button.moment type="button" data-do="cause" data-us=(e.at.0) data-cause=(e.id.0) aria-label={ "Go to " (state.format_time(e.at)) ": " (plain_text) } {
                (state.format_time(e.at))
            }
        }
    }
}

/// Draws a few causes under the sentence that they explain.
pub(crate) fn render_short_answer(state: &LabState) -> Markup {
    let Some(id) = state.focus.why_event.get() else { return html! {} };
    let snapshot = state.snapshot.get();
    let names = &words::process_names(&snapshot.view);
    // Shown in reverse, so causes come first.
    let steps = state.with_run(|run| run.short_cause_chain(id));
    let is_measured = steps.iter().any(CauseStep::is_measurement);
    html! {
        div.why.why-note role="group" aria-label="Why" tabindex="-1" {
            ol {
                @for step in steps.iter().rev() {
                    @if is_measured { li { span { (words::render_with_styled_names(&state.in_lesson_terms(&step.event.text, names), names)) } } }
                    @else { (render_cause_item(state, step, names)) }
                }
            }
            @if steps.is_empty() { p { "That was not caused by anything else in this run." } }
            p.why-do {
                button.btn type="button" data-do="whole-story" data-event=(id.0) { "The whole story" }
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
