//! `cutset new`: starts a course with one small lesson.

use std::path::{Path, PathBuf};
use std::{fs, io};

use crate::error::CliError;
use crate::{output, stock};

const LESSON_FILE: &str = "lessons/our-database.md";

#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Options {
    /// A new or empty folder
    dir: PathBuf,
}

pub(crate) fn run(Options { dir }: &Options) -> Result<(), CliError> {
    let name = dir.display();
    if stock::is_course(dir) {
        return Err(CliError(format!("{name} already holds a course; `cutset serve {name}` shows it")));
    }
    // A fresh repository or a file manager leaves hidden files.
    let is_visible = |entry: fs::DirEntry| !entry.file_name().as_encoded_bytes().starts_with(b".");
    if dir.is_file() || fs::read_dir(dir).is_ok_and(|entries| entries.flatten().any(is_visible)) {
        return Err(CliError(format!("{name} is not an empty folder; choose a new one")));
    }
    write_template(dir).map_err(|error| CliError::at(dir, &error))?;
    output::println(format_args!(
        "Started a course in {name}:\n  \
         {LESSON_FILE}  a lesson with a lab and a prediction\n  \
         course.toml              its title, its lessons and its tracks\n\
         `cutset serve {name}` shows it, and reloads the page when you save"
    ));
    Ok(())
}

fn write_template(dir: &Path) -> io::Result<()> {
    // The template ends in a comment that lists the stock lessons.
    let mut course_toml = include_str!("template/course.toml").to_owned();
    for (id, title) in stock::lessons().lessons() {
        let quoted_id = format!("\"{id}\"");
        course_toml.push_str(&format!("#   {quoted_id:42} {title}\n"));
    }
    fs::create_dir_all(dir.join("lessons"))?;
    fs::write(dir.join(LESSON_FILE), include_str!("template/our-database.md"))?;
    fs::write(dir.join("course.toml"), course_toml)
}
