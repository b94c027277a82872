//! Rewrites a page's HTML so that it can share one document with all the others.

use html_tokenizer::{StartTag, Token};

use crate::components::context::Context;
use crate::components::text::escape;
use crate::util::html_tokens::{self, ID_REFERENCE_ATTRIBUTES, decode};

/// The classes of controls, of placeholders that only a running lab fills, and of the stills that stand in for one.
const INTERACTIVE_CLASSES: [&str; 16] = [
    "acts",
    "alt-run",
    "challenge-do",
    "keys",
    "menu-place",
    "needs-script",
    "notes-place",
    "plate-acts",
    "predict-do",
    "route-next",
    "sheet-place",
    "still",
    "toc",
    "tools",
    "transport",
    "worksheet-for",
];

/// Prefixes every id with `chapter_id/`, points links between lessons at their chapters, and drops interactive
/// elements.
pub(super) fn as_chapter(context: &Context, chapter_id: &str, html: &str) -> String {
    let mut output = String::with_capacity(html.len());
    // The number of open elements that are being dropped.
    let mut dropped_depth = 0_usize;
    for token in html_tokenizer::tokens(html) {
        match token {
            Token::StartTag(tag) if dropped_depth > 0 || is_interactive(&tag) => {
                dropped_depth += usize::from(html_tokens::needs_end_tag(&tag));
            }
            Token::StartTag(tag) => rewrite_start_tag(context, chapter_id, &tag, &mut output),
            Token::EndTag(_) if dropped_depth > 0 => dropped_depth -= 1,
            Token::EndTag(tag) => output.push_str(&format!("</{}>", decode(&tag.name))),
            Token::String(text) if dropped_depth == 0 => output.push_str(&escape(&decode(&text))),
            _ => {}
        }
    }
    output
}

fn is_interactive(tag: &StartTag<()>) -> bool {
    let classes = html_tokens::attribute(tag, "class").unwrap_or_default();
    &tag.name[..] == b"input" || classes.split(' ').any(|class| INTERACTIVE_CLASSES.contains(&class))
}

fn rewrite_start_tag(context: &Context, chapter_id: &str, tag: &StartTag<()>, output: &mut String) {
    let element = decode(&tag.name);
    let attributes = html_tokens::attributes(tag).filter_map(|(name, value)| {
        let value = match name.as_str() {
            // Labs are never started on this page, so they don't need their data.
            "data-lab" | "data-board" | "data-code" => return None,
            name if name == "id" || ID_REFERENCE_ATTRIBUTES.contains(&name) => {
                value.split(' ').map(|id| format!("{chapter_id}/{id}")).collect::<Vec<_>>().join(" ")
            }
            // All chapters share the page's icons.
            "href" if element == "use" && value.starts_with("#i-") => value,
            "href" | "src" => rewrite_link(context, chapter_id, &value),
            _ => match value.strip_prefix("url(#") {
                Some(rest) => format!("url(#{chapter_id}/{rest}"),
                None => value,
            },
        };
        Some((name, value))
    });
    html_tokens::write_start_tag(tag, attributes, output);
}

fn rewrite_link(context: &Context, chapter_id: &str, href: &str) -> String {
    if href.is_empty() || href == "#" {
        return format!("#{chapter_id}");
    }
    if let Some(id) = href.strip_prefix('#') {
        return format!("#{chapter_id}/{id}");
    }
    if !href.starts_with("../") {
        return href.to_owned();
    }
    let path = href.trim_start_matches("../");
    let (page, id) = path.split_once('#').unwrap_or((path, ""));
    match context.course.lessons().find(|lesson| lesson.path() == page) {
        Some(lesson) if id.is_empty() => format!("#{}", lesson.id),
        Some(lesson) => format!("#{}/{id}", lesson.id),
        None => context.links.to(path),
    }
}
