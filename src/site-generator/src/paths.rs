//! The paths by which pages link to each other, relative to the site's root, and the windows that links open in.

pub(crate) const HOME: &str = "";
pub(crate) const CONTENTS: &str = "contents/";
pub(crate) const GLOSSARY: &str = "glossary/";
pub(crate) const LICENCES: &str = "licences.txt";
pub(crate) const NOT_FOUND: &str = "404.html";
pub(crate) const PLAYGROUND: &str = "playground/";
pub(crate) const PRESENTER: &str = "presenter/";
pub(crate) const REPAIRS: &str = "repairs/";
pub(crate) const WHOLE_COURSE: &str = "whole-course/";
pub(crate) const WORKSHOPS: &str = "workshops/";

/// The folder with the frames of all editions.
pub(crate) const EMBED: &str = "embed/";
/// The current edition of the frames. A lab's run never changes within an edition, which `tests/wasm` checks.
pub(crate) const EDITION: &str = include_str!("../edition.txt").trim_ascii();

/// The response headers, for Netlify and Cloudflare Pages.
pub(crate) const HEADERS: &str = "_headers";
/// Stops GitHub Pages from running the site through Jekyll, which drops some files and rewrites others.
pub(crate) const NO_JEKYLL: &str = ".nojekyll";

// Values for a link's `target`.
pub(crate) const PRESENTER_WINDOW: &str = "cutset-presenter";
pub(crate) const PROJECTOR_WINDOW: &str = "cutset-room";

pub(crate) fn repair(id: &str) -> String {
    format!("{REPAIRS}{id}/")
}

pub(crate) fn frame(edition: u32, page_id: &str, lab_id: &str) -> String {
    format!("{EMBED}{edition}/{page_id}/{lab_id}/")
}
