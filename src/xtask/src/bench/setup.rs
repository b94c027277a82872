//! How long those wait who build the course, measured in a clone of what is committed: nobody's files are edited for it.
//! Crates that cargo has downloaded before are not downloaded again.

use std::fs;
use std::time::{Duration, Instant};

use crate::early::Early;
use crate::problem::Problem;
use crate::project::Project;
use crate::site::{self, Stage};
use crate::{shell, test};

const MINUTE: Duration = Duration::from_secs(60);

/// What was waited for, for how long, and the goal.
type Wait = (&'static str, Duration, Duration);

/// From a clone with nothing built or installed to the first page, to live labs, and through the tests.
pub(super) fn new_machine(project: &Project) -> Result<Vec<String>, Problem> {
    println!("Measuring a new machine, about an hour");
    let clone = cloned(project)?;
    let (started, mut text) = (Instant::now(), Duration::ZERO);
    site::build_and_tell(&clone, &site::Options::served(), &mut |stage| {
        if stage == Stage::Code {
            Early::write(&clone, stage)?;
            text = started.elapsed();
        }
        Ok(())
    })?;
    // Told now, so that a failing test does not lose them.
    let mut missed = told(&[
        ("a new machine: `serve` to the first page", text, 4 * MINUTE),
        ("a new machine: `serve` to live labs", started.elapsed(), 8 * MINUTE),
    ]);
    site::build(&clone, &site::Options::release())?;
    let tests =
        timed(|| if test::run(&clone, None)? { Ok(()) } else { Err(Problem::new("the clone's tests failed")) })?;
    remove(&clone);
    missed.extend(told(&[("a new machine: `test`, the site built before", tests, 20 * MINUTE)]));
    Ok(missed)
}

/// What `serve --watch` takes after an edit.
pub(super) fn edits(project: &Project) -> Result<Vec<String>, Problem> {
    println!("Measuring edits, after a build of some ten minutes");
    let clone = cloned(project)?;
    site::build(&clone, &site::Options::draft())?;
    edit(&clone, "content/agreement/electing-a-leader.md", " leader ", " leader  ")?;
    let lesson = timed(|| site::pages(&clone))?;
    edit(&clone, "src/app/src/stage/message.rs", "r=\"12\"", "r=\"13\"")?;
    let app = timed(|| site::again(&clone))?;
    remove(&clone);
    Ok(told(&[
        ("after an edit of a lesson", lesson, Duration::from_millis(300)),
        ("after an edit of the app", app, Duration::from_secs(10)),
    ]))
}

fn cloned(project: &Project) -> Result<Project, Problem> {
    if std::env::var_os("CARGO_TARGET_DIR").is_some() {
        return Err(Problem::new(
            "a clone would find what is built in CARGO_TARGET_DIR: measure without that variable",
        ));
    }
    let clone = Project { root: project.target().join("clone") };
    remove(&clone);
    shell::hear(project.command("git").args(["clone", "--quiet", "."]).arg(&clone.root))?;
    Ok(clone)
}

fn remove(clone: &Project) {
    // There may be none. If one stays, git says so.
    let _ = fs::remove_dir_all(&clone.root);
}

fn edit(clone: &Project, file: &str, old: &str, new: &str) -> Result<(), Problem> {
    let failed = |error: std::io::Error| Problem::new(format!("{file}: {error}"));
    let text = fs::read_to_string(clone.at(file)).map_err(failed)?;
    let Some((before, after)) = text.rsplit_once(old) else {
        return Err(Problem::new(format!("{file} has no `{old}` to be edited")));
    };
    fs::write(clone.at(file), [before, new, after].concat()).map_err(failed)
}

fn timed(work: impl FnOnce() -> Result<(), Problem>) -> Result<Duration, Problem> {
    let started = Instant::now();
    work().map(|()| started.elapsed())
}

/// Prints the waits, and returns those that are too long.
fn told(waits: &[Wait]) -> Vec<String> {
    println!();
    for (what, took, _) in waits {
        println!("{what:<48} {:>12}", shell::spoken(*took));
    }
    let over = waits.iter().filter(|(_, took, goal)| took > goal);
    over.map(|(what, took, goal)| format!("{what}: {}, and the goal is {}", shell::spoken(*took), shell::spoken(*goal)))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_takes_longer_than_its_goal_misses_it() {
        let missed = told(&[("text", 4 * MINUTE, 4 * MINUTE), ("labs", 9 * MINUTE, 8 * MINUTE)]);
        assert_eq!(missed, ["labs: 9 min 00 s, and the goal is 8 min 00 s"]);
    }
}
