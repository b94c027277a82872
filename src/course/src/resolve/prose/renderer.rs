//! Walks Markdown tokens, and renders the elements that lessons treat differently from plain Markdown.

use pulldown_cmark::{BlockQuoteKind, CodeBlockKind, Event, LinkType, Tag, TagEnd};

use super::footnotes::{self, Footnotes};
use super::headings::Heading;
use super::html::{ESCAPED_BRACE, HtmlBuilder, escape_attribute, escape_text};
use super::images::{self, Image};
use super::terms;
use crate::parse::address::is_external;
use crate::parse::control::is_control;
use crate::parse::document::Footnote;
use crate::parse::fenced::BlockKind;
use crate::parse::markdown::{Token, is_comment, single_paragraph, strip_markup, take_content};
use crate::problem::{Markup, ProblemKind};
use crate::resolve::controls::{self, Control};
use crate::resolve::figures::Figures;
use crate::resolve::links::Linker;
use crate::snippet::Snippet;
use crate::types::Page;

pub(crate) struct Renderer<'r, 'a> {
    pub(crate) linker: &'r mut Linker<'a>,
    /// `None` for a string in TOML, which can't have headings, footnotes, terms or controls.
    pub(crate) main_text: Option<MainText<'r, 'a>>,
}

/// The extra state for rendering a page's main text.
pub(crate) struct MainText<'r, 'a> {
    pub(crate) figures: &'r Figures,
    pub(crate) footnotes: &'r mut Footnotes<'a>,
    /// Receives the sections, terms and attacks that the text contains.
    pub(crate) page: &'r mut Page,
}

