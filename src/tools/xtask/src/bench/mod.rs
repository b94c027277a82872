//! `cargo xtask bench`: runs the benchmarks, and compares the results with their goals.

mod criterion;
mod edits;
mod fresh_clone;
mod hunt;
mod in_browser;
mod measure;
mod scripts;
mod setup;
mod simulator;

use std::path::PathBuf;
use std::process::ExitCode;

use crate::error::{Error, Result};
use crate::project::Project;
use measure::{MISSED_GOAL_PREFIX, MissedGoals};

#[derive(Clone, Debug, Default)]
pub(crate) struct Options {
    /// The name of the only benchmark to run.
    pub(crate) only: Option<String>,
    /// A shell command that runs five Raft servers for a minute in another simulator, and prints how many ms it took.
    pub(crate) baseline_command: Option<String>,
    /// Another build of `cutset`, to compare the speed of scripts with.
    pub(crate) other_build: Option<PathBuf>,
    /// The address of a page that plays by itself, to compare a playing lab with.
    other_page: Option<String>,
    /// Another build of the site.
    other_site: Option<PathBuf>,
}

impl Options {
    pub(crate) fn set_beside(&mut self, command_or_url: String) {
        let is_url = ["http://", "https://"].iter().any(|scheme| command_or_url.starts_with(scheme));
        let option = if is_url { &mut self.other_page } else { &mut self.baseline_command };
        *option = Some(command_or_url);
    }

    pub(crate) fn set_against(&mut self, program_or_site: PathBuf) {
        let option = if program_or_site.is_dir() { &mut self.other_site } else { &mut self.other_build };
        *option = Some(program_or_site);
    }
}

/// Takes measurements and prints them.
type Benchmark = fn(&Project, &Options) -> Result<MissedGoals>;

const BENCHMARKS: [(&str, Benchmark); 8] = [
    ("simulator", |project, options| simulator::run(project, options.baseline_command.as_deref())),
    ("hunt", |project, options| hunt::run(project, options.baseline_command.as_deref())),
    ("scripts", |project, options| scripts::run(project, options.other_build.as_deref())),
    ("attack", |project, options| in_browser::run(project, "attack", options)),
    ("visit", |project, options| in_browser::run(project, "visit", options)),
    ("frames", |project, options| in_browser::run(project, "frames", options)),
    ("edits", |project, _| edits::run(project)),
    ("setup", |project, _| setup::run(project)),
];

/// Runs the selected benchmarks. The exit code is a failure if any goal was missed.
pub(crate) fn run(project: &Project, options: &Options) -> Result<ExitCode> {
    let mut selected = BENCHMARKS.to_vec();
    if let Some(only) = &options.only {
        selected.retain(|(name, _)| name == only);
        if selected.is_empty() {
            let names = BENCHMARKS.map(|(name, _)| name).join(", ");
            return Err(Error::new(format!("unknown benchmark `{only}`; choose from {names}")));
        }
    }

    let mut missed = MissedGoals::new();
    for (_, benchmark) in selected {
        missed.extend(benchmark(project, options)?);
    }
    println!();
    if missed.is_empty() {
        println!("Every goal is met");
        return Ok(ExitCode::SUCCESS);
    }
    for goal in missed {
        println!("{MISSED_GOAL_PREFIX}{goal}");
    }
    Ok(ExitCode::FAILURE)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_is_told_from_a_command_and_a_site_from_a_program() {
        let mut options = Options::default();
        for beside in ["http://127.0.0.1:8000/", "node other.js"] {
            options.set_beside(beside.to_owned());
        }
        for against in ["src", "Cargo.toml"] {
            options.set_against(against.into());
        }
        assert_eq!(options.other_page.as_deref(), Some("http://127.0.0.1:8000/"));
        assert_eq!(options.baseline_command.as_deref(), Some("node other.js"));
        assert_eq!((options.other_site, options.other_build), (Some("src".into()), Some("Cargo.toml".into())));
    }

    #[test]
    fn an_unknown_benchmark_is_rejected_with_the_valid_names() {
        let options = Options { only: Some("frame".into()), ..Options::default() };
        let error = run(&Project::current(), &options).unwrap_err();
        assert!(
            error.to_string().ends_with("simulator, hunt, scripts, attack, visit, frames, edits, setup"),
            "{error}"
        );
    }
}
