//! The live preview of a course: rebuilds its site after each save, and signals open pages to reload.

use std::collections::BTreeMap;
use std::collections::HashSet;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::{self, JoinHandle};
use std::time::{Duration, SystemTime};

use course::Course;
use serde::Serialize;
use site_generator::{Mode, SearchWriter, SiteUrl, SiteWriter};
use walkdir::{DirEntry, WalkDir};

use super::workspace::Workspace;
use crate::error::CliError;
use crate::output;

const POLL_INTERVAL: Duration = Duration::from_millis(60);

/// A site that is kept up to date with its course's files until this is dropped.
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
        for thread in self.threads.drain(..) {
            let _ = thread.join();
        }
    }
}

/// The JSON that `src/page/building.js` polls. The default value makes a page stop polling.
#[derive(Clone, Debug, Default, Serialize)]
pub(crate) struct Status {
    /// Pages reload when it changes.
    revision: Option<u128>,
    problems: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) warnings: Vec<String>,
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
    pub(crate) fn start(dir: &Path, url: SiteUrl, has_speaker_notes: bool) -> Result<Self, CliError> {
        let (workspace, mut writer) = Workspace::create(dir, url, Mode::Draft)?;
        writer.write_placeholder()?;
        let status = SharedStatus::default();
        status.update(|status| status.revision = new_revision());

        let (index_queue, queued_courses) = mpsc::channel();
        let search_writer = writer.search_writer();
        let indexer_thread = thread::spawn(move || run_indexer(&search_writer, &queued_courses));

        // The snapshot comes first, so that a save during the first build is noticed.
        let snapshot = take_snapshot(dir);
        let mut watcher = Watcher {
            writer,
            has_speaker_notes,
            status: status.clone(),
            index_queue,
            printed_warnings: HashSet::new(),
        };
        if let Err(error) = watcher.rebuild() {
            watcher.report(&error);
        }

        let dir = dir.to_owned();
        let (stop, stop_signal) = mpsc::channel();
        let watcher_thread = thread::spawn(move || watcher.watch(&dir, snapshot, &stop_signal));
        Ok(Self { workspace, status, stop, threads: vec![watcher_thread, indexer_thread] })
    }

    /// The folder to serve.
    pub(crate) fn site_folder(&self) -> PathBuf {
        self.workspace.site_folder()
    }

    pub(crate) fn status(&self) -> SharedStatus {
        self.status.clone()
    }
}

struct Watcher {
    writer: SiteWriter,
    has_speaker_notes: bool,
    status: SharedStatus,
    index_queue: Sender<Arc<Course>>,
    /// The warnings of the last good version, which are not printed again.
    printed_warnings: HashSet<course::Problem>,
}

impl Watcher {
    /// Polls, which works on every file system, including those that a container or WSL shares with its host.
    fn watch(&mut self, dir: &Path, snapshot: Snapshot, stop_signal: &Receiver<()>) {
        let mut last_built = (snapshot, self.writer.source_files().clone());
        let mut previous = last_built.clone();
        while stop_signal.recv_timeout(POLL_INTERVAL) == Err(RecvTimeoutError::Timeout) {
            let current = (take_snapshot(dir), self.writer.source_files().refreshed());
            // Editors save in several steps, so wait until two polls agree.
            if current != last_built && current == previous {
                match self.rebuild() {
                    Ok(()) => output::println("Updated"),
                    Err(error) => self.report(&error),
                }
                last_built = (current.0.clone(), self.writer.source_files().clone());
            }
            previous = current;
        }
    }

