//! Resolves the home page.

use super::index::CourseIndex;
use super::links::{Linker, PageId, PageLinks};
use super::page;
use super::plain_text::{page_deck, page_title};
use super::values::ValueCache;
use crate::load::FileStore;
use crate::parse::document::Document;
use crate::parse::spec::course::CourseSpec;
use crate::parse::spec::front_matter::HomeSpec;
use crate::types::{Home, Lesson, Origin, Page};

pub(super) const DEFAULT_PROMISE: &str = "A course on distributed systems, with labs that run in your browser.";

/// Returns the links even if the front matter is invalid, so that they still get checked.
pub(crate) fn resolve(
    document: &Document<'_, HomeSpec>,
    index: &CourseIndex,
    files: &FileStore,
    cache: &mut ValueCache,
) -> (Option<Home>, PageLinks) {
    let mut linker = Linker::new(PageId::Home, document.body.source.location.file, index).with_files(files);
    let page = page::resolve(&document.body, &mut linker, cache);
    let home =
        document.front_matter.is_some().then(|| Home { title: page_title(document), deck: page_deck(document), page });
    (home, linker.links)
}

/// Gives the stock home page the title and the promise of the course that inherits it.
///
/// The site doesn't show its lab, but keeps that lab's frames, which other sites may have embedded.
pub(crate) fn adapt_stock(home: Home, course: &CourseSpec) -> Home {
    Home {
        title: course.title.clone(),
        deck: course.promise.clone().unwrap_or_default(),
        page: Page { origin: Origin::Stock, ..home.page },
    }
}

/// Returns the manifest's promise, or the default one if it is true of these lessons.
pub(crate) fn promise(course: &CourseSpec, lessons: &[&Lesson]) -> String {
    match &course.promise {
        Some(promise) => promise.clone(),
        None if lessons.iter().any(|lesson| lesson.page.labs().next().is_some()) => DEFAULT_PROMISE.to_owned(),
        None => String::new(),
    }
}
