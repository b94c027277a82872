//! The whole course on one page, to be printed or kept: every lesson as it is on its own page, but for what only a
//! screen has a use for.
//!
//! Lessons are written once, in `lesson_page`. Here their ids get the lesson's name before them, and links between
//! lessons stay on the page.

use course::{Lesson, Part};
use html_tokenizer::{StartTag, Token};
use maud::{Markup, PreEscaped, html};

use super::address::Links;
use super::chrome::{self, About, count, roman};
use super::context::Context;
use super::paths::WHOLE_COURSE;
use super::problem::Problem;
use super::verify::{IDS, VOID, text};
use super::{files, glossary_page, lesson_page, paper};

/// What is left out, by class: what is there to be pressed, and what fills a live plate.
const LEFT_OUT: [&str; 15] = [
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
    "toc",
    "tools",
    "transport",
    "worksheet-for",
];

/// The whole document.
pub(super) fn render(context: &Context) -> Result<String, Problem> {
    let course = context.course;
    let description = "Every lesson on one page: to print, to keep, or to search with the browser.";
    let about = About {
        // Each lesson is found at its own address.
        indexed: false,
        class: Some("whole"),
        ..About::text(context, "The whole course", description)
    };
    let chapters = files::each(&course.lessons().collect::<Vec<_>>(), |lesson| chapter(context, lesson))?;
    let body = html! {
        link rel="stylesheet" href=(super::worksheet::BUNDLE.at(context, "worksheet.css"));
        a.skip href="#text" { "Skip to the text" }
        (chrome::bar(context))
        main id="text" {
            div.lesson {
                header.lesson-head {
                    div {
                        h1 { (course.title) }
                        p.deck { (course.promise) }
                        ul.meta { li { "The whole course on one page" } li { (count(chapters.len())) @if chapters.len() == 1 { " lesson" } @else { " lessons" } } }
                    }
                }
                (paper::form(&paper::WHOLE, &html! {}))
                nav.whole-toc aria-labelledby="toc" {
                    h2 id="toc" { "Contents" }
                    @for (number, part) in (1..).zip(&course.parts) { (row(number, part)) }
                    p { a href="#glossary" { "Glossary" } }
                }
            }
            @for chapter in &chapters { (chapter) }
            article.lesson id="glossary" {
                header.lesson-head { div { h1 { "Glossary" } } }
                (PreEscaped(moved(&glossary_page::terms(context).into_string(), "glossary", context)))
            }
        }
        (chrome::foot(context))
    };
    Ok(chrome::document(context, &about, &body))
}

/// A part's written lessons with their sections.
fn row(number: usize, part: &Part) -> Markup {
    html! {
        @if part.entries.iter().any(|entry| entry.lesson.is_some()) {
            h3 { (roman(number)) ". " (part.title) }
            ol {
                @for lesson in part.entries.iter().filter_map(|entry| entry.lesson.as_ref()) {
                    li {
                        a href={ "#" (lesson.id) } { b { (lesson.meta.number) } " " (lesson.meta.title) }
                        ul {
                            @for section in &lesson.page.sections {
                                li { a href={ "#" (lesson.id) "/" (section.anchor) } { b { (section.number) } " " (section.title) } }
                            }
                        }
                    }
                }
            }
        }
    }
}

fn chapter(context: &Context, lesson: &Lesson) -> Result<Markup, Problem> {
    let path = lesson.path();
    let own = Context { links: Links::from_page(&path), path, ..*context };
    let text = context.memo.get_or(Some(&lesson.id), WHOLE_COURSE, || {
        Ok(moved(&lesson_page::text(&own, lesson)?.into_string(), &lesson.id, context))
    })?;
    Ok(html! { article.lesson id=(lesson.id) { (PreEscaped(text)) } })
}

/// A page's text as it stands on this page, under the name that its ids get.
fn moved(html: &str, name: &str, context: &Context) -> String {
    let mut out = String::with_capacity(html.len());
    // How deep the walk is in something that is left out.
    let mut depth = 0_usize;
    for token in html_tokenizer::tokens(html) {
        match token {
            Token::StartTag(tag) => {
                let opens = !tag.self_closing && !VOID.iter().any(|void| void.as_bytes() == &**tag.name);
                if depth > 0 || is_left_out(&tag) {
                    depth += usize::from(opens);
                } else {
                    start(&tag, name, context, &mut out);
                }
            }
            Token::EndTag(_) if depth > 0 => depth -= 1,
            Token::EndTag(tag) => out.push_str(&format!("</{}>", text(&tag.name))),
            Token::String(words) if depth == 0 => out.push_str(&html! { (text(&words)) }.into_string()),
            _ => {}
        }
    }
    out
}

fn is_left_out(tag: &StartTag<()>) -> bool {
    let class = tag.attributes.get(&b"class"[..]).map(|class| text(class)).unwrap_or_default();
    class.split(' ').any(|one| LEFT_OUT.contains(&one)) || &**tag.name == b"input"
}

fn start(tag: &StartTag<()>, name: &str, context: &Context, out: &mut String) {
    out.push('<');
    out.push_str(&text(&tag.name));
    for (key, value) in &tag.attributes {
        let (key, value) = (text(key), text(value));
        let value = match key.as_str() {
            // The lab itself, for the script that would mount it.
            "data-lab" | "data-board" | "data-code" => continue,
            key if key == "id" || IDS.contains(&key) => {
                value.split(' ').map(|id| format!("{name}/{id}")).collect::<Vec<_>>().join(" ")
            }
            "href" => address(&value, name, context),
            _ => match value.strip_prefix("url(#") {
                Some(id) => format!("url(#{name}/{id}"),
                None => value,
            },
        };
        out.push_str(&format!(" {key}=\"{}\"", html! { (value) }.into_string()));
    }
    out.push_str(if tag.self_closing { "/>" } else { ">" });
}

/// Where a link of a lesson leads from here.
fn address(href: &str, name: &str, context: &Context) -> String {
    if let Some(id) = href.strip_prefix('#') {
        // Icons stand once on the page.
        return if id.starts_with("i-") { href.to_owned() } else { format!("#{name}/{id}") };
    }
    let path = href.trim_start_matches("../");
    if path.len() == href.len() {
        return href.to_owned();
    }
    let (page, id) = path.split_once('#').unwrap_or((path, ""));
    match context.course.lessons().find(|lesson| lesson.path() == page) {
        Some(lesson) if id.is_empty() => format!("#{}", lesson.id),
        Some(lesson) => format!("#{}/{id}", lesson.id),
        None => context.links.to(path),
    }
}
