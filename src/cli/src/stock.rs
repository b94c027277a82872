//! Cutset's own course: its built site, and the lessons and styles that other courses are made from.
//!
//! A packaged program holds all three. Any other finds them in the source that it was built from.

pub(crate) mod embedded;
pub(crate) mod installed;

use std::borrow::Cow;
use std::path::{Path, PathBuf};

use course::{Course, ReadCache, Stock};

use crate::problem::Problem;
use embedded::Embedded;

/// Returns the stock course's files.
pub(crate) fn lessons() -> Stock {
    let Some(sources) = Embedded::sources() else { return Stock::read(&project().join("content")) };
    let text = |(path, bytes): (String, Cow<'_, [u8]>)| {
        Some((path.strip_prefix("content/")?.to_owned(), course::saved::text_of(&path, bytes.into_owned()).ok()?))
    };
    sources.files(|path| path.starts_with("content/")).into_iter().filter_map(text).collect()
}

/// Reads a course, which may take stock lessons.
pub(crate) fn read_course(dir: &Path) -> Result<Course, Problem> {
    check_is_course(dir)?;
    Course::read_cached(dir, &lessons(), &mut ReadCache::default()).map_err(|found| Problem::of_course(&found))
}

/// Whether a folder holds a course's source.
pub(crate) fn is_course(dir: &Path) -> bool {
    dir.join("course.toml").exists()
}

/// Says what to do about a folder that holds no course.
pub(crate) fn check_is_course(dir: &Path) -> Result<(), Problem> {
    if is_course(dir) {
        return Ok(());
    }
    let help = match dir.ancestors().map(Path::to_owned).chain([dir.join("content")]).find(|near| is_course(near)) {
        Some(near) if near.as_os_str().is_empty() => "the course is in this folder: name it as `.`".to_owned(),
        Some(near) => format!("did you mean {}?", near.display()),
        None => format!("`cutset new {}` starts a course there", dir.display()),
    };
    Err(Problem(format!("{} has no course.toml; {help}", dir.display())))
}

/// Returns the project that this program was built from. It may be gone.
pub(crate) fn project() -> PathBuf {
    let project = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2);
    project.expect("this crate lies in src/cli of the project").to_owned()
}
