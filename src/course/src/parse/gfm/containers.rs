//! Finds HTML elements that contain Markdown, such as `<details>` around several paragraphs.

use std::collections::BTreeMap;

use pulldown_cmark::{Event, HeadingLevel, Tag};

use crate::parse::fenced;
use crate::parse::html_tag::HtmlTag;
use crate::parse::markdown::{Token, split_elements};
use crate::snippet::Snippet;

/// Splits tokens into top-level elements, but keeps everything from an HTML start tag to its end tag together.
pub(crate) fn group<'a>(tokens: &[Token<'a>], source: Snippet<'a>) -> Vec<Vec<Token<'a>>> {
    let elements: Vec<_> = split_elements(tokens).collect();
    let closed_at = find_end_tags(&elements, source);
    let mut groups = Vec::new();
    let mut first = 0;
    let mut last = 0;
    for (index, &end) in closed_at.iter().enumerate() {
        last = last.max(end);
        if index == last {
            groups.push(elements[first..=last].concat());
            first = last + 1;
        }
    }
    groups
}

/// Returns, for each element, the index of the last element that closes one of its tags, or else its own.
fn find_end_tags<'a>(elements: &[&[Token<'a>]], source: Snippet<'a>) -> Vec<usize> {
    let mut closed_at: Vec<usize> = (0..elements.len()).collect();
    // The elements with an unclosed start tag, by the tag's name.
    let mut unclosed: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    let report_unclosed = |unclosed: &BTreeMap<String, Vec<usize>>| {
        for &index in unclosed.get("details").into_iter().flatten() {
            let help = "add </details>, before any lab or question";
            elements[index][0].location.advise("<details> is not closed", help);
        }
    };

    for (index, element) in elements.iter().enumerate() {
        if fenced::recognize(element, source).is_some() {
            report_unclosed(&unclosed);
            unclosed.clear();
        } else if matches!(element[0].event, Event::Start(Tag::Heading { level: HeadingLevel::H2, .. })) {
            // A `<div>` around the entire text must not cost the page its sections.
            unclosed.retain(|name, _| ["details", "table"].contains(&name.as_str()));
        }
        let is_html = element[0].event == Event::Start(Tag::HtmlBlock);
        for tag in HtmlTag::all_in(element).filter(|tag| tag.has_end_tag() && (is_html || tag.is_block())) {
            let starts = unclosed.entry(tag.name).or_default();
            if !tag.is_end {
                starts.push(index);
            } else if let Some(start) = starts.pop() {
                closed_at[start] = index;
            }
        }
    }
    report_unclosed(&unclosed);
    closed_at
}
