//! Builds HTML from a mix of Markdown events, which pulldown-cmark renders, and our own markup.

use pulldown_cmark::Event;

/// A `{` that can't be mistaken for the start of a computed value.
pub(super) const ESCAPED_BRACE: &str = "&#123;";

#[derive(Default)]
pub(super) struct HtmlBuilder<'a> {
    events: Vec<Event<'a>>,
}

impl<'a> HtmlBuilder<'a> {
    /// Adds an event that needs no special treatment.
    pub(super) fn push_event(&mut self, event: Event<'a>) {
        self.events.push(event);
    }

    /// Adds markup without escaping it.
    pub(super) fn push_raw(&mut self, html: impl Into<String>) {
        self.events.push(Event::InlineHtml(html.into().into()));
    }

    /// Adds text. Subscript digits become `<sub>` elements, because the fonts lack those characters.
    pub(super) fn push_text(&mut self, text: &'a str) {
        let mut start = 0;
        for (offset, subscript) in text.char_indices().filter(|(_, c)| matches!(c, '₀'..='₉')) {
            self.events.push(Event::Text(text[start..offset].into()));
            self.push_raw(format!("<sub>{}</sub>", u32::from(subscript) - u32::from('₀')));
            start = offset + subscript.len_utf8();
        }
        self.events.push(Event::Text(text[start..].into()));
    }

    /// Adds code, in which `{{` never starts a computed value.
    pub(super) fn push_code(&mut self, code: &str) {
        self.push_raw(escape_text(code).replace("{{", &ESCAPED_BRACE.repeat(2)));
    }

    pub(super) fn finish(self) -> String {
        let mut html = String::new();
        pulldown_cmark::html::push_html(&mut html, self.events.into_iter());
        html
    }
}

pub(super) fn escape_text(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}

pub(super) fn escape_attribute(text: &str) -> String {
    escape_text(text).replace('"', "&quot;")
}
