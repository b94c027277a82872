//! Prose to HTML. Raw HTML is shown as text, and images are refused: what the page may contain is decided here.

mod notes;

use std::borrow::Cow;
use std::collections::BTreeMap;

use percent_encoding::percent_decode_str;
use pulldown_cmark::{BlockQuoteKind, CodeBlockKind, CowStr, Event, HeadingLevel, LinkType, Tag, TagEnd, html};
use sim::{Span, Time};

use super::markdown::{Spanned, is_brace, is_own, parse, plain, slug, words};
use super::prose_controls::{self, Wished};
use super::targets::{Site, Targets};
use super::values;
use crate::course::{Page, Section, Term};
use crate::problem::{Problems, suggest};
use notes::Note;

/// A link to an anchor, to be checked when all pages are read.
#[derive(Clone, Debug)]
pub(crate) struct Wanted {
    pub(crate) line: usize,
    /// The lesson's id; `None` for this page.
    pub(crate) lesson: Option<String>,
    pub(crate) anchor: String,
    /// The moment, if it is one of a lab.
    pub(crate) at: Option<Time>,
}

/// One paragraph of Markdown from front matter or a block, as HTML without the paragraph around it.
pub(crate) fn inline(
    text: &str,
    line: usize,
    site: &Site<'_>,
    wanted: &mut Vec<Wanted>,
    problems: &mut Problems<'_>,
) -> String {
    let mut prose = Prose::new(text, line, None, site, problems);
    let html = prose.sentence(line);
    wanted.append(&mut prose.wanted);
    html
}

/// The same with the controls in it, each of which has left its place.
pub(crate) fn inline_with_controls(
    text: &str,
    line: usize,
    site: &Site<'_>,
    wanted: &mut Vec<Wanted>,
    problems: &mut Problems<'_>,
) -> (String, Vec<Wished>) {
    let mut prose = Prose::new(text, line, None, site, problems);
    prose.takes_controls = true;
    let html = prose.sentence(line);
    wanted.append(&mut prose.wanted);
    (html, prose.controls)
}

/// Renders one text, and collects its sections, terms, anchors, links and controls.
pub(super) struct Prose<'a, 'p, 'f> {
    pub(super) text: &'a str,
    first_line: usize,
    /// Where its lines end.
    line_ends: Vec<usize>,
    pub(super) number: Option<u32>,
    pub(super) site: &'p Site<'p>,
    pub(super) problems: &'p mut Problems<'f>,
    pub(super) page: Page,
    pub(super) anchors: BTreeMap<String, usize>,
    pub(super) wanted: Vec<Wanted>,
    notes: BTreeMap<String, Note<'a>>,
    notes_shown: usize,
    /// Notes referred to since the last time that they were written out: number and label.
    pending_notes: Vec<(usize, String)>,
    /// Whether this is a page's text, and not a sentence beside it.
    pub(super) whole: bool,
    /// Whether controls may stand here.
    pub(super) takes_controls: bool,
    pub(super) controls: Vec<Wished>,
}

impl<'a, 'p, 'f> Prose<'a, 'p, 'f> {
    pub(super) fn new(
        text: &'a str,
        first_line: usize,
        number: Option<u32>,
        site: &'p Site<'p>,
        problems: &'p mut Problems<'f>,
    ) -> Self {
        Self {
            line_ends: text.match_indices('\n').map(|(end, _)| end).collect(),
            text,
            first_line,
            number,
            site,
            problems,
            page: Page::default(),
            anchors: BTreeMap::new(),
            wanted: Vec::new(),
            notes: BTreeMap::new(),
            notes_shown: 0,
            pending_notes: Vec::new(),
            whole: false,
            takes_controls: false,
            controls: Vec::new(),
        }
    }

    /// A text that is one sentence or a few.
    fn sentence(&mut self, line: usize) -> String {
        let events: Vec<Spanned<'a>> = parse(self.text).collect();
        let inner = self.only_paragraph(&events, line);
        let html = self.html(&inner);
        if !self.pending_notes.is_empty() {
            self.problems.add(line, "a note can't stand here", "move it into the lesson's text");
        }
        html
    }

