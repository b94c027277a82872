//! `cutset copy`: copies a stock lesson into a course, where it replaces the original.

use std::fs;
use std::path::{Path, PathBuf};

use course::problem::suggest;
use course::{Stock, manifest_edit, text_file};

use crate::commands::files::{create_new, save};
use crate::error::CliError;
use crate::{output, stock};

/// Every part looks for its lessons here too.
const LESSONS_FOLDER: &str = "lessons";

#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Options {
    /// The stock lesson's id
    lesson: Option<String>,
    /// The course's folder
    #[arg(default_value = ".")]
    dir: PathBuf,
    /// List the stock lessons, which is the default if none is named
    #[arg(long, conflicts_with = "lesson")]
    list: bool,
}

pub(crate) fn run(options: &Options) -> Result<(), CliError> {
    let stock = stock::lessons();
    match &options.lesson {
        Some(id) if !options.list => copy(&stock, id, &options.dir)?,
        _ => stock.lessons().iter().for_each(|(id, title)| output::println(format_args!("{id:40} {title}"))),
    }
    Ok(())
}

fn copy(stock: &Stock, id: &str, dir: &Path) -> Result<(), CliError> {
    let Some(source) = stock.lesson_source(id) else {
        let help = suggest(id, stock.lessons().iter().map(|(id, _)| id.as_str()));
        return Err(CliError(format!("there is no stock lesson `{id}`; {help}")));
    };
    stock::require_course(dir)
        .map_err(|error| CliError(format!("{error}\nFor a course in another folder, run `cutset copy {id} FOLDER`")))?;
    let manifest_path = dir.join("course.toml");
    let manifest = text_file::read(&manifest_path).map_err(|problem| CliError::from_problems(&[problem]))?;
    let part = manifest_edit::find_part(&manifest, id);

    let file_in = |folder: &str| dir.join(folder).join(format!("{id}.md"));
    let file = file_in(part.as_deref().unwrap_or(LESSONS_FOLDER));
    if let Some(existing) = [&file, &file_in(LESSONS_FOLDER)].into_iter().find(|file| file.exists()) {
        return Err(CliError(format!("{} already exists; move it away to get a fresh copy", existing.display())));
    }
    let opening = format!("+++\nadapted_from_cutset = \"{id}\"  # shows the credit that CC BY 4.0 requires");
    create_new(&file, &source.replacen("+++", &opening, 1))?;

    output::println(format_args!("Copied the lesson to {}", file.display()));
    let manifest_name = manifest_path.display();
    if part.is_some() {
        output::println("Your course now shows the copy instead of the original");
    } else if try_to_list(&manifest_path, id) {
        output::println(format_args!("Added \"{id}\" to `lessons` in {manifest_name}"));
    } else {
        output::println(format_args!("To show it, add \"{id}\" to `lessons` in {manifest_name}"));
    }
    output::println("If you rename it, it keeps its credit (CC BY 4.0), but loses its symptoms and the links to it");
    Ok(())
}

/// Adds the lesson to the manifest, and returns whether that worked. It reads the file as it is, to keep its line endings.
fn try_to_list(manifest_path: &Path, id: &str) -> bool {
    let edited = fs::read_to_string(manifest_path).ok().and_then(|text| manifest_edit::append_lesson(&text, id));
    edited.is_some_and(|text| save(manifest_path, &text).is_ok())
}
