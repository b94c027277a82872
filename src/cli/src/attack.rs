//! `cutset attack`: attacks a script for a repair, as the repair's page does.

use std::path::{Path, PathBuf};

use course::repair::Repair;
use labs::attack::{Outcome, RUN_COUNTS};

use crate::problem::Problem;
use crate::{out, stock};

/// Which repair, and which script.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Options {
    /// A repair's file, or the id of a stock repair, such as count-deposits
    repair: String,
    /// A file with your script; without it, the repair's own is attacked
    script: Option<PathBuf>,
    /// How many runs to try, the known traps first
    #[arg(long, default_value_t = RUN_COUNTS[0], value_parser = clap::value_parser!(u32).range(1..))]
    runs: u32,
}

/// Prints the verdict, and the first failure as a story.
pub(crate) fn run(options: &Options) -> Result<(), Problem> {
    let repair = find(&options.repair)?;
    let source = match &options.script {
        Some(path) => course::saved::text(path).map_err(|problem| Problem(problem.to_string()))?,
        None => repair.exercise.script.clone(),
    };
    let result = repair.attack_and_warn(&source, options.runs, &mut |warning| match warning.line {
        0 => out::line(format_args!("Warning: {}.", warning.message)),
        line => out::line(format_args!("Warning, line {line}: {}.", warning.message)),
    });
    let runs = model::words::count_with_noun(result.outcomes.len() as u64, "run");
    if result.has_survived() {
        out::line(format_args!("Survived {runs}."));
        return Ok(());
    }
    for (title, _) in repair.exercise.trap_titles.iter().zip(&result.outcomes).filter(|(_, it)| **it == Outcome::Broken)
    {
        out::line(format_args!("Failed the trap: {title}"));
    }
    if !result.story.is_empty() {
        out::line(format_args!("Broken in {} of {runs}. The first failure, shrunk:", result.count(&Outcome::Broken)));
        (1..).zip(&result.story).for_each(|(number, line)| out::line(format_args!("{number:3}. {line}")));
    }
    let undecided = result.outcomes.into_iter().find_map(|outcome| match outcome {
        Outcome::Undecided(why) => Some(format!("a run is undecided: {why}")),
        Outcome::Survived | Outcome::Broken => None,
    });
    Err(Problem(result.facts.or(undecided).unwrap_or_default()))
}

fn find(name: &str) -> Result<Repair, Problem> {
    let stock = stock::lessons();
    let found = match stock.repair(name) {
        Some(found) if !Path::new(name).exists() => found,
        None if !Path::new(name).exists() => {
            let ids = stock.repair_ids();
            let help = course::problem::suggest(name, ids.iter().map(String::as_str));
            return Err(Problem(format!("there is no file or stock repair `{name}`; {help}")));
        }
        _ => Repair::read(Path::new(name)),
    };
    found.map_err(|problems| Problem::of_course(&problems))
}
