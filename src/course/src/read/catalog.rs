//! Resolves `course.toml` to a list of lessons, and finds each one's file: the course's own, or a stock lesson.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use toml::Spanned;

use super::build;
use super::spec::{CourseSpec, PartSpec};
use super::targets::Targets;
use super::toml_text::TomlText;
use crate::problem::{Problem, Problems, near, suggest};
use crate::stock::Stock;

/// The folder, and the part, of the lessons that are listed outside any part.
const DEFAULT_PART: &str = "lessons";
const LESSONS_MAX: usize = 100;
/// Ids that the site uses for its own pages, frames and anchors.
const RESERVED_LESSONS: [&str; 6] = ["home", "playground", "workshops", "glossary", "text", "toc"];
const RESERVED_PARTS: [&str; 5] = ["embed", "hosting", "room", "search", "social"];

/// The parts and lessons of a course.
pub(super) struct Catalog {
    pub(super) parts: Vec<ListedPart>,
    /// Whether lessons are listed by id alone. Only then does the course take stock lessons and pages.
    pub(super) is_short_form: bool,
    stock: Vec<StockLesson>,
}

pub(super) struct ListedPart {
    pub(super) id: String,
    pub(super) title: String,
    pub(super) blurb: String,
    pub(super) lessons: Vec<Listed>,
}

pub(super) struct Listed {
    pub(super) id: String,
    pub(super) number: u32,
    /// What `course.toml` says, if anything. Otherwise the lesson's front matter does.
    pub(super) title: Option<String>,
    pub(super) blurb: Option<String>,
    /// `None` for a lesson that is to come.
    pub(super) file: Option<SourceFile>,
}

/// A file by its path within the course or within the stock course.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum SourceFile {
    Own(String),
    Stock(String),
}

pub(crate) struct StockLesson {
    pub(crate) id: String,
    pub(crate) title: String,
    blurb: String,
    file: String,
}

/// Lists the written lessons of the stock course.
pub(crate) fn stock_lessons(stock: &Stock) -> Vec<StockLesson> {
    let spec = stock.file("course.toml").and_then(|text| toml::from_str::<CourseSpec>(text).ok());
    let lessons = spec.into_iter().flat_map(|spec| spec.part).flat_map(|PartSpec { id: part, lesson, .. }| {
        lesson.into_iter().map(move |entry| {
            let id = entry.id.into_inner();
            StockLesson { file: format!("{}/{id}.md", part.get_ref()), id, title: entry.title, blurb: entry.blurb }
        })
    });
    lessons.filter(|lesson| stock.file(&lesson.file).is_some()).collect()
}

/// Lists the ids of the stock course's repairs.
pub(crate) fn stock_repairs(stock: &Stock) -> Vec<String> {
    let spec = stock.file("course.toml").and_then(|text| toml::from_str::<CourseSpec>(text).ok());
    spec.and_then(|spec| spec.repairs).into_iter().flatten().map(Spanned::into_inner).collect()
}

impl Catalog {
    /// Returns `None` for a course that is too large to read.
    pub(super) fn resolve(
        spec: &CourseSpec,
        toml: TomlText<'_>,
        dir: &Path,
        stock: &Stock,
        problems: &mut Problems<'_>,
    ) -> Option<Self> {
        let loose = (!spec.lessons.is_empty()).then(|| PartSpec {
            id: Spanned::new(0..0, DEFAULT_PART.to_owned()),
            title: "Lessons".to_owned(),
            blurb: String::new(),
            lesson: Vec::new(),
            lessons: spec.lessons.clone(),
        });
        let parts: Vec<&PartSpec> = loose.iter().chain(&spec.part).collect();
        let count: usize = parts.iter().map(|part| part.lesson.len() + part.lessons.len()).sum();
        if count > LESSONS_MAX {
            problems.add(1, format!("the course has {count} lessons"), format!("split it: the limit is {LESSONS_MAX}"));
            return None;
        }
        // A home page alone is a course too.
        if parts.is_empty() && !dir.join("home.md").exists() {
            if problems.is_empty() {
                problems.add(1, "the course has no lessons", "list their ids below the title: lessons = [\"…\"]");
            }
            return None;
        }
        let is_short_form = parts.iter().any(|part| !part.lessons.is_empty());
        let mut catalog = Self { parts: Vec::new(), is_short_form, stock: stock_lessons(stock) };
        catalog.check_ids(&parts, toml, problems);
        for part in &parts {
            catalog.add_part(part, toml, dir, problems);
        }
        if !catalog.is_remix() {
            check_numbers(&parts, toml, problems);
        }
        Some(catalog)
    }

    pub(super) fn lessons(&self) -> impl Iterator<Item = (&ListedPart, &Listed)> {
        self.parts.iter().flat_map(|part| part.lessons.iter().map(move |lesson| (part, lesson)))
    }

    pub(super) fn is_stock_id(&self, id: &str) -> bool {
        self.stock.iter().any(|lesson| lesson.id == id)
    }

    /// Returns the targets of links, without the glossary.
    pub(super) fn targets(&self) -> Targets {
        let address = |part: &ListedPart, it: &Listed| it.file.as_ref().map(|_| format!("{}/{}/", part.id, it.id));
        Targets {
            lessons: self.lessons().map(|(part, lesson)| (lesson.id.clone(), address(part, lesson))).collect(),
            numbers: self.lessons().map(|(_, lesson)| (lesson.id.clone(), lesson.number)).collect(),
            left_out: self.left_out().map(|lesson| (lesson.id.clone(), lesson.title.clone())).collect(),
            terms: Vec::new(),
            is_remix: self.is_remix(),
        }
    }

