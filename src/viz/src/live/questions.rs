//! A lesson's questions, whose state `predictions.js` keeps in their attributes.

use sim::Time;
use web_sys::HtmlElement;

use crate::lab::state::Question;

struct QuestionForm {
    answer_time: Time,
    form: HtmlElement,
}

/// Returns the questions among the lesson's elements for a lab.
pub(super) fn find_questions(places: &[HtmlElement]) -> Vec<Box<dyn Question>> {
    let question = |place: &HtmlElement| -> Option<Box<dyn Question>> {
        let answer_time = Time(place.get_attribute("data-asks")?.parse().ok()?);
        Some(Box::new(QuestionForm { answer_time, form: place.clone() }))
    };
    places.iter().filter_map(question).collect()
}

impl Question for QuestionForm {
    fn answer_time(&self) -> Time {
        self.answer_time
    }

    fn is_open(&self) -> bool {
        !self.form.has_attribute("data-state")
    }

    fn is_reached(&self) -> bool {
        !self.form.has_attribute("data-unread")
    }

    fn is_read_past(&self) -> bool {
        self.form.has_attribute("data-read-past")
    }

    fn mark_met(&self, is_lesson_run: bool) {
        let _ = self.form.set_attribute("data-met", if is_lesson_run { "" } else { "changed" });
    }
}
