//! Splits Markdown into tokens that know their lines. A page's text then goes through the passes in `gfm`.

use core::ops::Range;

use pulldown_cmark::{Event, LinkType, Options, Parser, Tag, TagEnd};

use super::control::is_control;
use crate::problem::Location;
use crate::snippet::Snippet;

/// An event from the Markdown parser, with its position.
#[derive(Clone, Debug)]
pub(crate) struct Token<'a> {
    pub(crate) event: Event<'a>,
    pub(crate) location: Location<'a>,
    /// An id that links can point to. The event of such a token is an empty text.
    pub(crate) anchor: Option<String>,
    /// The token's bytes within `source`.
    pub(super) range: Range<usize>,
    source: &'a str,
}

impl<'a> Token<'a> {
    /// Returns another event at the same position.
    pub(super) fn with_event(&self, event: Event<'a>) -> Self {
        Self { event, location: self.location, anchor: None, range: self.range.clone(), source: self.source }
    }

    pub(super) fn with_text(&self, text: &str) -> Self {
        self.with_event(Event::Text(text.to_owned().into()))
    }

    pub(super) fn with_anchor(&self, id: &str) -> Self {
        Self { anchor: Some(id.to_owned()), ..self.with_text("") }
    }

    /// Returns the start of a link at the same position.
    pub(super) fn with_link(&self, address: &str, title: &str) -> Self {
        self.with_event(Event::Start(Tag::Link {
            link_type: LinkType::Inline,
            dest_url: address.to_owned().into(),
            title: title.to_owned().into(),
            id: "".into(),
        }))
    }

    /// Returns whether this is white space or an anchor.
    pub(crate) fn is_blank(&self) -> bool {
        match &self.event {
            Event::Text(text) => text.trim_ascii().is_empty(),
            event => *event == Event::SoftBreak,
        }
    }

    /// Returns the Markdown source of this token, which for a start tag is that of the entire element.
    pub(crate) fn source(&self) -> &'a str {
        &self.source[self.range.clone()]
    }

    /// Returns the Markdown source from the start of this token onwards.
    pub(crate) fn remaining_source(&self) -> &'a str {
        &self.source[self.range.start..]
    }

    /// Returns the source of the token's line, if only white space comes before the token.
    pub(super) fn line_started(&self) -> Option<&'a str> {
        let before = self.source[..self.range.start].trim_end_matches(' ');
        (before.is_empty() || before.ends_with('\n')).then(|| self.remaining_source().lines().next())?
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
    tokenize_with(markdown, Options::empty())
}

pub(super) fn tokenize_with(markdown: Snippet<'_>, extensions: Options) -> Vec<Token<'_>> {
    to_tokens(markdown, parse(markdown.text, extensions))
}

pub(super) fn parse(text: &str, extensions: Options) -> impl Iterator<Item = (Event<'_>, Range<usize>)> {
    let options = extensions
        | Options::ENABLE_TABLES
        | Options::ENABLE_FOOTNOTES
        | Options::ENABLE_SMART_PUNCTUATION
        | Options::ENABLE_HEADING_ATTRIBUTES
        | Options::ENABLE_GFM;
    Parser::new_ext(text, options).into_offset_iter()
}

pub(super) fn to_tokens<'a>(
    markdown: Snippet<'a>,
    events: impl Iterator<Item = (Event<'a>, Range<usize>)>,
) -> Vec<Token<'a>> {
    let line_ends: Vec<usize> = markdown.text.match_indices('\n').map(|(offset, _)| offset).collect();

    let mut tokens = Vec::new();
    let mut follows_emphasis = false;
    for (mut event, range) in events {
        // The quote in `*A*'s` is an apostrophe, even if smart punctuation pairs it with a later one.
        if follows_emphasis && event == Event::Text("‘".into()) {
            event = Event::Text("’".into());
        }
        // After a digit, a quote that would open stands for inches or seconds.
        if event == Event::Text("“".into()) && markdown.text[..range.start].ends_with(|c: char| c.is_ascii_digit()) {
            event = Event::Text(markdown.text[range.clone()].into());
        }
        // Only quotes are curled. Hyphens and dots may be part of a command, such as `--force` or `./...`.
        if let Event::Text(text) = &mut event
            && text.starts_with(['–', '—', '…'])
            && markdown.text[range.clone()].starts_with(['-', '.'])
        {
            *text = markdown.text[range.clone()].into();
        }
        follows_emphasis = matches!(event, Event::End(TagEnd::Emphasis));
        let line = markdown.location.line + line_ends.partition_point(|&end| end < range.start);
        let location = markdown.location.with_line(line);
        tokens.push(Token { event, location, anchor: None, range, source: markdown.text });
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
        Event::Text(text) | Event::Code(text) | Event::InlineMath(text) | Event::DisplayMath(text) => Some(text),
        _ => None,
    });
    let words = texts.flat_map(|text| text.split_whitespace()).filter(|word| word.contains(char::is_alphanumeric));
    // Chinese and Japanese have no spaces, so two of their characters count as a word.
    words.map(|word| (word.matches(|c| matches!(c, '\u{3040}'..='\u{9fff}')).count() / 2).max(1)).sum()
}

/// Returns the text that a reader sees, which excludes the descriptions of pictures.
pub(crate) fn strip_markup(mut tokens: &[Token<'_>]) -> String {
    let mut stripped = String::new();
    while let Some(token) = tokens.split_off_first() {
        match &token.event {
            Event::Text(text) | Event::Code(text) | Event::InlineMath(text) | Event::DisplayMath(text) => {
                stripped.push_str(text);
            }
            Event::SoftBreak | Event::HardBreak => stripped.push(' '),
            Event::Start(Tag::Image { .. }) => {
                take_content(&mut tokens);
            }
            _ => {}
        }
    }
    replace_unprintable(&stripped)
}

/// Replaces the characters that HTML forbids, such as the escape codes in a pasted log.
pub(crate) fn replace_unprintable(text: &str) -> String {
    let is_noncharacter = |c: char| matches!(c, '\u{fdd0}'..='\u{fdef}') || u32::from(c) & 0xfffe == 0xfffe;
    text.replace(|c: char| (c.is_control() && !c.is_ascii_whitespace()) || is_noncharacter(c), "\u{fffd}")
}

/// Returns the language in the text after an opening fence, without options as in `rust,ignore` or `js{2}`.
pub(crate) fn language_of(info: &str) -> &str {
    info.split(|c: char| !c.is_alphanumeric() && !"+#-_".contains(c)).find(|word| !word.is_empty()).unwrap_or_default()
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
