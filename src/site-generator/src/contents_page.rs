//! The contents: every lesson with its sections, its labs and its challenges, and how far the reader has come.

use course::{Entry, Lesson, Part};
use maud::{Markup, PreEscaped, html};

use super::chrome::{self, About, plural, roman};
use super::context::Context;
use super::outline::{self, Kind, Place};
use super::{glyph, paths};

/// The whole document.
pub(super) fn render(context: &Context) -> String {
    let course = context.course;
    let about = About::text(context, "Contents", "Every lesson with its sections, its labs and its challenges.");
    let minutes: u32 = course.lessons().map(|lesson| lesson.meta.minutes).sum();
    let to_come = course.entries().count() - course.lessons().count();
    let body = html! {
        a.skip href="#text" { "Skip to the contents" }
        header.bar {
            (chrome::wordmark(context))
            span {}
            div.bar-tools { (chrome::tools(context.shell)) }
        }
        main.page.whole id="text" {
            header {
                h1 { "Contents" }
                p.deck {
                    (plural(course.lessons().count(), "lesson")) ", about " (plural(minutes.div_ceil(60) as usize, "hour")) " in all"
                    @if to_come > 0 { "; " (to_come) " more to come" }
                    ". In " a href=(context.links.to(paths::PLAYGROUND)) { "the playground" } " you can build and break a cluster of your own."
                    @if !course.repairs.is_empty() { " In " a href=(context.links.to(paths::REPAIRS)) { "the repairs" } " you write the nodes." }
                }
            }
            section aria-labelledby="lessons" {
                h2.vh id="lessons" { "Lessons" }
                @for (i, part) in course.parts.iter().enumerate() {
                    (row(context, i + 1, part))
                }
                (progress())
            }
        }
        (chrome::foot(context))
    };
    chrome::document(context, &about, &body)
}

/// What the reader's browser keeps, and how to take it away, bring it back and erase it.
pub(super) fn progress() -> Markup {
    let act = |name: &str, label: &str| {
        html! { button.btn type="button" data-progress-do=(name) { (label) } }
    };
    html! {
        section.progress.needs-script data-progress aria-labelledby="progress-title" {
            h3 id="progress-title" { "Your progress" }
            div {
                p {
                    span data-progress-count { "Nothing is kept yet." }
                    " It is kept in this browser only, and nobody else sees it. Safari erases it once you have used Safari for seven days without a visit here. To keep it, save it as a file. On the home screen this site keeps its progress, but starts without any: save the file here first, then load it there."
                }
                div.progress-do data-progress-acts {
                    (act("save", "Save as a file"))
                    (act("load", "Load from a file"))
                    (act("erase", "Erase…"))
                    input type="file" accept=".json,application/json" aria-label="A file with progress" hidden;
                }
                div.progress-do data-progress-sure hidden role="group" aria-label="Erase all progress?" {
                    b { "Erase all of it? This can’t be undone." }
                    (act("keep", "Keep it"))
                    (act("gone", "Erase"))
                }
                p.progress-said data-progress-said role="status" {}
            }
        }
    }
}

/// A part with its lessons, and what is in each that is written.
fn row(context: &Context, number: usize, part: &Part) -> Markup {
    let title = format!("part-{}", part.id);
    html! {
        section.part-row aria-labelledby=(title) {
            h3 id=(title) {
                span.num { @if context.course.parts.len() > 1 { (roman(number)) } }
                span.name { (part.title) }
                small { (part.blurb) }
            }
            ol start=(part.entries.first().map_or(1, |entry| entry.number)) {
                @for entry in &part.entries { li { (entry_row(context, entry)) @if let Some(lesson) = &entry.lesson { (inside(context, lesson)) } } }
            }
        }
    }
}

fn entry_row(context: &Context, entry: &Entry) -> Markup {
    let whole = context.course.entries().all(|(_, entry)| entry.lesson.is_some());
    let inside = |right: Markup| {
        html! {
            svg.glyph viewBox="0 0 56 36" aria-hidden="true" { (PreEscaped(glyph::of(&entry.id))) }
            span.n { (entry.number) }
            span.t { strong { (entry.title) } span { (entry.blurb) } }
            (right)
        }
    };
    match &entry.lesson {
        Some(lesson) => html! {
            a.entry-row href=(context.links.to(&lesson.path())) data-lesson=(lesson.id) {
                (inside(html! {
                    span.min { (lesson.meta.minutes) " min" }
                    span.mark {
                        @if !whole { b.ready { "ready" } }
                        span data-done hidden { (chrome::icon("ok")) span.vh { "Done" } }
                    }
                }))
            }
        },
        None => html! {
            div.entry-row.is-to-come { (inside(html! { span.min { "to come" } span.mark {} })) }
        },
    }
}

/// What is in a lesson: its sections on one side, what can be done in it on the other.
fn inside(context: &Context, lesson: &Lesson) -> Markup {
    let places = outline::places(lesson);
    let numbered = places.iter().filter(|place| !place.number.is_empty());
    let (sections, plates): (Vec<_>, Vec<_>) = numbered.partition(|place| place.kind == Kind::Section);
    let link = |place: &Place| {
        let href = format!("{}#{}", context.links.to(&lesson.path()), place.anchor);
        html! {
            li {
                a href=(href) { (place.name()) }
                @if let Some(lab) = place.challenge_of() {
                    span data-passed-lab={ (lesson.id) "/" (lab) } hidden { (chrome::icon("ok")) span.vh { ", passed" } }
                }
            }
        }
    };
    html! {
        div.inside {
            ul aria-label="Sections" { @for place in sections { (link(place)) } }
            ul aria-label="Labs and challenges" { @for place in plates { (link(place)) } }
        }
    }
}
