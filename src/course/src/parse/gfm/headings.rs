//! Fits any file's headings to a page, which has one title, `##` for its sections, and deeper headings within those.

use pulldown_cmark::{Event, HeadingLevel, Tag, TagEnd};

use crate::parse::html_tag::HtmlTag;
use crate::parse::id::slug;
use crate::parse::markdown::{Token, split_elements, strip_markup, take_content};

/// Restores the end of a heading such as `GET /users/{id}`, which the parser takes for attributes.
pub(crate) fn restore_braces<'a>(tokens: Vec<Token<'a>>, source: &str) -> Vec<Token<'a>> {
    let mut output: Vec<Token<'a>> = Vec::with_capacity(tokens.len());
    let mut has_id = false;
    for token in tokens {
        match (&token.event, output.last()) {
            (Event::Start(Tag::Heading { id, .. }), _) => has_id = id.is_some(),
            (Event::End(TagEnd::Heading(_)), Some(previous)) if !has_id => {
                let unused = match level_of(previous) {
                    Some(_) => token.source().trim_start_matches(['#', ' ']),
                    None => source.get(previous.range.end..token.range.end).unwrap_or_default(),
                };
                output.extend(unused.rfind('}').map(|end| token.with_text(&unused[..=end])));
            }
            _ => {}
        }
        output.push(token);
    }
    output
}

/// Removes the `#` heading that names the page, and returns its text. It stays if it differs from the front matter's title.
pub(crate) fn take_title(tokens: &mut Vec<Token<'_>>, declared_title: Option<&str>) -> Option<String> {
    let start = tokens.iter().position(|token| level_of(token).is_some())?;
    let Event::Start(Tag::Heading { level: HeadingLevel::H1, id, .. }) = &tokens[start].event else { return None };
    // In a file that uses `#` for its sections, one that follows some text is only the first of them.
    if count_level(tokens, HeadingLevel::H1) > 1 && !strip_markup(&tokens[..start]).trim().is_empty() {
        return None;
    }
    let content = take_content(&mut &tokens[start + 1..]);
    let current = split_elements(content).filter(|element| element[0].event != Event::Start(Tag::Strikethrough));
    let title = current.map(strip_markup).collect::<String>().split_whitespace().collect::<Vec<_>>().join(" ");
    let letters = |text| slug(text).replace('-', "");
    if !title.is_empty() && declared_title.is_some_and(|declared| letters(declared) != letters(&title)) {
        return None;
    }

    // A title is plain text, so its anchors, pictures, links, footnotes and struck-out words move below it.
    let position = &tokens[start];
    let mut paragraph = vec![position.with_event(Event::Start(Tag::Paragraph))];
    paragraph.extend(id.as_ref().map(|id| position.with_anchor(id)));
    for element in split_elements(content).filter(|element| element.iter().any(is_more_than_text)) {
        paragraph.extend_from_slice(element);
        paragraph.push(position.with_text(" "));
    }
    paragraph.push(position.with_event(Event::End(TagEnd::Paragraph)));
    let end = start + content.len() + 1;
    tokens.splice(start..=end, paragraph);
    (!title.is_empty()).then_some(title)
}

fn is_more_than_text(token: &Token<'_>) -> bool {
    token.anchor.is_some()
        || matches!(
            token.event,
            Event::Start(Tag::Link { .. } | Tag::Image { .. } | Tag::Strikethrough) | Event::FootnoteReference(_)
        )
        || HtmlTag::from_event(&token.event).is_some_and(|tag| tag.name == "img")
}

/// Renumbers the levels so that the outermost headings are `##`, and no level is skipped below them.
pub(crate) fn normalize_levels(tokens: &mut [Token<'_>]) {
    let highest = if count_level(tokens, HeadingLevel::H1) > 1 { HeadingLevel::H1 } else { HeadingLevel::H2 };
    let Some(section_level) = tokens.iter().filter_map(level_of).min() else { return };
    // The written levels of the enclosing headings. The text before the first section counts as a section too.
    let mut enclosing = vec![section_level.max(HeadingLevel::H2)];
    for token in tokens {
        if let Event::Start(Tag::Heading { level, .. }) = &mut token.event {
            let written = highest.max(*level);
            enclosing.retain(|outer| *outer < written);
            enclosing.push(written);
            *level = HeadingLevel::try_from(enclosing.len() + 1).unwrap_or(HeadingLevel::H6);
        }
    }
}

/// Demotes the headings inside a quote, list or HTML element. The page's layout splits the text at `##` and `###`.
pub(crate) fn demote_nested(tokens: &mut [Token<'_>]) {
    for token in tokens {
        if let Event::Start(Tag::Heading { level, .. }) = &mut token.event {
            *level = HeadingLevel::H4.max(*level);
        }
    }
}

fn level_of(token: &Token<'_>) -> Option<HeadingLevel> {
    let Event::Start(Tag::Heading { level, .. }) = token.event else { return None };
    Some(level)
}

fn count_level(tokens: &[Token<'_>], level: HeadingLevel) -> usize {
    tokens.iter().filter(|token| level_of(token) == Some(level)).count()
}
