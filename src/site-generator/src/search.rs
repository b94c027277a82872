//! What readers can search: the symptoms, the words of the glossary and the places of each lesson, indexed by Pagefind.
//!
//! A page fetches nothing of it before somebody searches (`src/page/search.js`).

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use course::Course;
use course::routes::Symptom;
use maud::{DOCTYPE, PreEscaped, html};

use super::chrome::lower_figures;
use super::problem::Problem;
use super::shell::without_comments;
use super::styles::squeeze;
use super::{bundle, files, outline, tool};

/// What of Pagefind's own the page needs besides the index: the interface is ours, and the index is small enough to be
/// searched without a worker.
const KEPT: [&str; 3] = ["pagefind.js", "pagefind-entry.json", "wasm.en.pagefind"];

/// Note marks, section numbers and definitions stand within sentences, and are no part of them.
const EXCLUDED: [&str; 3] = [".ref", ".no", ".def"];
/// Results come in few files: each is small, and a search needs most of them.
const FRAGMENTS_MAX: u32 = 4;

/// The address of the module in a draft. It is fixed, so that pages need not wait for the index.
pub(super) const DRAFT_MODULE: &str = "search/search.js";

/// Files as (name within their folder, content).
type Files = Vec<(String, Vec<u8>)>;

/// Writes the search of a site.
pub struct SearchWriter {
    /// The program `pagefind`, if it is used instead of the library. A draft's `cutset` compiles faster without that.
    pub(super) program: Option<PathBuf>,
    pub(super) styles: PathBuf,
    pub(super) out: PathBuf,
}

/// What can be found.
struct Entry {
    /// Its address within the site.
    address: String,
    /// What it belongs to: a lesson, the glossary, or the symptoms.
    group: String,
    /// Plain text.
    title: String,
    /// HTML.
    text: String,
}

impl SearchWriter {
    /// Writes all that the search needs into a folder that is named by its content, so a page never meets the index of
    /// another version. Returns the address of the module to begin with.
    pub(super) fn write(&self, course: &Course) -> Result<String, Problem> {
        let mut content = [self.index(course)?, self.dialog()?].concat();
        content.sort();
        let content: Vec<_> = content.iter().map(|(name, content)| (name.as_str(), content)).collect();
        Ok(format!("{}/search.js", bundle::write_folder("search", &content, &self.out)?))
    }

    /// Writes the search of a draft.
    pub fn write_draft(&self, course: &Course) -> Result<(), Problem> {
        self.write_draft_dialog()?;
        self.write_into_draft(&self.index(course)?)
    }

    /// Writes the part of a draft's search that pages link to.
    pub(super) fn write_draft_dialog(&self) -> Result<(), Problem> {
        self.write_into_draft(&self.dialog()?)
    }

    fn write_into_draft(&self, content: &Files) -> Result<(), Problem> {
        let folder = self.out.join(DRAFT_MODULE).with_file_name("");
        content.iter().try_for_each(|(name, content)| files::write(&folder.join(name), content))
    }

    fn dialog(&self) -> Result<Files, Problem> {
        Ok(vec![
            ("search.js".into(), without_comments(include_str!("../../page/search.js")).into_bytes()),
            ("search.css".into(), squeeze(&files::read(&self.styles.join("search.css"))?).into_bytes()),
        ])
    }

    /// Has Pagefind index each entry as a page of its own.
    fn index(&self, course: &Course) -> Result<Files, Problem> {
        let pages: Vec<(String, String)> =
            entries(course).iter().enumerate().map(|(nth, entry)| (format!("{nth}.html"), page(entry))).collect();
        let mut made = match &self.program {
            Some(program) => {
                let work = self.out.join("search.new");
                let made = index_with_program(program, &pages, &work);
                // Whatever came of it, nothing of this belongs to the site.
                fs::remove_dir_all(&work).map_err(|source| Problem::io(&work, source))?;
                made?
            }
            #[cfg(feature = "finish")]
            None => {
                index_with_library(pages).map_err(|why| Problem::Shell(format!("the search index failed: {why}")))?
            }
            #[cfg(not(feature = "finish"))]
            None => Files::new(),
        };
        made.retain(|(name, _)| KEPT.contains(&name.as_str()) || name.ends_with(".pf_meta") || name.contains('/'));
        Ok(made)
    }
}

