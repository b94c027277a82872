//! A lesson's questions, which the run answers on reaching their moments. The timeline doesn't mark those moments,
//! because a question may ask when something happens.

use reactive_graph::prelude::*;
use sim::{Span, Time};

use super::state::{LabState, Question};

impl LabState {
    pub(crate) fn register_questions(&self, questions: Vec<Box<dyn Question>>) {
        let _ = self.questions.set(questions);
    }

    fn questions(&self) -> &[Box<dyn Question>] {
        self.questions.get().map_or(&[], Vec::as_slice)
    }

    /// Whether a question is answered at this moment.
    pub(super) fn is_answer_time(&self, at: Time) -> bool {
        self.questions().iter().any(|question| question.answer_time() == at)
    }

    /// Marks each open question that is answered between `from` and `to` as met. Playback pauses there, so that the
    /// reader can read the answer and think about the next question.
    pub(crate) fn mark_passed_questions(&self, from: Time, to: Time) {
        if self.is_in_joint_run() {
            return;
        }
        let mut pause = None;
        for question in self.questions() {
            let at = question.answer_time();
            if from < at && at <= to && question.is_open() && question.is_reached() {
                pause = pause.or((at > self.playback.experiment_end.get()).then_some(at));
                question.mark_met(self.is_lesson_run.get());
            }
        }
        if let Some(at) = pause.filter(|_| self.playback.playing.get_untracked()) {
            self.pause_at(at);
        }
    }

    /// Lets a control in the text, which has just acted, show its own run: the answers that it has skipped, or that it
    /// plays through, don't pause it.
    pub(crate) fn play_through_answers(&self) {
        self.playback.experiment_end.set(self.playback.play_until.get().map_or(self.now(), |(at, _)| at));
    }

    /// Returns the moment that answers the last question that the reader has got past, or else the opening one.
    pub(crate) fn latest_answer_time(&self) -> Time {
        let last = self.questions().iter().rfind(|question| question.is_read_past());
        last.map_or(self.lab().poster, |question| question.answer_time())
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
        if self.refuses_other_run() {
            return;
        }
        if self.now() >= at || !self.is_lesson_run.get() {
            let from = at - Span(LEAD_US / u64::from(self.playback.slowdown.get_untracked().max(1)));
            self.seek_in_lesson_run(if is_after_lab { from } else { self.lab().poster.min(from) });
            self.feedback.notice.set(String::new());
        }
        self.play_to(Some((at, self.playback.slowdown.get_untracked())));
    }

    /// Whether a picture must not give away the answer to the lab's first question: the run hasn't reached it, and the
    /// reader has neither seen it nor skipped the question.
    pub(crate) fn withholds_answer(&self) -> bool {
        let now = self.snapshot.get().view.at;
        let Some(at) = self.lesson_text.answer_time.filter(|at| now < *at) else { return false };
        self.questions.get().is_none() || self.is_open_answer(at)
    }

    /// Whether this moment answers a question that is still open.
    pub(crate) fn is_open_answer(&self, at: Time) -> bool {
        self.questions().iter().any(|question| question.answer_time() == at && question.is_open())
    }

    /// Whether the answer to an open question still lies ahead.
    pub(crate) fn has_answer_ahead(&self) -> bool {
        let now = self.now();
        self.questions()
            .iter()
            .any(|question| question.answer_time() >= now && question.is_open() && question.is_reached())
    }
}
