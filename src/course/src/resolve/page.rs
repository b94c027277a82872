//! Resolves a page's body in two passes: first its figures, and then everything in reading order.

use pulldown_cmark::{Event, HeadingLevel, Tag};

use super::blocks::{self, PageContext};
use super::figures::Figures;
use super::links::{AnchorKind, Linker};
use super::prose::{Footnotes, MainText, Renderer, render_properties};
use super::values::{ValueCache, ValueResolver};
use crate::parse::document::{Body, Node};
use crate::parse::fenced::{BlockSpec, FencedBlock};
use crate::parse::markdown::{Token, count_words};
use crate::snippet::Snippet;
use crate::types::{Block, Page, Practice};

pub(crate) fn resolve<'a>(body: &'a Body<'a>, linker: &mut Linker<'a>, cache: &mut ValueCache) -> Page {
    let figures = Figures::resolve(body, linker.lesson_number());

    let values = ValueResolver::new(body, &figures, cache);
    let mut builder = PageBuilder {
        context: PageContext { linker, figures: &figures, values },
        footnotes: Footnotes::new(&body.footnotes),
        page: Page {
            file: body.source.location.file.to_owned(),
            word_count: body.footnotes.values().map(|footnote| count_words(&footnote.tokens)).sum(),
            ..Page::default()
        },
        pending_html: render_properties(&body.properties),
        section_starts: vec![(0, 0)],
    };
    for node in &body.nodes {
        match node {
            Node::Prose(tokens) => builder.add_prose(tokens),
            Node::Fenced(block) => builder.add_fenced(block),
        }
    }
    builder.flush_html();
    builder.footnotes.report_unused();
    builder.page.minutes_without_notes = builder.page.estimate_sections_without_notes(&builder.section_starts);
    builder.page
}

struct PageBuilder<'r, 'a> {
    context: PageContext<'r, 'a>,
    footnotes: Footnotes<'a>,
    page: Page,
    /// Consecutive prose, which becomes a single [`Block::Html`].
    pending_html: String,
    /// The number of blocks and of words before each section, up to the optional exercises.
    section_starts: Vec<(usize, usize)>,
}

impl PageBuilder<'_, '_> {
    fn add_prose(&mut self, tokens: &[Token<'_>]) {
        if is_practice_heading(&tokens[0]) {
            self.flush_html();
            self.page.practice =
                Some(Practice { first_block: self.page.body.len(), words_before: self.page.word_count });
        }
        let start = (self.page.body.len(), self.page.word_count);
        let section_count = self.page.sections.len();
        self.page.word_count += count_words(tokens);
        let main_text =
            MainText { figures: self.context.figures, footnotes: &mut self.footnotes, page: &mut self.page };
        let html = Renderer { linker: self.context.linker, main_text: Some(main_text) }.render_element(tokens);
        self.pending_html += &self.context.values.fill(&html, tokens[0].location);

        let starts_section = self.page.sections.len() > section_count && self.page.practice.is_none();
        // An introduction without notes of its own is timed with the first section.
        if starts_section && (section_count > 0 || self.page.notes().next().is_some()) {
            self.section_starts.push(start);
        }
    }

    fn add_fenced(&mut self, block: &FencedBlock<'_>) {
        let is_valid = block.spec.as_ref().and_then(|spec| self.add_spec(spec, block.toml)).is_some();
        if !is_valid && let Some(id) = block.guess_id() {
            self.context.add_anchor(id, block.toml, AnchorKind::InvalidBlock);
        }
    }

    /// Adds a fenced block to the page. Returns `None` for a figure that the first pass couldn't build.
    fn add_spec(&mut self, spec: &BlockSpec<'_>, toml: Snippet<'_>) -> Option<()> {
        let context = &mut self.context;
        match spec {
            BlockSpec::Lab(parsed) => {
                let lab = blocks::figure::finish_lab(parsed, context)?;
                self.push_block(Block::Lab(Box::new(lab)));
            }
            BlockSpec::History(_) => {
                let history = blocks::figure::finish_history(toml, context)?;
                self.push_block(Block::History(Box::new(history)));
            }
            BlockSpec::Predict(spec) => {
                let prediction = blocks::prediction::resolve(spec, toml, context);
                self.push_block(Block::Prediction(prediction));
            }
            BlockSpec::Notes(spec) => {
                let notes = blocks::notes::resolve(spec, toml, context);
                self.push_block(Block::Notes(notes));
            }
            BlockSpec::Worksheet(spec) => {
                let worksheet = blocks::worksheet::resolve(spec, toml, context);
                self.push_block(Block::Worksheet(worksheet));
            }
            BlockSpec::Recall(spec) => self.page.recalls.push(blocks::recall::resolve(spec, toml, context)),
            BlockSpec::Real(spec) => {
                self.pending_html += &blocks::real_systems::render(spec, toml, context);
                self.page.word_count += blocks::real_systems::word_count(spec, toml);
                self.page.real_system_count += spec.system.len();
            }
        }
        Some(())
    }

    fn push_block(&mut self, block: Block) {
        self.flush_html();
        self.page.body.push(block);
    }

    fn flush_html(&mut self) {
        let html = core::mem::take(&mut self.pending_html);
        if !html.trim().is_empty() {
            self.page.body.push(Block::Html(html));
        }
    }
}

fn is_practice_heading(token: &Token<'_>) -> bool {
    let Event::Start(Tag::Heading { level: HeadingLevel::H2, id, .. }) = &token.event else { return false };
    // A section that merely has the title "Practice" is not optional.
    id.as_deref() == Some(Practice::ANCHOR) && token.source().contains('{')
}