fn page(entry: &Entry) -> String {
    let page = html! {
        (DOCTYPE)
        html lang="en" {
            body data-pagefind-meta="group[data-group], address[data-address]" data-group=(entry.group) data-address=(entry.address) {
                h1 data-pagefind-meta="title" data-pagefind-ignore { (entry.title) }
                (PreEscaped(&entry.text))
            }
        }
    };
    page.into_string()
}

#[cfg(feature = "finish")]
fn index_with_library(pages: Vec<(String, String)>) -> Result<Files, Box<dyn std::error::Error>> {
    let config = pagefind::options::PagefindServiceConfig::builder()
        .force_language("en".to_owned())
        .exclude_selectors(EXCLUDED.map(str::to_owned).to_vec())
        .max_fragments(FRAGMENTS_MAX)
        .build();
    tokio::runtime::Builder::new_current_thread().build()?.block_on(async {
        let mut index = pagefind::api::PagefindIndex::new(Some(config))?;
        for (name, html) in pages {
            index.add_html_file(None, Some(format!("/{name}")), html).await?;
        }
        let made = index.get_files().await?.into_iter();
        Ok(made.map(|file| (file.filename.to_string_lossy().replace('\\', "/"), file.contents)).collect())
    })
}

fn index_with_program(program: &Path, pages: &[(String, String)], work: &Path) -> Result<Files, Problem> {
    let (site, made) = (work.join("pages"), work.join("made"));
    pages.iter().try_for_each(|(name, html)| files::write(&site.join(name), html.as_bytes()))?;
    let mut pagefind = Command::new(program);
    pagefind.arg("--site").arg(&site).arg("--output-path").arg(&made).args(["--quiet", "--force-language", "en"]);
    pagefind.args(EXCLUDED.iter().flat_map(|selector| ["--exclude-selectors", selector]));
    tool::run(pagefind.args(["--max-fragments", &FRAGMENTS_MAX.to_string()]))?;
    let read = |name: String| {
        let path = made.join(&name);
        Ok((name, fs::read(&path).map_err(|source| Problem::io(&path, source))?))
    };
    files::site_files(&made)?.into_iter().map(read).collect()
}

/// Adds all names of the terms that a section introduces, so that each of them finds it before any mere mention.
fn with_synonyms(text: String, course: &Course, lesson: &str) -> String {
    let introduced = course.glossary.iter().filter(|term| term.lesson == lesson);
    let marked = introduced.filter(|term| text.contains(&format!("id=\"t-{}\"", term.id)));
    let synonyms = html! { @for term in marked {
        p data-pagefind-weight="6" { (term.term) @if !term.also.is_empty() { ", also: " (term.also.join(", ")) } "." }
    } };
    text + &synonyms.0
}

/// The symptoms, the words of the glossary, and what is in each lesson.
fn entries(course: &Course) -> Vec<Entry> {
    let symptoms = course.symptoms.iter().map(|Symptom { text, also, target }| Entry {
        address: format!("{}#{}", target.path, target.anchor.as_deref().unwrap_or("text")),
        group: "Symptoms".into(),
        title: format!("“{text}”"),
        text: html! { p { "See " (target.number) " " (target.title) "." } @if !also.is_empty() { p { "Also: " (also.join(", ")) "." } } }.0,
    });
    let terms = course.glossary.iter().map(|term| {
        let also = if term.also.is_empty() { String::new() } else { format!("<p>Also: {}.</p>", term.also.join(", ")) };
        Entry {
            address: format!("glossary/#{}", term.id),
            group: "Glossary".into(),
            title: term.term.clone(),
            text: format!("<p>{}</p>{also}", lower_figures(&term.definition)),
        }
    });
    let places = course.lessons().flat_map(|lesson| {
        outline::places(lesson).into_iter().map(|place| Entry {
            address: format!("{}#{}", lesson.path(), place.anchor),
            group: format!("{}. {}", lesson.meta.number, lesson.meta.title),
            title: place.name(),
            text: with_synonyms(place.text, course, &lesson.id),
        })
    });
    symptoms.chain(terms).chain(places).collect()
}
