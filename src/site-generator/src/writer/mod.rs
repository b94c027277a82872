//! Runs the steps that write a site, for the stock course and for a host's alike.

mod author_files;
mod config;
mod file_set;
mod steps;

use course::{Course, ReadCache, SourceFiles};

use self::author_files::AuthorFiles;
pub use self::config::{AssetSource, BuildInputs, Config, Mode};
use self::file_set::FileSet;
use self::steps::{Indexing, Steps, Verification};
use crate::assets::{Assets, bundles, css, live_reload, prebuilt, project, stock, trunk};
use crate::components::render_cache::RenderCache;
use crate::error::Error;
use crate::pages::{self, frames, placeholder, sitemap};
use crate::postprocess::verify::Verifier;
use crate::postprocess::{service_worker, static_hosts};
use crate::search::SearchWriter;
use crate::util::files::{self, TextFile};
use crate::{link_previews, paths};
#[cfg(feature = "finish")]
use crate::{postprocess::compression, util::disk_cache::DiskCache, wasm};

/// Writes a site in three calls: [`read_course`](Self::read_course), [`write`](Self::write) and
/// [`finish`](Self::finish).
///
/// Repeat them after each edit. The writer then parses, renders and verifies only what has changed.
pub struct SiteWriter {
    config: Config,
    steps: Steps,
    read_cache: ReadCache,
    render_cache: RenderCache,
    #[cfg(feature = "finish")]
    disk_cache: DiskCache,
    verifier: Verifier,
    /// A stock site's assets are loaded only once, because we overwrite the home page that names them.
    stock_assets: Option<Assets>,
    /// The web app manifest before the first write replaced it.
    stock_manifest: Option<String>,
    author_files: AuthorFiles,
    page_files: FileSet,
    oembed_files: FileSet,
}

/// Returns the cache to read a course with. It draws Mermaid diagrams, unless this is a draft of the program.
pub fn read_cache() -> ReadCache {
    #[cfg(feature = "finish")]
    return ReadCache::with_diagram_renderer(crate::mermaid::draw);
    #[cfg(not(feature = "finish"))]
    ReadCache::default()
}

/// Pages that are on disk and ready to be served.
pub struct WrittenPages {
    pages: Vec<TextFile>,
    changed_count: usize,
}

impl WrittenPages {
    pub fn count(&self) -> usize {
        self.pages.len()
    }

    /// Returns how many pages were new or differed from the file on disk.
    pub fn changed_count(&self) -> usize {
        self.changed_count
    }
}

impl SiteWriter {
    pub fn new(config: Config) -> Self {
        Self {
            steps: Steps::new(&config),
            read_cache: read_cache(),
            render_cache: RenderCache::default(),
            #[cfg(feature = "finish")]
            disk_cache: DiskCache::new(config.build_inputs.cache_folder.as_deref()),
            verifier: Verifier::default(),
            stock_assets: None,
            stock_manifest: None,
            author_files: AuthorFiles::default(),
            page_files: FileSet::default(),
            oembed_files: FileSet::default(),
            config,
        }
    }

    pub fn read_course(&mut self) -> Result<Course, Error> {
        Course::read_cached(&self.config.course_folder, &self.config.stock, &mut self.read_cache).map_err(Error::Course)
    }

    /// Returns the files that the last [`read_course`](Self::read_course) looked for.
    pub fn source_files(&self) -> &SourceFiles {
        self.read_cache.source_files()
    }

    /// Writes the pages and the files they load. The site can be served as soon as this returns.
    pub fn write(&mut self, course: &Course) -> Result<WrittenPages, Error> {
        let mut assets = self.write_static_assets()?;
        self.write_course_assets(course, &mut assets)?;

        self.render_cache.evict_stale(course, &assets);
        let pages = pages::render_all(course, &assets, &self.config.url, &self.render_cache)?;
        self.author_files.write(&self.config.out, &course.files, &pages)?;
        if self.steps.verification == Verification::BeforeWriting {
            self.write_oembeds_and_verify(course, &pages)?;
        }

        let Config { out, url, asset_source, .. } = &self.config;
        let changed_count = self.page_files.replace(out, &pages)?;
        match sitemap::render(course, url) {
            Some(xml) => files::write(&out.join("sitemap.xml"), xml.as_bytes())?,
            None => files::remove_with_copies(&out.join("sitemap.xml"))?,
        }
        files::write(&out.join("robots.txt"), sitemap::robots_txt(url).as_bytes())?;
        if *asset_source == AssetSource::StockSite {
            let path = out.join("manifest.webmanifest");
            let original = match &self.stock_manifest {
                Some(text) => text,
                None => self.stock_manifest.insert(files::read_text(&path)?),
            };
            files::write(&path, stock::rebrand_manifest(original, course)?.as_bytes())?;
        }
        self.author_files.remove_stale(out)?;
        Ok(WrittenPages { pages, changed_count })
    }

    /// Runs the remaining steps, which an author doesn't have to wait for to see an edit.
    pub fn finish(&mut self, course: &Course, written: &WrittenPages) -> Result<(), Error> {
        if self.steps.indexing == Indexing::AfterPages {
            self.search_writer().write_draft(course)?;
        }
        if self.steps.verification == Verification::AfterWriting {
            self.write_oembeds_and_verify(course, &written.pages)?;
        }
        #[cfg(feature = "finish")]
        if let Some(effort) = self.steps.compression {
            compression::compress_site(&self.config.out, effort, &self.disk_cache)?;
            self.disk_cache.prune()?;
        }
        match self.config.mode {
            Mode::Release => {
                service_worker::write_enabled(&self.config.out)?;
                static_hosts::write_settings(&self.config.out)
            }
            Mode::Draft => service_worker::write_disabled(&self.config.out),
        }
    }

