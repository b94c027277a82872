//! Helps commands write to `course.toml` without disturbing its comments or layout.

use toml::Spanned;

use crate::parse::id::is_valid_id;
use crate::parse::spec::course::{CourseSpec, PartSpec};
use crate::resolve::catalog::{self, DEFAULT_PART};

pub const LESSONS_MAX: usize = catalog::LESSONS_MAX;

/// Returns the text as a TOML string.
pub fn quote(text: &str) -> String {
    toml::Value::from(text).to_string()
}

/// Returns the id of the part that lists a lesson, which is also the lesson's folder.
pub fn find_part(manifest: &str, lesson_id: &str) -> Option<String> {
    let spec: CourseSpec = toml::from_str(manifest).ok()?;
    let is_lesson = |id: &Spanned<String>| id.get_ref() == lesson_id;
    if spec.lessons.iter().any(is_lesson) {
        return Some(DEFAULT_PART.to_owned());
    }
    let has_lesson = |part: &PartSpec| part.lesson.iter().map(|entry| &entry.id).chain(&part.lessons).any(is_lesson);
    spec.part.into_iter().find(has_lesson).map(|part| part.id.into_inner()).filter(|id| is_valid_id(id))
}

/// Adds an entry after the last of the top-level `lessons`. Returns `None` if there is none, or the manifest is invalid.
pub fn append_lesson(manifest: &str, entry: &str) -> Option<String> {
    let spec: CourseSpec = toml::from_str(manifest).ok()?;
    let last = spec.lessons.last()?.span();
    let entry = quote(entry);

    let indent = manifest[..last.start].rsplit('\n').next()?;
    let rest_of_line = manifest[last.end..].lines().next()?;
    let has_own_line = indent.trim().is_empty() && rest_of_line.split('#').next()?.trim() == ",";
    let mut edited = manifest.to_owned();
    if has_own_line {
        let newline = if manifest.contains("\r\n") { "\r\n" } else { "\n" };
        edited.insert_str(last.end + rest_of_line.len(), &format!("{newline}{indent}{entry},"));
    } else {
        edited.insert_str(last.end, &format!(", {entry}"));
    }
    Some(edited)
}