    /// A top-level block as HTML, followed by the notes that it refers to.
    pub(super) fn block(&mut self, events: &[Spanned<'a>]) -> String {
        self.page.words += events.iter().map(|(event, _)| words(event)).sum::<usize>();
        self.check_undefined_notes(events);
        self.check_unclosed_controls(events);
        let mut html = self.html(events);
        for (number, label) in core::mem::take(&mut self.pending_notes) {
            self.write_note(number, &label, &mut html);
        }
        html
    }

    /// Markdown takes an address with spaces only between `<` and `>`. Without them, a control is left as text.
    fn check_unclosed_controls(&mut self, events: &[Spanned<'a>]) {
        for (event, range) in events.iter().filter(|_| !matches!(events[0].0, Event::Start(Tag::CodeBlock(_)))) {
            let address = self.text[range.start..].strip_prefix("](").filter(|_| matches!(event, Event::Text(_)));
            if address.is_some_and(prose_controls::is_control) {
                let warning =
                    ("this control is shown as text", "put its address in angle brackets: [words](<play:lab 0s>)");
                self.page.literal_markup.insert(self.line(range.start), warning);
            }
        }
    }

    /// The inside of the one paragraph that a short text may consist of.
    fn only_paragraph(&mut self, events: &[Spanned<'a>], line: usize) -> Vec<Spanned<'a>> {
        match events {
            [(Event::Start(Tag::Paragraph), _), inner @ .., (Event::End(TagEnd::Paragraph), _)]
                if !inner.iter().any(|(event, _)| matches!(event, Event::Start(Tag::Paragraph))) =>
            {
                inner.to_vec()
            }
            [(Event::Start(Tag::HtmlBlock), _), inner @ .., (Event::End(TagEnd::HtmlBlock), _)]
                if inner.iter().all(|(event, _)| matches!(event, Event::Html(_))) =>
            {
                inner.to_vec()
            }
            _ => {
                self.problems.add(line, "this text has to be one paragraph", "say it in one");
                Vec::new()
            }
        }
    }

    fn html(&mut self, events: &[Spanned<'a>]) -> String {
        let mut out: Vec<Event<'a>> = Vec::with_capacity(events.len());
        let mut rest = events;
        // How much of the next text stands behind a term already.
        let mut taken = 0;
        let (mut code, mut in_comment) = (false, false);
        while let Some(((event, range), after)) = rest.split_first() {
            rest = after;
            let line = self.line(range.start);
            code = matches!(event, Event::Start(Tag::CodeBlock(_))) || code && *event != Event::End(TagEnd::CodeBlock);
            match event {
                Event::Start(Tag::Emphasis) => {
                    if let [(Event::Text(name), _), (Event::End(TagEnd::Emphasis), _), after @ ..] = rest
                        && is_name(name)
                    {
                        out.push(raw(format!("<span class=\"nd\">{name}</span>")));
                        rest = after;
                    } else {
                        out.push(event.clone());
                    }
                }
                Event::Text(text) if taken > 0 => {
                    push_text(&text[taken..].to_owned().into(), &mut out);
                    taken = 0;
                }
                Event::Text(text) if code => push_code(text, &mut out),
                Event::Text(text) if is_brace(text, self.text, range.start) => {
                    out.push(raw(BRACE.into()));
                    push_text(&text[1..].to_owned().into(), &mut out);
                }
                Event::Text(text) => push_text(text, &mut out),
                Event::Code(text) if text.contains("{{") => {
                    out.push(raw("<code>".into()));
                    push_code(text, &mut out);
                    out.push(raw("</code>".into()));
                }
                Event::Start(Tag::Heading { level, id, .. }) => {
                    let inside;
                    (inside, rest) = up_to(rest, |end| matches!(end, TagEnd::Heading(_)));
                    let html = self.heading(*level, id.as_deref(), inside, line);
                    out.push(Event::Html(html.into()));
                }
                Event::FootnoteReference(label) => out.push(self.reference(label, line)),
                Event::Start(Tag::Link { dest_url, .. }) if dest_url.starts_with("term:") => {
                    let inside;
                    (inside, rest) = up_to(rest, |end| matches!(end, TagEnd::Link));
                    let term = self.term(&dest_url["term:".len()..], inside, line);
                    let marks = marks_behind(rest);
                    taken = marks.len();
                    out.push(raw(if taken == 0 {
                        term
                    } else {
                        format!("<span class=\"unbroken\">{term}{marks}</span>")
                    }));
                }
                Event::Start(Tag::Link { dest_url, title, .. }) if prose_controls::is_control(dest_url) => {
                    let inside;
                    (inside, rest) = up_to(rest, |end| matches!(end, TagEnd::Link));
                    out.push(raw(self.control(dest_url, title, inside, line)));
                }
                Event::Start(Tag::Link { dest_url, .. }) if dest_url.starts_with("lesson:") => {
                    let inside;
                    (inside, rest) = up_to(rest, |end| matches!(end, TagEnd::Link));
                    let target = &dest_url["lesson:".len()..];
                    if self.site.targets.is_left_out(target) {
                        out.push(raw(self.unlinked(target, inside)));
                    } else {
                        out.push(self.link(dest_url, line));
                        out.push(raw(self.numbered(target, inside) + "</a>"));
                    }
                }
                Event::Start(Tag::Link { link_type: LinkType::Email, dest_url, .. }) => {
                    out.push(self.link(&format!("mailto:{dest_url}"), line));
                }
                Event::Start(Tag::Link { dest_url, .. }) => out.push(self.link(dest_url, line)),
                Event::End(TagEnd::Link) => out.push(raw("</a>".into())),
                Event::Start(Tag::Image { .. }) => {
                    self.problems.add(line, "pictures are not part of lessons", "show it in a lab, or say it");
                }
                Event::End(TagEnd::Image) => {}
                Event::Html(html) | Event::InlineHtml(html) if html.trim_start().starts_with("<!--") => {}
                Event::Html(_) if in_comment => {}
                Event::Html(html) | Event::InlineHtml(html) => {
                    let warning = ("HTML is shown as text", "write it in Markdown, or put it in backticks");
                    self.page.literal_markup.insert(line, warning);
                    push_text(html, &mut out);
                }
                Event::Start(Tag::HtmlBlock) => {
                    in_comment = self.text[range.clone()].trim_start().starts_with("<!--");
                    out.extend((!in_comment).then_some(Event::Start(Tag::Paragraph)));
                }
                Event::End(TagEnd::HtmlBlock) => out.extend((!in_comment).then_some(Event::End(TagEnd::Paragraph))),
                Event::Start(Tag::BlockQuote(Some(kind))) => {
                    let (class, head) = callout(*kind);
                    let html = format!("<aside class=\"callout is-{class}\">\n<p class=\"callout-head\">{head}</p>\n");
                    out.push(Event::Html(html.into()));
                }
                Event::End(TagEnd::BlockQuote(Some(_))) => out.push(Event::Html("</aside>\n".into())),
                Event::Start(Tag::Table(_)) => {
                    out.push(Event::Html("<div class=\"table\" tabindex=\"0\">".into()));
                    out.push(event.clone());
                }
                Event::End(TagEnd::Table) => {
                    out.push(event.clone());
                    out.push(Event::Html("</div>\n".into()));
                }
                Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) if is_own(info) => {
                    self.problems.add(line, format!("a {info} block can't stand inside another block"), "move it out");
                    out.push(event.clone());
                }
                _ => out.push(event.clone()),
            }
        }
        let mut html = String::new();
        html::push_html(&mut html, out.into_iter());
        html
    }

    /// The words of a link to a lesson, in which `lesson #` gets the number that the map gives it.
    fn numbered(&mut self, target: &str, inside: &[Spanned<'a>]) -> String {
        let words = self.html(inside);
        match target.split('#').next().and_then(|id| self.site.targets.numbers.get(id)) {
            Some(number) => words.replace("esson #", &format!("esson\u{a0}{number}")),
            None => words,
        }
    }

    /// The words of a link to a stock lesson that the course leaves out. `lesson #` names it by its title.
    fn unlinked(&mut self, target: &str, inside: &[Spanned<'a>]) -> String {
        let title = target.split('#').next().and_then(|id| self.site.targets.left_out.get(id));
        let mut name = String::new();
        html::push_html(
            &mut name,
            title.map(|title| Event::Text(format!("Cutset’s lesson “{title}”").into())).into_iter(),
        );
        self.html(inside).replace("lesson #", &name).replace("Lesson #", &name)
    }

    /// A term of the glossary, with what it means.
    fn term(&mut self, id: &str, inside: &[Spanned<'a>], line: usize) -> String {
        let shown = plain_text(inside);
        let html = self.html(inside);
        if !self.whole {
            self.problems.add(line, "a term can't be marked here", "mark it in the lesson's text");
            return html;
        }
        let Some(term) = find_term(self.site.targets, id, &shown, line, self.problems) else { return html };
        if self.page.terms.contains(&term.id) {
            if !self.site.targets.is_remix {
                let what = format!("the term `{}` is marked twice on this page", term.term);
                self.problems.add(line, what, "mark its first use only");
            }
            return html;
        }
        self.page.terms.push(term.id.clone());
        let Term { id, definition, .. } = term;
        format!(
            "<button type=\"button\" class=\"term\" popovertarget=\"t-{id}\">{html}</button>\
             <span popover class=\"def\" id=\"t-{id}\">{definition}</span>"
        )
    }

    /// A control of a lab, which is written when the page's labs are known.
    fn control(&mut self, address: &str, title: &str, inside: &[Spanned<'a>], line: usize) -> String {
        let words = self.html(inside);
        if !self.takes_controls {
            self.problems.add(line, "a control can't stand here", "put it in the lesson's text");
            return words;
        }
        let outcome = plain(title, line, self.problems);
        self.controls.push(Wished { line, address: address.to_owned(), words, outcome });
        prose_controls::place(self.controls.len() - 1)
    }

    fn heading(&mut self, level: HeadingLevel, id: Option<&str>, inside: &[Spanned<'a>], line: usize) -> String {
        let title = plain_text(inside);
        let anchor = id.map_or_else(|| slug(&title), str::to_owned);
        self.anchor(&anchor, line, "heading");
        if inside.iter().any(|(event, _)| matches!(event, Event::Start(Tag::Link { .. }) | Event::FootnoteReference(_)))
        {
            let help = "link from the text: the heading is a link to itself";
            self.problems.add(line, "a heading can't hold a link, a term or a note", help);
        }
        let html = self.html(inside);
        values::refuse(&html, line, self.problems);
        if anchor.is_empty() {
            self.problems.add(line, "no id can be made of this heading", "add {#a-name-of-its-own} after it");
        }
        if anchor.contains(['"', '\'', '<', '>', '&']) {
            self.problems.add(line, format!("`{anchor}` can't be an id"), "use letters, digits and hyphens");
        }
        match level {
            HeadingLevel::H2 => {
                let count = self.page.sections.len() + 1;
                let number = self.number.map_or_else(String::new, |number| format!("{number}.{count}"));
                let shown =
                    if number.is_empty() { String::new() } else { format!("<span class=\"no\">{number}</span>") };
                self.page.sections.push(Section { number, title, anchor: anchor.clone() });
                format!("<h2 id=\"{anchor}\"><a href=\"#{anchor}\">{shown}{html}</a></h2>\n")
            }
            HeadingLevel::H3 => format!("<h3 id=\"{anchor}\"><a href=\"#{anchor}\">{html}</a></h3>\n"),
            _ => {
                let help = "use ## for sections and ### within them; the title stands in the front matter";
                self.problems.add(line, format!("a heading of level {}", level as u8), help);
                String::new()
            }
        }
    }

    fn link(&mut self, url: &str, line: usize) -> Event<'a> {
        if let Some(anchor) = url.strip_prefix('#') {
            return open_link(&self.hash(None, anchor, line), "");
        }
        if let Some(address) = url.strip_prefix("site:") {
            // Whether it is there is seen when the site is whole.
            return open_link(&relative(self.site.here, address), "");
        }
        if let Some(target) = url.strip_prefix("lesson:") {
            let (id, anchor) = target.split_once('#').unwrap_or((target, ""));
            return match self.site.targets.lessons.get(id) {
                Some(Some(path)) => {
                    let hash = if anchor.is_empty() { String::new() } else { self.hash(Some(id), anchor, line) };
                    open_link(&format!("{}{hash}", relative(self.site.here, path)), "")
                }
                Some(None) => {
                    self.problems.add(
                        line,
                        format!("the lesson `{id}` is still to come"),
                        "say it without that lesson",
                    );
                    open_link("", "")
                }
                None => {
                    self.site.targets.check_lesson(id, line, self.problems);
                    open_link("", "")
                }
            };
        }
        let lesson_file = url.rsplit('/').next().and_then(|name| name.strip_suffix(".md"));
        if ["https://", "http://", "mailto:"].iter().any(|scheme| url.starts_with(scheme)) {
            return open_link(url, " rel=\"noopener\"");
        }
        if let Some(id) = lesson_file {
            self.problems.add(line, format!("`{url}` is a file"), format!("link to the lesson by its id: lesson:{id}"));
        } else {
            let help = "write https://…, lesson:<id>, term:<id>, site:<address> or #<heading>; set:, do: and play: are for labs";
            self.problems.add(line, format!("`{url}` is not a link that lessons can have"), help);
        }
        open_link("", "")
    }

    /// What stands after a page's address: an anchor, or a lab and its moment, written `two-leaders@1674ms`.
    fn hash(&mut self, lesson: Option<&str>, target: &str, line: usize) -> String {
        let target = &as_written(target);
        let (anchor, moment) = target.split_once('@').map_or((&**target, None), |(lab, at)| (lab, Some(at)));
        let at = moment.and_then(|at| at.parse::<Span>().ok()).map(|span| Time(span.0));
        if let (Some(moment), None) = (moment, at) {
            self.problems.add(line, format!("`{moment}` is not a moment"), "write `#lab@1674ms`, with the lab's id");
        }
        self.wanted.push(Wanted { line, lesson: lesson.map(str::to_owned), anchor: anchor.to_owned(), at });
        at.map_or_else(|| format!("#{anchor}"), |at| format!("#{}", labs::link::moment(anchor, at)))
    }

    /// Takes note of an id on the page. Each can be given once.
    pub(super) fn anchor(&mut self, id: &str, line: usize, what: &str) {
        if let Some(first) = self.anchors.insert(id.to_owned(), line) {
            let help = match what {
                "heading" => format!("line {first} has it; add {{#another}} after the heading"),
                _ => format!("line {first} has it; choose another"),
            };
            self.problems.add(line, format!("the {what} id `{id}` is already taken on this page"), help);
        }
    }

    pub(super) fn line(&self, offset: usize) -> usize {
        self.first_line + self.line_ends.partition_point(|&end| end < offset)
    }
}

/// The term that a link means. What it is called in the text has to be what the glossary calls it.
fn find_term<'t>(
    Targets { terms, is_remix, .. }: &'t Targets,
    id: &str,
    shown: &str,
    line: usize,
    problems: &mut Problems<'_>,
) -> Option<&'t Term> {
    let Some(term) = terms.iter().find(|term| term.id == id) else {
        let help = match suggest(id, terms.iter().map(|term| term.id.as_str())) {
            help if help.starts_with("did") => help,
            _ => "add it to glossary.toml".to_owned(),
        };
        problems.add(line, format!("the glossary has no term `{id}`"), help);
        return None;
    };
    let mut known = core::iter::once(&term.term).chain(&term.also);
    if !is_remix && !known.any(|form| same(form, shown)) {
        let what = format!("the glossary does not write `{}` as `{shown}`", term.term);
        problems.add(line, what, format!("write `{}`, or add the other to `also`", term.term));
    }
    Some(term)
}

/// Whether two forms differ at most in the first letter's case.
fn same(form: &str, shown: &str) -> bool {
    let mut chars = form.chars();
    let first: String = chars.next().map(char::to_uppercase).into_iter().flatten().collect();
    shown == form || shown == format!("{first}{}", chars.as_str())
}

/// Whether an emphasised word is the name of a node or, as `c`, of a client.
fn is_name(text: &str) -> bool {
    matches!(text.as_bytes(), [b'A'..=b'Z' | b'c'])
}

fn raw<'a>(html: String) -> Event<'a> {
    Event::InlineHtml(html.into())
}

/// What stands within an element that has begun, and what follows it.
fn up_to<'e, 'a>(rest: &'e [Spanned<'a>], ends: fn(&TagEnd) -> bool) -> (&'e [Spanned<'a>], &'e [Spanned<'a>]) {
    let end = rest.iter().position(|(event, _)| matches!(event, Event::End(end) if ends(end)));
    let (inside, after) = rest.split_at(end.unwrap_or(rest.len()));
    (inside, after.get(1..).unwrap_or_default())
}

/// The punctuation right behind a term. A browser may break a line between a button and whatever follows it, so they need
/// an element of their own.
fn marks_behind<'t>(rest: &'t [Spanned<'_>]) -> &'t str {
    let ([(Event::Text(text), _), ..]
    | [(Event::End(TagEnd::Strong | TagEnd::Emphasis), _), (Event::Text(text), _), ..]) = rest
    else {
        return "";
    };
    &text[..text.find(|c| !".,:;!?)".contains(c)).unwrap_or(text.len())]
}

/// A brace that stands for itself, so that no value begins with it.
const BRACE: &str = "&#123;";

/// Code, in which no value is looked for.
fn push_code<'a>(code: &str, out: &mut Vec<Event<'a>>) {
    for (nth, piece) in code.split("{{").enumerate() {
        if nth > 0 {
            out.push(raw([BRACE, BRACE].concat()));
        }
        out.push(Event::Text(piece.to_owned().into()));
    }
}

/// Text, with subscript digits as elements: the fonts have no such characters.
fn push_text<'a>(text: &CowStr<'a>, out: &mut Vec<Event<'a>>) {
    let digit = |c: char| ('₀'..='₉').contains(&c);
    if !text.contains(digit) {
        out.push(Event::Text(text.clone()));
        return;
    }
    for piece in text.split_inclusive(digit) {
        let (words, sub) = match piece.chars().next_back().filter(|&c| digit(c)) {
            Some(sub) => (&piece[..piece.len() - sub.len_utf8()], Some(sub as u32 - '₀' as u32)),
            None => (piece, None),
        };
        out.push(Event::Text(words.to_owned().into()));
        if let Some(sub) = sub {
            out.push(raw(format!("<sub>{sub}</sub>")));
        }
    }
}

/// What stands after an address's `#`, in the letters that browsers show and copy as codes.
pub(super) fn as_written(hash: &str) -> Cow<'_, str> {
    percent_decode_str(hash).decode_utf8().unwrap_or(Cow::Borrowed(hash))
}

fn open_link<'a>(url: &str, attributes: &str) -> Event<'a> {
    let href = url.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;").replace('>', "&gt;");
    raw(format!("<a href=\"{href}\"{attributes}>"))
}

fn callout(kind: BlockQuoteKind) -> (&'static str, &'static str) {
    match kind {
        BlockQuoteKind::Tip => ("tip", "Tip"),
        BlockQuoteKind::Important => ("important", "Important"),
        BlockQuoteKind::Warning => ("warning", "Warning"),
        BlockQuoteKind::Caution => ("caution", "Caution"),
        _ => ("note", "Note"),
    }
}

/// The address of one page from another, both relative to the site's root and ending in `/` or empty.
pub(crate) fn relative(from: &str, to: &str) -> String {
    if from == to {
        return String::new();
    }
    let up = "../".repeat(from.matches('/').count());
    match format!("{up}{to}") {
        path if path.is_empty() => "./".to_owned(),
        path => path,
    }
}

/// The words of some Markdown, without its markup.
fn plain_text(events: &[Spanned<'_>]) -> String {
    let texts = events.iter().filter_map(|(event, _)| match event {
        Event::Text(text) | Event::Code(text) => Some(&**text),
        Event::InlineHtml(html) if !html.starts_with("<!--") => Some(&**html),
        _ => None,
    });
    texts.collect()
}
