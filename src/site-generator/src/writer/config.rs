//! The inputs of a [`SiteWriter`](super::SiteWriter).

use std::path::PathBuf;

use course::Stock;

use crate::urls::SiteUrl;

#[derive(Debug)]
pub struct Config {
    /// The folder with `course.toml`.
    pub course_folder: PathBuf,
    /// The lessons that the course can include by id.
    pub stock: Stock,
    /// The folder with `main.css`.
    pub style_folder: PathBuf,
    /// The folder that the site is written to.
    pub out: PathBuf,
    pub url: SiteUrl,
    pub asset_source: AssetSource,
    pub mode: Mode,
    pub build_inputs: BuildInputs,
}

/// The origin of the compiled app, the pages' scripts, the fonts and the icons.
#[derive(Debug, PartialEq, Eq)]
pub enum AssetSource {
    /// Trunk has built them into the output folder.
    Trunk,
    /// They are copied from the checkout of Cutset at this path. Labs remain posters until the app is added.
    Project(PathBuf),
    /// The caller has copied the stock site's [shared assets](crate::is_shared_asset) into the output folder.
    StockSite,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// Runs every step, for a site that will be published.
    Release,
    /// Skips or postpones the slow steps, for a site that is being edited.
    Draft,
}

/// Optional tools and artefacts from Cutset's own build. A host's course needs none of them.
#[derive(Debug, Default)]
pub struct BuildInputs {
    /// The folder of the npm package `binaryen`. Without it, the WASM is neither split nor shrunk.
    pub binaryen: Option<PathBuf>,
    /// The linker's output, with relocations. Splitting needs both this and `wasm_bindgen`.
    pub linked_wasm: Option<PathBuf>,
    pub wasm_bindgen: Option<PathBuf>,
    /// The `pagefind` program, to run instead of the library.
    pub pagefind: Option<PathBuf>,
    /// The folder with the compiled `file-reader`.
    pub file_reader: Option<PathBuf>,
    /// The bundled script of the repairs' code editor.
    pub editor: Option<PathBuf>,
    /// An earlier build of the site, whose link previews are reused.
    pub previous_site: Option<PathBuf>,
    /// A folder that keeps Binaryen's output and compressed files between builds.
    pub cache_folder: Option<PathBuf>,
}
