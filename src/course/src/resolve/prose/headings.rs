//! Headings. Each gets an anchor and links to itself; a `##` heading also starts a numbered section.

use pulldown_cmark::{Event, HeadingLevel, Tag};

use crate::parse::id::slug;
use crate::parse::markdown::{Token, strip_markup};
use crate::problem::Location;
use crate::resolve::links::{AnchorKind, Linker};
use crate::resolve::plain_text::reject_values;
use crate::snippet::Snippet;
use crate::types::Section;

pub(super) struct Heading<'a> {
    pub(super) level: HeadingLevel,
    /// The id from `{#id}`, if the author gave one.
    pub(super) id: Option<&'a str>,
    pub(super) content: &'a [Token<'a>],
    pub(super) location: Location<'a>,
}

impl Heading<'_> {
    /// Wraps the rendered content, and records the heading's anchor and section.
    pub(super) fn render(
        &self,
        content_html: &str,
        linker: &mut Linker<'_>,
        sections: &mut Vec<Section>,
    ) -> Option<String> {
        let title = strip_markup(self.content);
        let anchor = self.id.map_or_else(|| slug(&title), str::to_owned);
        self.check(&anchor, content_html);
        linker.add_anchor(Snippet::new(&anchor, self.location), AnchorKind::Heading);

        let mut number_html = String::new();
        match self.level {
            HeadingLevel::H2 => {
                let number = linker.lesson_number().map(|lesson| format!("{lesson}.{}", sections.len() + 1));
                if let Some(number) = &number {
                    number_html = format!(r#"<span class="no">{number}</span>"#);
                }
                sections.push(Section { number: number.unwrap_or_default(), title, anchor: anchor.clone() });
            }
            HeadingLevel::H3 => {}
            level => {
                let help = "use ## for sections and ### within them; the title goes in the front matter";
                return self.location.fail(format!("a heading of level {}", level as u8), help);
            }
        }
        let tag = self.level;
        Some(format!("<{tag} id=\"{anchor}\"><a href=\"#{anchor}\">{number_html}{content_html}</a></{tag}>\n"))
    }

    fn check(&self, anchor: &str, content_html: &str) {
        reject_values(content_html, self.location);
        let is_link =
            |token: &Token<'_>| matches!(token.event, Event::Start(Tag::Link { .. }) | Event::FootnoteReference(_));
        if self.content.iter().any(is_link) {
            let help = "link from the text: the heading is a link to itself";
            self.location.error("a heading can't contain a link, a term or a note", help);
        }
        if anchor.is_empty() {
            self.location.error("no id can be derived from this heading", "add {#an-id} after it");
        }
        if anchor.contains(['"', '\'', '<', '>', '&']) {
            self.location.error(format!("`{anchor}` is not a valid id"), "use letters, digits and hyphens");
        }
    }
}
