//! Headings. Each gets an anchor, and a `##` heading also starts a section.

use pulldown_cmark::{Event, HeadingLevel, Tag};

use super::html::{escape_attribute, escape_braces};
use crate::parse::control::is_control;
use crate::parse::markdown::{Token, strip_markup};
use crate::problem::Location;
use crate::resolve::links::{AnchorKind, Linker};
use crate::snippet::Snippet;
use crate::types::Section;

pub(super) struct Heading<'a> {
    pub(super) level: HeadingLevel,
    pub(super) id: &'a str,
    pub(super) content: &'a [Token<'a>],
    pub(super) location: Location<'a>,
}

impl Heading<'_> {
    /// Wraps the rendered content, and records the heading's anchor and section.
    pub(super) fn render(&self, content_html: &str, linker: &mut Linker<'_>, sections: &mut Vec<Section>) -> String {
        self.check(content_html);
        linker.add_anchor(Snippet::new(self.id, self.location), AnchorKind::Heading);

        let id = escape_attribute(self.id);
        let mut html = escape_braces(content_html);
        let title = strip_markup(self.content).trim().to_owned();
        if title.is_empty() {
            // A picture or nothing at all makes no entry in a table of contents.
            return format!("<p id=\"{id}\">{html}</p>\n");
        }
        if self.level == HeadingLevel::H2 {
            sections.push(Section { title, anchor: self.id.to_owned() });
        }
        // A link can't be inside another link, or in a `<summary>`, where a deeper heading may be.
        if self.level <= HeadingLevel::H3 && !html.contains("</a>") {
            html = format!("<a href=\"#{id}\">{html}</a>");
        }
        let tag = self.level;
        format!("<{tag} id=\"{id}\">{html}</{tag}>\n")
    }

    fn check(&self, content_html: &str) {
        if content_html.contains("{{") {
            let help = "move a computed value to the text, or write \\{{ for two braces";
            self.location.advise("braces in a heading are shown as text", help);
        }
        let is_button = |token: &Token<'_>| match &token.event {
            Event::Start(Tag::Link { dest_url, .. }) => is_control(dest_url) || dest_url.starts_with("term:"),
            _ => false,
        };
        if self.content.iter().any(is_button) {
            self.location.error("a heading can't contain a control or a term", "move it to the text");
        }
        if self.id.contains(['"', '\'', '<', '>', '&']) {
            self.location.error(format!("`{}` is not a valid id", self.id), "use letters, digits and hyphens");
        }
    }
}
