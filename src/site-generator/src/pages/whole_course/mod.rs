//! The whole course on one page, for printing or saving. Each chapter is a lesson's usual HTML, rewritten to fit in.

mod rewrite;

use course::{Lesson, Part};
use maud::{Markup, PreEscaped, html};
use model::words::spell_number;

use super::{glossary, lesson};
use crate::blocks;
use crate::components::context::Context;
use crate::components::document::{self, PageMeta};
use crate::components::format::{SPELLED_MAX, roman_numeral};
use crate::components::{navigation, print_options};
use crate::error::Error;
use crate::paths;
use crate::util::parallel;

pub(super) fn render(context: &Context) -> Result<String, Error> {
    let course = context.course;
    let description = "Every lesson on one page: to print, to keep, or to search with the browser.";
    let page_meta = PageMeta {
        // Search engines should list each lesson's own page instead.
        is_indexed: false,
        body_class: Some("whole"),
        ..PageMeta::new(context, "The whole course", description)
    };
    let lessons: Vec<_> = course.lessons().collect();
    let glossary = glossary::term_list(context).into_string();
    let chapters = parallel::try_map(&lessons, |lesson| chapter(context, lesson))?;
    let required = blocks::requirements(lessons.iter().flat_map(|lesson| &lesson.page.body));
    let body = html! {
        // Blocks aren't interactive on this page, so they need only their styles.
        @for bundle in &required.bundles {
            @for (file, _layer) in bundle.styles { link rel="stylesheet" href=(context.bundle_url(bundle, file)); }
        }
        a.skip href="#text" { "Skip to the text" }
        (navigation::header(context))
        main id="text" {
            div.lesson {
                header.lesson-head {
                    div {
                        h1 { (course.title) }
                        p.deck { (course.promise) }
                        ul.meta {
                            li { "The whole course on one page" }
                            li {
                                (spell_number(chapters.len(), SPELLED_MAX))
                                @if chapters.len() == 1 { " lesson" } @else { " lessons" }
                            }
                        }
                    }
                }
                (print_options::render(&print_options::FOR_WHOLE_COURSE, &html! {}))
                nav.whole-toc aria-labelledby="toc" {
                    h2 id="toc" { "Contents" }
                    @for (number, part) in (1..).zip(&course.parts) { (part_contents(number, part)) }
                    p { a href="#glossary" { "Glossary" } }
                }
            }
            @for chapter in &chapters { (chapter) }
            article.lesson id="glossary" {
                header.lesson-head { div { h1 { "Glossary" } } }
                (PreEscaped(rewrite::as_chapter(context, "glossary", &glossary)))
            }
        }
        (navigation::footer(context))
    };
    Ok(document::render(context, &page_meta, &body))
}

/// Lists a part's written lessons with their sections.
fn part_contents(number: usize, part: &Part) -> Markup {
    html! {
        @if part.entries.iter().any(|entry| entry.lesson.is_some()) {
            h3 { (roman_numeral(number)) ". " (part.title) }
            ol {
                @for lesson in part.entries.iter().filter_map(|entry| entry.lesson.as_ref()) {
                    li {
                        a href={ "#" (lesson.id) } { b { (lesson.meta.number) } " " (lesson.meta.title) }
                        ul {
                            @for section in &lesson.page.sections {
                                li {
                                    a href={ "#" (lesson.id) "/" (section.anchor) } {
                                        b { (section.number) } " " (section.title)
                                    }
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}

fn chapter(context: &Context, lesson: &Lesson) -> Result<Markup, Error> {
    let content = context.cache.get_or_render(Some(&lesson.id), paths::WHOLE_COURSE, || {
        let article = lesson::article(&context.for_page(&lesson.path()), lesson)?;
        Ok(rewrite::as_chapter(context, &lesson.id, &article.into_string()))
    })?;
    Ok(html! { article.lesson id=(lesson.id) { (PreEscaped(content)) } })
}
