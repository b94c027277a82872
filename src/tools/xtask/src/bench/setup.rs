//! The waits of people who build the course, measured on the real commands in a clone of what is committed.
//! Crates that cargo has downloaded before are not downloaded again.

use std::fs;
use std::io::{BufRead as _, BufReader, Lines};
use std::net::TcpListener;
use std::process::{Child, ChildStdout, Command, Stdio};
use std::time::{Duration, Instant};

use crate::problem::Problem;
use crate::project::Project;
use crate::{publish, serve, shell};

const SECOND: Duration = Duration::from_secs(1);
const MINUTE: Duration = Duration::from_secs(60);

/// What was waited for, for how long, and the goal if it has one.
type Wait<'a> = (&'a str, Duration, Option<Duration>);

/// Measures a clone with nothing built or installed: `serve`, `serve` again, `package`, and in another such clone, CI.
pub(super) fn new_machine(project: &Project) -> Result<Vec<String>, Problem> {
    println!("Measuring a new machine, about 100 minutes");
    let clone = cloned(project)?;
    let (started, mut server) = (Instant::now(), Serve::start(&clone, &["--release"])?);
    let mut missed = Vec::new();
    for (what, line, goal) in [
        ("a new machine: `serve` to the text", serve::TEXT_READY, Some(3 * MINUTE)),
        ("a new machine: `serve` to live labs", serve::LABS_READY, Some(8 * MINUTE)),
        ("a new machine: `serve` to the whole draft", serve::DRAFT_READY, Some(12 * MINUTE)),
        ("a new machine: `serve --release` to the optimised site", serve::SITE_READY, None),
    ] {
        missed.extend(report((what, server.wait_for(line, started)?, goal)));
    }
    drop(server);
    let again = Instant::now();
    let again = Serve::start(&clone, &[])?.wait_for("http://", again)?;
    missed.extend(report(("`serve` again with nothing changed", again, Some(3 * SECOND))));
    missed.extend(report((
        "`package` after `build`",
        timed(clone.cargo().args(["xtask", "package"]))?,
        Some(6 * MINUTE),
    )));

    let clone = cloned(project)?;
    let started = Instant::now();
    shell::run(clone.command("bash").arg(".ci/run"))?;
    missed.extend(report(("`.ci/run` on a clean clone", started.elapsed(), Some(60 * MINUTE))));
    publish::clear(&clone.root).map(|()| missed)
}

/// The lessons that are edited: a typical one, and the one whose labs take longest to run.
const LESSONS: [&str; 2] = ["content/agreement/electing-a-leader.md", "content/scaling/one-big-box-first.md"];

/// Measures `serve --watch` from the save of a file until pages are told to reload. Each figure is a median of three.
pub(super) fn edits(project: &Project) -> Result<Vec<String>, Problem> {
    println!("Measuring edits, after a build of up to ten minutes");
    let clone = cloned(project)?;
    let mut server = Serve::start(&clone, &["--watch"])?;
    server.wait_for(serve::WATCHING, Instant::now())?;
    let mut missed = Vec::new();
    let lessons = LESSONS.map(|file| (file, " the ", " the very ", SECOND / 2));
    let code = [
        ("src/viz/src/stage/message.rs", "r=\"12", "r=\"121", 8 * SECOND),
        ("src/ui/src/components/details/logs/mod.rs", "Select an entry", "Select an entry now", 15 * SECOND),
        ("src/protocols/raft/src/words/mod.rs", "becomes leader", "becomes leader now", 30 * SECOND),
    ];
    for (file, old, new, goal) in lessons.into_iter().chain(code) {
        let (mut pages, mut all) = (Vec::new(), Vec::new());
        for _ in 0..3 {
            edit(&clone, file, old, new)?;
            let saved = Instant::now();
            pages.push(server.wait_for(serve::UPDATED, saved)?);
            all.push(server.wait_for(serve::CHECKED, saved)?);
        }
        pages.sort();
        all.sort();
        missed.extend(report((&format!("after an edit of {file}"), pages[1], Some(goal))));
        report(("  until posters, search and the check of links have followed", all[1], None));
    }
    drop(server);
    publish::clear(&clone.root).map(|()| missed)
}

