//! Sentences about a run, in its lesson's terms.

use maud::Markup;
use pictures::words::render_with_styled_names;

use crate::lab::state::LabState;

/// Renders a sentence about the run, with the lesson's names for its people.
pub fn render_narration(state: &LabState, text: &str, names: &[String]) -> Markup {
    render_with_styled_names(&state.in_lesson_terms(text, names), names)
}
