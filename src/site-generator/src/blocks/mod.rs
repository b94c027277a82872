//! Renders the blocks that a lesson's body consists of.
//!
//! `src/course/README.md` explains how to add a kind of [`Block`].

mod challenge;
mod code;
pub(crate) mod columns;
pub(crate) mod figure;
mod highlight;
pub(crate) mod prediction;
mod prose;
pub(crate) mod speaker_notes;
mod table_cells;
mod worksheet;

use std::collections::BTreeSet;

use course::{Block, LabBlock, Lesson, Origin, Prediction};
use labs::HistoryExercise;
use maud::{Markup, PreEscaped};

use self::columns::Fragment;
use crate::assets::bundles::{self, Bundle};
use crate::components::context::Context;
use crate::error::Error;
use crate::outline;

/// The WASM chunk that runs history exercises.
const HISTORY_CHUNK: &str = "history";

/// Renders a lesson's blocks in reading order. [`columns`] lays out the result.
pub(crate) fn render_body(context: &Context, lesson: &Lesson) -> Result<Vec<Fragment>, Error> {
    let mut renderer = BodyRenderer {
        context,
        lesson,
        fragments: Vec::new(),
        figure_ids: Vec::new(),
        predictions: Vec::new(),
        challenge_count: 0,
        preceding_challenge: None,
    };
    for block in &lesson.page.body {
        renderer.add_block(block)?;
    }
    Ok(renderer.fragments)
}

struct BodyRenderer<'a> {
    context: &'a Context<'a>,
    lesson: &'a Lesson,
    fragments: Vec<Fragment>,
    /// The labs and history exercises rendered so far.
    figure_ids: Vec<&'a str>,
    /// The predictions rendered so far. An answer follows its question or its figure, whichever comes later.
    predictions: Vec<&'a Prediction>,
    challenge_count: usize,
    /// The id of the previous block, if that was a figure with a challenge. Speaker notes don't count.
    preceding_challenge: Option<&'a str>,
}

impl<'a> BodyRenderer<'a> {
    fn add_block(&mut self, block: &'a Block) -> Result<(), Error> {
        let preceding_challenge = self.preceding_challenge.take();
        match block {
            Block::Html(html) => self.add_prose(html, preceding_challenge),
            Block::Lab(block) => self.add_lab(block)?,
            Block::History(block) => self.add_history_exercise(&block.exercise),
            Block::Prediction(prediction) => self.add_prediction(prediction),
            Block::Notes(notes) => {
                if notes.has_text() {
                    self.add_text(speaker_notes::render(notes));
                }
                // Readers don't see the notes, so for them the next block still follows the challenge.
                self.preceding_challenge = preceding_challenge;
            }
            Block::Worksheet(sheet) => self.add_text(worksheet::render(sheet)),
        }
        Ok(())
    }

    /// Adds markup to the text column.
    fn add_text(&mut self, markup: Markup) {
        self.fragments.push(Fragment::Text(markup.into_string()));
    }

    fn add_prose(&mut self, html: &str, preceding_challenge: Option<&str>) {
        let html = prose::render(html, self.lesson.meta.incident.as_ref());
        let is_by_host = !self.context.is_cutset() && self.lesson.page.origin != Origin::Stock;
        let html = if is_by_host { code::make_scrollable(&table_cells::mark(&html)) } else { html };
        let mut visible = html.as_str();
        // The text between a challenge and the next heading discusses the solution.
        if let Some(figure_id) = preceding_challenge {
            let (debrief, rest) = columns::split_at_first_heading(&html);
            if !debrief.trim().is_empty() {
                self.add_text(challenge::debrief(figure_id, debrief));
            }
            visible = rest;
        }
        self.fragments.extend(columns::split_at_headings(visible));
    }

    fn add_lab(&mut self, block: &'a LabBlock) -> Result<(), Error> {
        let lab = &block.lab;
        if let Some(challenge) = &lab.challenge {
            let number = self.start_challenge(&lab.id);
            self.add_text(challenge::render(
                lab,
                challenge,
                &number,
                self.context.language_of(&self.lesson.meta.title),
            ));
        }
        let point = (!block.point.is_empty()).then_some(block.point.as_str());
        if let Some(point) = point {
            self.add_text(speaker_notes::lab_point(point));
        }
        self.add_figure(&lab.id, figure::lab(self.context, block)?, point);
        Ok(())
    }

    fn add_history_exercise(&mut self, exercise: &'a HistoryExercise) {
        if let Some(challenge) = &exercise.challenge {
            let number = self.start_challenge(&exercise.id);
            self.add_text(PreEscaped(viz::render_history_challenge(exercise, challenge, &number)));
        }
        let prediction = self.predictions.iter().find(|prediction| prediction.figure_id == exercise.id);
        let markup = figure::history_exercise(exercise, prediction.map(|prediction| prediction.id.as_str()));
        self.add_figure(&exercise.id, markup, None);
    }

    fn add_prediction(&mut self, prediction: &'a Prediction) {
        self.add_text(prediction::question(prediction));
        if self.figure_ids.contains(&prediction.figure_id.as_str()) {
            self.add_text(prediction::answer(prediction, None));
        }
        self.predictions.push(prediction);
    }

    /// Adds a figure, followed by the answers to earlier predictions about it. Each answer repeats the lab's main idea,
    /// `point`, if there is one.
    fn add_figure(&mut self, id: &'a str, markup: Markup, point: Option<&str>) {
        self.fragments.push(Fragment::Figure(markup.into_string()));
        self.figure_ids.push(id);
        for prediction in self.predictions.iter().filter(|prediction| prediction.figure_id == id) {
            self.fragments.push(Fragment::Text(prediction::answer(prediction, point).into_string()));
        }
    }

    /// Records that a figure has a challenge, and returns the challenge's number.
    fn start_challenge(&mut self, figure_id: &'a str) -> String {
        let number = outline::challenge_number(self.lesson, self.challenge_count);
        self.challenge_count += 1;
        self.preceding_challenge = Some(figure_id);
        number
    }
}

/// The code and styles that a page has to load for its blocks.
#[derive(Default)]
pub(crate) struct Requirements {
    pub(crate) wasm_chunks: BTreeSet<&'static str>,
    pub(crate) bundles: Vec<Bundle>,
}

pub(crate) fn requirements<'a>(blocks: impl IntoIterator<Item = &'a Block>) -> Requirements {
    let mut required = Requirements::default();
    for block in blocks {
        match block {
            Block::Lab(block) => required.wasm_chunks.extend(figure::wasm_chunks(&block.lab, &block.lesson_text)),
            Block::History(_) => {
                required.wasm_chunks.insert(HISTORY_CHUNK);
            }
            Block::Worksheet(_) => required.bundles.push(bundles::WORKSHEET),
            Block::Html(_) | Block::Prediction(_) | Block::Notes(_) => {}
        }
    }
    required.bundles.sort_by_key(|bundle| bundle.name);
    required.bundles.dedup_by_key(|bundle| bundle.name);
    required
}
