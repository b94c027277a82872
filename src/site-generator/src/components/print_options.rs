//! Checkboxes that choose what gets printed. `style/print.css` reads them by id, so they work without JavaScript.

use maud::{Markup, html};

pub(crate) struct Checkbox {
    id: &'static str,
    label: &'static str,
    is_checked: bool,
}

const ANSWERS: Checkbox = Checkbox { id: "print-answers", label: "Answers and hints", is_checked: true };
const TRANSCRIPTS: Checkbox = Checkbox { id: "print-words", label: "Each lab in words", is_checked: true };
const SPEAKER_NOTES: Checkbox = Checkbox { id: "notes", label: "Speaker notes", is_checked: false };

/// A lesson has its checkbox for speaker notes under the title, because it also shows them on screen.
pub(crate) const FOR_LESSON: [Checkbox; 2] = [ANSWERS, TRANSCRIPTS];
pub(crate) const FOR_WHOLE_COURSE: [Checkbox; 3] = [ANSWERS, TRANSCRIPTS, SPEAKER_NOTES];

/// Renders the checkboxes and a *Print* button, followed by `extra`.
pub(crate) fn render(checkboxes: &[Checkbox], extra: &Markup) -> Markup {
    html! {
        fieldset.paper {
            legend { "On paper" }
            @for checkbox in checkboxes {
                label.check { input type="checkbox" id=(checkbox.id) checked[checkbox.is_checked]; (checkbox.label) }
            }
            button.btn.needs-script type="button" data-print { "Print" }
            (extra)
        }
    }
}
