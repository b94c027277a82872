//! The site of a course that is being written: it is written again after each save, and tells open pages so.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::{self, JoinHandle};
use std::time::{Duration, SystemTime};

use course::Course;
use serde::Serialize;

use super::workspace::Workspace;
use crate::out;
use crate::problem::Problem;
use site_generator::{CourseWriter, SearchWriter, SiteUrl};

const POLL: Duration = Duration::from_millis(60);
/// How deep a course's files lie: `frames/EDITION/LESSON.md`.
const DEPTH: usize = 3;

/// A site that follows its course's files until this is dropped.
pub(crate) struct Preview {
    workspace: Workspace,
    status: SharedStatus,
    stop: Sender<()>,
    threads: Vec<JoinHandle<()>>,
}

impl Drop for Preview {
    /// Waits until nothing writes to the workspace, which is removed next.
    fn drop(&mut self) {
        let _ = self.stop.send(());
        self.threads.drain(..).for_each(|thread| drop(thread.join()));
    }
}

/// What `src/page/building.js` polls. The default has a page stop asking.
#[derive(Clone, Debug, Default, Serialize)]
pub(crate) struct Status {
    /// Pages reload when it changes.
    revision: Option<u128>,
    problems: Vec<String>,
}

/// The status, shared between the watcher and the server.
#[derive(Clone, Debug, Default)]
pub(crate) struct SharedStatus(Arc<Mutex<Status>>);

impl SharedStatus {
    pub(crate) fn get(&self) -> Status {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    fn update(&self, change: impl FnOnce(&mut Status)) {
        change(&mut self.0.lock().unwrap_or_else(PoisonError::into_inner));
    }
}

impl Preview {
    /// Writes the site, or a page that lists the course's errors, and starts watching.
    pub(crate) fn start(dir: &Path, url: SiteUrl) -> Result<Self, Problem> {
        let (workspace, mut writer) = Workspace::open(dir, url)?;
        let status = SharedStatus::default();
        status.update(|status| status.revision = new_revision());
        let (to_index, courses) = mpsc::channel();
        let search = writer.start_preview()?;
        let indexer = thread::spawn(move || index(&search, &courses));
        let mut watcher = Watcher { writer, status: status.clone(), to_index, said: Vec::new() };
        let (dir, files) = (dir.to_owned(), snapshot(dir));
        watcher.write();
        let (stop, stopped) = mpsc::channel();
        let watching = thread::spawn(move || watcher.watch(&dir, files, &stopped));
        Ok(Self { workspace, status, stop, threads: vec![watching, indexer] })
    }

    /// The folder to serve.
    pub(crate) fn site(&self) -> PathBuf {
        self.workspace.site()
    }

    pub(crate) fn status(&self) -> SharedStatus {
        self.status.clone()
    }
}

struct Watcher {
    writer: CourseWriter,
    status: SharedStatus,
    to_index: Sender<Course>,
    /// The warnings of the last good version, which are not printed again.
    said: Vec<course::Problem>,
}

impl Watcher {
    /// Polls, which works on every file system, including those that a container or WSL shares with its host.
    fn watch(&mut self, dir: &Path, mut written: Snapshot, stopped: &Receiver<()>) {
        let mut previous = written.clone();
        while stopped.recv_timeout(POLL) == Err(RecvTimeoutError::Timeout) {
            let current = snapshot(dir);
            // Editors save in several steps, so the files have to stand still for a moment.
            if current != written && current == previous {
                written.clone_from(&current);
                if self.write() {
                    out::line("Updated");
                }
            }
            previous = current;
        }
    }

    /// Writes the site again, or reports why not. Returns whether it could.
    fn write(&mut self) -> bool {
        let (course, has_changed) = match self.writer.preview() {
            Ok(written) => written,
            Err(problem) => {
                let problems: Vec<String> = problem.to_string().lines().map(str::to_owned).collect();
                let (count, plural) = (problems.len(), if problems.len() == 1 { "" } else { "s" });
                out::complain(format_args!("{problem}\n{count} error{plural}. Pages update once the course has none"));
                self.status.update(|status| status.problems = problems);
                return false;
            }
        };
        self.status.update(|status| {
            status.problems.clear();
            status.revision = if has_changed { new_revision() } else { status.revision };
        });
        for warning in course.warnings.iter().filter(|warning| !self.said.contains(warning)) {
            out::complain(format_args!("warning: {warning}"));
        }
        self.said.clone_from(&course.warnings);
        // The indexer has ended only if it panicked, which it has said.
        let _ = self.to_index.send(course);
        self.writer.compress_preview().unwrap_or_else(out::complain);
        true
    }
}

/// Indexes each version for the search, and skips those that a later one has replaced. No save waits for it.
fn index(search: &SearchWriter, courses: &Receiver<Course>) {
    while let Ok(course) = courses.recv() {
        search.write_draft(&courses.try_iter().last().unwrap_or(course)).unwrap_or_else(out::complain);
    }
}

/// Returns a revision that no earlier run of the server has had.
fn new_revision() -> Option<u128> {
    SystemTime::UNIX_EPOCH.elapsed().ok().map(|since| since.as_millis())
}

/// The path, size and time of each file that a course can be read from.
type Snapshot = Vec<(PathBuf, u64, Option<SystemTime>)>;

fn snapshot(dir: &Path) -> Snapshot {
    let mut found = Snapshot::new();
    let mut folders = vec![(dir.to_owned(), 1)];
    while let Some((folder, depth)) = folders.pop() {
        for path in fs::read_dir(&folder).into_iter().flatten().flatten().map(|entry| entry.path()) {
            let name = path.file_name().unwrap_or_default().to_string_lossy();
            let Some(about) = fs::metadata(&path).ok().filter(|_| !name.starts_with('.')) else { continue };
            if about.is_dir() && (depth == 1 || depth < DEPTH && folder.ends_with("frames")) {
                folders.push((path, depth + 1));
            } else if name.ends_with(".md") || name.ends_with(".toml") {
                found.push((path, about.len(), about.modified().ok()));
            }
        }
    }
    found.sort();
    found
}
