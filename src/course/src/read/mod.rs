//! Reads a course from its folder: the map, the home page, and each lesson that is written.
//!
//! Reading goes on after a problem, so that an author sees all of them at once.

mod arithmetic;
mod attack;
mod blocks;
mod board;
mod build;
mod cache;
mod catalog;
mod front_matter;
mod frozen;
mod glossary;
pub mod lab_file;
mod lesson_text;
mod links;
mod markdown;
mod moved;
mod names;
mod numbers;
mod page;
mod prevented;
mod promise;
mod prose;
mod prose_controls;
mod real_systems;
mod repairs;
mod routes;
mod settings;
mod spec;
mod targets;
mod toml_text;
mod values;
mod worksheet;
mod workshops;

use std::fs;
use std::path::Path;

pub use cache::ReadCache;
use catalog::{Catalog, Listed, SourceFile};
pub(crate) use catalog::{stock_lessons, stock_repairs};
use front_matter::split;
use links::Links;
use markdown::plain;
use page::ReadPage;
use spec::{CourseSpec, FrontSpec, HomeSpec};
use targets::{Site, Targets};
use toml::Spanned;
use toml_text::TomlText;

use crate::course::{Block, Course, Entry, Home, Lesson, Origin, Page, Part, Term};
use crate::problem::{Problem, Problems, suggest};
use crate::repair::Repair;
use crate::stock::Stock;
use crate::{saved, whole};
use labs::Size;

/// The largest file of a course. The longest stock lesson has a twentieth of it.
const FILE_BYTES_MAX: u64 = 1 << 20;
/// The promise of a course that makes none.
const DEFAULT_PROMISE: &str = "A course on distributed systems, with labs that run in your browser.";

/// Reads the whole course.
pub(crate) fn course(dir: &Path, stock: &Stock, cache: &mut ReadCache) -> Result<Course, Vec<Problem>> {
    let mut reader = CourseReader {
        dir,
        stock,
        takes_stock: false,
        cache,
        found: Vec::new(),
        warnings: Vec::new(),
        links: Vec::new(),
    };
    let mut course = reader.course();
    let CourseReader { mut found, links, .. } = reader;
    found.extend(links::check(&links));
    if let Some(course) = &mut course {
        links::mark_moments(&links, course, &mut found);
    }
    found.sort();
    found.dedup();
    match course {
        Some(course) if found.is_empty() => Ok(course),
        _ => Err(found),
    }
}

/// The state of reading a course.
struct CourseReader<'a> {
    dir: &'a Path,
    stock: &'a Stock,
    /// Whether the stock course fills in the pages and lists that this one lacks.
    takes_stock: bool,
    cache: &'a mut ReadCache,
    found: Vec<Problem>,
    warnings: Vec<Problem>,
    links: Vec<Links>,
}

