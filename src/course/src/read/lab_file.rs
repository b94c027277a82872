//! A lab in a TOML file of its own, for whoever wants to run one that no lesson has.

use std::path::Path;

use super::build;
use super::toml_text::TomlText;
use crate::problem::{Problem, Problems};
use crate::saved;
use labs::{Claim, Lab, LessonText};

/// What a lesson's lab must have, and a file may leave out.
const DEFAULTS: &str = "id = 'file'\ntitle = 'A file'\ncaption = 'A file.'\nseed = 1\nuntil = '10s'\nposter = '0s'";

/// Reads a lab, with its claims, from a file that holds what a lesson's `lab` block holds. Only `protocol` and `nodes`
/// are required.
///
/// # Errors
/// Everything that is wrong with the file, ordered by line.
pub fn read(path: &Path) -> Result<(Lab, Vec<Claim>), Vec<Problem>> {
    let text = saved::text(path).map_err(|problem| vec![problem])?;
    parse(&path.display().to_string(), &text)
}

/// Reads a lab, with its claims, from the text of such a file. `file` is named in what is wrong.
///
/// # Errors
/// Everything that is wrong with it, ordered by line.
pub fn parse(file: &str, text: &str) -> Result<(Lab, Vec<Claim>), Vec<Problem>> {
    parse_with(file, text, |built, _, _| (built.lab, built.claims))
}

/// Reads such a text's lab with its `[stake]`, which says how it is drawn, and its `[promise]`.
///
/// # Errors
/// Everything that is wrong with it, ordered by line.
pub fn parse_with_lesson_text(file: &str, text: &str) -> Result<(Lab, LessonText), Vec<Problem>> {
    parse_with(file, text, |built, toml, problems| {
        let stake = built.told.read_stake(toml, &built.lab.scenario, problems);
        (built.lab, LessonText { stake, attack: built.told.attack, ..LessonText::default() })
    })
}

fn parse_with<T>(
    file: &str,
    text: &str,
    finish: impl FnOnce(build::Built, TomlText<'_>, &mut Problems<'_>) -> T,
) -> Result<T, Vec<Problem>> {
    let (toml, mut problems) = (TomlText { text, first_line: 1 }, Problems::of(file));
    let read = build::lab_with_defaults(toml, DEFAULTS, &mut problems).map(|built| finish(built, toml, &mut problems));
    let mut found = problems.into_vec();
    found.sort();
    read.filter(|_| found.is_empty()).ok_or(found)
}
