//! What people wait for, measured beside its goal: `cargo xtask bench`.

mod hunt;
mod page;
mod setup;
mod simulator;

use crate::problem::Problem;
use crate::project::Project;
use crate::shell;

/// What is measured.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Options {
    /// One part alone.
    pub(crate) only: Option<String>,
    /// A shell command that plays a minute of five Raft servers in another simulator, and prints how many ms that took.
    pub(crate) beside: Option<String>,
}

/// Measures and prints, and returns a line for each goal that is missed.
type Measure = fn(&Project, &Options) -> Result<Vec<String>, Problem>;

const PARTS: [(&str, Measure); 7] = [
    ("simulator", simulator::run),
    ("hunt", hunt::run),
    ("attack", |project, _| page::run(project, "attack")),
    ("visit", |project, _| page::run(project, "visit")),
    ("frames", |project, _| page::run(project, "frames")),
    ("edits", |project, _| setup::edits(project)),
    ("setup", |project, _| setup::new_machine(project)),
];

/// Measures all parts, or the one that is named. Says whether every goal was met.
pub(crate) fn run(project: &Project, options: &Options) -> Result<bool, Problem> {
    let wanted = |name: &str| options.only.as_deref().is_none_or(|only| only == name);
    if !PARTS.iter().any(|(name, _)| wanted(name)) {
        return Err(Problem::new(format!(
            "there is no such part; there are {}",
            PARTS.map(|(name, _)| name).join(", ")
        )));
    }
    let mut missed = Vec::new();
    for (_, measure) in PARTS.iter().filter(|(name, _)| wanted(name)) {
        missed.extend(measure(project, options)?);
    }
    println!();
    for line in &missed {
        println!("{MISSES}{line}");
    }
    if missed.is_empty() {
        println!("Every goal is met");
    }
    Ok(missed.is_empty())
}

/// Runs the other simulator, and returns the milliseconds that it says it took.
fn peer_ms(project: &Project, command: &str) -> Result<f64, Problem> {
    let said = shell::hear(project.command("sh").args(["-c", command]))?;
    let ms = said.split_whitespace().next().and_then(|word| word.parse::<f64>().ok());
    ms.ok_or_else(|| Problem::new(format!("`{command}` has to print milliseconds, not `{}`", said.trim())))
}

/// Begins a line about a goal that is missed, here and in the benches of `tests/browser`.
const MISSES: &str = "misses its goal: ";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unknown_part_is_refused_with_the_names_of_all() {
        let options = Options { only: Some("frame".into()), beside: None };
        let problem = run(&Project::here(), &options).expect_err("nothing is measured");
        assert!(problem.to_string().ends_with("simulator, hunt, attack, visit, frames, edits, setup"), "{problem}");
    }
}
