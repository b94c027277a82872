//! Prepares a course for a site that must not contain its speaker notes.

use std::collections::BTreeSet;

use crate::types::{Block, Course, Page};

impl Course {
    /// Removes the text that only presenters are meant to read. The notes' minutes stay, because timetables need them.
    pub fn remove_speaker_notes(&mut self) {
        let entries = self.parts.iter_mut().flat_map(|part| &mut part.entries);
        for lesson in entries.filter_map(|entry| entry.lesson.as_mut()) {
            remove_from(&mut lesson.page);
        }
    }
}

fn remove_from(page: &mut Page) {
    let mut predicted_labs = BTreeSet::new();
    for block in &mut page.body {
        match block {
            Block::Notes(notes) => {
                notes.ask.clear();
                notes.show.clear();
                notes.warn.clear();
                notes.game.clear();
            }
            Block::Prediction(prediction) => {
                predicted_labs.insert(prediction.figure_id.clone());
            }
            // Readers see a lab's point only in the answer to a question before it.
            Block::Lab(block) if !predicted_labs.contains(&block.lab.id) => block.point.clear(),
            Block::Lab(_) | Block::Html(_) | Block::History(_) | Block::Worksheet(_) => {}
        }
    }
}
