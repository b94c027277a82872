//! Turns a course and what Trunk built into a finished site: every page whole without a script, every link
//! checked, every text file compressed beside itself.
//!
//! Trunk calls it once, when all else is built. It may be called again on the finished site after an edit of
//! a lesson or a style: addresses of what was built are read back from the home page.
//! It never draws a lab itself (`app` does) and never judges one (`lesson` does).

mod address;
mod bundle;
mod chrome;
mod contents_page;
mod dropped;
mod early;
mod embed_page;
mod files;
mod glossary_page;
mod glyph;
mod home_page;
mod lesson_page;
mod moved;
mod offline;
#[cfg(feature = "finish")]
mod optimise;
mod outline;
mod paper;
mod plate;
mod playground_page;
mod presenter_page;
mod projector;
mod regions;
mod room;
mod scripts;
mod search;
mod shell;
mod sitemap;
mod social;
mod styles;
mod tool;
mod verify;
mod whole_page;
mod worksheet;
mod workshops_page;

use std::fmt;
use std::path::{Path, PathBuf};

use lesson::Course;

use address::{Links, SiteUrl};
use chrome::Context;
use shell::Shell;

use crate::out;

/// The scripts and styles that only some pages fetch.
const BUNDLES: [bundle::Bundle; 6] =
    [room::BUNDLE, projector::BUNDLE, playground_page::BUNDLE, dropped::BUNDLE, embed_page::BUNDLE, worksheet::BUNDLE];

/// Write every page of the site.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Options {
    /// The folder of the course
    #[arg(long, default_value = "content")]
    content: PathBuf,
    /// The folder of the stylesheets
    #[arg(long, default_value = "style")]
    style: PathBuf,
    /// The built site to finish
    #[arg(long, env = "TRUNK_STAGING_DIR", default_value = "dist")]
    out: PathBuf,
    /// The address that the site will be published at: for search engines, previews and the page for what is not found
    #[arg(long, env = "CUTSET_URL", default_value = "http://127.0.0.1:8080/")]
    url: SiteUrl,
    /// The site as it was built last: its pictures are taken over
    #[arg(long, env = "TRUNK_DIST_DIR")]
    last: Option<PathBuf>,
    /// The folder of npm's package `binaryen`, to make the WASM smaller with
    #[arg(long, env = "CUTSET_BINARYEN")]
    binaryen: Option<PathBuf>,
    /// The `pagefind` to index the pages for the search with; without it, the site keeps the search that it has, if any
    #[arg(long, env = "CUTSET_PAGEFIND")]
    pagefind: Option<PathBuf>,
    /// The folder with the code that reads the playground's files; without it, the site keeps the code that it has, if any
    #[arg(long, env = "CUTSET_READER")]
    reader: Option<PathBuf>,
    #[command(flatten)]
    parting: Parting,
    /// Leave out smaller WASM, new pictures and compressed copies, which take the longest: for a site that is still being written
    #[arg(long, env = "CUTSET_QUICK")]
    quick: bool,
    /// Write a site from this project's folder alone, before Trunk has built anything: its labs are pictures that wait
    #[arg(long, value_name = "PROJECT", requires = "quick")]
    early: Option<PathBuf>,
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

/// Why a site could not be finished.
#[derive(Debug)]
pub(crate) enum Problem {
    /// A file could not be read or written.
    Io(PathBuf, std::io::Error),
    /// What Trunk should have left is not there.
    Shell(String),
    /// A stylesheet can't be joined.
    Style(String),
    /// The course is wrong in these places.
    Course(Vec<lesson::Problem>),
    /// A lab, by its id, can't be run.
    Lab(String, String),
    /// The pages are wrong in these places.
    Broken(Vec<String>),
}

impl Problem {
    fn io(path: &Path, source: std::io::Error) -> Self {
        Self::Io(path.to_owned(), source)
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Io(path, source) => write!(f, "{}: {source}", path.display()),
            Self::Shell(what) | Self::Style(what) => f.write_str(what),
            Self::Course(problems) => crate::problem::Problem::of_course(problems).fmt(f),
            Self::Lab(id, why) => write!(f, "lab {id}: {why}"),
            Self::Broken(findings) => f.write_str(&findings.join("\n")),
        }
    }
}

impl std::error::Error for Problem {}

