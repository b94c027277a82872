//! What of a page is printed: a few boxes to tick, which stand on the page and never on the paper. They work without a
//! script.

use maud::{Markup, html};

/// A box: the id that the print stylesheet asks for, what is printed while it is ticked, and whether it is at first.
pub(super) type Choice = (&'static str, &'static str, bool);

/// On a lesson's page. Its speaker notes have their box in the head, which shows them on the screen too.
pub(super) const LESSON: [Choice; 2] = [ANSWERS, WORDS];

/// On the page of the whole course.
pub(super) const WHOLE: [Choice; 3] = [ANSWERS, WORDS, ("notes", "Speaker notes", false)];

const ANSWERS: Choice = ("print-answers", "Answers and hints", true);
const WORDS: Choice = ("print-words", "Each lab in words", true);

/// The boxes, a button that prints, and what else there is to say.
pub(super) fn form(choices: &[Choice], more: &Markup) -> Markup {
    html! {
        fieldset.paper {
            legend { "On paper" }
            @for (id, name, on) in choices {
                label.check { input type="checkbox" id=(id) checked[*on]; (name) }
            }
            button.btn.needs-script type="button" data-print { "Print" }
            (more)
        }
    }
}
