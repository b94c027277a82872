//! The glossary: every term that the course defines, with the lesson that introduces it.

use course::Term;
use maud::{Markup, html};

use crate::components::context::Context;
use crate::components::document::{self, PageMeta};
use crate::components::navigation;
use crate::components::text::lesson_html;

pub(super) fn render(context: &Context) -> String {
    let deck = "What the words of this course mean, and which lesson introduces them.";
    let body = html! {
        a.skip href="#text" { "Skip to the text" }
        (navigation::header(context))
        main.lesson id="text" {
            header.lesson-head {
                div {
                    h1 { "Glossary" }
                    p.deck { (deck) }
                }
            }
            (term_list(context))
        }
        (navigation::footer(context))
    };
    document::render(context, &PageMeta::new(context, "Glossary", deck), &body)
}

pub(super) fn term_list(context: &Context) -> Markup {
    html! { dl.glossary { @for term in &context.course.glossary { (entry(context, term)) } } }
}

fn entry(context: &Context, term: &Term) -> Markup {
    let is_plural = |form: &str| {
        let is_plural_of = |singular: &String| form.strip_suffix('s') == Some(singular);
        is_plural_of(&term.term) || term.aliases.iter().any(is_plural_of)
    };
    let synonyms: Vec<&str> = term.aliases.iter().map(String::as_str).filter(|form| !is_plural(form)).collect();
    html! {
        div id=(term.id) {
            dt { (term.term) @if !synonyms.is_empty() { small { " also " (synonyms.join(", ")) } } }
            dd {
                (lesson_html(&term.definition))
                @if let Some(entry) = context.course.entry(&term.lesson) {
                    " "
                    @match &entry.lesson {
                        Some(lesson) => a href=(context.links.to(&lesson.path())) { "Lesson\u{a0}" (entry.number) },
                        None => small { "Lesson\u{a0}" (entry.number) ", to come" },
                    }
                }
            }
        }
    }
}
