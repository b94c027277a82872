//! Gathers the files to publish: those that pages refer to, and the manifest's logo and stylesheet.

use std::sync::Arc;

use super::links::PageLinks;
use super::stylesheet::StylesheetResolver;
use crate::load::{FileResult, Folder, Refusal};
use crate::parse::address;
use crate::parse::manifest::{self, Manifest};
use crate::snippet::Snippet;
use crate::types::{CourseFiles, PublishedFile};

pub(crate) fn resolve(manifest: &Manifest<'_>, pages: &[PageLinks], folder: &Folder<'_>) -> CourseFiles {
    let mut linked: Vec<_> = pages.iter().flat_map(|page| &page.published_files).cloned().collect();
    linked.sort_by(|a, b| a.path.cmp(&b.path));
    linked.dedup_by(|a, b| a.path == b.path);

    let Manifest { toml, spec, .. } = manifest;
    let mut stylesheets = StylesheetResolver::new(folder);
    let logo = spec.logo.as_ref().and_then(|value| require(toml.field(value), |path| load_logo(path, folder)));
    let stylesheet =
        spec.stylesheet.as_ref().and_then(|value| require(toml.field(value), |path| stylesheets.resolve(path)));
    CourseFiles { linked, logo, stylesheet, stylesheet_assets: stylesheets.assets }
}

/// Loads a file that the manifest names, or reports an error.
fn require(value: Snippet<'_>, load: impl FnOnce(&str) -> FileResult) -> Option<Arc<PublishedFile>> {
    let result = match address::to_path(value.text, manifest::FILE) {
        _ if address::is_external(value.text) => Err(Refusal::Remote),
        Some(path) => load(&path),
        None => Err(Refusal::Outside),
    };
    result.inspect_err(|refusal| refusal.report(value)).ok()
}

fn load_logo(path: &str, folder: &Folder<'_>) -> FileResult {
    let file = folder.files.get(path)?;
    if file.dimensions.is_some() { Ok(file) } else { Err(Refusal::NotAPicture) }
}
