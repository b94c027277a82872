//! The home page: a live cluster, the promise, the ways in, the lessons, and what hosts of workshops need to know.
//! Also the page for what is not found.

use course::{Block, Entry, Part};
use maud::{Markup, PreEscaped, html};

use super::chrome::{self, About, lower_figures, roman};
use super::context::Context;
use super::problem::Problem;
use super::{contents_page, paths, plate, repair_page, ruler, ways_in};

/// The whole document.
pub(super) fn render(context: &Context) -> Result<String, Problem> {
    let course = context.course;
    let about = About {
        title: format!(
            "{}{}",
            course.title,
            if context.is_cutset() { ": distributed systems, taken apart" } else { "" }
        ),
        description: &course.home.deck,
        indexed: true,
        live: course.home.page.labs().next().is_some(),
        // All of them, though its labs need none: pages are written again from what this page names.
        parts: context.shell.parts.keys().map(String::as_str).collect(),
        class: Some("home"),
        lesson: None,
    };
    let body = html! {
        a.skip href="#contents" { "Skip to the contents" }
        header.bar {
            @if context.is_cutset() { span.bar-where { "Distributed systems" span { ", in your browser" } } } @else { (chrome::wordmark(context)) }
            nav.site aria-label="Site" {
                a href=(context.links.to("contents/")) { "Contents" }
                a href=(context.links.to(paths::PLAYGROUND)) { "Playground" }
                @if !course.repairs.is_empty() { a href=(context.links.to(paths::REPAIRS)) { "Repairs" } }
                a href="#workshops" { "For workshops" }
            }
            div.bar-tools { (chrome::tools(context.shell)) }
        }
        main.page {
            h1.vh { (course.title) }
            (hero(context)?)
            (ways_in::routes(context))
            (ways_in::symptoms(context))
            (repair_page::home_section(context))
            (contents(context))
            (workshops(context))
        }
        (chrome::foot(context))
    };
    Ok(chrome::document(context, &about, &body))
}

/// The page for an address that leads nowhere. It is shown at any depth.
pub(super) fn not_found(context: &Context) -> String {
    let about = About { indexed: false, ..About::text(context, "Not found", "This address leads nowhere.") };
    let body = html! {
        header.bar {
            (chrome::wordmark(context))
            span {}
            div.bar-tools { (chrome::tools(context.shell)) }
        }
        main.page {
            div.lost {
                h1 { "No answer from this address" }
                p.deck { "A page that was never here and a page that is gone look the same from the outside. The contents list every page that exists." }
                a.btn.is-main href=(context.links.to("contents/")) { "Contents" }
            }
        }
        (chrome::foot(context))
    };
    chrome::document(context, &about, &body)
}

/// The course's name, a cluster to cut, and what this is.
fn hero(context: &Context) -> Result<Markup, Problem> {
    let home = &context.course.home;
    let mut prose = String::new();
    let buttons = html! {
        @if let Some(lesson) = context.course.lessons().next() {
            a.btn.is-main href=(context.links.to(&lesson.path())) { "Begin with lesson " (lesson.meta.number) }
        }
        (ways_in::offer(context.course))
    };
    // Without a lab to stand in, the name and the buttons are the page's head.
    let mut drawn = html! {
        header.home-head { p.own-title aria-hidden="true" { (context.course.title) } p.promise { (home.deck) } div.hero-go { (buttons) } }
    };
    for block in &home.page.body {
        match block {
            Block::Html(html) => prose.push_str(&lower_figures(html)),
            Block::Lab(block) => drawn = plate::render_hero(context, block, &buttons)?,
            Block::Notes(_) | Block::Worksheet(_) => {}
            Block::Board(block) => prose.push_str(&plate::board(&block.board, None).into_string()),
            Block::Predict(predict) => prose.push_str(&plate::predict(predict).into_string()),
        }
    }
    Ok(html! {
        (drawn)
        @if !prose.trim().is_empty() { div.lead { (PreEscaped(prose)) } }
    })
}

