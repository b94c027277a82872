//! Finds bare URLs, email addresses and `:emoji:` codes in plain text.

use linkify::{LinkFinder, LinkKind};
use pulldown_cmark::{Event, Tag, TagEnd};

use crate::parse::html_tag::HtmlTag;
use crate::parse::markdown::{Token, strip_markup};

const CURLED_QUOTES: [char; 4] = ['‘', '’', '“', '”'];

/// Joins neighbouring texts. The parser splits them at every character that might have been markup.
pub(crate) fn merge<'a>(tokens: &[Token<'a>]) -> Vec<Token<'a>> {
    let is_text = |token: &Token<'_>| matches!(token.event, Event::Text(_)) && token.anchor.is_none();
    // The renderer recognises these two by the position at which they start.
    let must_start = |token: &Token<'_>| token.starts_with_escaped_brace() || token.is_malformed_control();
    let runs = tokens.chunk_by(|a, b| is_text(a) && is_text(b) && !must_start(b));
    runs.map(|run| match run {
        [first, .., last] => {
            let mut merged = first.with_text(&strip_markup(run));
            merged.range.end = last.range.end;
            merged
        }
        _ => run[0].clone(),
    })
    .collect()
}

pub(crate) fn add_links_and_emoji(tokens: Vec<Token<'_>>) -> Vec<Token<'_>> {
    let mut output = Vec::with_capacity(tokens.len());
    let mut link_depth = 0;
    let mut is_in_code = false;
    for token in tokens {
        match &token.event {
            Event::Start(Tag::Link { .. } | Tag::Image { .. }) => link_depth += 1,
            Event::End(TagEnd::Link | TagEnd::Image) => link_depth -= 1,
            Event::Text(text) if !is_in_code && text.contains([':', '.']) => {
                let links = if link_depth == 0 { find_links(text) } else { Vec::new() };
                push_text(text, &links, &token, &mut output);
                continue;
            }
            // The parser curls quotes inside `<code>` too.
            Event::Text(text)
                if is_in_code && text.contains(CURLED_QUOTES) && !token.source().contains(CURLED_QUOTES) =>
            {
                output.push(token.with_text(&text.replace(['‘', '’'], "'").replace(['“', '”'], "\"")));
                continue;
            }
            event => is_in_code = is_code_after(event, is_in_code),
        }
        output.push(token);
    }
    output
}

/// Returns whether the text after an event is code.
pub(super) fn is_code_after(event: &Event<'_>, was_code: bool) -> bool {
    match (event, HtmlTag::from_event(event)) {
        (Event::Start(Tag::CodeBlock(_)), _) => true,
        (Event::End(TagEnd::CodeBlock | TagEnd::Paragraph | TagEnd::HtmlBlock), _) => false,
        (_, Some(tag)) if ["code", "kbd", "pre", "samp", "tt"].contains(&tag.name.as_str()) => !tag.is_end,
        _ => was_code,
    }
}

struct BareLink<'t> {
    offset: usize,
    label: &'t str,
    /// The scheme that the label lacks, if any.
    prefix: &'static str,
}

fn push_text<'a>(text: &str, links: &[BareLink<'_>], position: &Token<'a>, output: &mut Vec<Token<'a>>) {
    let mut offset = 0;
    for link in links {
        let address = [link.prefix, link.label].concat().replace(['‘', '’'], "'");
        output.extend([
            position.with_text(&replace_emoji(&text[offset..link.offset])),
            position.with_link(&address, ""),
            position.with_text(link.label),
            position.with_event(Event::End(TagEnd::Link)),
        ]);
        offset = link.offset + link.label.len();
    }
    output.push(position.with_text(&replace_emoji(&text[offset..])));
}

fn find_links(text: &str) -> Vec<BareLink<'_>> {
    /// `linkify` knows only ASCII punctuation.
    const BOUNDARIES: [char; 12] = [' ', '“', '”', '‘', '«', '»', '。', '，', '、', '：', '（', '）'];
    let mut finder = LinkFinder::new();
    let mut links = Vec::new();
    let mut offset = 0;
    for piece in text.split_inclusive(BOUNDARIES) {
        let word = piece.trim_end_matches(|c| BOUNDARIES.contains(&c) || "’.,;".contains(c));
        finder.url_must_have_scheme(!word.contains("www."));
        for link in finder.links(word) {
            let label = link.as_str();
            let prefix = match (link.kind(), label.split_once("://")) {
                // A colon after it makes it a remote path, such as `git@example.org:team/repo`.
                (LinkKind::Email, _) if word[link.end()..].trim_end_matches(':').starts_with(':') => continue,
                (LinkKind::Email, _) => "mailto:",
                _ if label.starts_with("www.") => "http://",
                (_, Some((scheme, _))) if ["http", "https", "ftp"].contains(&scheme.to_lowercase().as_str()) => "",
                _ => continue,
            };
            links.push(BareLink { offset: offset + link.start(), label, prefix });
        }
        offset += piece.len();
    }
    links
}

/// Replaces codes such as `:warning:`, but not within a word such as `a:b:c`.
fn replace_emoji(mut text: &str) -> String {
    let mut replaced = String::new();
    while let Some((before, after)) = text.split_once(':') {
        replaced.push_str(before);
        if !replaced.ends_with(|c: char| c.is_ascii_alphanumeric() || c == ':')
            && let Some((code, rest)) = after.split_once(':')
            && let Some(emoji) = emojis::get_by_shortcode(code)
        {
            replaced.push_str(emoji.as_str());
            text = rest;
        } else {
            replaced.push(':');
            text = after;
        }
    }
    replaced + text
}
