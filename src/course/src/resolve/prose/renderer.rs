//! Walks Markdown tokens, and renders the elements that lessons treat differently from plain Markdown.

use math_core::MathDisplay;
use pulldown_cmark::{BlockQuoteKind, CodeBlockKind, Event, LinkType, Tag, TagEnd};

use super::footnotes::Footnotes;
use super::headings::Heading;
use super::html::{ESCAPED_BRACE, HtmlBuilder, escape_attribute, escape_braces, escape_text};
use super::images::{self, Image};
use super::{diagrams, formulas, terms};
use crate::parse::address::is_external;
use crate::parse::control::is_control;
use crate::parse::document::Footnote;
use crate::parse::fenced::BlockKind;
use crate::parse::html_tag::HtmlTag;
use crate::parse::markdown::{Token, is_comment, language_of, split_elements, strip_markup, take_content};
use crate::problem::{Location, Markup, ProblemKind};
use crate::resolve::controls::{self, Control};
use crate::resolve::figures::Figures;
use crate::resolve::links::{AnchorKind, Linker};
use crate::snippet::Snippet;
use crate::types::Page;

/// Lets a wide table scroll, also by keyboard.
const TABLE_WRAPPER: &str = r#"<div class="table" tabindex="0">"#;

pub(crate) struct Renderer<'r, 'a> {
    pub(crate) linker: &'r mut Linker<'a>,
    /// `None` for a string in TOML, which can't have HTML, headings, footnotes, terms or controls.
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
        let mut html = self.render_all(Cursor { rest: tokens, is_top_level: true, ..Cursor::default() });
        // The page's layout needs a single element, while HTML can be any mix of elements and text.
        let is_html_block = match tokens[0].event {
            Event::Start(Tag::HtmlBlock) => true,
            Event::Start(Tag::Paragraph) => HtmlTag::all_in(tokens).any(|tag| tag.is_block()),
            _ => false,
        };
        if is_html_block && !html.trim().is_empty() {
            html = format!("<div class=\"html-block\">{html}</div>\n");
        }
        html + &self.render_footnotes_from(1)
    }

    /// Renders the footnotes that have been referred to but not shown yet, from the given number on.
    fn render_footnotes_from(&mut self, first_number: usize) -> String {
        let mut html = String::new();
        while let Some((number, footnote)) = self.next_footnote(first_number) {
            html += &self.render_footnote(number, footnote);
        }
        html
    }

    pub(super) fn render(&mut self, tokens: &[Token<'_>]) -> String {
        self.render_within(tokens, false)
    }

    fn render_within(&mut self, tokens: &[Token<'_>], is_in_link: bool) -> String {
        self.render_all(Cursor { rest: tokens, is_in_link, ..Cursor::default() })
    }

    fn render_all(&mut self, mut cursor: Cursor<'_>) -> String {
        while let Some(token) = cursor.rest.split_off_first() {
            self.render_token(token, &mut cursor);
        }
        cursor.output.finish()
    }

    fn render_token<'t>(&mut self, token: &'t Token<'t>, cursor: &mut Cursor<'t>) {
        let output = &mut cursor.output;
        if let Some(id) = &token.anchor {
            self.linker.add_anchor(Snippet::new(id, token.location), AnchorKind::Heading);
            output.push_trusted(format!("<span id=\"{}\"></span>", escape_attribute(id)));
        }
        match &token.event {
            Event::Start(tag) => self.render_start_tag(tag, token, cursor),
            Event::Text(text) if token.starts_with_escaped_brace() => {
                output.push_trusted(ESCAPED_BRACE);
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
            Event::Code(code) => output.push_trusted(render_inline_code(code)),
            Event::InlineMath(tex) => cursor.push_formula(tex, MathDisplay::Inline, token),
            Event::DisplayMath(tex) => cursor.push_formula(tex, MathDisplay::Block, token),
            Event::TaskListMarker(is_done) => {
                let (class, label) = if *is_done { ("task is-done", "Done") } else { ("task", "To do") };
                output.push_trusted(format!(r#"<span class="{class}" role="img" aria-label="{label}"></span>"#));
            }
            Event::InlineHtml(html) if self.main_text.is_some() => self.render_html_tag(html, token, cursor),
            Event::Html(html) | Event::InlineHtml(html) if is_comment(html) => {}
            Event::Html(html) | Event::InlineHtml(html) => {
                token.location.warn(ProblemKind::LiteralMarkup(Markup::from_html(html)));
                output.push_text(html);
            }
            Event::FootnoteReference(label) => {
                if let Some(main_text) = &mut self.main_text {
                    output.push_trusted(main_text.footnotes.render_reference(label));
                }
            }
            Event::End(TagEnd::BlockQuote(Some(_))) => output.push_tag("</aside>\n"),
            Event::End(TagEnd::Table) => {
                output.push_event(token.event.clone());
                output.push_tag("</div>\n");
            }
            event => output.push_event(event.clone()),
        }
    }

    fn render_start_tag<'t>(&mut self, tag: &Tag<'_>, token: &'t Token<'t>, cursor: &mut Cursor<'t>) {
        let location = token.location;
        match tag {
            Tag::Emphasis if is_node_name(cursor.rest) => {
                let name = strip_markup(cursor.take_content());
                cursor.output.push_trusted(format!(r#"<span class="nd">{name}</span>"#));
            }
            Tag::Heading { level, id, .. } => {
                let heading = Heading {
                    level: *level,
                    id: id.as_deref().unwrap_or_default(),
                    content: cursor.take_content(),
                    location,
                };
                cursor.output.push_trusted(self.render_heading(&heading).unwrap_or_default());
            }
            Tag::Link { link_type, dest_url, title, .. } => {
                let content = cursor.take_content();
                let html = if let Some(id) = dest_url.strip_prefix("term:") {
                    cursor.attach_punctuation(self.render_term(Snippet::new(id, location), content))
                } else if is_control(dest_url) {
                    self.render_control(token, content).unwrap_or_default()
                } else if *link_type == LinkType::Email {
                    self.render_link(Snippet::new(&format!("mailto:{dest_url}"), location), title, content)
                } else {
                    self.render_link(Snippet::new(dest_url, location), title, content)
                };
                cursor.output.push_trusted(html);
            }
            Tag::Image { dest_url, title, .. } => {
                let alt = &strip_markup(cursor.take_content());
                let source = Snippet::new(dest_url, location);
                let image = Image { source, alt, title, width: None, height: None, is_in_link: cursor.is_in_link };
                cursor.output.push_trusted(images::render(&image, self.linker));
            }
            Tag::CodeBlock(kind) => {
                let info = if let CodeBlockKind::Fenced(info) = kind { info.as_ref() } else { "" };
                if info.parse::<BlockKind>().is_ok() {
                    location.error(format!("a {info} block can't be inside another block"), "move it out");
                }
                let code = strip_markup(cursor.take_content());
                cursor.output.push_trusted(self.render_fenced(language_of(info), &code, location));
            }
            // A paragraph that holds only anchors would leave a gap.
            Tag::Paragraph if cursor.peek_content().iter().all(Token::is_blank) => {
                let anchors = self.render(cursor.take_content());
                cursor.output.push_trusted(anchors);
            }
            Tag::BlockQuote(Some(kind)) => self.open_callout(*kind, cursor),
            Tag::Table(_) => {
                cursor.output.push_tag(TABLE_WRAPPER);
                cursor.output.push_event(token.event.clone());
            }
            _ => cursor.output.push_event(token.event.clone()),
        }
    }

    /// Renders a code block, or the diagram or formula that it describes.
    fn render_fenced(&mut self, language: &str, code: &str, location: Location<'_>) -> String {
        let code_html = render_code_block(language, code);
        let drawn = match language.to_lowercase().as_str() {
            "mermaid" => diagrams::render(code, &code_html, location, self.linker),
            // The code starts on the line after the fence.
            "math" => formulas::render(&format!("\n{code}"), MathDisplay::Block, location)
                .map(|formula| format!("<p>{}</p>\n", formula.into_html("", ""))),
            _ => None,
        };
        drawn.unwrap_or(code_html)
    }

    /// Opens a callout whose tokens start with its title, as `gfm::callouts` leaves them.
    fn open_callout(&mut self, kind: BlockQuoteKind, cursor: &mut Cursor<'_>) {
        let name = match kind {
            BlockQuoteKind::Note => "Note",
            BlockQuoteKind::Tip => "Tip",
            BlockQuoteKind::Important => "Important",
            BlockQuoteKind::Warning => "Warning",
            BlockQuoteKind::Caution => "Caution",
        };
        cursor.output.push_tag(format!("<aside class=\"callout is-{}\" role=\"note\">\n", name.to_lowercase()));
        if cursor.rest.first().is_some_and(|token| token.event == Event::Start(Tag::Paragraph)) {
            cursor.rest = &cursor.rest[1..];
            let title = self.render(cursor.take_content());
            let title = if title.is_empty() { name } else { &title };
            cursor.output.push_trusted(format!("<p class=\"callout-head\">{title}</p>"));
        }
    }

    fn render_html_tag(&mut self, html: &str, token: &Token<'_>, cursor: &mut Cursor<'_>) {
        let Some(tag) = HtmlTag::parse(html) else { return };
        match (tag.name.as_str(), tag.is_end) {
            ("img", false) => {
                let text = |attribute| tag.attribute(attribute).unwrap_or_default();
                let image = Image {
                    source: Snippet::new(text("src"), token.location),
                    alt: text("alt"),
                    title: text("title"),
                    width: tag.attribute("width"),
                    height: tag.attribute("height"),
                    is_in_link: cursor.is_in_link,
                };
                cursor.output.push_trusted(images::render(&image, self.linker));
            }
            // Not within a footnote, where a chain of references could nest without limit.
            ("details", false) if cursor.is_top_level => {
                cursor.first_folded_footnotes.push(self.next_footnote_number());
                cursor.output.push_untrusted_tag(html);
            }
            ("details", true) => {
                if let Some(first_number) = cursor.first_folded_footnotes.pop()
                    && first_number < self.next_footnote_number()
                {
                    cursor.output.push_trusted(self.render_footnotes_from(first_number));
                }
                cursor.output.push_untrusted_tag(html);
            }
            ("summary", is_end) => {
                // A click on a picture here should unfold the details, not open the picture.
                cursor.is_in_link = !is_end;
                // A summary shows while its details are folded, so its footnotes go outside them.
                if is_end && let Some(first_number) = cursor.first_folded_footnotes.last_mut() {
                    *first_number = self.next_footnote_number();
                }
                cursor.output.push_untrusted_tag(html);
            }
            ("table", false) => cursor.output.push_untrusted_tag(&format!("{TABLE_WRAPPER}{html}")),
            ("table", true) => cursor.output.push_untrusted_tag("</table></div>"),
            _ => cursor.output.push_untrusted_tag(html),
        }
    }

    fn render_heading(&mut self, heading: &Heading<'_>) -> Option<String> {
        let content = self.render(heading.content);
        let main_text = self.main_text.as_mut()?;
        Some(heading.render(&content, self.linker, &mut main_text.page.sections))
    }

    /// Renders an ordinary link. In a link to a lesson, the `#` of `lesson #` becomes that lesson's number.
    fn render_link(&mut self, address: Snippet<'_>, title: &str, content: &[Token<'_>]) -> String {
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
        let title = if title.is_empty() { String::new() } else { format!(r#" title="{}""#, escape_attribute(title)) };
        format!(r#"<a href="{href}"{rel}{title}>{label}</a>"#)
    }

    fn render_term(&mut self, id: Snippet<'_>, content: &[Token<'_>]) -> String {
        let label = self.render_within(content, true);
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
        let label = self.render_within(content, true);
        let Some(main_text) = &mut self.main_text else {
            return link.location.fail("a control isn't allowed here", "put it in the lesson's text");
        };
        controls::render_in_prose(Control::from_link(link, label)?, main_text.figures, &mut main_text.page.attacks)
    }

    fn render_footnote(&mut self, number: usize, footnote: &Footnote<'_>) -> String {
        let content = match footnote.tokens.as_slice() {
            [start, text @ .., _end]
                if start.event == Event::Start(Tag::Paragraph) && split_elements(&footnote.tokens).count() == 1 =>
            {
                format!("<span><b>{number}</b>{}</span>", self.render(text))
            }
            blocks => format!("<div><b>{number}</b>{}</div>", self.render(blocks)),
        };
        format!("<aside class=\"note\" role=\"note\" id=\"note-{number}\">{content}</aside>\n")
    }

    fn next_footnote_number(&self) -> usize {
        self.main_text.as_ref().map_or(1, |main_text| main_text.footnotes.next_number())
    }

    fn next_footnote(&mut self, first_number: usize) -> Option<(usize, &'a Footnote<'a>)> {
        self.main_text.as_mut()?.footnotes.next_pending(first_number)
    }
}

/// The progress through one list of tokens.
#[derive(Default)]
struct Cursor<'t> {
    rest: &'t [Token<'t>],
    is_top_level: bool,
    is_in_link: bool,
    /// The length of the next text's prefix that has already been written.
    consumed_bytes: usize,
    /// For each open `<details>`, the number of the first footnote that belongs inside it.
    first_folded_footnotes: Vec<usize>,
    output: HtmlBuilder<'t>,
}

impl<'t> Cursor<'t> {
    /// Skips past the end of the element that has just been opened, and returns its content.
    fn take_content(&mut self) -> &'t [Token<'t>] {
        take_content(&mut self.rest)
    }

    fn peek_content(&self) -> &'t [Token<'t>] {
        let mut rest = self.rest;
        take_content(&mut rest)
    }

    /// Wraps a term together with the punctuation after it. A browser may otherwise break the line after the button.
    fn attach_punctuation(&mut self, term: String) -> String {
        let punctuation = terms::punctuation_after_term(self.rest);
        self.consumed_bytes = punctuation.len();
        if punctuation.is_empty() { term } else { format!(r#"<span class="unbroken">{term}{punctuation}</span>"#) }
    }

    /// Adds a formula together with the punctuation around it, which a browser may otherwise put on another line.
    fn push_formula(&mut self, tex: &str, display: MathDisplay, token: &Token<'_>) {
        let Some(formula) = formulas::render(tex, display, token.location) else {
            return self.output.push_trusted(render_inline_code(token.source()));
        };
        let (mut before, mut after) = (String::new(), "");
        if display == MathDisplay::Inline {
            before = self.output.take_trailing(&['(', '[', '“', '‘']);
            if let Some(Event::Text(text)) = self.rest.first().map(|next| &next.event) {
                after = text.split(|c| !".,:;!?)]”’…%-".contains(c)).next().unwrap_or_default();
                self.consumed_bytes = after.len();
            }
        }
        self.output.push_trusted(formula.into_html(&before, after));
    }
}

/// Returns whether the emphasis that has just been opened holds only a capital letter, or the `c` of a client.
fn is_node_name(following: &[Token<'_>]) -> bool {
    let [content, end, ..] = following else { return false };
    let Event::Text(name) = &content.event else { return false };
    matches!(name.as_bytes(), [b'A'..=b'Z' | b'c']) && end.event == Event::End(TagEnd::Emphasis)
}

fn render_inline_code(code: &str) -> String {
    /// Code stays on one line up to this length, which fits in a nested list on a phone.
    const UNBROKEN_LENGTH_MAX: usize = 24;
    let class = if code.chars().count() > UNBROKEN_LENGTH_MAX { " class=\"is-long\"" } else { "" };
    format!("<code{class}>{}</code>", escape_braces(&escape_text(code)))
}

fn render_code_block(language: &str, code: &str) -> String {
    let class = if language.is_empty() { String::new() } else { format!(" class=\"language-{language}\"") };
    format!("<pre><code{class}>{}</code></pre>\n", escape_braces(&escape_text(code)))
}
