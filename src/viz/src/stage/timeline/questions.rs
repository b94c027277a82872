//! A lesson's questions, which the run answers on reaching their moments. The timeline doesn't mark those moments,
//! because a question may ask when something happens.

use core::cell::{Cell, RefCell};

use reactive_graph::prelude::*;
use sim::{Span, Time};
use web_sys::{Element, HtmlElement};

use crate::lab::hooks::is_lesson_scenario;
use crate::lab::state::LabState;

/// The page's questions about a lab.
#[derive(Default)]
struct Questions(RefCell<Vec<Question>>);

/// Whether the page's questions have been registered. A poster's never are.
#[derive(Default)]
struct AreQuestionsKnown(Cell<bool>);

/// A lesson's question about this lab, which the run answers on reaching `at`.
struct Question {
    at: Time,
    place: Element,
}

impl Question {
    /// Whether the reader has neither seen the answer nor skipped the question.
    fn is_open(&self) -> bool {
        !self.place.has_attribute("data-state")
    }

    /// Whether the reader has reached it. A lab left playing must not answer questions further down the page.
    fn is_reached_by_reader(&self) -> bool {
        !self.place.has_attribute("data-unread")
    }
}

impl LabState {
    /// Registers the questions among the lesson's elements for this lab.
    pub(crate) fn register_questions(&self, places: &[HtmlElement]) {
        let ask = |place: &HtmlElement| {
            Some(Question { at: time_from_attribute(place, "data-asks")?, place: place.clone().into() })
        };
        let questions: Vec<_> = places.iter().filter_map(ask).collect();
        self.set_answer_times(questions.iter().map(|question| question.at).collect());
        self.extensions.get_or_default::<Questions>().0.replace(questions);
        self.extensions.get_or_default::<AreQuestionsKnown>().0.set(true);
    }

    /// Marks each open question that is answered between `from` and `to` as met. Playback pauses there, so that the
    /// reader can read the answer and think about the next question.
    pub(crate) fn mark_passed_questions(&self, from: Time, to: Time) {
        let mut pause = None;
        for question in self.extensions.get_or_default::<Questions>().0.borrow().iter() {
            if from < question.at && question.at <= to && question.is_open() && question.is_reached_by_reader() {
                pause = pause.or(Some(question.at));
                let _ = question.place.set_attribute("data-met", if is_lesson_scenario(self) { "" } else { "changed" });
            }
        }
        if let Some(at) = pause.filter(|_| self.playing.get_untracked()) {
            self.pause_at(at);
        }
    }

    /// Returns the moment that answers the last question that the reader has got past, or else the opening one.
    pub(crate) fn latest_answer_time(&self) -> Time {
        let questions = self.extensions.get_or_default::<Questions>();
        let questions = questions.0.borrow();
        let last = questions.iter().rfind(|question| question.place.has_attribute("data-read-past"));
        last.map_or(self.lab().poster, |question| question.at)
    }

    /// Catches up with the questions that the reader scrolled past while the lab was loading.
    pub(crate) fn follow_passed_questions(&self, now_ms: f64) {
        if self.now() == self.lab().poster {
            self.follow_text(self.latest_answer_time(), now_ms);
        }
    }

    /// Plays to the moment that answers a question, in the lesson's own run.
    pub(crate) fn play_to_answer(&self, at: Time, is_after_lab: bool) {
        /// The length of the lead-up, in µs of real time.
        const LEAD_US: u64 = 5_000_000;
        if self.now() >= at || !self.is_lesson_run.get() {
            let from = at - Span(LEAD_US / u64::from(self.slowdown.get_untracked().max(1)));
            self.seek_in_lesson_run(if is_after_lab { from } else { self.lab().poster.min(from) });
            self.notice.set(String::new());
        }
        self.play_to(Some((at, self.slowdown.get_untracked())));
    }

    /// Whether a picture must not give away the answer to the lab's first question: the run hasn't reached it, and the
    /// reader has neither seen it nor skipped the question.
    pub(crate) fn withholds_answer(&self) -> bool {
        let now = self.snapshot.get().view.at;
        let Some(at) = self.lesson_text.answer_time.filter(|at| now < *at) else { return false };
        !self.extensions.get_or_default::<AreQuestionsKnown>().0.get() || self.is_open_answer(at)
    }

    /// Whether this moment answers a question that is still open.
    pub(crate) fn is_open_answer(&self, at: Time) -> bool {
        let questions = self.extensions.get_or_default::<Questions>();
        questions.0.borrow().iter().any(|question| question.at == at && question.is_open())
    }

    /// Whether the answer to an open question still lies ahead.
    pub(crate) fn has_answer_ahead(&self) -> bool {
        let now = self.now();
        self.extensions
            .get_or_default::<Questions>()
            .0
            .borrow()
            .iter()
            .any(|question| question.at >= now && question.is_open() && question.is_reached_by_reader())
    }
}

fn time_from_attribute(el: &Element, name: &str) -> Option<Time> {
    el.get_attribute(name)?.parse().ok().map(Time)
}
