//! Writes the site of somebody's own course over a copy of the stock site's assets.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use course::{Course, ReadCache, Stock};
use maud::{DOCTYPE, html};

use super::address::SiteUrl;
use super::cache::Cache;
use super::compress::{self, Effort};
use super::memo::Memo;
use super::problem::Problem;
use super::search::SearchWriter;
use super::shell::Shell;
use super::verify::Verifier;
use super::{
    attack, draft, dropped, embed_page, files, offline, paths, render, search, sitemap, social, write_bundles,
    write_styles,
};

/// Whether a file of the stock site serves any course. Its home page counts, because it names the others.
pub fn is_asset(path: &str) -> bool {
    let is_about_lessons = [paths::EMBED, "social/", "search", "sitemap.xml", "robots.txt", "plate.png", "."];
    path == "index.html" || !(path.contains(".html") || is_about_lessons.iter().any(|start| path.starts_with(start)))
}

/// The writer of one course's site. It keeps what makes the next version faster.
pub struct CourseWriter {
    content: PathBuf,
    stock: Stock,
    style: PathBuf,
    out: PathBuf,
    url: SiteUrl,
    shell: Shell,
    lessons: ReadCache,
    memo: Memo,
    verifier: Verifier,
    /// The pages of the last version.
    pages: BTreeSet<String>,
}

impl CourseWriter {
    /// `out` must hold the stock site's [assets](is_asset).
    pub fn new(content: &Path, stock: Stock, style: &Path, out: &Path, url: SiteUrl) -> Result<Self, Problem> {
        let mut shell = Shell::read(out)?;
        write_styles(style, out, false, &mut shell)?;
        write_bundles(style, out, &mut shell)?;
        dropped::write_reader(None, out, &mut shell)?;
        attack::write_editor(None, out, &mut shell)?;
        Ok(Self {
            content: content.to_owned(),
            stock,
            style: style.to_owned(),
            out: out.to_owned(),
            url,
            shell,
            lessons: ReadCache::default(),
            memo: Memo::default(),
            verifier: Verifier::default(),
            pages: BTreeSet::new(),
        })
    }

    /// Writes the finished site. `progress` is told each step.
    pub fn build(mut self, progress: impl Fn(&str)) -> Result<Course, Problem> {
        let course = self.read()?;
        progress("Writing the search, the previews and the pages");
        self.shell.search_js = self.search().write(&course)?;
        let place = social::Place { out: &self.out, last: None, style: &self.style, quick: false };
        self.shell.pictures = social::pictures(&course, &place)?;
        self.write_pages(&course)?;
        files::write(&self.out.join("sitemap.xml"), sitemap::sitemap(&course, &self.url).as_bytes())?;
        files::write(&self.out.join("robots.txt"), sitemap::robots(&self.url).as_bytes())?;
        progress("Compressing");
        compress::site(&self.out, Effort::Fast, &Cache::default())?;
        offline::write(&self.out, false)?;
        Ok(course)
    }

    /// Prepares a site whose pages follow the edits. Until a version without errors is written, each page is an empty one
    /// that shows them. Returns the writer of its search.
    pub fn start_preview(&mut self) -> Result<SearchWriter, Problem> {
        let (script, search) = (draft::write_building_script(&self.out)?, self.search());
        let (base, title) = (self.url.base(), "This course has errors");
        let page = html! {
            (DOCTYPE)
            html lang="en" {
                head {
                    meta charset="utf-8";
                    meta name="viewport" content="width=device-width, initial-scale=1";
                    title { (title) }
                    link rel="stylesheet" href={ (base) (self.shell.style_css) };
                    script type="module" src={ (base) (script) } {}
                }
                body { main.lesson { header.lesson-head { div { h1 { (title) } p.deck { "It appears here once they are fixed." } } } } }
            }
        };
        ["index.html", "404.html"].iter().try_for_each(|name| files::write(&self.out.join(name), page.0.as_bytes()))?;
        offline::write(&self.out, true)?;
        search.write_draft_dialog()?;
        self.shell.search_js = search::DRAFT_MODULE.to_owned();
        self.shell.building_js = Some(script);
        Ok(search)
    }

    /// Writes the pages again, unless the course has errors. Returns the course, and whether any page has changed.
    pub fn preview(&mut self) -> Result<(Course, bool), Problem> {
        let course = self.read()?;
        let has_changed = self.write_pages(&course)?;
        Ok((course, has_changed))
    }

    /// Compresses the pages that have changed, for a room on a slow network.
    pub fn compress_preview(&self) -> Result<(), Problem> {
        compress::site(&self.out, Effort::GzipOnly, &Cache::default())
    }

    fn read(&mut self) -> Result<Course, Problem> {
        Course::read_cached(&self.content, &self.stock, &mut self.lessons).map_err(Problem::Course)
    }

    fn search(&self) -> SearchWriter {
        SearchWriter { program: None, styles: self.style.clone(), out: self.out.clone() }
    }

    /// Checks the pages before it writes any, and removes those that the course no longer has.
    fn write_pages(&mut self, course: &Course) -> Result<bool, Problem> {
        self.memo.validate(course, &self.shell);
        let mut pages = render(course, &self.shell, &self.url, &self.memo)?;
        let oembeds = embed_page::oembeds(course, &self.url);
        // The frames link to these, so the check has to find them.
        oembeds.iter().try_for_each(|(path, json)| files::write(&self.out.join(path), json.as_bytes()))?;
        self.verifier.site(&self.out, &self.url, &pages)?;
        pages.extend(oembeds);
        pages.push(self.manifest(course)?);
        let mut has_changed = false;
        for (path, text) in &pages {
            has_changed |= files::update(&self.out.join(path), text.as_bytes())?;
        }
        let old = std::mem::replace(&mut self.pages, pages.into_iter().map(|(path, _)| path).collect());
        old.difference(&self.pages).try_for_each(|path| files::remove_all(&self.out.join(path)))?;
        Ok(has_changed)
    }

    /// Returns the web app manifest with the course's name, as (file within the site, JSON).
    fn manifest(&self, course: &Course) -> Result<(String, String), Problem> {
        const FILE: &str = "manifest.webmanifest";
        let mut manifest: serde_json::Value = serde_json::from_str(&files::read(&self.out.join(FILE))?)
            .map_err(|error| Problem::Shell(format!("{FILE}: {error}")))?;
        for key in ["name", "short_name"] {
            manifest[key] = course.title.as_str().into();
        }
        Ok((FILE.to_owned(), manifest.to_string()))
    }
}
