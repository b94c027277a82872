//! `cutset attack`: tests a script for a repair exercise, as the exercise's page does.

use std::path::{Path, PathBuf};

use attacks::{Outcome, RUN_COUNTS};
use course::repair::Repair;
use model::words::count_with_noun;

use crate::error::CliError;
use crate::{output, stock};

#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Options {
    /// A repair's file, or the id of a stock repair, such as count-deposits or raft-elect
    repair: String,
    /// The file with your script [default: the script that the repair starts with]
    script: Option<PathBuf>,
    /// The number of runs to try, starting with the repair's traps
    #[arg(long, default_value_t = RUN_COUNTS[0], value_parser = clap::value_parser!(u32).range(1..))]
    runs: u32,
    /// Print the script that the repair starts with, instead of attacking it
    #[arg(long, conflicts_with = "script")]
    print_script: bool,
}

/// Prints the verdict, and the first failure step by step. Fails unless the script survives every run.
pub(super) fn run(options: &Options) -> Result<(), CliError> {
    let repair = load_repair(&options.repair)?;
    if options.print_script {
        output::println(format_args!("{}", repair.exercise.script.trim_end()));
        return Ok(());
    }
    let script = match &options.script {
        Some(path) => course::text_file::read(path).map_err(|problem| CliError::from_problems(&[problem]))?,
        None => repair.exercise.script.clone(),
    };
    let result = repair.attack_and_warn(&script, options.runs, &mut |warning| match warning.line {
        0 => output::println(format_args!("Warning: {}.", warning.message)),
        line => output::println(format_args!("Warning, line {line}: {}.", warning.message)),
    });
    let runs = count_with_noun(result.outcomes.len() as u64, "run");
    if result.has_survived() {
        output::println(format_args!("Survived {runs}."));
        return Ok(());
    }

    for (number, (title, outcome)) in (1..).zip(repair.exercise.trap_titles.iter().zip(&result.outcomes)) {
        if *outcome == Outcome::Broken {
            let is_one_of_several = result.failure_run == Some(number) && result.count(&Outcome::Broken) > 1;
            let remark =
                if is_one_of_several && repair.exercise.attack.raft_stage.is_some() { " (shown below)" } else { "" };
            output::println(format_args!("Failed the trap: {title}{remark}"));
        }
    }
    if !result.failure_steps.is_empty() {
        let broken_count = result.count(&Outcome::Broken);
        output::println(format_args!("Broken in {broken_count} of {runs}. The first failure, shrunk:"));
        for (number, step) in (1..).zip(&result.failure_steps) {
            output::println(format_args!("{number:3}. {step}"));
        }
    }
    let undecided = result.outcomes.into_iter().find_map(|outcome| match outcome {
        Outcome::Undecided(reason) => Some(format!("a run is undecided: {reason}")),
        Outcome::Survived | Outcome::Broken => None,
    });
    Err(CliError(result.failure_summary.or(undecided).unwrap_or_default()))
}

/// Loads the file of this name if there is one, and otherwise the stock repair.
fn load_repair(name: &str) -> Result<Repair, CliError> {
    let path = Path::new(name);
    if path.exists() {
        return Repair::read(path).map_err(|problems| CliError::from_problems(&problems));
    }
    let stock = stock::lessons();
    let Some(repair) = stock.repair(name) else {
        let ids = stock.repair_ids();
        let help = course::problem::suggest(name, ids.iter().map(String::as_str));
        return Err(CliError(format!("there is no file or stock repair `{name}`; {help}")));
    };
    repair.map_err(|problems| CliError::from_problems(&problems))
}