    /// Returns a problem for each Markdown file in a part's folder that the course doesn't list.
    pub(super) fn unlisted_files(&self, dir: &Path) -> Vec<Problem> {
        let mut found = Vec::new();
        for part in &self.parts {
            for id in markdown_files(&dir.join(&part.id)) {
                let file = SourceFile::Own(format!("{}/{id}.md", part.id));
                let is_listed = self.lessons().any(|(_, lesson)| lesson.file.as_ref() == Some(&file));
                // A copy of the stock course may keep the files of the lessons that it leaves out.
                if is_listed || !self.is_short_form && self.is_remix() && self.is_stock_id(&id) {
                    continue;
                }
                let help = if self.is_short_form {
                    format!("add \"{id}\" to `lessons` to show it, or delete the file")
                } else {
                    suggest(&id, part.lessons.iter().map(|lesson| lesson.id.as_str()))
                };
                let file = dir.join(&part.id).join(format!("{id}.md")).display().to_string();
                found.push(Problem { file, line: 0, what: "course.toml does not know this lesson".to_owned(), help });
            }
        }
        found
    }

    fn left_out(&self) -> impl Iterator<Item = &StockLesson> {
        self.stock.iter().filter(|stock| self.lessons().all(|(_, lesson)| lesson.id != stock.id))
    }

    /// A copy of the stock course with some of its lessons removed counts too.
    fn is_remix(&self) -> bool {
        self.is_short_form || (1..self.stock.len()).contains(&self.left_out().count())
    }

    fn check_ids(&self, parts: &[&PartSpec], toml: TomlText<'_>, problems: &mut Problems<'_>) {
        let lessons = parts.iter().flat_map(|part| part.lesson.iter().map(|entry| &entry.id).chain(&part.lessons));
        let parts = parts.iter().map(|part| (&part.id, &RESERVED_PARTS[..]));
        let mut lines: BTreeMap<&str, usize> = BTreeMap::new();
        for (id, reserved) in parts.chain(lessons.map(|id| (id, &RESERVED_LESSONS[..]))) {
            let (line, id) = (toml.line(&id.span()), id.get_ref().as_str());
            build::check_id(id, line, problems);
            if let Some(first) = lines.insert(id, line) {
                let help = format!("line {first} has it; choose another");
                problems.add(line, format!("the id `{id}` is already taken"), help);
            } else if self.is_short_form && reserved.contains(&id) {
                problems.add(line, format!("the site itself uses the id `{id}`"), "choose another");
            }
        }
    }

    fn add_part(&mut self, spec: &PartSpec, toml: TomlText<'_>, dir: &Path, problems: &mut Problems<'_>) {
        let part = spec.id.get_ref();
        let mut lessons: Vec<Listed> = Vec::new();
        let mut numbers = (1..).skip(self.lessons().count());
        let mut add = |id: &String, title, blurb, file| {
            lessons.push(Listed { id: id.clone(), number: numbers.next().unwrap_or_default(), title, blurb, file });
        };
        for entry in &spec.lesson {
            let id = entry.id.get_ref();
            add(id, Some(entry.title.clone()), Some(entry.blurb.clone()), own_file(dir, part, id));
        }
        for id in spec.lessons.iter().filter(|id| build::is_id(id.get_ref())) {
            let (line, id) = (toml.line(&id.span()), id.get_ref());
            if let Some(file) = own_file(dir, part, id).or_else(|| own_file(dir, DEFAULT_PART, id)) {
                add(id, None, None, Some(file));
            } else if let Some(stock) = self.stock.iter().find(|stock| stock.id == *id) {
                add(id, None, Some(stock.blurb.clone()), Some(SourceFile::Stock(stock.file.clone())));
            } else {
                let own = markdown_files(&dir.join(part));
                let known = own.iter().chain(self.stock.iter().map(|stock| &stock.id)).map(String::as_str);
                let help = near(id, known).map_or_else(
                    || format!("write {}, or name a stock lesson", dir.join(part).join(format!("{id}.md")).display()),
                    |near| format!("did you mean `{near}`?"),
                );
                problems.add(line, format!("there is no lesson `{id}`"), help);
            }
        }
        if self.is_short_form && spec.lesson.is_empty() && spec.lessons.is_empty() {
            problems.add(
                toml.line(&spec.id.span()),
                format!("part `{part}` has no lessons"),
                "add `lessons = [\"…\"]`",
            );
        }
        self.parts.push(ListedPart { id: part.clone(), title: spec.title.clone(), blurb: spec.blurb.clone(), lessons });
    }
}

fn own_file(dir: &Path, folder: &str, id: &str) -> Option<SourceFile> {
    let file = format!("{folder}/{id}.md");
    dir.join(&file).exists().then_some(SourceFile::Own(file))
}

/// Returns the names of a folder's Markdown files without their ending, except hidden ones, which editors leave behind.
fn markdown_files(folder: &Path) -> Vec<String> {
    let paths = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    let name = |path: PathBuf| Some(path.file_name()?.to_str()?.strip_suffix(".md")?.to_owned());
    let mut names: Vec<String> = paths.filter_map(name).filter(|name| !name.starts_with('.')).collect();
    names.sort();
    names
}

fn check_numbers(parts: &[&PartSpec], toml: TomlText<'_>, problems: &mut Problems<'_>) {
    for (expected, lesson) in (1_u32..).zip(parts.iter().flat_map(|part| &part.lesson)) {
        if *lesson.number.get_ref() != expected {
            let what = format!("lesson `{}` has the number {}", lesson.id.get_ref(), lesson.number.get_ref());
            problems.add(toml.line(&lesson.number.span()), what, format!("in this order it is {expected}"));
        }
    }
}
