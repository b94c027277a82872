//! Adapts excerpts of a lesson's HTML for the presenter's page.

use course::Lesson;
use html_tokenizer::Token;
use maud::Markup;

use crate::components::text::{escape, lesson_html};
use crate::util::html_tokens;

/// Rewrites URLs that were relative to the lesson's page, which is one folder deeper than the presenter's.
pub(super) fn rebase_links(html: &str, lesson: &Lesson) -> Markup {
    let link_into_lesson = format!("href=\"../{}#", lesson.path());
    let html = html.replace("href=\"../../", "href=\"../").replace("src=\"../../", "src=\"../");
    lesson_html(&html.replace("href=\"#", &link_into_lesson))
}

/// Returns the last paragraph with its emphasis, but without controls, footnote marks and definitions of terms.
pub(super) fn last_paragraph(html: &str) -> String {
    let paragraph = html.rsplit_once("<p>").and_then(|(_, rest)| rest.split_once("</p>"));
    // If a heading follows, the paragraph is about another subject.
    let paragraph = paragraph.filter(|(_, after)| !after.contains("<h2")).map_or("", |(paragraph, _)| paragraph);
    let mut text = String::new();
    // The end tag to write for each open element, or `None` if the element is dropped along with its content.
    let mut end_tags: Vec<Option<&str>> = Vec::new();
    for token in html_tokenizer::tokens(paragraph) {
        let is_shown = end_tags.iter().all(Option::is_some);
        match token {
            Token::StartTag(tag) if !html_tokens::needs_end_tag(&tag) => {}
            Token::StartTag(tag) => {
                let class = html_tokens::attribute(&tag, "class");
                let (start_tag, end_tag) = match (&tag.name[..], class.as_deref()) {
                    _ if !is_shown => ("", None),
                    (_, Some("ref" | "def")) => ("", None),
                    (_, Some("nd")) => ("<span class=\"nd\">", Some("</span>")),
                    (b"em", _) => ("<em>", Some("</em>")),
                    (b"sub", _) => ("<sub>", Some("</sub>")),
                    (b"code", _) => ("<code>", Some("</code>")),
                    _ => ("", Some("")),
                };
                text.push_str(start_tag);
                end_tags.push(end_tag);
            }
            Token::EndTag(_) => text.extend(end_tags.pop().flatten()),
            Token::String(words) if is_shown => text.push_str(&escape(&html_tokens::decode(&words))),
            _ => {}
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_paragraph_keeps_its_emphasis_and_loses_its_asides() {
        let html = "<p>Earlier.</p><p><em>A</em> &amp; its <button>term</button><span class=\"def\">A <em>word</em>.</span> \
                    wake.<a class=\"ref\">1</a></p><aside><span>A note.</span></aside>";
        assert_eq!(last_paragraph(html), "<em>A</em> &amp; its term wake.");
        assert_eq!(last_paragraph("<p><em>A<img src=\"a.png\"></em></p>"), "<em>A</em>");
        assert_eq!(last_paragraph("<p>Earlier.</p><h2>Next</h2>"), "");
    }
}