    fn rebuild(&mut self) -> Result<(), site_generator::Error> {
        let mut course = self.writer.read_course()?;
        if !self.has_speaker_notes {
            course.remove_speaker_notes();
        }
        let course = Arc::new(course);
        let pages = self.writer.write(&course)?;
        self.status.update(|status| {
            status.problems.clear();
            status.warnings = course.warnings.iter().map(ToString::to_string).collect();
            if pages.changed_count() > 0 {
                status.revision = new_revision();
            }
        });
        for warning in course.warnings.iter().filter(|warning| !self.printed_warnings.contains(warning)) {
            output::eprintln(format_args!("warning: {warning}"));
        }
        self.printed_warnings = course.warnings.iter().cloned().collect();

        // Sending fails only if the indexer has panicked, and that has already been printed.
        let _ = self.index_queue.send(Arc::clone(&course));
        // The new pages are already being served, so a failure here doesn't fail the rebuild.
        self.writer.finish(&course, &pages).unwrap_or_else(output::eprintln);
        Ok(())
    }

    /// Shows an error in the terminal and on the open pages.
    fn report(&self, error: &site_generator::Error) {
        let problems: Vec<String> = error.to_string().lines().map(str::to_owned).collect();
        let count = problems.len();
        let noun = if count == 1 { "error" } else { "errors" };
        output::eprintln(format_args!("{error}\n{count} {noun}. Pages update once the course has none"));
        self.status.update(|status| status.problems = problems);
    }
}

/// Keeps the search index up to date. If several versions are queued, only the latest is indexed.
fn run_indexer(search_writer: &SearchWriter, queue: &Receiver<Arc<Course>>) {
    while let Ok(course) = queue.recv() {
        let latest = queue.try_iter().last().unwrap_or(course);
        search_writer.write_draft(&latest).unwrap_or_else(output::eprintln);
    }
}

/// Returns a revision that no earlier run of the server has had.
fn new_revision() -> Option<u128> {
    SystemTime::UNIX_EPOCH.elapsed().ok().map(|elapsed| elapsed.as_millis())
}

/// The size and modification time of each file that a course can be read from.
type Snapshot = BTreeMap<PathBuf, (u64, Option<SystemTime>)>;

/// Skips unreadable files, because they can disappear in the middle of a save.
fn take_snapshot(dir: &Path) -> Snapshot {
    let entries = WalkDir::new(dir).follow_links(true).min_depth(1).into_iter().filter_entry(is_watched);
    let mut snapshot = Snapshot::new();
    for entry in entries.flatten() {
        if let Ok(metadata) = entry.metadata()
            && !metadata.is_dir()
        {
            snapshot.insert(entry.into_path(), (metadata.len(), metadata.modified().ok()));
        }
    }
    snapshot
}

/// Covers the files that are found by listing a folder: those at most one folder deep, and `frames/EDITION/LESSON.md`.
/// Files that the course names are among the writer's source files.
fn is_watched(entry: &DirEntry) -> bool {
    let name = entry.file_name().to_string_lossy();
    if name.starts_with('.') {
        false
    } else if entry.file_type().is_dir() {
        let is_in_frames = entry.path().parent().is_some_and(|parent| parent.ends_with("frames"));
        entry.depth() == 1 || (entry.depth() == 2 && is_in_frames)
    } else {
        course::markdown_files::is_markdown(entry.path()) || name.ends_with(".toml")
    }
}

#[cfg(all(test, unix))]
mod tests {
    use std::fs;
    use std::os::unix::fs::symlink;

    use super::*;

    #[test]
    fn only_course_files_are_watched_and_symlinks_are_followed() {
        let folder = tempfile::tempdir().unwrap();
        let dir = folder.path();
        for file in ["course.toml", "frames/1/a.md", "lessons/a.md", "lessons/a.png", ".drafts/b.md", "site/x/c.md"] {
            fs::create_dir_all(dir.join(file).parent().unwrap()).unwrap();
            fs::write(dir.join(file), "").unwrap();
        }
        symlink(dir.join(".drafts"), dir.join("linked")).unwrap();
        symlink(dir.join("missing"), dir.join("broken.md")).unwrap();

        let watched: Vec<PathBuf> = take_snapshot(dir).into_keys().collect();
        assert_eq!(watched, ["course.toml", "frames/1/a.md", "lessons/a.md", "linked/b.md"].map(|file| dir.join(file)));
    }
}
