//! Turns a course and what Trunk built into a finished site: every page whole without a script, every link
//! checked, every text file compressed beside itself.
//!
//! It runs after Trunk. It may be called again on the finished site after an edit of a lesson or a style: addresses of
//! what was built are read back from the home page.
//! It never draws a lab itself (`viz` does) and never judges one (`lesson` does).

mod address;
mod attack;
mod bundle;
#[cfg(feature = "finish")]
mod cache;
mod chrome;
mod code_blocks;
#[cfg(feature = "finish")]
mod compress;
mod contents_page;
mod context;
mod draft;
mod dropped;
mod embed_page;
mod files;
mod glossary_page;
mod glyph;
mod highlight;
mod home_page;
mod lesson_page;
mod memo;
mod moved;
mod offline;
#[cfg(feature = "finish")]
mod optimise;
mod outline;
#[cfg(feature = "finish")]
mod own_course;
mod paper;
mod paths;
mod plate;
mod playground_page;
mod presenter_page;
mod problem;
mod projector;
mod regions;
mod repair_page;
mod room;
mod routes;
mod ruler;
mod scripts;
mod search;
mod shell;
mod sitemap;
mod social;
mod steps;
mod styles;
mod tool;
mod verify;
mod ways_in;
mod whole_page;
mod worksheet;
mod workshops_page;

use std::path::{Path, PathBuf};

use context::Context;
use course::{Course, ReadCache, Stock};

use address::Links;
pub use address::SiteUrl;
#[cfg(feature = "finish")]
pub use files::site_files;
use memo::Memo;
#[cfg(feature = "finish")]
pub use own_course::{CourseWriter, is_asset};
pub use problem::Problem;
pub use search::SearchWriter;
use shell::Shell;

/// The scripts and styles that only some pages fetch.
const BUNDLES: [bundle::Bundle; 7] = [
    room::BUNDLE,
    projector::BUNDLE,
    playground_page::BUNDLE,
    dropped::BUNDLE,
    embed_page::BUNDLE,
    worksheet::BUNDLE,
    attack::BUNDLE,
];

/// Write every page of the site.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// The folder of the course
    #[arg(long, default_value = "content")]
    content: PathBuf,
    /// The folder of the stylesheets
    #[arg(long, default_value = "style")]
    style: PathBuf,
    /// The built site to finish
    #[arg(long, env = "TRUNK_STAGING_DIR", default_value = "dist")]
    pub out: PathBuf,
    /// The address that the site will be published at: for search engines, previews and the page for what is not found
    #[arg(long, env = "CUTSET_URL", default_value = "http://127.0.0.1:8080/")]
    url: SiteUrl,
    /// The site as it was built last: its pictures are taken over
    #[arg(long, env = "TRUNK_DIST_DIR")]
    last: Option<PathBuf>,
    /// The folder of npm's package `binaryen`, to make the WASM smaller with
    #[arg(long, env = "CUTSET_BINARYEN")]
    binaryen: Option<PathBuf>,
    /// The `pagefind` to index the pages with, in place of the built-in one. A quick build without it keeps the search that it has
    #[arg(long, env = "CUTSET_PAGEFIND")]
    pagefind: Option<PathBuf>,
    /// The folder with the code that reads the playground's files; without it, the site keeps the code that it has, if any
    #[arg(long, env = "CUTSET_READER")]
    reader: Option<PathBuf>,
    /// The bundled editor for scripts; without it, the site keeps the one that it has, or else has a plain text box
    #[arg(long, env = "CUTSET_EDITOR")]
    editor: Option<PathBuf>,
    #[command(flatten)]
    parting: Parting,
    /// Leave out smaller WASM, new pictures and compressed copies, which take the longest: for a site that is still being written
    #[arg(long, env = "CUTSET_QUICK")]
    quick: bool,
    /// Write a draft from this project's folder alone, without Trunk: its labs are pictures until their code is there
    #[arg(long, value_name = "PROJECT", requires = "quick")]
    early: Option<PathBuf>,
    /// Keep running, and write the draft again for each line of standard input
    #[arg(long, requires = "early")]
    pub resident: bool,
    /// A folder in which smaller WASM and compressed copies are kept for the next build
    #[arg(long)]
    cache: Option<PathBuf>,
}

/// What it takes to part the page's code.
#[derive(Clone, Debug, clap::Args)]
struct Parting {
    /// The linked WASM, with its relocations, to part
    #[arg(long, env = "CUTSET_LINKED", requires = "wasm_bindgen")]
    linked: Option<PathBuf>,
    /// The `wasm-bindgen` that makes the first part's glue
    #[arg(long, env = "CUTSET_WASM_BINDGEN")]
    wasm_bindgen: Option<PathBuf>,
}