/// Every lesson by its part, and the reader's progress.
fn contents(context: &Context) -> Markup {
    let course = context.course;
    let total = course.entries().count();
    html! {
        section.home-section id="contents" aria-labelledby="contents-title" {
            h2 id="contents-title" { @if total == 1 { "The lesson" } @else { "All " (total) " lessons" } }
            @if let [part] = &course.parts[..] {
                ol.listing.only-part { @for entry in &part.entries { li { (entry_line(context, entry)) } } }
            } @else {
                div.part-lists { @for (number, part) in (1..).zip(&course.parts) { (part_list(context, number, part)) } }
            }
            p.see-also {
                "Read in order or not: each lesson names the ones it builds on. See also "
                a href=(context.links.to("contents/")) { "all sections, labs and challenges" } ", "
                a href=(context.links.to(paths::WHOLE_COURSE)) { "the whole course on one page" } ", and "
                a href=(context.links.to(paths::PLAYGROUND)) { "the playground" } "."
            }
            (contents_page::progress())
        }
    }
}

fn part_list(context: &Context, number: usize, part: &Part) -> Markup {
    let list = format!("lessons-{}", part.id);
    let range =
        part.entries.first().zip(part.entries.last()).map(|(first, last)| ruler::range(first.number, last.number));
    html! {
        div.part-list {
            div.fold-head {
                h3.listed {
                    b { (roman(number)) } " " span { (part.title) } " "
                    small { @if let Some(range) = range { span.range { (range) " · " } } (ways_in::part_time(part)) }
                }
                (ways_in::fold(&list, &html! { span.vh { "Lessons of " (part.title) } }))
            }
            ol.listing id=(list) { @for entry in &part.entries { li { (entry_line(context, entry)) } } }
        }
    }
}

fn entry_line(context: &Context, entry: &Entry) -> Markup {
    let name = html! { b { (entry.number) } " " span { (entry.title) } " " };
    html! {
        @match &entry.lesson {
            Some(lesson) => a.listed href=(context.links.to(&lesson.path())) data-lesson=(lesson.id) {
                (name)
                small { span data-done hidden { (chrome::icon("ok")) span.vh { "Done, " } } (lesson.meta.minutes) " min" }
            },
            None => div.listed.is-to-come { (name) small { "to come" } },
        }
    }
}

fn workshops(context: &Context) -> Markup {
    let facts = [
        (
            "Yours to host",
            "No server code, no database, no accounts, no trackers. Every run happens in the reader’s browser.",
        ),
        (
            "Works offline",
            "Text, fonts and labs come from the same folder. A room without a connection to the outside can use all of it.",
        ),
        ("Any address", "The folder works at the root of a host or below any path. Nothing in it knows where it is."),
        (
            "The same run for everyone",
            "A lab starts from a fixed seed. Thirty screens show the same election, to the millisecond, until somebody cuts a link.",
        ),
        (
            "Handouts",
            "Lessons print on A4, one by one or the whole course, with the labs as figures and the notes in the margin.",
        ),
    ];
    html! {
        section.workshops id="workshops" aria-labelledby="workshops-title" {
            h2 id="workshops-title" { "For workshops" }
            div.w-main {
                p.w-lead {
                    @if context.is_cutset() { "Cutset" } @else { "This course" }
                    " is a folder of static files. Put it on any web server, or serve it to a room from the laptop that you present from."
                }
                pre { code { "./cutset serve " @if !context.is_cutset() { "FOLDER " } "--bind 0.0.0.0" } }
                @if context.course.workshops.is_some() {
                    p { a href=(context.links.to(paths::WORKSHOPS)) { "What a host needs to know" } }
                }
            }
            dl { @for (term, text) in facts { div { dt { (term) } dd { (text) } } } }
        }
    }
}
