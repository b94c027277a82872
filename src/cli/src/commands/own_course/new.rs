//! `cutset new`: starts a course, either from existing Markdown files or with one small lesson.

use std::fs;
use std::path::{Path, PathBuf};

use course::manifest_edit::{LESSONS_MAX, quote};
use course::markdown_files;

use crate::commands::files::create_new;
use crate::error::CliError;
use crate::output::shell_argument;
use crate::{output, stock};

const LESSON_FILE: &str = "lessons/our-database.md";
const LESSON: &str = include_str!("template/our-database.md");
/// The stems of files that describe a repository rather than teach anything.
const BOILERPLATE: [&str; 6] = ["CHANGELOG", "CODE_OF_CONDUCT", "CONTRIBUTING", "LICENCE", "LICENSE", "SECURITY"];

#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Options {
    /// A new or empty folder, a folder with Markdown files, or a single Markdown file
    #[arg(default_value = ".")]
    path: PathBuf,
}

pub(crate) fn run(Options { path }: &Options) -> Result<(), CliError> {
    if stock::is_course(path) {
        let name = shell_argument(path);
        return Err(CliError(format!("{name} already holds a course; `cutset serve {name}` shows it")));
    }
    if markdown_files::is_markdown(path) && !path.is_dir() {
        return start_from_one_file(path);
    }
    let files = markdown_files::find(path);
    // An interrupted run may have left just the lesson.
    if files == [LESSON_FILE] && fs::read(path.join(LESSON_FILE)).is_ok_and(|lesson| lesson == LESSON.as_bytes()) {
        return finish_template(path);
    }
    if files.is_empty() { start_from_template(path) } else { start_from_files(path, files) }
}

fn start_from_template(dir: &Path) -> Result<(), CliError> {
    if dir.is_file() || has_content(dir) {
        let name = shell_argument(dir);
        return Err(CliError(format!("{name} is not an empty folder, and has no Markdown to list; choose a new one")));
    }
    create_new(&dir.join(LESSON_FILE), LESSON)?;
    finish_template(dir)
}

/// Ignores the hidden files of a fresh repository or a file manager, and the empty folder of an interrupted run.
fn has_content(dir: &Path) -> bool {
    let is_content = |entry: fs::DirEntry| match entry.file_name().as_encoded_bytes() {
        [b'.', ..] => false,
        b"lessons" if entry.file_type().is_ok_and(|kind| kind.is_dir()) => has_content(&entry.path()),
        _ => true,
    };
    fs::read_dir(dir).is_ok_and(|entries| entries.flatten().any(is_content))
}

fn finish_template(dir: &Path) -> Result<(), CliError> {
    let name = shell_argument(dir);
    write_manifest(dir, &["our-database".to_owned()], &[])?;
    output::println(format_args!(
        "Started a course in {name}:\n  \
         {LESSON_FILE}  a lesson with a lab and a prediction\n  \
         course.toml              its title, its lessons and its tracks\n\
         `cutset serve {name}` shows it, and reloads the page when you save"
    ));
    Ok(())
}

fn start_from_one_file(file: &Path) -> Result<(), CliError> {
    if !file.is_file() || file.ancestors().any(stock::is_course) {
        return Err(stock::file_is_no_course(file));
    }
    let name = file.file_name().unwrap_or_default().to_string_lossy().into_owned();
    start_from_files(file.parent().unwrap_or(file), vec![name])
}

fn start_from_files(dir: &Path, mut files: Vec<String>) -> Result<(), CliError> {
    files.sort_by_cached_key(|file| (is_boilerplate(file), reading_order(file)));
    let lesson_count = files.iter().filter(|file| !is_boilerplate(file)).count().clamp(1, LESSONS_MAX);
    let (listed, left_out) = files.split_at(lesson_count);
    write_manifest(dir, listed, left_out)?;

    output::println(format_args!("Wrote {}, which lists:", dir.join("course.toml").display()));
    for file in listed {
        output::println(format_args!("  {file}"));
    }
    if !left_out.is_empty() {
        output::println(format_args!(
            "It has {} more in comments: files such as LICENSE.md or TEMPLATE.md, and any beyond the limit of {LESSONS_MAX}",
            left_out.len()
        ));
    }
    output::println(format_args!(
        "Set the title and the order there. `cutset serve {}` shows the course, and reloads the page when you save",
        shell_argument(dir)
    ));
    Ok(())
}

fn is_boilerplate(file: &str) -> bool {
    let stem = Path::new(file).file_stem().unwrap_or_default().to_string_lossy();
    let is_template =
        stem.rsplit(['-', '_', '.', ' ']).next().is_some_and(|word| word.eq_ignore_ascii_case("template"));
    is_template || BOILERPLATE.contains(&&*stem)
}

/// Returns a sort key that keeps each folder together, with its README first, and puts `2-x` before `10-x`.
fn reading_order(file: &str) -> Vec<String> {
    let to_key = |name: &str| {
        if name.starts_with("readme.") || name.starts_with("index.") {
            return String::new();
        }
        let runs =
            name.as_bytes().chunk_by(|a, b| a.is_ascii_digit() == b.is_ascii_digit()).map(String::from_utf8_lossy);
        runs.map(|run| run.parse::<u64>().map_or_else(|_| run.to_string(), |number| format!("{number:020}"))).collect()
    };
    file.to_lowercase().split('/').map(to_key).collect()
}

fn write_manifest(dir: &Path, listed: &[String], left_out: &[String]) -> Result<(), CliError> {
    let mut lines: Vec<String> = listed.iter().map(|entry| format!("  {},", quote(entry))).collect();
    lines.extend(left_out.iter().map(|entry| format!("  # {},", quote(entry))));
    let mut manifest = include_str!("template/course.toml").replacen("  \"our-database\",", &lines.join("\n"), 1);
    // The template ends in a comment that lists the stock lessons.
    for (id, title) in stock::lessons().lessons() {
        manifest.push_str(&format!("#   {:42} {title}\n", quote(&id)));
    }
    create_new(&dir.join("course.toml"), &manifest)
}
