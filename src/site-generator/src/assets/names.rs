//! The names of a site's assets. Most contain a digest, so pages have to look them up.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use crate::error::Error;
use crate::util::files;

/// The paths of the assets, relative to the site's root.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Assets {
    /// wasm-bindgen's glue for the app. Empty in a draft whose app is still compiling.
    pub(crate) app_js: String,
    /// The app's WASM, or its first chunk if it is split.
    pub(crate) app_wasm: String,
    /// The files of each later chunk, by the name that it has in `ui::entry` or `registry::chunks`.
    pub(crate) chunks: BTreeMap<String, Vec<String>>,

    /// The classic script that runs before the first paint.
    pub(crate) theme_js: String,
    /// The classic script that runs once the page is parsed.
    pub(crate) page_js: String,
    /// The module that mounts labs.
    pub(crate) boot_js: String,
    /// The module that registers the service worker.
    pub(crate) offline_js: String,
    /// The search's entry module. Empty if the site has no search.
    pub(crate) search_js: String,
    pub(crate) live_reload_js: Option<String>,

    /// The stylesheet of every page.
    pub(crate) style_css: String,
    /// Extra styles for pages that are not lessons.
    pub(crate) pages_css: String,
    pub(crate) print_css: String,

    /// Each bundle's folder, by the bundle's name.
    pub(crate) bundles: BTreeMap<&'static str, String>,
    /// The folder of the playground's file reader.
    pub(crate) file_reader_folder: Option<String>,
    /// The code editor of the repairs.
    pub(crate) editor_js: Option<String>,
    /// Keyed by lesson id.
    pub(crate) preview_images: BTreeMap<String, PreviewImage>,
}

/// The image that chat apps and social networks show for a link to a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PreviewImage {
    /// Relative to the site's root.
    pub(crate) file: String,
    pub(crate) alt: String,
}

/// The prefixes and suffixes of the files that [`Assets::remove_stale_files`] may remove.
const HASHED_FILE_PATTERNS: [(&str, &str); 7] = [
    ("site-", ".css"),
    ("pages-", ".css"),
    ("print-", ".css"),
    ("app-", ".js"),
    ("app-", ".wasm"),
    ("part-", ".wasm"),
    ("offline-", ".js"),
];

impl Assets {
    pub(crate) fn chunk_names(&self) -> BTreeSet<&str> {
        self.chunks.keys().map(String::as_str).collect()
    }

    /// Returns whether Binaryen has already run on the app, which its file name records.
    pub(crate) fn is_wasm_optimised(&self) -> bool {
        self.app_wasm.contains("-opt-")
    }

    /// Removes the stylesheets, app files and offline scripts that earlier runs left in the site's root.
    pub(crate) fn remove_stale_files(&self, out: &Path) -> Result<(), Error> {
        let mut current =
            vec![&self.style_css, &self.pages_css, &self.print_css, &self.offline_js, &self.app_js, &self.app_wasm];
        current.extend(self.chunks.values().flatten());
        for path in files::children(out)? {
            let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
            let is_hashed =
                HASHED_FILE_PATTERNS.iter().any(|(prefix, suffix)| name.starts_with(prefix) && name.ends_with(suffix));
            if is_hashed && !current.contains(&&name) && !path.is_dir() {
                files::remove_with_copies(&path)?;
            }
        }
        Ok(())
    }
}
