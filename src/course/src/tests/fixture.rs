//! Reads a single page without a course around it.

use crate::parse::document::parse_body;
use crate::problem::{Diagnostics, Problem};
use crate::resolve::index::{CourseIndex, IndexedLesson};
use crate::resolve::links::{Linker, PageId};
use crate::resolve::page;
use crate::resolve::values::ValueCache;
use crate::snippet::Snippet;
use crate::types::{Block, Page};

/// Returns the index of a course with three lessons and no glossary.
pub(super) fn index() -> CourseIndex {
    let mut index = CourseIndex::default();
    for (number, part, id) in
        [(6, "scaling", "there"), (13, "agreement", "electing-a-leader"), (14, "agreement", "here")]
    {
        index.lessons.insert(id.to_owned(), IndexedLesson { number, path: Some(format!("{part}/{id}/")) });
    }
    index
}

/// Reads Markdown as the body of the lesson `here`.
pub(super) fn read_page(markdown: &str, index: &CourseIndex) -> Result<Page, Vec<Problem>> {
    Diagnostics::collect(|diagnostics| {
        let body = parse_body(Snippet::new(markdown, diagnostics.at("here.md", 1)));
        let mut linker = Linker::new(PageId::Lesson("here".to_owned()), "here.md", index);
        Some(page::resolve(&body, &mut linker, &mut ValueCache::default()))
    })
}

/// Returns the HTML of the prose that a valid page starts with.
#[track_caller]
pub(super) fn render(markdown: &str) -> String {
    match read_page(markdown, &index()).unwrap().body.remove(0) {
        Block::Html(html) => html,
        other => panic!("expected prose, found {other:?}"),
    }
}