/// Finishes the site and says on stdout what was made.
///
/// # Errors
/// What is wrong with the course, with what was built, or with the pages as written.
pub(crate) fn run(options: &Options) -> Result<(), Problem> {
    let course = Course::read(&options.content).map_err(Problem::Course)?;
    let mut shell = match &options.early {
        Some(project) => early::shell(project, &options.out)?,
        None => Shell::read(&options.out)?,
    };
    shell.join_page_script(&options.out)?;
    #[cfg(feature = "finish")]
    if let Some(binaryen) = options.binaryen.as_ref().filter(|_| !options.quick) {
        optimise::site(&mut shell, &options.out, binaryen, &options.parting)?;
    }
    write_styles(&options.style, &options.out, &mut shell)?;
    if let Some(pagefind) = &options.pagefind {
        shell.search_js = search::write(&course, pagefind, &options.style, &options.out)?;
    }
    for bundle in BUNDLES {
        shell.bundles.insert(bundle.stem, bundle.write(&options.style, &options.out)?);
    }
    dropped::write_reader(options.reader.as_deref(), &options.out, &mut shell)?;
    room::write_none(&options.out)?;
    shell.offline_js = offline::write_script(&options.out)?;
    sweep(&options.out, &shell)?;
    let place =
        social::Place { out: &options.out, last: options.last.as_deref(), style: &options.style, quick: options.quick };
    shell.pictures = social::pictures(&course, &place)?;

    let pages = render(&course, &shell, &options.url)?;
    for (path, html) in &pages {
        files::write(&options.out.join(path), html.as_bytes())?;
    }
    for (name, text) in
        [("sitemap.xml", sitemap::sitemap(&course, &options.url)), ("robots.txt", sitemap::robots(&options.url))]
    {
        files::write(&options.out.join(name), text.as_bytes())?;
    }
    verify::site(&options.out, &options.url, &pages)?;
    if !options.quick {
        files::compress(&options.out, cfg!(feature = "finish"))?;
    }
    offline::write(&options.out, options.quick)?;
    out::line(format_args!("{} pages in {}", pages.len(), options.out.display()));
    Ok(())
}

/// Every page as (file within the site, HTML).
fn render(course: &Course, shell: &Shell, url: &SiteUrl) -> Result<Vec<(String, String)>, Problem> {
    let context = |path: String, links: Links| Context { course, shell, url, links, path };
    let mut pages = vec![
        ("index.html".to_owned(), home_page::render(&context(String::new(), Links::from_page("")))?),
        ("404.html".to_owned(), home_page::not_found(&context("404.html".into(), Links::from_anywhere(url)))),
    ];
    let glossary = context("glossary/".to_owned(), Links::from_page("glossary/"));
    pages.push(("glossary/index.html".to_owned(), glossary_page::render(&glossary)));
    let contents = context("contents/".to_owned(), Links::from_page("contents/"));
    pages.push(("contents/index.html".to_owned(), contents_page::render(&contents)));
    let presenter = context(presenter_page::PATH.to_owned(), Links::from_page(presenter_page::PATH));
    pages.push((format!("{}index.html", presenter_page::PATH), presenter_page::render(&presenter)));
    if let Some(workshops) = &course.workshops {
        let context = context(workshops_page::PATH.to_owned(), Links::from_page(workshops_page::PATH));
        pages.push((format!("{}index.html", workshops_page::PATH), workshops_page::render(&context, workshops)));
    }
    pages.extend(files::each(&course.lessons().collect::<Vec<_>>(), |lesson| {
        let path = lesson.path();
        let page = lesson_page::render(&context(path.clone(), Links::from_page(&path)), lesson)?;
        Ok((format!("{path}index.html"), page))
    })?);
    let playground = context(playground_page::PATH.to_owned(), Links::from_page(playground_page::PATH));
    pages.push((format!("{}index.html", playground_page::PATH), playground_page::render(&playground)?));
    pages.extend(embed_page::all(course, shell, url)?);
    let whole = context(whole_page::PATH.to_owned(), Links::from_page(whole_page::PATH));
    pages.push((format!("{}index.html", whole_page::PATH), whole_page::render(&whole)?));
    for moved in &course.moved {
        let file = format!("{}index.html", moved.from);
        if pages.iter().any(|(path, _)| *path == file) {
            return Err(Problem::Broken(vec![format!("course.toml: a page of the site stands at `{}`", moved.from)]));
        }
        pages.push((file, moved::render(moved, shell, url)));
    }
    Ok(pages)
}

/// Writes the stylesheet of every page and the one for paper under names made from their content.
fn write_styles(folder: &Path, out: &Path, shell: &mut Shell) -> Result<(), Problem> {
    shell.style_css = files::write_named(out, "site", "css", &styles::join(folder)?)?;
    shell.pages_css = files::write_named(out, "pages", "css", &styles::layer(folder, "pages.css", "page")?)?;
    shell.print_css = files::write_named(out, "print", "css", &styles::layer(folder, "print.css", "print")?)?;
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