impl CourseReader<'_> {
    fn course(&mut self) -> Option<Course> {
        let (file, text) = self.open(&SourceFile::Own("course.toml".to_owned()))?;
        let toml = TomlText { text: &text, first_line: 1 };
        let mut problems = Problems::of(&file);
        let course = self.course_of(&file, toml, &mut problems);
        self.found.extend(problems.into_vec());
        course
    }

    /// `problems` are those of `course.toml`.
    fn course_of(&mut self, file: &str, toml: TomlText<'_>, problems: &mut Problems<'_>) -> Option<Course> {
        let repaired = toml.repair(&[], problems, |text| toml::from_str::<CourseSpec>(text).map(drop))?;
        // Without all of its lessons, every link to the missing ones would look wrong.
        if repaired.removed.iter().any(|table| table == "part") {
            return None;
        }
        let spec: CourseSpec = toml::from_str(&repaired.text).ok()?;
        let catalog = Catalog::resolve(&spec, toml, self.dir, self.stock, problems)?;
        self.takes_stock = catalog.is_short_form;
        if catalog.is_short_form { &mut self.warnings } else { &mut self.found }
            .extend(catalog.unlisted_files(self.dir));

        let mut targets = catalog.targets();
        let own_terms = self.terms(self.own_file("glossary.toml"), &targets);
        let stock_terms = self.terms(self.stock_file("glossary.toml"), &targets);
        targets.terms = glossary::with_stock_terms(own_terms.clone(), stock_terms);
        self.cache.validate(catalog.lessons().map(|(_, lesson)| lesson.title.clone()).collect(), &targets);

        let promise = spec.promise.clone().unwrap_or_else(|| DEFAULT_PROMISE.to_owned());
        let home = self.home(&targets, &spec.title, &promise);
        let parts = catalog.parts.iter().map(|part| Part {
            id: part.id.clone(),
            title: part.title.clone(),
            blurb: part.blurb.clone(),
            entries: part.lessons.iter().map(|listed| self.entry(&part.id, listed, &catalog, &targets)).collect(),
        });
        let parts: Vec<Part> = parts.collect();
        let tracks = self.tracks(&spec.track, file, toml, &parts, &targets);
        let workshops = self.workshops(&parts, &targets, tracks);
        let (routes, symptoms) = (self.routes(&parts, &targets), self.symptoms(&parts, &targets));
        let (moved, frozen) = (moved::read(&spec.moved, toml, &targets, problems), self.frozen(&targets));
        let repairs = self.repairs(spec.repairs.as_deref(), &parts, toml, problems);
        let mut course = Course {
            repairs,
            title: spec.title,
            promise,
            parts,
            home: home?,
            workshops,
            glossary: Vec::new(),
            routes,
            symptoms,
            moved,
            frozen,
            warnings: core::mem::take(&mut self.warnings),
        };
        let literal = course.pages().flat_map(|page| page.literal_markup.iter().map(move |markup| (page, markup)));
        let warning = |(page, (&line, &(what, help))): (&Page, (&usize, &(&str, &str)))| Problem {
            file: page.file.clone(),
            line,
            what: what.to_owned(),
            help: help.to_owned(),
        };
        let literal: Vec<Problem> = literal.map(warning).collect();
        course.warnings.extend(literal);
        let is_used = |term: &Term| {
            let is_own = self.takes_stock && own_terms.contains(term);
            is_own || !targets.is_left_out(&term.lesson) || course.pages().any(|page| page.terms.contains(&term.id))
        };
        course.glossary = targets.terms.iter().filter(|term| is_used(term)).cloned().collect();
        Some(course)
    }

    fn entry(&mut self, part: &str, listed: &Listed, catalog: &Catalog, targets: &Targets) -> Entry {
        let lesson = listed.file.as_ref().and_then(|file| {
            let origin = match file {
                SourceFile::Stock(_) => Origin::Stock,
                SourceFile::Own(_) if targets.is_remix && catalog.is_stock_id(&listed.id) => Origin::Adapted,
                SourceFile::Own(_) => Origin::Own,
            };
            self.lesson(part, listed, file, origin, targets)
        });
        let meta = lesson.as_ref().map(|lesson| &lesson.meta);
        let title = listed.title.clone().or_else(|| Some(meta?.title.clone())).unwrap_or_default();
        let blurb = listed.blurb.clone().or_else(|| Some(meta?.deck.clone())).unwrap_or_default();
        Entry { id: listed.id.clone(), number: listed.number, title, blurb, lesson }
    }

    /// Reads the listed repairs. Without a list, a course has the stock repairs if a lesson links to their page.
    fn repairs(
        &mut self,
        listed: Option<&[Spanned<String>]>,
        parts: &[Part],
        toml: TomlText<'_>,
        problems: &mut Problems<'_>,
    ) -> Vec<Repair> {
        let lessons = parts.iter().flat_map(|part| &part.entries).filter_map(|entry| entry.lesson.as_ref());
        let mut blocks = lessons.flat_map(|lesson| &lesson.page.body);
        let stock_ids = stock_repairs(self.stock);
        let ids: Vec<(String, usize)> = match listed {
            Some(listed) => listed.iter().map(|id| (id.get_ref().clone(), toml.line(&id.span()))).collect(),
            None if blocks
                .any(|block| matches!(block, Block::Html(html) if html.contains("href=\"../../repairs/"))) =>
            {
                stock_ids.iter().map(|id| (id.clone(), 1)).collect()
            }
            None => Vec::new(),
        };
        let mut repairs = Vec::new();
        for (nth, (id, line)) in ids.iter().enumerate() {
            build::check_id(id, *line, problems);
            let name = format!("repairs/{id}.toml");
            let stock = || self.stock.file(&name).map(|_| SourceFile::Stock(name.clone()));
            match self.own_file(&name).or_else(stock) {
                _ if !build::is_id(id) => {}
                _ if ids[..nth].iter().any(|(earlier, _)| earlier == id) => {
                    problems.add(*line, format!("the repair `{id}` is listed twice"), "once is enough");
                }
                Some(source) => match self.open(&source).map(|(file, text)| Repair::parse(id, &file, &text)) {
                    Some(Ok(repair)) => repairs.push(repair),
                    found => self.found.extend(found.and_then(Result::err).into_iter().flatten()),
                },
                None => {
                    let help = format!("write {name}, or {}", suggest(id, stock_ids.iter().map(String::as_str)));
                    problems.add(*line, format!("there is no repair `{id}`"), help);
                }
            }
        }
        repairs
    }

    /// Reads a glossary. Without a file it is empty.
    fn terms(&mut self, file: Option<SourceFile>, targets: &Targets) -> Vec<Term> {
        let Some((file, text)) = file.and_then(|file| self.open(&file)) else { return Vec::new() };
        let mut problems = Problems::of(&file);
        let terms = glossary::read(&text, targets, &mut problems);
        self.found.extend(problems.into_vec());
        terms
    }

    /// Reads the course's home page, or else the stock one, which gets this title and deck.
    fn home(&mut self, targets: &Targets, title: &str, deck: &str) -> Option<Home> {
        let stock = self.stock_file("home.md").filter(|_| self.own_file("home.md").is_none());
        let is_stock = stock.is_some();
        let (file, text) = self.open(&stock.unwrap_or_else(|| SourceFile::Own("home.md".to_owned())))?;
        let mut problems = Problems::of(&file);
        let site = Site { targets, here: "" };
        let home = split(&text, &mut problems).and_then(|(front, body)| {
            let spec = front.parse::<HomeSpec>(&mut problems);
            let read = page::read(body.text, body.first_line, None, &site, &mut self.cache.measured, &mut problems);
            let page = self.keep_links(None, &file, read);
            let spec = spec?;
            if is_stock {
                let page = Page { origin: Origin::Stock, ..page };
                return Some(Home { title: title.to_owned(), deck: deck.to_owned(), page });
            }
            Some(Home {
                title: plain(&spec.title, front.line_of_key("title"), &mut problems),
                deck: plain(&spec.deck, front.line_of_key("deck"), &mut problems),
                page,
            })
        });
        self.found.extend(problems.into_vec());
        home
    }

    fn lesson(
        &mut self,
        part: &str,
        listed: &Listed,
        source: &SourceFile,
        origin: Origin,
        targets: &Targets,
    ) -> Option<Lesson> {
        let (file, text) = self.open(source)?;
        if let Some((lesson, links)) = self.cache.get(&file, &text) {
            self.links.push(links);
            return Some(lesson);
        }
        let mut problems = Problems::of(&file);
        let Listed { id, number, .. } = listed;
        let site = Site { targets, here: &format!("{part}/{id}/") };
        let lesson = split(&text, &mut problems).and_then(|(front, body)| {
            let spec = front.parse::<FrontSpec>(&mut problems);
            let mut read =
                page::read(body.text, body.first_line, Some(*number), &site, &mut self.cache.measured, &mut problems);
            // The presenter's timer goes by the speaker notes, so the lesson does too.
            let estimate = match read.page.notes().map(|notes| notes.minutes).sum() {
                0 => u32::try_from(whole::lesson_minutes(&read.page).max(1)).unwrap_or(u32::MAX),
                planned => planned,
            };
            let meta = spec
                .map(|spec| front_matter::meta(spec, listed, estimate, front, &site, &mut read.wanted, &mut problems));
            let page = Page { bare: numbers::bare(front.text, body), origin, ..self.keep_links(Some(id), &file, read) };
            check_sizes(&page, &mut problems);
            if !targets.is_remix {
                blocks::check_recalls(&page, *number, &targets.numbers, &mut problems);
            }
            if origin != Origin::Stock {
                glossary::check_text(&targets.terms, body, &mut problems);
            }
            Some(Lesson { id: id.clone(), part: part.to_owned(), meta: meta?, page })
        });
        let problems = problems.into_vec();
        if let (Some(lesson), Some(links), []) = (&lesson, self.links.last(), &problems[..]) {
            self.cache.insert(file, text, lesson.clone(), links.clone());
        }
        self.found.extend(problems);
        lesson
    }

    /// Keeps a page's links to be checked later, and gives the page its file.
    fn keep_links(&mut self, lesson: Option<&str>, file: &str, read: ReadPage) -> Page {
        let ReadPage { page, anchors, wanted } = read;
        self.links.push(Links { lesson: lesson.map(str::to_owned), file: file.to_owned(), anchors, wanted });
        Page { file: file.to_owned(), ..page }
    }

    /// Returns the course's file of this name, if it has one.
    fn own_file(&self, name: &str) -> Option<SourceFile> {
        self.dir.join(name).exists().then(|| SourceFile::Own(name.to_owned()))
    }

    /// Returns the stock course's file of this name, if this course takes stock files.
    fn stock_file(&self, name: &str) -> Option<SourceFile> {
        (self.takes_stock && self.stock.file(name).is_some()).then(|| SourceFile::Stock(name.to_owned()))
    }

    /// Returns a file's name for messages, and its text.
    fn open(&mut self, source: &SourceFile) -> Option<(String, String)> {
        let path = match source {
            SourceFile::Stock(name) => return Some((format!("(stock) {name}"), self.stock.file(name)?.to_owned())),
            SourceFile::Own(name) => self.dir.join(name),
        };
        let file = path.display().to_string();
        let refusal = |what: String, help: &str| Problem { file: file.clone(), line: 0, what, help: help.to_owned() };
        let text = match fs::metadata(&path) {
            Ok(about) if !about.is_file() => Err(refusal("this is not a file".to_owned(), "")),
            Ok(about) if about.len() > FILE_BYTES_MAX => {
                Err(refusal(format!("the file has {} KiB", about.len().div_ceil(1024)), "split it: the limit is 1 MiB"))
            }
            _ => saved::text(&path),
        };
        text.map(|text| (file, text)).map_err(|problem| self.found.push(problem)).ok()
    }
}

/// A lesson has one main experiment at most, and the hero is the home page's.
fn check_sizes(page: &Page, problems: &mut Problems<'_>) {
    for hero in page.labs().filter(|block| block.lab.size == Size::Hero) {
        problems.add(hero.line, "`size = \"hero\"` is for the home page", "use small or full");
    }
    for second in page.labs().filter(|block| block.lab.size == Size::Full).skip(1) {
        problems.add(second.line, "a second lab of size full", "a lesson has one at most: its main experiment");
    }
}

#[cfg(test)]
mod guide;
