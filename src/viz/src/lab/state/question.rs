//! What a lab knows of its lesson's questions.

use core::cell::OnceCell;

use sim::Time;

/// A question in the lesson's text. The page keeps its state.
pub(crate) trait Question {
    /// Returns the moment of the run that answers it.
    fn answer_time(&self) -> Time;
    /// Whether the reader has neither seen the answer nor skipped the question.
    fn is_open(&self) -> bool;
    /// Whether the reader has reached it. A lab left playing must not answer questions further down the page.
    fn is_reached(&self) -> bool;
    /// Whether the reader has gone on to its answer.
    fn is_read_past(&self) -> bool;
    /// Tells the page that a run has reached the answer.
    fn mark_met(&self, is_lesson_run: bool);
}

/// The page's questions about a lab, in its order. A poster never learns of them.
pub(in crate::lab) type Questions = OnceCell<Vec<Box<dyn Question>>>;