/// Writes a site, and keeps what makes the next time faster.
pub struct Writer<'a> {
    options: &'a Options,
    stock: Stock,
    lessons: ReadCache,
    memo: Memo,
    verifier: verify::Verifier,
    #[cfg(feature = "finish")]
    cache: cache::Cache,
}

/// A site whose pages can be served.
pub struct Written {
    course: Course,
    /// The path and the HTML of each page.
    pub pages: Vec<(String, String)>,
    /// The number of pages that were new or different.
    pub changed: usize,
}

impl<'a> Writer<'a> {
    /// Creates a writer for a course that may use lessons from `stock`.
    pub fn new(options: &'a Options, stock: Stock) -> Self {
        Self {
            options,
            stock,
            lessons: ReadCache::default(),
            memo: Memo::default(),
            verifier: verify::Verifier::default(),
            #[cfg(feature = "finish")]
            cache: cache::Cache::new(options.cache.as_deref()),
        }
    }

    /// Writes the pages and the files that they name.
    pub fn write(&mut self) -> Result<Written, Problem> {
        let Options { content, out, url, .. } = self.options;
        let course = Course::read_cached(content, &self.stock, &mut self.lessons).map_err(Problem::Course)?;
        let shell = self.write_assets(&course)?;
        self.memo.validate(&course, &shell);
        let pages = render(&course, &shell, url, &self.memo)?;
        let mut changed = 0;
        for (path, html) in &pages {
            changed += usize::from(files::update(&out.join(path), html.as_bytes())?);
        }
        files::write(&out.join("sitemap.xml"), sitemap::sitemap(&course, url).as_bytes())?;
        files::write(&out.join("robots.txt"), sitemap::robots(url).as_bytes())?;
        Ok(Written { course, pages, changed })
    }

    /// Writes the code, the styles and the pictures, and returns their addresses.
    fn write_assets(&self, course: &Course) -> Result<Shell, Problem> {
        let Options { out, style, early, quick, .. } = self.options;
        let mut shell = match early {
            Some(project) => draft::shell(project, out)?,
            None => Shell::read(out)?.with_joined_page_script(out)?,
        };
        #[cfg(feature = "finish")]
        if let Some(binaryen) = self.options.binaryen.as_ref().filter(|_| !quick) {
            optimise::site(&mut shell, out, binaryen, &self.options.parting, &self.cache)?;
        }
        write_styles(style, out, early.is_some(), &mut shell)?;
        match (self.search(), early) {
            (Some(_), Some(_)) => shell.search_js = search::DRAFT_MODULE.to_owned(),
            (Some(search), None) => shell.search_js = search.write(course)?,
            (None, _) => {}
        }
        write_bundles(style, out, &mut shell)?;
        dropped::write_reader(self.options.reader.as_deref(), out, &mut shell)?;
        attack::write_editor(self.options.editor.as_deref(), out, &mut shell)?;
        shell.building_js = draft::building_script(out)?;
        sweep(out, &shell)?;
        if early.is_none() {
            let place = social::Place { out, last: self.options.last.as_deref(), style, quick: *quick };
            shell.pictures = social::pictures(course, &place)?;
        }
        Ok(shell)
    }

    /// Returns the writer of the search, unless this build leaves it as it is.
    fn search(&self) -> Option<SearchWriter> {
        let Options { pagefind, style, out, quick, .. } = self.options;
        (pagefind.is_some() || cfg!(feature = "finish") && !quick).then(|| SearchWriter {
            program: pagefind.clone(),
            styles: style.clone(),
            out: out.clone(),
        })
    }

    /// Does what no reader of a page waits for: a draft's search, the check of all links, and compression.
    pub fn finish(&mut self, site: &Written) -> Result<(), Problem> {
        let Options { out, url, quick, .. } = self.options;
        if let (Some(search), Some(_)) = (self.search(), &self.options.early) {
            search.write_draft(&site.course)?;
        }
        for (path, answer) in embed_page::oembeds(&site.course, url) {
            files::update(&out.join(path), answer.as_bytes())?;
        }
        self.verifier.site(out, url, &site.pages)?;
        #[cfg(feature = "finish")]
        if !quick {
            compress::site(out, compress::Effort::Best, &self.cache)?;
            self.cache.prune()?;
        }
        offline::write(out, *quick)
    }
}

