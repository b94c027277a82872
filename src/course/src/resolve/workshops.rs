//! Resolves the page for workshop hosts.

use super::index::CourseIndex;
use super::links::{Linker, PageId, PageLinks};
use super::plain_text::{page_deck, page_title};
use super::values::ValueCache;
use super::{page, tracks};
use crate::load::FileStore;
use crate::parse::document::Document;
use crate::parse::spec::front_matter::WorkshopsSpec;
use crate::parse::toml_text::Parsed;
use crate::types::{Lesson, Track, Workshops};

/// Returns the links even if the front matter is invalid, so that they still get checked.
pub(crate) fn resolve(
    document: &Document<'_, WorkshopsSpec>,
    manifest_tracks: Vec<Track>,
    lessons: &[&Lesson],
    index: &CourseIndex,
    files: &FileStore,
    cache: &mut ValueCache,
) -> (Option<Workshops>, PageLinks) {
    let location = document.body.source.location;
    let mut linker = Linker::new(PageId::Workshops, location.file, index).with_files(files);
    let page = page::resolve(&document.body, &mut linker, cache);
    if !page.has_section("tracks") {
        location.error("the page has no section for the tracks", "write `## Tracks {#tracks}` where they belong");
    }
    let Some(Parsed { toml, spec }) = &document.front_matter else { return (None, linker.links) };

    let mut tracks = manifest_tracks;
    tracks.extend(tracks::resolve(&spec.track, *toml, lessons, index));
    if tracks.is_empty() && index.is_remix {
        tracks.push(tracks::default_track(lessons));
    }
    let title = page_title(document);
    let deck = page_deck(document);
    (Some(Workshops { title, deck, tracks, page }), linker.links)
}

/// Prepares the stock page for another course, which the stock tracks wouldn't fit.
pub(crate) fn remove_tracks(document: &mut Document<'_, WorkshopsSpec>) {
    if let Some(front_matter) = &mut document.front_matter {
        front_matter.spec.track.clear();
    }
}
