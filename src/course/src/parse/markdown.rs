//! The Markdown of lessons: CommonMark with tables, footnotes, callouts (GitHub's alerts) and smart punctuation.

use core::ops::Range;

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use super::control::is_control;
use crate::problem::Location;
use crate::snippet::Snippet;

/// An event from the Markdown parser, with its position.
#[derive(Clone, Debug)]
pub(crate) struct Token<'a> {
    pub(crate) event: Event<'a>,
    pub(crate) location: Location<'a>,
    /// The token's bytes within `source`.
    pub(super) range: Range<usize>,
    source: &'a str,
}

impl<'a> Token<'a> {
    /// Returns the Markdown source from the start of this token onwards.
    pub(crate) fn remaining_source(&self) -> &'a str {
        &self.source[self.range.start..]
    }

    /// Returns whether this is the `]` of a control that Markdown took for text. That happens if the address has spaces
    /// but no `<` and `>` around it.
    pub(crate) fn is_malformed_control(&self) -> bool {
        matches!(self.event, Event::Text(_)) && self.remaining_source().strip_prefix("](").is_some_and(is_control)
    }

    /// Returns whether this is text whose leading `{` was written as `\{` or as an HTML entity.
    pub(crate) fn starts_with_escaped_brace(&self) -> bool {
        let starts_with_brace = matches!(&self.event, Event::Text(text) if text.starts_with('{'));
        let follows_backslash = self.source[..self.range.start].ends_with('\\');
        starts_with_brace && (follows_backslash || !self.remaining_source().starts_with('{'))
    }
}

pub(crate) fn tokenize(markdown: Snippet<'_>) -> Vec<Token<'_>> {
    let options = Options::ENABLE_TABLES
        | Options::ENABLE_FOOTNOTES
        | Options::ENABLE_SMART_PUNCTUATION
        | Options::ENABLE_HEADING_ATTRIBUTES
        | Options::ENABLE_GFM;
    let line_ends: Vec<usize> = markdown.text.match_indices('\n').map(|(offset, _)| offset).collect();

    let mut tokens = Vec::new();
    let mut follows_emphasis = false;
    for (mut event, range) in Parser::new_ext(markdown.text, options).into_offset_iter() {
        // The quote in `*A*'s` is an apostrophe, even if smart punctuation pairs it with a later one.
        if follows_emphasis && event == Event::Text("‘".into()) {
            event = Event::Text("’".into());
        }
        follows_emphasis = matches!(event, Event::End(TagEnd::Emphasis));
        let line = markdown.location.line + line_ends.partition_point(|&end| end < range.start);
        tokens.push(Token { event, location: markdown.location.with_line(line), range, source: markdown.text });
    }
    tokens
}

/// Splits tokens into their outermost elements: each is a lone token, or runs from a start tag to its end tag.
pub(crate) fn split_elements<'t, 'a>(tokens: &'t [Token<'a>]) -> impl Iterator<Item = &'t [Token<'a>]> {
    let mut depth = 0;
    tokens.split_inclusive(move |token| {
        match token.event {
            Event::Start(_) => depth += 1,
            Event::End(_) => depth -= 1,
            _ => {}
        }
        depth == 0
    })
}

/// Given the tokens after a start tag, returns the element's content and advances `rest` past its end tag.
pub(crate) fn take_content<'t, 'a>(rest: &mut &'t [Token<'a>]) -> &'t [Token<'a>] {
    let mut depth = 1;
    let end = rest.iter().position(|token| {
        match token.event {
            Event::Start(_) => depth += 1,
            Event::End(_) => depth -= 1,
            _ => {}
        }
        depth == 0
    });
    let length = end.unwrap_or(rest.len());
    let content = &rest[..length];
    *rest = rest.get(length + 1..).unwrap_or_default();
    content
}

/// Returns the content of the only paragraph, or reports that the tokens aren't exactly one paragraph.
pub(crate) fn single_paragraph<'t, 'a>(tokens: &'t [Token<'a>], location: Location<'_>) -> Option<&'t [Token<'a>]> {
    if let [start, content @ .., _end] = tokens
        && matches!(start.event, Event::Start(Tag::Paragraph | Tag::HtmlBlock))
        && split_elements(tokens).count() == 1
    {
        return Some(content);
    }
    location.fail("this text has to be one paragraph", "write it without blank lines, lists or headings")
}

pub(crate) fn count_words(tokens: &[Token<'_>]) -> usize {
    let texts = tokens.iter().filter_map(|token| match &token.event {
        Event::Text(text) | Event::Code(text) => Some(text),
        _ => None,
    });
    texts.flat_map(|text| text.split_whitespace()).filter(|word| word.contains(char::is_alphanumeric)).count()
}

pub(crate) fn strip_markup(tokens: &[Token<'_>]) -> String {
    let mut stripped = String::new();
    for token in tokens {
        match &token.event {
            Event::Text(text) | Event::Code(text) => stripped.push_str(text),
            Event::InlineHtml(html) if !is_comment(html) => stripped.push_str(html),
            _ => {}
        }
    }
    stripped
}

pub(crate) fn is_comment(html: &str) -> bool {
    html.trim_start().starts_with("<!--")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::problem::Diagnostics;

    #[test]
    fn a_quote_after_a_node_name_is_always_an_apostrophe() {
        let diagnostics = Diagnostics::default();
        let markdown = Snippet::new("*A*'s clock is ahead of the others' clocks.", diagnostics.at("a.md", 1));
        assert_eq!(strip_markup(&tokenize(markdown)), "A’s clock is ahead of the others’ clocks.");
    }
}