    /// Writes a site that only shows the course's errors, so that a draft can be served before its first valid version.
    pub fn write_placeholder(&mut self) -> Result<(), Error> {
        let assets = self.write_static_assets()?;
        let Config { out, url, .. } = &self.config;
        let html = placeholder::render(&assets, url);
        files::write(&out.join("index.html"), html.as_bytes())?;
        files::write(&out.join(paths::NOT_FOUND), html.as_bytes())?;
        service_worker::write_disabled(out)
    }

    /// Returns a writer for the search index, which can be moved to another thread.
    ///
    /// A draft with [`AssetSource::StockSite`] leaves indexing to its caller, so that no edit has to wait for it.
    pub fn search_writer(&self) -> SearchWriter {
        let Config { style_folder, out, build_inputs, .. } = &self.config;
        SearchWriter {
            pagefind_program: build_inputs.pagefind.clone(),
            style_folder: style_folder.clone(),
            out: out.clone(),
        }
    }

    /// Writes the assets that don't depend on the course.
    fn write_static_assets(&mut self) -> Result<Assets, Error> {
        if let Some(assets) = &self.stock_assets {
            return Ok(assets.clone());
        }
        let Config { style_folder, out, asset_source, mode, build_inputs, .. } = &self.config;
        let mut assets = self.load_assets_from_source()?;

        css::write_all(style_folder, out, self.steps.css_naming, &mut assets)?;
        for bundle in bundles::ALL {
            assets.bundles.insert(bundle.name, bundle.write(style_folder, out)?);
        }
        assets.file_reader_folder = prebuilt::install_file_reader(build_inputs.file_reader.as_deref(), out)?;
        assets.editor_js = prebuilt::install_editor(build_inputs.editor.as_deref(), out)?;
        assets.offline_js = service_worker::write_registration_script(out)?;
        if matches!(self.steps.indexing, Indexing::AfterPages | Indexing::ByCaller) {
            assets.search_js = self.search_writer().write_draft_dialog()?;
        }
        let has_live_reload = match asset_source {
            AssetSource::Trunk | AssetSource::Project(_) => live_reload::has_status_file(out),
            // `cutset serve` reports the status from memory.
            AssetSource::StockSite => *mode == Mode::Draft,
        };
        if has_live_reload {
            assets.live_reload_js = Some(live_reload::write_script(out)?);
        }
        // Pages fetch this to find out whether a room is open. On a static host, none ever is.
        files::write(&out.join("room"), b"{}")?;
        assets.remove_stale_files(out)?;

        if *asset_source == AssetSource::StockSite {
            self.stock_assets = Some(assets.clone());
        }
        Ok(assets)
    }

    fn load_assets_from_source(&self) -> Result<Assets, Error> {
        let out = &self.config.out;
        match &self.config.asset_source {
            AssetSource::Trunk => {
                let mut assets = trunk::load(out)?;
                trunk::join_page_script(out, &mut assets)?;
                #[cfg(feature = "finish")]
                if self.config.mode == Mode::Release {
                    self.optimise_wasm(&mut assets)?;
                }
                Ok(assets)
            }
            AssetSource::Project(folder) => project::copy_assets(folder, out),
            // The stock site is itself a finished Trunk build.
            AssetSource::StockSite => trunk::load(out),
        }
    }

    #[cfg(feature = "finish")]
    fn optimise_wasm(&self, assets: &mut Assets) -> Result<(), Error> {
        let BuildInputs { binaryen, linked_wasm, wasm_bindgen, .. } = &self.config.build_inputs;
        let Some(binaryen) = binaryen else { return Ok(()) };
        let split_inputs = match (linked_wasm, wasm_bindgen) {
            (Some(linked_wasm), Some(wasm_bindgen)) => Some(wasm::SplitInputs { linked_wasm, wasm_bindgen }),
            _ => None,
        };
        wasm::optimise(assets, &self.config.out, binaryen, split_inputs, &self.disk_cache)
    }

    /// Writes the search index and the link previews, if the pages need their names.
    fn write_course_assets(&self, course: &Course, assets: &mut Assets) -> Result<(), Error> {
        if self.steps.indexing == Indexing::BeforePages {
            assets.search_js = self.search_writer().write_hashed(course)?;
        }
        if self.steps.has_link_previews {
            let options = link_previews::Options {
                out: &self.config.out,
                previous_site: self.config.build_inputs.previous_site.as_deref(),
                style_folder: &self.config.style_folder,
                should_draw_missing: self.config.mode == Mode::Release,
            };
            assets.preview_images = link_previews::write_all(course, &options)?;
        }
        Ok(())
    }

    /// Frames link to their oEmbed files, so those have to exist before links are checked.
    fn write_oembeds_and_verify(&mut self, course: &Course, pages: &[TextFile]) -> Result<(), Error> {
        let Config { out, url, .. } = &self.config;
        self.oembed_files.replace(out, &frames::oembed_files(course, url))?;
        self.verifier.verify(out, url, pages)
    }
}