/// Every page as (file within the site, HTML).
fn render(course: &Course, shell: &Shell, url: &SiteUrl, memo: &Memo) -> Result<Vec<(String, String)>, Problem> {
    let context = |path: String, links: Links| Context { course, shell, url, memo, links, path };
    let mut pages = vec![
        ("index.html".to_owned(), home_page::render(&context(String::new(), Links::from_page("")))?),
        ("404.html".to_owned(), home_page::not_found(&context("404.html".into(), Links::from_anywhere(url)))),
    ];
    let glossary = context("glossary/".to_owned(), Links::from_page("glossary/"));
    pages.push(("glossary/index.html".to_owned(), glossary_page::render(&glossary)));
    let contents = context("contents/".to_owned(), Links::from_page("contents/"));
    pages.push(("contents/index.html".to_owned(), contents_page::render(&contents)));
    let presenter = context(paths::PRESENTER.to_owned(), Links::from_page(paths::PRESENTER));
    pages.push((format!("{}index.html", paths::PRESENTER), presenter_page::render(&presenter)));
    if let Some(workshops) = &course.workshops {
        let context = context(paths::WORKSHOPS.to_owned(), Links::from_page(paths::WORKSHOPS));
        pages.push((format!("{}index.html", paths::WORKSHOPS), workshops_page::render(&context, workshops)));
    }
    pages.extend(files::each(&course.lessons().collect::<Vec<_>>(), |lesson| {
        let path = lesson.path();
        let own = context(path.clone(), Links::from_page(&path));
        let page = memo.get_or(Some(&lesson.id), "page", || lesson_page::render(&own, lesson))?;
        Ok((format!("{path}index.html"), page))
    })?);
    let playground = context(paths::PLAYGROUND.to_owned(), Links::from_page(paths::PLAYGROUND));
    let playground = memo.get_or(None, paths::PLAYGROUND, || playground_page::render(&playground))?;
    pages.push((format!("{}index.html", paths::PLAYGROUND), playground));
    if !course.repairs.is_empty() {
        let list = context(paths::REPAIRS.to_owned(), Links::from_page(paths::REPAIRS));
        pages.push((format!("{}index.html", paths::REPAIRS), repair_page::list(&list)));
    }
    for (nth, repair) in course.repairs.iter().enumerate() {
        let path = format!("{}{}/", paths::REPAIRS, repair.id);
        let own = context(path.clone(), Links::from_page(&path));
        pages.push((format!("{path}index.html"), repair_page::render(&own, nth)));
    }
    pages.extend(embed_page::all(course, shell, url, memo)?);
    let whole = context(paths::WHOLE_COURSE.to_owned(), Links::from_page(paths::WHOLE_COURSE));
    pages.push((format!("{}index.html", paths::WHOLE_COURSE), whole_page::render(&whole)?));
    for moved in &course.moved {
        let file = format!("{}index.html", moved.from);
        if pages.iter().any(|(path, _)| *path == file) {
            return Err(Problem::Broken(vec![format!("course.toml: a page of the site stands at `{}`", moved.from)]));
        }
        pages.push((file, moved::render(moved, shell, url)));
    }
    Ok(pages)
}

/// Writes the scripts that are part of this program.
fn write_bundles(style: &Path, out: &Path, shell: &mut Shell) -> Result<(), Problem> {
    for bundle in BUNDLES {
        shell.bundles.insert(bundle.stem, bundle.write(style, out)?);
    }
    shell.offline_js = offline::write_script(out)?;
    room::write_none(out)
}

/// Writes the stylesheets. Their names are made from their content, except in a draft.
fn write_styles(folder: &Path, out: &Path, draft: bool, shell: &mut Shell) -> Result<(), Problem> {
    let write = |stem: &str, css: String| {
        if !draft {
            return files::write_named(out, stem, "css", &css);
        }
        let name = format!("{stem}.css");
        files::write(&out.join(&name), css.as_bytes()).map(|()| name)
    };
    shell.style_css = write("site", styles::join(folder)?)?;
    shell.pages_css = write("pages", styles::layer(folder, "pages.css", "page")?)?;
    shell.print_css = write("print", styles::layer(folder, "print.css", "print")?)?;
    Ok(())
}

/// Removes what earlier runs made under names that no page uses any more.
fn sweep(out: &Path, shell: &Shell) -> Result<(), Problem> {
    for path in files::walk(out)?.iter().filter(|path| path.parent() == Some(out)) {
        let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
        let ours = [
            ("site-", ".css"),
            ("pages-", ".css"),
            ("print-", ".css"),
            ("app-", ".js"),
            ("app-", ".wasm"),
            ("part-", ".wasm"),
            ("offline-", ".js"),
        ];
        let is_ours = ours.iter().any(|(start, end)| name.starts_with(start) && name.ends_with(end));
        let own = [&shell.style_css, &shell.pages_css, &shell.print_css, &shell.offline_js];
        let mut used = own.into_iter().chain([&shell.app_js, &shell.app_wasm]).chain(shell.parts.values().flatten());
        if is_ours && !used.any(|used| *used == name) {
            files::remove_all(path)?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests;
