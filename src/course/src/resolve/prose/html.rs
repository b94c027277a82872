//! Builds HTML from a mix of Markdown events, which pulldown-cmark renders, our own markup, and an author's tags.

use pulldown_cmark::Event;

use super::sanitize::sanitize;
use crate::parse::markdown::replace_unprintable;

/// A `{` that can't be mistaken for the start of a computed value.
pub(super) const ESCAPED_BRACE: &str = "&#123;";
/// A placeholder for one of our elements has the element's index between these two.
const SLOT_START: &str = "<slot name=\"";
const SLOT_END: &str = "\"></slot>";

#[derive(Default)]
pub(super) struct HtmlBuilder<'a> {
    events: Vec<Event<'a>>,
    /// Kept apart until the rest is sanitised, because they use markup that authors may not.
    trusted_elements: Vec<String>,
    needs_sanitizing: bool,
}

impl<'a> HtmlBuilder<'a> {
    /// Adds an event that needs no special treatment.
    pub(super) fn push_event(&mut self, event: Event<'a>) {
        self.events.push(event);
    }

    /// Adds a complete element that we have rendered.
    pub(super) fn push_trusted(&mut self, html: impl Into<String>) {
        self.push_tag(format!("{SLOT_START}{}{SLOT_END}", self.trusted_elements.len()));
        self.trusted_elements.push(html.into());
    }

    /// Adds one of our start or end tags. The sanitiser has to allow it.
    pub(super) fn push_tag(&mut self, html: impl Into<String>) {
        self.events.push(Event::InlineHtml(html.into().into()));
    }

    pub(super) fn push_untrusted_tag(&mut self, html: &str) {
        self.needs_sanitizing = true;
        self.push_tag(html);
    }

    /// Adds text. Subscript digits become `<sub>` elements, because the fonts lack those characters.
    pub(super) fn push_text(&mut self, text: &'a str) {
        let mut start = 0;
        for (offset, subscript) in text.char_indices().filter(|(_, c)| matches!(c, '₀'..='₉')) {
            self.events.push(Event::Text(text[start..offset].into()));
            self.push_trusted(format!("<sub>{}</sub>", u32::from(subscript) - u32::from('₀')));
            start = offset + subscript.len_utf8();
        }
        self.events.push(Event::Text(text[start..].into()));
    }

    /// Removes these characters from the end of the text that was added last, and returns them.
    pub(super) fn take_trailing(&mut self, characters: &[char]) -> String {
        let Some(Event::Text(text)) = self.events.last_mut() else { return String::new() };
        let mut kept = text.to_string();
        let taken = kept.split_off(text.trim_end_matches(characters).len());
        *text = kept.into();
        taken
    }

    pub(super) fn finish(self) -> String {
        let mut html = String::new();
        pulldown_cmark::html::push_html(&mut html, self.events.into_iter());
        // The content security policy blocks the inline styles of aligned columns.
        for cell in ["<th", "<td"] {
            html = html.replace(&format!("{cell} style=\"text-align: "), &format!("{cell} align=\""));
        }
        if self.needs_sanitizing {
            html = sanitize(&html);
        }
        replace_unprintable(&fill_slots(&html, &self.trusted_elements))
    }
}

fn fill_slots(html: &str, elements: &[String]) -> String {
    let mut pieces = html.split(SLOT_START);
    let mut filled = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let (index, rest) = piece.split_once(SLOT_END).expect("a slot stays empty");
        filled.push_str(&elements[index.parse::<usize>().expect("authors can't write slots")]);
        filled.push_str(rest);
    }
    filled
}

pub(super) fn escape_text(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}

/// Keeps `{{` from starting a computed value.
pub(super) fn escape_braces(html: &str) -> String {
    html.replace("{{", &ESCAPED_BRACE.repeat(2))
}

/// Also escapes braces and subscript digits, which later steps would replace.
pub(super) fn escape_attribute(text: &str) -> String {
    let mut escaped = escape_braces(&escape_text(text)).replace('"', "&quot;");
    for digit in ('₀'..='₉').filter(|digit| text.contains(*digit)) {
        escaped = escaped.replace(digit, &format!("&#{};", u32::from(digit)));
    }
    escaped
}
