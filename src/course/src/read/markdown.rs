//! The Markdown dialect of lessons: CommonMark with tables, footnotes, callouts (GitHub's alerts) and smart punctuation.

use std::fmt::Write as _;

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use super::values;
use crate::problem::Problems;

pub(super) type Spanned<'a> = (Event<'a>, core::ops::Range<usize>);

/// One line of Markdown as plain text: typographic quotes, node names still as `*A*`, nothing else.
pub(crate) fn plain(text: &str, line: usize, problems: &mut Problems<'_>) -> String {
    for (event, range) in parse(text) {
        if let Event::Text(words) = event {
            values::refuse(&words[usize::from(is_brace(&words, text, range.start))..], line, problems);
        }
    }
    plain_with_values(text, line, problems)
}

/// The same where values may stand, which are filled in later.
pub(crate) fn plain_with_values(text: &str, line: usize, problems: &mut Problems<'_>) -> String {
    let mut out = String::new();
    for (event, _) in parse(text) {
        match event {
            Event::Text(words) | Event::Html(words) | Event::InlineHtml(words) => out.push_str(&words),
            Event::Code(code) => write!(out, "`{code}`").expect("writing to a string works"),
            Event::Start(Tag::Emphasis) | Event::End(TagEnd::Emphasis) => out.push('*'),
            Event::SoftBreak | Event::HardBreak => out.push(' '),
            Event::Start(Tag::Paragraph | Tag::HtmlBlock) | Event::End(TagEnd::Paragraph | TagEnd::HtmlBlock) => {}
            _ => {
                problems.add(line, "this text can only hold plain words, `code` and *A*", "take the rest out");
                break;
            }
        }
    }
    out
}

pub(crate) fn options() -> Options {
    Options::ENABLE_TABLES
        | Options::ENABLE_FOOTNOTES
        | Options::ENABLE_SMART_PUNCTUATION
        | Options::ENABLE_HEADING_ATTRIBUTES
        | Options::ENABLE_GFM
}

/// The events of a text. A quote that follows a name belongs to it (`*A*'s`), whatever else in the paragraph looks like
/// its other half.
pub(super) fn parse(text: &str) -> impl Iterator<Item = Spanned<'_>> {
    let mut named = false;
    Parser::new_ext(text, options()).into_offset_iter().map(move |(event, span)| {
        let event = match event {
            Event::Text(quote) if named && &*quote == "‘" => Event::Text("’".into()),
            event => event,
        };
        named = matches!(event, Event::End(TagEnd::Emphasis));
        (event, span)
    })
}

/// Whether a text begins with a literal brace: one that is written `\{`, or as HTML writes it.
pub(super) fn is_brace(text: &str, source: &str, start: usize) -> bool {
    text.starts_with('{') && (source[..start].ends_with('\\') || !source[start..].starts_with('{'))
}

/// A heading's id: its letters and digits in lower case, joined by hyphens.
pub(crate) fn slug(title: &str) -> String {
    let letters = title.to_lowercase().replace(['’', '\''], "");
    let words = letters.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-")
}

/// Whether a fenced block of this kind holds data and not code to show.
pub(crate) fn is_own(info: &str) -> bool {
    matches!(info, "lab" | "history" | "predict" | "recall" | "notes" | "worksheet" | "real")
}

pub(super) fn words(event: &Event<'_>) -> usize {
    match event {
        Event::Text(text) | Event::Code(text) => {
            text.split_whitespace().filter(|word| word.contains(char::is_alphanumeric)).count()
        }
        _ => 0,
    }
}
