//! `cutset new`: starts a course with one small lesson.

use std::fs;
use std::path::PathBuf;

use crate::problem::Problem;
use crate::{out, stock};

const LESSON_FILE: &str = "lessons/our-database.md";

/// Where the course is started.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Options {
    /// A new or empty folder
    dir: PathBuf,
}

/// Writes the course, and says what to do next.
pub(crate) fn run(Options { dir }: &Options) -> Result<(), Problem> {
    let name = dir.display();
    if stock::is_course(dir) {
        return Err(Problem(format!("{name} already holds a course; `cutset serve {name}` shows it")));
    }
    // A fresh repository or a file manager leaves hidden files.
    let is_visible = |entry: fs::DirEntry| !entry.file_name().as_encoded_bytes().starts_with(b".");
    if dir.is_file() || fs::read_dir(dir).is_ok_and(|entries| entries.flatten().any(is_visible)) {
        return Err(Problem(format!("{name} is not an empty folder; name a new one")));
    }
    let list =
        stock::lessons().lessons().into_iter().map(|(id, title)| format!("#   {:42} {title}\n", format!("\"{id}\"")));
    let map = include_str!("template/course.toml").to_owned() + &list.collect::<String>();
    let write = || {
        fs::create_dir_all(dir.join("lessons"))?;
        fs::write(dir.join(LESSON_FILE), include_str!("template/our-database.md"))?;
        fs::write(dir.join("course.toml"), map)
    };
    write().map_err(|error| Problem::at(dir, &error))?;
    out::line(format_args!(
        "Started a course in {name}:\n  \
         {LESSON_FILE}  a lesson with a lab and a prediction\n  \
         course.toml              its title, its lessons and its tracks\n\
         `cutset serve {name}` shows it, and reloads the page when you save"
    ));
    Ok(())
}
