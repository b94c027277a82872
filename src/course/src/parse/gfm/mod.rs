//! Passes over a page's tokens that make it read as it does on GitHub. `document` runs them in order.

pub(super) mod anchors;
pub(super) mod callouts;
pub(super) mod containers;
mod formula_escapes;
pub(super) mod formulas;
pub(super) mod headings;
pub(super) mod raw_html;
pub(super) mod slide_notes;
pub(super) mod text;
pub(super) mod unsupported;
pub(super) mod wiki_pictures;
