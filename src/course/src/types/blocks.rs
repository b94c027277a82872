//! The blocks that make up a page.

use check::history::Level;
use labs::Claim;
use labs::history_exercise::HistoryExercise;
use sim::Time;

use super::lab::{AttackClaim, LabBlock};
use super::worksheet::Worksheet;

#[derive(Clone, Debug, PartialEq)]
pub enum Block {
    /// A stretch of prose: paragraphs, headings, footnotes, callouts, lists, tables and code.
    Html(String),
    Lab(Box<LabBlock>),
    Prediction(Prediction),
    Notes(SpeakerNotes),
    History(Box<HistoryBlock>),
    Worksheet(Worksheet),
}

impl Block {
    /// Estimates the time that a reader spends working with the block. Reading time is counted separately.
    pub(super) fn activity_minutes(&self) -> usize {
        match self {
            Self::Html(_) | Self::Notes(_) => 0,
            Self::Prediction(_) => 1,
            Self::Worksheet(_) => 5,
            Self::History(block) if block.exercise.challenge.is_none() => 3,
            Self::Lab(block) if block.lab.challenge.is_none() => 4,
            Self::History(_) | Self::Lab(_) => 7,
        }
    }
}

/// A `history` block: a client history that the reader can edit, with the lesson's claims about it.
#[derive(Clone, Debug, PartialEq)]
pub struct HistoryBlock {
    pub exercise: HistoryExercise,
    /// The consistency models that it is claimed to satisfy.
    pub holds: Vec<Level>,
    /// The consistency models that it is claimed to violate.
    pub fails: Vec<Level>,
    pub line: usize,
}

/// A `predict` block: a multiple-choice question that the reader answers before a lab or a history reveals the answer.
#[derive(Clone, Debug, PartialEq)]
pub struct Prediction {
    /// Unique on the page.
    pub id: String,
    /// HTML.
    pub question: String,
    /// HTML, in the author's order. Readers' guesses are stored as indices into this list.
    pub choices: Vec<String>,
    /// Indices into `choices`, in display order.
    pub order: Vec<usize>,
    /// An index into `choices`.
    pub answer: usize,
    /// The id of the lab or history on the same page that reveals the answer.
    pub figure_id: String,
    /// The time at which the lab reveals it; `None` for a history or an attack.
    pub at: Option<Time>,
    /// The attack on the lab that reveals it, if any.
    pub attack: Option<Box<AttackClaim>>,
    /// The explanation, as HTML.
    pub explanation: String,
    /// Claims about the lab that back the answer. A history carries its own.
    pub claims: Vec<Claim>,
    pub line: usize,
}

impl Prediction {
    /// Returns the position of the right answer in display order.
    pub fn answer_position(&self) -> usize {
        self.order.iter().position(|index| *index == self.answer).unwrap_or(self.answer)
    }
}

/// A `recall` block: a question about an earlier lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recall {
    /// HTML.
    pub question: String,
    /// HTML.
    pub answer: String,
    /// The id of the earlier lesson.
    pub lesson: String,
    pub line: usize,
}

/// A `notes` block: guidance for the presenter. The texts are HTML, and may be empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SpeakerNotes {
    pub minutes: u32,
    /// A question for the room.
    pub ask: String,
    /// Something to demonstrate.
    pub show: String,
    /// Common mistakes and pitfalls.
    pub warn: String,
    /// A goal for the room, which then acts on the projected lab.
    pub game: String,
    /// How many faults the game allows, if they are limited.
    pub faults: Option<u32>,
    pub line: usize,
}

impl SpeakerNotes {
    /// Returns false if only the minutes are left. See [`crate::Course::remove_speaker_notes`].
    pub fn has_text(&self) -> bool {
        [&self.ask, &self.show, &self.warn, &self.game].iter().any(|text| !text.is_empty())
    }
}