impl<'a> Renderer<'_, 'a> {
    /// Renders a top-level element, followed by the footnotes that it refers to.
    pub(crate) fn render_element(&mut self, tokens: &[Token<'_>]) -> String {
        let mut html = self.render(tokens);
        footnotes::report_undefined(tokens);
        for (number, footnote) in self.take_pending_footnotes() {
            html += &self.render_footnote(number, footnote);
        }
        html
    }

    pub(super) fn render(&mut self, tokens: &[Token<'_>]) -> String {
        self.render_within(tokens, false)
    }

    fn render_within(&mut self, tokens: &[Token<'_>], is_in_link: bool) -> String {
        let mut cursor = Cursor { rest: tokens, is_in_link, consumed_bytes: 0, output: HtmlBuilder::default() };
        while let Some(token) = cursor.rest.split_off_first() {
            self.render_token(token, &mut cursor);
        }
        cursor.output.finish()
    }

    fn render_token<'t>(&mut self, token: &'t Token<'t>, cursor: &mut Cursor<'t>) {
        let output = &mut cursor.output;
        match &token.event {
            Event::Start(tag) => self.render_start_tag(tag, token, cursor),
            Event::Text(text) if token.starts_with_escaped_brace() => {
                output.push_raw(ESCAPED_BRACE);
                output.push_text(&text[1..]);
            }
            Event::Text(text) => {
                if token.is_malformed_control() {
                    let markup = if self.main_text.is_some() { Markup::Control } else { Markup::ControlInString };
                    token.location.warn(ProblemKind::LiteralMarkup(markup));
                }
                output.push_text(&text[cursor.consumed_bytes..]);
                cursor.consumed_bytes = 0;
            }
            Event::Code(code) => {
                output.push_raw("<code>");
                output.push_code(code);
                output.push_raw("</code>");
            }
            Event::Html(html) | Event::InlineHtml(html) if is_comment(html) => {}
            Event::Html(html) | Event::InlineHtml(html) => {
                token.location.warn(ProblemKind::LiteralMarkup(Markup::Html));
                output.push_text(html);
            }
            Event::FootnoteReference(label) => {
                if let Some(main_text) = &mut self.main_text {
                    output.push_raw(main_text.footnotes.render_reference(label, token.location));
                }
            }
            Event::End(TagEnd::HtmlBlock) => output.push_event(Event::End(TagEnd::Paragraph)),
            Event::End(TagEnd::BlockQuote(Some(_))) => output.push_raw("</aside>\n"),
            Event::End(TagEnd::Table) => {
                output.push_event(token.event.clone());
                output.push_raw("</div>\n");
            }
            event => output.push_event(event.clone()),
        }
    }

    fn render_start_tag<'t>(&mut self, tag: &Tag<'_>, token: &'t Token<'t>, cursor: &mut Cursor<'t>) {
        let location = token.location;
        match tag {
            Tag::Emphasis if is_node_name(cursor.rest) => {
                let name = strip_markup(cursor.take_content());
                cursor.output.push_raw(format!(r#"<span class="nd">{name}</span>"#));
            }
            Tag::Heading { level, id, .. } => {
                let heading = Heading { level: *level, id: id.as_deref(), content: cursor.take_content(), location };
                cursor.output.push_raw(self.render_heading(&heading).unwrap_or_default());
            }
            Tag::Link { link_type, dest_url, .. } => {
                let content = cursor.take_content();
                let html = if let Some(id) = dest_url.strip_prefix("term:") {
                    cursor.attach_punctuation(self.render_term(Snippet::new(id, location), content))
                } else if is_control(dest_url) {
                    self.render_control(token, content).unwrap_or_default()
                } else if *link_type == LinkType::Email {
                    self.render_link(Snippet::new(&format!("mailto:{dest_url}"), location), content)
                } else {
                    self.render_link(Snippet::new(dest_url, location), content)
                };
                cursor.output.push_raw(html);
            }
            Tag::Image { dest_url, title, .. } => {
                let alt = &strip_markup(cursor.take_content());
                let source = Snippet::new(dest_url, location);
                let image = Image { source, alt, title, width: None, height: None, is_in_link: cursor.is_in_link };
                cursor.output.push_raw(images::render(&image, self.linker));
            }
            Tag::CodeBlock(kind) => {
                if let CodeBlockKind::Fenced(name) = kind
                    && name.parse::<BlockKind>().is_ok()
                {
                    location.error(format!("a {name} block can't be inside another block"), "move it out");
                }
                let code = strip_markup(cursor.take_content());
                cursor.output.push_event(token.event.clone());
                cursor.output.push_code(&code);
                cursor.output.push_event(Event::End(TagEnd::CodeBlock));
            }
            Tag::HtmlBlock if is_comment(token.remaining_source()) => {
                cursor.take_content();
            }
            Tag::HtmlBlock => cursor.output.push_event(Event::Start(Tag::Paragraph)),
            Tag::BlockQuote(Some(kind)) => cursor.output.push_raw(open_callout(*kind)),
            Tag::Table(_) => {
                cursor.output.push_raw(r#"<div class="table" tabindex="0">"#);
                cursor.output.push_event(token.event.clone());
            }
            _ => cursor.output.push_event(token.event.clone()),
        }
    }

    fn render_heading(&mut self, heading: &Heading<'_>) -> Option<String> {
        let content = self.render(heading.content);
        heading.render(&content, self.linker, &mut self.main_text.as_mut()?.page.sections)
    }

    /// Renders an ordinary link. In a link to a lesson, the `#` of `lesson #` becomes that lesson's number.
    fn render_link(&mut self, address: Snippet<'_>, content: &[Token<'_>]) -> String {
        let mut label = self.render_within(content, true);
        if let Some(id) = address.text.strip_prefix("lesson:").and_then(|target| target.split('#').next()) {
            if let Some(title) = self.linker.index.omitted_titles.get(id) {
                // An omitted lesson has neither a page nor a number.
                let name = format!("Cutset’s lesson “{}”", escape_text(title));
                return label.replace("lesson #", &name).replace("Lesson #", &name);
            }
            if let Some(lesson) = self.linker.index.lessons.get(id) {
                for word in ["lesson", "Lesson"] {
                    label = label.replace(&format!("{word} #"), &format!("{word}\u{a0}{}", lesson.number));
                }
            }
        }
        let Some(url) = self.linker.resolve(address) else { return label };
        let href = escape_attribute(&url);
        let rel = if is_external(address.text) { r#" rel="noopener""# } else { "" };
        format!(r#"<a href="{href}"{rel}>{label}</a>"#)
    }

    fn render_term(&mut self, id: Snippet<'_>, content: &[Token<'_>]) -> String {
        let label = self.render(content);
        let Some(main_text) = &mut self.main_text else {
            id.location.error("a term can't be marked here", "mark it in the lesson's text");
            return label;
        };
        match terms::record_first_use(id, &strip_markup(content), self.linker.index, &mut main_text.page.terms) {
            Some(term) => terms::render(term, &label),
            None => label,
        }
    }

    fn render_control(&mut self, link: &Token<'_>, content: &[Token<'_>]) -> Option<String> {
        let label = self.render(content);
        let Some(main_text) = &mut self.main_text else {
            return link.location.fail("a control isn't allowed here", "put it in the lesson's text");
        };
        controls::render_in_prose(Control::from_link(link, label)?, main_text.figures, &mut main_text.page.attacks)
    }

    fn render_footnote(&mut self, number: usize, footnote: &Footnote<'_>) -> String {
        let text = self.render(single_paragraph(&footnote.tokens, footnote.location).unwrap_or_default());
        if !self.take_pending_footnotes().is_empty() {
            footnote.location.error("a note can't refer to another note", "merge the two");
        }
        format!("<aside class=\"note\" role=\"note\" id=\"note-{number}\"><span><b>{number}</b>{text}</span></aside>\n")
    }

    fn take_pending_footnotes(&mut self) -> Vec<(usize, &'a Footnote<'a>)> {
        self.main_text.as_mut().map(|main_text| main_text.footnotes.take_pending()).unwrap_or_default()
    }
}

/// The progress through one list of tokens.
struct Cursor<'t> {
    rest: &'t [Token<'t>],
    is_in_link: bool,
    /// The length of the next text's prefix that has already been written.
    consumed_bytes: usize,
    output: HtmlBuilder<'t>,
}

impl<'t> Cursor<'t> {
    /// Skips past the end of the element that has just been opened, and returns its content.
    fn take_content(&mut self) -> &'t [Token<'t>] {
        take_content(&mut self.rest)
    }

    /// Wraps a term together with the punctuation after it. A browser may otherwise break the line after the button.
    fn attach_punctuation(&mut self, term: String) -> String {
        let punctuation = terms::punctuation_after_term(self.rest);
        self.consumed_bytes = punctuation.len();
        if punctuation.is_empty() { term } else { format!(r#"<span class="unbroken">{term}{punctuation}</span>"#) }
    }
}

/// Returns whether the emphasis that has just been opened holds only a capital letter, or the `c` of a client.
fn is_node_name(following: &[Token<'_>]) -> bool {
    let [content, end, ..] = following else { return false };
    let Event::Text(name) = &content.event else { return false };
    matches!(name.as_bytes(), [b'A'..=b'Z' | b'c']) && end.event == Event::End(TagEnd::Emphasis)
}

fn open_callout(kind: BlockQuoteKind) -> String {
    let title = match kind {
        BlockQuoteKind::Note => "Note",
        BlockQuoteKind::Tip => "Tip",
        BlockQuoteKind::Important => "Important",
        BlockQuoteKind::Warning => "Warning",
        BlockQuoteKind::Caution => "Caution",
    };
    format!("<aside class=\"callout is-{}\">\n<p class=\"callout-head\">{title}</p>\n", title.to_lowercase())
}
