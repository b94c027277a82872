//! The things that readers can search for: symptoms, glossary terms, and the items in each lesson's outline.

use course::routes::Symptom;
use course::{Course, Language, Lesson, Term};
use maud::{DOCTYPE, Markup, PreEscaped, html};

use crate::components::text::lesson_html;
use crate::util::files::TextFile;
use crate::{outline, paths};

struct Entry {
    /// Relative to the site's root.
    url: String,
    /// The heading above this result: a lesson, "Glossary" or "Symptoms".
    group: String,
    title: String,
    content: Markup,
    language: Option<Language>,
}

/// Renders each entry as a separate page for Pagefind, so that a result links to the exact spot.
pub(super) fn render_all(course: &Course) -> Vec<TextFile> {
    let mut entries: Vec<Entry> = course.symptoms.iter().map(|symptom| symptom_entry(course, symptom)).collect();
    entries.extend(course.glossary.iter().map(|term| term_entry(course, term)));
    for lesson in course.lessons() {
        entries.extend(outline::items(lesson).iter().map(|item| outline_entry(course, lesson, item)));
    }
    let to_page = |(index, entry)| TextFile { path: format!("{index}.html"), content: render(entry) };
    entries.iter().enumerate().map(to_page).collect()
}

/// Every page claims to be English, because Pagefind would search only one language at a time.
fn render(entry: &Entry) -> String {
    let page = html! {
        (DOCTYPE)
        html lang="en" {
            body data-pagefind-meta="group[data-group], address[data-address]" data-group=(entry.group)
                data-address=(entry.url) {
                h1 data-pagefind-meta="title" data-pagefind-ignore { (separate_characters(&entry.title)) }
                @if let Some(language) = &entry.language {
                    span data-pagefind-meta="lang[lang], dir[dir]" lang=(language.tag) dir=(language.direction()) {}
                }
                (PreEscaped(separate_characters(&entry.content.0)))
            }
        }
    };
    page.into_string()
}

/// Makes a word of each character of Chinese and Japanese, which have no spaces. `search.js` does the same to a query.
fn separate_characters(text: &str) -> String {
    let mut separated = String::with_capacity(text.len());
    for character in text.chars() {
        if matches!(character, '\u{3041}'..='\u{30ff}' | '\u{3400}'..='\u{9fff}') {
            separated.extend([' ', character, ' ']);
        } else {
            separated.push(character);
        }
    }
    separated
}

fn symptom_entry(course: &Course, symptom: &Symptom) -> Entry {
    let target = &symptom.target;
    Entry {
        url: format!("{}#{}", target.path, target.anchor.as_deref().unwrap_or("text")),
        group: "Symptoms".into(),
        language: course.authorship.language_of(&symptom.text).cloned(),
        title: format!("“{}”", symptom.text),
        content: html! {
            p { "See lesson " (target.lesson_number) ", " (target.title) "." } (synonym_list(&symptom.keywords))
        },
    }
}

fn term_entry(course: &Course, term: &Term) -> Entry {
    Entry {
        url: format!("{}#{}", paths::GLOSSARY, term.id),
        group: "Glossary".into(),
        language: course.authorship.language_of(&term.definition).cloned(),
        title: term.term.clone(),
        content: html! { p { (lesson_html(&term.definition)) } (synonym_list(&term.aliases)) },
    }
}

fn synonym_list(synonyms: &[String]) -> Markup {
    html! { @if !synonyms.is_empty() { p { "Also: " (synonyms.join(", ")) "." } } }
}

fn outline_entry(course: &Course, lesson: &Lesson, item: &outline::Item) -> Entry {
    let is_introduced_here =
        |term: &&Term| term.lesson == lesson.id && item.html.contains(&format!("id=\"t-{}\"", term.id));
    Entry {
        url: format!("{}#{}", lesson.path(), item.anchor),
        group: format!("{}. {}", lesson.meta.number, lesson.meta.title),
        title: item.link_text(),
        language: course.authorship.language_of(&lesson.meta.title).cloned(),
        content: html! {
            (PreEscaped(&item.html))
            // The section that introduces a term should rank above those that only mention it, under any of its names.
            @for term in course.glossary.iter().filter(is_introduced_here) {
                p data-pagefind-weight="6" {
                    (term.term) @if !term.aliases.is_empty() { ", also: " (term.aliases.join(", ")) } "."
                }
            }
        },
    }
}
