//! Drives `cutset prerender --resident`, which writes a draft's pages and remembers what it has rendered.

use std::io::{BufRead as _, BufReader, Write as _};
use std::path::Path;
use std::process::{Child, ChildStdout, Command, Stdio};

use crate::draft;
use crate::problem::Problem;
use crate::project::Project;

/// The writer of a draft's pages. Its process starts on first use, and ends when this is dropped.
pub(super) struct Pages {
    command: Command,
    running: Option<Running>,
}

struct Running {
    child: Child,
    answers: BufReader<ChildStdout>,
    /// Whether the answer about the last write's links is still to come.
    is_checking: bool,
}

impl Pages {
    pub(super) fn new(project: &Project, folder: &Path, pagefind: Option<&Path>) -> Self {
        let mut command = draft::prerender(project, &draft::cutset_program(project), folder, pagefind);
        command.arg("--resident").stdin(Stdio::piped()).stdout(Stdio::piped());
        Self { command, running: None }
    }

    /// Writes the pages, and returns how many have changed. Their links are checked afterwards, in the background.
    pub(super) fn write(&mut self) -> Result<usize, Problem> {
        // This write is checked too, so a problem with the last one is not lost.
        let _ = self.wait_until_checked();
        let running = match &mut self.running {
            Some(running) => running,
            none => none.insert(Running::start(&mut self.command)?),
        };
        // If the process has died, reading the answer says so.
        let _ = running.child.stdin.as_mut().map(|requests| requests.write_all(b"\n"));
        let answer = self.answer()?;
        if let Some(running) = &mut self.running {
            running.is_checking = true;
        }
        let count = answer.strip_prefix("written ").and_then(|count| count.parse().ok());
        count.ok_or_else(|| Problem::new(format!("`cutset prerender` answered `{answer}`")))
    }

    /// Waits until the last write has its search and its links are checked.
    pub(super) fn wait_until_checked(&mut self) -> Result<(), Problem> {
        let is_checking = self.running.as_mut().is_some_and(|running| std::mem::take(&mut running.is_checking));
        if is_checking { self.answer().map(drop) } else { Ok(()) }
    }

    /// Ends the process, so that the next write uses a newly built `cutset`.
    pub(super) fn restart(&mut self) {
        self.running = None;
    }

    fn answer(&mut self) -> Result<String, Problem> {
        let mut line = String::new();
        let _ = self.running.as_mut().map(|running| running.answers.read_line(&mut line));
        match line.trim() {
            "failed" => Err(Problem::new("The site has the problems listed above")),
            "" => {
                self.restart();
                Err(Problem::new("`cutset prerender` has ended unexpectedly"))
            }
            answer => Ok(answer.to_owned()),
        }
    }
}

impl Running {
    fn start(command: &mut Command) -> Result<Self, Problem> {
        let mut child = command.spawn().map_err(Problem::at(Path::new(command.get_program())))?;
        let answers = BufReader::new(child.stdout.take().expect("its output is piped"));
        Ok(Self { child, answers, is_checking: false })
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        // Waiting closes its input, at which it ends.
        let _ = self.child.wait();
    }
}
