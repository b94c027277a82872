//! Parses a Markdown file into its front matter and a syntax tree.

use core::ops::Range;
use std::collections::BTreeMap;

use pulldown_cmark::{Event, Tag};
use serde::de::DeserializeOwned;

use super::fenced::{self, FencedBlock};
use super::markdown::{Token, split_elements, take_content, tokenize};
use super::toml_text::{self, Parsed};
use crate::problem::Location;
use crate::snippet::Snippet;

/// A Markdown file whose front matter is a `T`.
pub(crate) struct Document<'a, T> {
    /// `None` if it has errors. The body is still worth checking then.
    pub(crate) front_matter: Option<Parsed<'a, T>>,
    pub(crate) body: Body<'a>,
}

pub(crate) struct Body<'a> {
    pub(crate) source: Snippet<'a>,
    pub(crate) nodes: Vec<Node<'a>>,
    /// The footnotes' definitions, by label.
    pub(crate) footnotes: BTreeMap<String, Footnote<'a>>,
}

impl<'a> Body<'a> {
    pub(crate) fn fenced_blocks(&self) -> impl Iterator<Item = &FencedBlock<'a>> {
        self.nodes.iter().filter_map(|node| match node {
            Node::Fenced(block) => Some(block.as_ref()),
            Node::Prose(_) => None,
        })
    }
}

/// A top-level element of a page.
pub(crate) enum Node<'a> {
    /// A paragraph, heading, list, table, quote or ordinary code block. Never empty.
    Prose(Vec<Token<'a>>),
    Fenced(Box<FencedBlock<'a>>),
}

pub(crate) struct Footnote<'a> {
    pub(crate) location: Location<'a>,
    pub(crate) tokens: Vec<Token<'a>>,
}

pub(crate) fn parse<T: DeserializeOwned>(file: Snippet<'_>) -> Option<Document<'_, T>> {
    let (front_matter, body) = split_front_matter(file)?;
    Some(Document { front_matter: toml_text::parse(front_matter), body: parse_body(body) })
}

/// Parses Markdown that has no front matter.
pub(crate) fn parse_body(source: Snippet<'_>) -> Body<'_> {
    let (tokens, footnotes) = extract_footnotes(&tokenize(source));
    let nodes = split_elements(&tokens).map(|element| match fenced::recognize(element, source) {
        Some((kind, toml)) => Node::Fenced(Box::new(fenced::parse(kind, toml))),
        None => Node::Prose(element.to_vec()),
    });
    Body { source, nodes: nodes.collect(), footnotes }
}

fn split_front_matter(file: Snippet<'_>) -> Option<(Snippet<'_>, Snippet<'_>)> {
    if let Some(opening) = find_delimiter(file.text, 0)
        && file.text[..opening.start].trim().is_empty()
        && let Some(closing) = find_delimiter(file.text, opening.end)
    {
        Some((file.slice(opening.end..closing.start), file.slice(closing.end..file.text.len())))
    } else if file.text.trim_start().starts_with("---") {
        let help = "write it as TOML between two lines of +++, such as title = \"…\"";
        file.location.fail("the front matter is YAML", help)
    } else {
        file.location.fail("the front matter is missing", "begin the file with TOML between two lines of +++")
    }
}

/// Finds the first `+++` line at or after `offset`.
fn find_delimiter(text: &str, mut offset: usize) -> Option<Range<usize>> {
    for line in text[offset..].split_inclusive('\n') {
        if line.trim() == "+++" {
            return Some(offset..offset + line.len());
        }
        offset += line.len();
    }
    None
}

/// Separates the main text from the footnotes' definitions.
fn extract_footnotes<'a>(mut tokens: &[Token<'a>]) -> (Vec<Token<'a>>, BTreeMap<String, Footnote<'a>>) {
    let mut main_text = Vec::with_capacity(tokens.len());
    let mut footnotes = BTreeMap::new();
    while let Some(token) = tokens.split_off_first() {
        let Event::Start(Tag::FootnoteDefinition(label)) = &token.event else {
            main_text.push(token.clone());
            continue;
        };
        let content = take_content(&mut tokens);
        let footnote = Footnote { location: token.location, tokens: content.to_vec() };
        if footnotes.insert(label.to_string(), footnote).is_some() {
            token.location.error(format!("the note `{label}` is defined twice"), "rename one");
        }
    }
    (main_text, footnotes)
}
