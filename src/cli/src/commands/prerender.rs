//! `cutset prerender`: writes the site's pages, as a step of Cutset's own build.
//!
//! With `--resident`, each line on standard input requests a rebuild. The reply is `written N` as soon as the N changed
//! pages can be served, followed by `checked`. Either line can be `failed` instead, which ends the reply; the reason
//! goes to standard error.

use std::io::stdin;
use std::path::PathBuf;

use site_generator::{AssetSource, BuildInputs, Config, Mode, SiteUrl, SiteWriter};

use super::warnings;
use crate::error::CliError;
use crate::{output, stock};

#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Options {
    /// The course's folder
    #[arg(long, default_value = "content")]
    content: PathBuf,
    /// The folder with the stylesheets
    #[arg(long, default_value = "style")]
    style: PathBuf,
    /// The site's folder, which holds Trunk's output unless --early is given
    #[arg(long, env = "TRUNK_STAGING_DIR", default_value = "dist")]
    out: PathBuf,
    /// The URL of the published site, used by the sitemap, link previews and the 404 page
    #[arg(long, env = "CUTSET_URL")]
    url: Option<SiteUrl>,
    /// The previous build of the site, whose link preview images are reused
    #[arg(long, env = "TRUNK_DIST_DIR")]
    last: Option<PathBuf>,
    /// The folder of the npm package `binaryen`, which shrinks the WASM
    #[arg(long, env = "CUTSET_BINARYEN")]
    binaryen: Option<PathBuf>,
    /// A `pagefind` program to use instead of the built-in one; without it, --quick keeps the existing search index
    #[arg(long, env = "CUTSET_PAGEFIND")]
    pagefind: Option<PathBuf>,
    /// The folder with the playground's compiled file reader; without it, the site keeps its current one, if any
    #[arg(long, env = "CUTSET_READER")]
    reader: Option<PathBuf>,
    /// The bundled code editor; without it, the site keeps its current one or uses a plain text box
    #[arg(long, env = "CUTSET_EDITOR")]
    editor: Option<PathBuf>,
    /// The linker's WASM output, with relocations, to split into chunks
    #[arg(long, env = "CUTSET_LINKED", requires = "wasm_bindgen")]
    linked: Option<PathBuf>,
    /// The `wasm-bindgen` program that generates the glue for the first chunk
    #[arg(long, env = "CUTSET_WASM_BINDGEN")]
    wasm_bindgen: Option<PathBuf>,
    /// Skip the slow steps: shrinking the WASM, drawing link previews and compressing
    #[arg(long, env = "CUTSET_QUICK")]
    quick: bool,
    /// Write a draft straight from this project folder, without Trunk; labs are still images until the app is compiled
    #[arg(long, value_name = "PROJECT", requires = "quick")]
    early: Option<PathBuf>,
    /// Keep running, and rebuild the draft for each line on standard input
    #[arg(long, requires = "early")]
    resident: bool,
    /// A folder that caches shrunk WASM and compressed files between builds
    #[arg(long)]
    cache: Option<PathBuf>,
}

impl Options {
    fn to_config(&self) -> Config {
        Config {
            course_folder: self.content.clone(),
            stock: stock::lessons(),
            style_folder: self.style.clone(),
            out: self.out.clone(),
            url: self.url.clone().unwrap_or_default(),
            asset_source: self.early.clone().map_or(AssetSource::Trunk, AssetSource::Project),
            mode: if self.quick { Mode::Draft } else { Mode::Release },
            build_inputs: BuildInputs {
                binaryen: self.binaryen.clone(),
                linked_wasm: self.linked.clone(),
                wasm_bindgen: self.wasm_bindgen.clone(),
                pagefind: self.pagefind.clone(),
                file_reader: self.reader.clone(),
                editor: self.editor.clone(),
                previous_site: self.last.clone(),
                cache_folder: self.cache.clone(),
            },
        }
    }
}

pub(crate) fn run(options: &Options) -> Result<(), CliError> {
    let mut writer = SiteWriter::new(options.to_config());
    if options.resident {
        handle_requests(&mut writer);
        return Ok(());
    }
    let course = writer.read_course()?;
    warnings::report(&course.warnings, false)?;
    let pages = writer.write(&course)?;
    writer.finish(&course, &pages)?;
    output::println(format_args!("{} pages in {}", pages.count(), options.out.display()));
    Ok(())
}

/// Runs until standard input is closed.
fn handle_requests(writer: &mut SiteWriter) {
    for _request in stdin().lines().map_while(Result::ok) {
        if let Err(error) = rebuild(writer) {
            output::eprintln(error);
            output::println("failed");
        }
    }
}

fn rebuild(writer: &mut SiteWriter) -> Result<(), CliError> {
    let course = writer.read_course()?;
    warnings::report(&course.warnings, false)?;
    let pages = writer.write(&course)?;
    output::println(format_args!("written {}", pages.changed_count()));
    writer.finish(&course, &pages)?;
    output::println("checked");
    Ok(())
}
