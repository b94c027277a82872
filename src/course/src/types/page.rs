//! The body of a lesson, the home page or the workshops page.

use super::blocks::{Block, HistoryBlock, Prediction, Recall, SpeakerNotes};
use super::lab::{AttackClaim, LabBlock};

/// The reading speed that is assumed for technical prose.
const WORDS_PER_MINUTE: usize = 150;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Page {
    /// The source file, as messages name it.
    pub file: String,
    pub origin: Origin,
    pub sections: Vec<Section>,
    pub body: Vec<Block>,
    /// Shown at the end of the page, wherever the author wrote them.
    pub recalls: Vec<Recall>,
    /// The ids of the glossary terms that the prose marks.
    pub terms: Vec<String>,
    /// Counts prose, footnotes and `real` blocks.
    pub word_count: usize,
    /// The estimate for the sections that have no speaker notes, without the optional exercises.
    pub minutes_without_notes: usize,
    pub unsourced_numbers: Vec<UnsourcedNumber>,
    /// The number of systems in `real` blocks.
    pub real_system_count: usize,
    pub practice: Option<Practice>,
    /// The attacks that controls in the prose start.
    pub attacks: Vec<AttackClaim>,
}

impl Page {
    pub fn labs(&self) -> impl Iterator<Item = &LabBlock> {
        self.body.iter().filter_map(|block| match block {
            Block::Lab(lab) => Some(lab.as_ref()),
            _ => None,
        })
    }

    pub fn lab(&self, id: &str) -> Option<&LabBlock> {
        self.labs().find(|block| block.lab.id == id)
    }

    pub(crate) fn lab_mut(&mut self, id: &str) -> Option<&mut LabBlock> {
        self.body.iter_mut().find_map(|block| match block {
            Block::Lab(block) if block.lab.id == id => Some(block.as_mut()),
            _ => None,
        })
    }

    pub fn histories(&self) -> impl Iterator<Item = &HistoryBlock> {
        self.body.iter().filter_map(|block| match block {
            Block::History(history) => Some(history.as_ref()),
            _ => None,
        })
    }

    pub fn predictions(&self) -> impl Iterator<Item = &Prediction> {
        self.body.iter().filter_map(|block| match block {
            Block::Prediction(prediction) => Some(prediction),
            _ => None,
        })
    }

    pub fn notes(&self) -> impl Iterator<Item = &SpeakerNotes> {
        self.body.iter().filter_map(|block| match block {
            Block::Notes(notes) => Some(notes),
            _ => None,
        })
    }

    pub(crate) fn has_section(&self, anchor: &str) -> bool {
        self.sections.iter().any(|section| section.anchor == anchor)
    }

    /// Estimates how long the optional exercises take, if there are any.
    pub fn practice_minutes(&self) -> Option<usize> {
        let practice = self.practice?;
        Some(estimate_minutes(&self.body[practice.first_block..], self.word_count - practice.words_before))
    }

    /// Estimates how long the page takes without its optional exercises.
    pub(crate) fn estimated_minutes(&self) -> usize {
        let end = self.practice.map_or(self.body.len(), |practice| practice.first_block);
        estimate_minutes(&self.body[..end], self.words_before_practice()) + self.recalls.len()
    }

    pub(crate) fn words_before_practice(&self) -> usize {
        self.practice.map_or(self.word_count, |practice| practice.words_before)
    }

    /// Prefers the speaker notes to an estimate where there are any, because the presenter's timer follows them.
    pub(crate) fn default_minutes(&self) -> u32 {
        let planned = self.minutes_in_speaker_notes();
        let estimated = if planned == 0 { self.estimated_minutes().max(1) } else { self.minutes_without_notes };
        planned.saturating_add(u32::try_from(estimated).unwrap_or(u32::MAX))
    }

    pub(crate) fn minutes_in_speaker_notes(&self) -> u32 {
        self.notes().map(|notes| notes.minutes).fold(0, u32::saturating_add)
    }

    /// Computes [`Self::minutes_without_notes`] from the number of blocks and of words before each section.
    pub(crate) fn estimate_sections_without_notes(&self, starts: &[(usize, usize)]) -> usize {
        let last_block = self.practice.map_or(self.body.len(), |practice| practice.first_block);
        let ends = starts.iter().copied().skip(1).chain([(last_block, self.words_before_practice())]);
        let (mut word_count, mut activity_minutes) = (0, 0);
        for (&(start_block, start_word), (end_block, end_word)) in starts.iter().zip(ends) {
            let blocks = &self.body[start_block..end_block];
            if !blocks.iter().any(|block| matches!(block, Block::Notes(_))) {
                word_count += end_word - start_word;
                activity_minutes += blocks.iter().map(Block::activity_minutes).sum::<usize>();
            }
        }
        word_count.div_ceil(WORDS_PER_MINUTE) + activity_minutes
    }
}

fn estimate_minutes(blocks: &[Block], word_count: usize) -> usize {
    word_count.div_ceil(WORDS_PER_MINUTE) + blocks.iter().map(Block::activity_minutes).sum::<usize>()
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Origin {
    /// Written by the course's author.
    #[default]
    Own,
    /// Taken unchanged from the stock course.
    Stock,
    /// The author's copy of a stock lesson.
    Adapted,
}

/// A `##` heading.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Section {
    pub title: String,
    pub anchor: String,
}

/// The start of a lesson's optional exercises, which run to the end of its body. They are shown after the takeaways.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Practice {
    /// An index into [`Page::body`].
    pub first_block: usize,
    pub words_before: usize,
}

impl Practice {
    /// The id of the heading that starts the exercises.
    pub const ANCHOR: &str = "practice";
}

/// A number in the prose that appears in none of the page's labs, in a paragraph that cites no source.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnsourcedNumber {
    /// The author's spelling, such as `1,234.5`.
    pub number: String,
    pub line: usize,
}