/// A running `cargo xtask serve`, which ends with all its children when it is dropped.
struct Serve {
    child: Child,
    lines: Lines<BufReader<ChildStdout>>,
}

impl Serve {
    fn start(clone: &Project, flags: &[&str]) -> Result<Self, Problem> {
        let port = TcpListener::bind("127.0.0.1:0")
            .and_then(|free| free.local_addr())
            .map_err(Problem::at(&clone.root))?
            .port();
        let mut serve = clone.cargo();
        serve.args(["xtask", "serve", "--port", &port.to_string()]).args(flags).env("CARGO_TERM_QUIET", "true");
        let mut child = serve.stdout(Stdio::piped()).spawn().map_err(Problem::at(&clone.root))?;
        let lines = BufReader::new(child.stdout.take().expect("its output is piped")).lines();
        Ok(Self { child, lines })
    }

    /// Waits for a line that contains `words`, and returns the time from `since` until then.
    fn wait_for(&mut self, words: &str, since: Instant) -> Result<Duration, Problem> {
        for line in self.lines.by_ref().map_while(Result::ok) {
            if line.contains(words) {
                return Ok(since.elapsed());
            } else if line.contains(serve::FAILED) {
                break;
            }
        }
        Err(Problem::new(format!("`cargo xtask serve` failed before it said `{words}`")))
    }
}

impl Drop for Serve {
    fn drop(&mut self) {
        kill_with_children(&self.child.id().to_string());
        let _ = self.child.wait();
    }
}

fn kill_with_children(pid: &str) {
    let children = shell::hear(Command::new("pgrep").args(["-P", pid])).unwrap_or_default();
    // It may have ended by itself.
    let _ = shell::hear(Command::new("kill").arg(pid));
    children.lines().for_each(kill_with_children);
}

fn cloned(project: &Project) -> Result<Project, Problem> {
    if std::env::var_os("CARGO_TARGET_DIR").is_some() {
        return Err(Problem::new(
            "a clone would find what is built in CARGO_TARGET_DIR: measure without that variable",
        ));
    }
    let clone = Project { root: project.target().join("clone") };
    publish::clear(&clone.root)?;
    shell::hear(project.command("git").args(["clone", "--quiet", "."]).arg(&clone.root))?;
    Ok(clone)
}

/// Replaces the last `old` in a file.
fn edit(clone: &Project, file: &str, old: &str, new: &str) -> Result<(), Problem> {
    let path = clone.at(file);
    let text = fs::read_to_string(&path).map_err(Problem::at(&path))?;
    let Some((before, after)) = text.rsplit_once(old) else {
        return Err(Problem::new(format!("{file} has no `{old}` to be edited")));
    };
    fs::write(&path, [before, new, after].concat()).map_err(Problem::at(&path))
}

fn timed(command: &mut Command) -> Result<Duration, Problem> {
    let started = Instant::now();
    shell::hear(command).map(|_| started.elapsed())
}

/// Prints a wait, and returns a line about it if it misses its goal.
fn report((what, took, goal): Wait<'_>) -> Option<String> {
    println!("{what:<64} {:>12}", shell::spoken(took));
    let goal = goal.filter(|goal| took > *goal)?;
    Some(format!("{what}: {}, and the goal is {}", shell::spoken(took), shell::spoken(goal)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_takes_longer_than_its_goal_misses_it() {
        assert_eq!([report(("text", 4 * MINUTE, Some(4 * MINUTE))), report(("site", 9 * MINUTE, None))], [None, None]);
        let missed = report(("labs", 9 * MINUTE, Some(8 * MINUTE)));
        assert_eq!(missed.as_deref(), Some("labs: 9 min 00 s, and the goal is 8 min 00 s"));
    }
}
