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
                output.push(token.with_text(&straighten_quotes(text)));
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
        let label = straighten_quotes(link.label);
        let address = [link.prefix, &label].concat();
        output.extend([
            position.with_text(&replace_emoji(&text[offset..link.offset])),
            position.with_link(&address, ""),
            position.with_text(&label),
            position.with_event(Event::End(TagEnd::Link)),
        ]);
        offset = link.offset + link.label.len();
    }
    output.push(position.with_text(&replace_emoji(&text[offset..])));
}

fn find_links(text: &str) -> Vec<BareLink<'_>> {
    // Chinese and Japanese put no space between a URL and the punctuation around it.
    let is_boundary = |c: char| c.is_whitespace() || "<«»。，、：（）".contains(c);
    let mut links = Vec::new();
    let mut end = 0;
    for piece in text.split_inclusive(is_boundary) {
        end += piece.len();
        let word = piece.trim_start_matches(|c: char| !c.is_alphanumeric());
        links.extend(find_link(
            word.trim_end_matches(|c| is_boundary(c) || is_closing_punctuation(c)),
            end - word.len(),
        ));
    }
    links
}

fn find_link(word: &str, offset: usize) -> Option<BareLink<'_>> {
    let link = LinkFinder::new().url_must_have_scheme(!word.contains("www.")).links(word).next()?;
    let offset = offset + link.start();
    if *link.kind() == LinkKind::Email {
        // A colon after it makes it a remote path, such as `git@example.org:team/repo`.
        return (!word[link.end()..].starts_with(':')).then_some(BareLink {
            offset,
            label: link.as_str(),
            prefix: "mailto:",
        });
    }
    let label = trim_url(&word[link.start()..]);
    if label.starts_with("www.") {
        return Some(BareLink { offset, label, prefix: "http://" });
    }
    let scheme = label.split_once("://")?.0.to_lowercase();
    ["http", "https", "ftp"].contains(&scheme.as_str()).then_some(BareLink { offset, label, prefix: "" })
}

/// Finds a URL's end by GitHub's rules. `linkify` would stop at the quotes and brackets in a dashboard's address.
fn trim_url(mut url: &str) -> &str {
    let mut unopened_count = url.matches([')', ']']).count().saturating_sub(url.matches(['(', '[']).count());
    loop {
        url = url.trim_end_matches(is_closing_punctuation);
        if let Some(rest) = url.strip_suffix(';') {
            // Anything that looks like an entity goes too.
            url = rest.trim_end_matches(char::is_alphanumeric).strip_suffix('&').unwrap_or(rest);
        } else if let Some(rest) = url.strip_suffix([')', ']']).filter(|_| unopened_count > 0) {
            url = rest;
            unopened_count -= 1;
        } else {
            return url;
        }
    }
}

fn is_closing_punctuation(c: char) -> bool {
    "?!.,:*_~>'\"".contains(c) || CURLED_QUOTES.contains(&c)
}

fn straighten_quotes(text: &str) -> String {
    text.replace(['‘', '’'], "'").replace(['“', '”'], "\"")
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
