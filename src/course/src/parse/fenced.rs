//! Fenced blocks that hold TOML for Cutset, as opposed to code to display.
//!
//! To add a kind of block, add a variant to [`BlockKind`] and follow the compiler. The crate's README lists the steps.

use pulldown_cmark::{CodeBlockKind, Event, Tag};
use serde::de::DeserializeOwned;

use super::lab::{self, LabOrigin, ParsedLab};
use super::markdown::Token;
use super::spec::blocks::{NotesSpec, PredictionSpec, RealSystemsSpec, RecallSpec};
use super::spec::history::HistorySpec;
use super::spec::worksheet::WorksheetSpec;
use super::toml_text;
use crate::snippet::Snippet;

/// The word after the opening fence, which is the variant's name in kebab-case.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::Display, strum::EnumString, strum::VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum BlockKind {
    Lab,
    History,
    Predict,
    Recall,
    Notes,
    Worksheet,
    Real,
}

pub(crate) enum BlockSpec<'a> {
    Lab(Box<ParsedLab<'a>>),
    History(HistorySpec),
    Predict(PredictionSpec),
    Recall(RecallSpec),
    Notes(NotesSpec),
    Worksheet(WorksheetSpec),
    Real(RealSystemsSpec),
}

pub(crate) struct FencedBlock<'a> {
    pub(crate) kind: BlockKind,
    pub(crate) toml: Snippet<'a>,
    /// `None` if the TOML has errors, which have been reported.
    pub(crate) spec: Option<BlockSpec<'a>>,
}

impl<'a> FencedBlock<'a> {
    /// Finds the block's `id` without parsing it, which also works if the TOML has errors.
    pub(crate) fn guess_id(&self) -> Option<&'a str> {
        self.toml.text.lines().find_map(|line| {
            let value = line.trim().strip_prefix("id")?.trim().strip_prefix('=')?;
            value.split(['"', '\'']).nth(1)
        })
    }
}

pub(super) fn parse(kind: BlockKind, toml: Snippet<'_>) -> FencedBlock<'_> {
    let spec = match kind {
        _ if !toml.text.trim().is_empty() && !toml.text.contains('=') => toml
            .at_opening_fence()
            .fail(format!("a `{kind}` block has to contain TOML"), "to show it as it is, write ```text"),
        BlockKind::Lab => lab::parse(toml, LabOrigin::Page).map(Box::new).map(BlockSpec::Lab),
        BlockKind::History => parse_spec(toml).map(BlockSpec::History),
        BlockKind::Predict => {
            let required_keys = ["id", "question", "choices", "answer", "because"];
            toml_text::parse_requiring(toml, &required_keys).map(|parsed| BlockSpec::Predict(parsed.spec))
        }
        BlockKind::Recall => parse_spec(toml).map(BlockSpec::Recall),
        BlockKind::Notes => parse_spec(toml).map(BlockSpec::Notes),
        BlockKind::Worksheet => parse_spec(toml).map(BlockSpec::Worksheet),
        BlockKind::Real => parse_spec(toml).map(BlockSpec::Real),
    };
    FencedBlock { kind, toml, spec }
}

fn parse_spec<T: DeserializeOwned>(toml: Snippet<'_>) -> Option<T> {
    toml_text::parse(toml).map(|parsed| parsed.spec)
}

/// Returns the kind and the content of an element of `source`, if it is one of Cutset's blocks.
pub(super) fn recognize<'a>(element: &[Token<'a>], source: Snippet<'a>) -> Option<(BlockKind, Snippet<'a>)> {
    let [fence, content @ .., _end] = element else { return None };
    let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(name))) = &fence.event else { return None };
    let kind = name.parse().ok()?;
    let text = match (content.first(), content.last()) {
        (Some(first), Some(last)) => &source.text[first.range.start..last.range.end],
        _ => "",
    };
    Some((kind, Snippet::new(text, fence.location.with_line(fence.location.line + 1))))
}
