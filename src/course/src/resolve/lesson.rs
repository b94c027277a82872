//! Resolves a lesson: its body, and its front matter.

use super::catalog::ListedLesson;
use super::index::CourseIndex;
use super::links::{Linker, PageId, PageLinks};
use super::page;
use super::plain_text::{page_deck, page_title, plain_text};
use super::prose::render_inline;
use super::values::ValueCache;
use crate::load::FileStore;
use crate::parse::document::{Body, Document};
use crate::parse::numbers;
use crate::parse::spec::front_matter::{IncidentSpec, LessonSpec, SourceSpec};
use crate::parse::toml_text::Parsed;
use crate::snippet::Snippet;
use crate::types::{Home, Incident, LabBlock, Meta, Origin, Page, Source};

pub(crate) struct ResolvedLesson {
    /// `None` if the front matter couldn't be parsed.
    pub(crate) meta: Option<Meta>,
    pub(crate) page: Page,
    pub(crate) links: PageLinks,
}

pub(crate) fn resolve(
    document: &Document<'_, LessonSpec>,
    listed: &ListedLesson,
    index: &CourseIndex,
    files: &FileStore,
    cache: &mut ValueCache,
) -> ResolvedLesson {
    let body = &document.body;
    let mut linker = Linker::new(PageId::Lesson(listed.id.clone()), body.source.location.file, index).with_files(files);
    let mut page = page::resolve(body, &mut linker, cache);
    page.origin = listed.origin(index);

    let mut meta = None;
    if let Some(front_matter) = &document.front_matter {
        if front_matter.spec.adapted_from_cutset.is_some() {
            page.origin = Origin::Adapted;
        }
        page.unsourced_numbers = numbers::find_unsourced(front_matter.toml.text, body);
        meta = Some(resolve_front_matter(document, front_matter, listed, &page, &mut linker));
    }
    ResolvedLesson { meta, page, links: linker.links }
}

/// Resolves a file of frozen labs as if it were that page. Its links aren't checked, because their targets may be gone.
pub(crate) fn resolve_frozen(
    body: &Body<'_>,
    lesson_id: &str,
    index: &CourseIndex,
    cache: &mut ValueCache,
) -> Vec<LabBlock> {
    let file = body.source.location.with_line(0);
    let page = match lesson_id {
        Home::ID => PageId::Home,
        _ if index.look_up_path(Snippet::new(lesson_id, file)).is_none() => return Vec::new(),
        _ => PageId::Lesson(lesson_id.to_owned()),
    };
    let mut linker = Linker::new(page, file.file, index);
    page::resolve(body, &mut linker, cache).labs().cloned().collect()
}

fn resolve_front_matter(
    document: &Document<'_, LessonSpec>,
    Parsed { toml, spec }: &Parsed<'_, LessonSpec>,
    listed: &ListedLesson,
    page: &Page,
    linker: &mut Linker<'_>,
) -> Meta {
    if let Some(number) = &spec.number
        && *number.get_ref() != listed.number
        && !linker.index.is_remix
    {
        let help = format!("course.toml gives it the number {}", listed.number);
        toml.at(number).error(format!("this is not lesson {}", number.get_ref()), help);
    }
    let title = page_title(document);
    if let Some(listed_title) = &listed.title
        && let Some(declared_title) = &spec.title
        && *listed_title != title
    {
        toml.at(declared_title)
            .error(format!("the title is “{title}”"), format!("course.toml calls it “{listed_title}”"));
    }
    for id in &spec.builds_on {
        linker.index.check_lesson_exists(toml.field(id));
    }

    let mut render = |markdown| render_inline(toml.field(markdown), linker);
    Meta {
        number: listed.number,
        title: listed.title.clone().unwrap_or(title),
        deck: page_deck(document),
        minutes: spec.minutes.map_or_else(|| page.default_minutes(), u32::from),
        goals: spec.goals.iter().map(&mut render).collect(),
        misconception: spec.misconception.as_ref().map(&mut render),
        builds_on: spec.builds_on.iter().map(|id| id.get_ref().clone()).collect(),
        incident: spec.incident.as_ref().map(|incident| resolve_incident(incident, *toml)),
        takeaways: spec.takeaways.iter().map(&mut render).collect(),
        sources: spec.sources.iter().map(|source| resolve_source(source, *toml)).collect(),
    }
}

fn resolve_incident(spec: &IncidentSpec, toml: Snippet<'_>) -> Incident {
    let location = toml.at(&spec.date);
    let render = |markdown| plain_text(Snippet::new(markdown, location));
    let date = match spec.date.get_ref() {
        toml::Value::String(text) => Some(render(text)),
        toml::Value::Datetime(date) => Some(date.to_string()),
        toml::Value::Integer(year) => Some(year.to_string()),
        _ => location.fail("this is not a date", "write 2026-03-14, or any text in quotes"),
    };
    Incident {
        title: render(&spec.title),
        organisation: render(&spec.who),
        date: date.unwrap_or_default(),
        url: spec.url.as_ref().map(|url| resolve_url(toml.field(url))),
    }
}

fn resolve_source(spec: &SourceSpec, toml: Snippet<'_>) -> Source {
    let url = toml.field(&spec.url);
    let render = |markdown| plain_text(Snippet::new(markdown, url.location));
    Source {
        title: render(&spec.title),
        authors: render(&spec.authors),
        venue: render(&spec.venue),
        url: resolve_url(url),
        note: render(&spec.note),
    }
}

fn resolve_url(url: Snippet<'_>) -> String {
    if !url.text.starts_with("https://") && !url.text.starts_with("http://") {
        url.location.error(format!("`{}` is not a URL", url.text), "write https://…");
    }
    url.text.to_owned()
}
