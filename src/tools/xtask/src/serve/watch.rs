//! Keeps a draft up to date, rebuilding only what each change affects.
//!
//! The tree is small enough to poll. That needs no dependency, and works on every file system.

use std::path::{Path, PathBuf};
use std::thread;
use std::time::{Duration, Instant};

use super::milestone;
use super::session::Session;
use crate::error::Result;
use crate::project::{Priority, Project};
use crate::shell;
use crate::site::draft::{self, FunctionNames};
use crate::site::stamp::{CODE_PATHS, CONTENT_PATHS};
use crate::site::{cutset, editor};
use crate::snapshot::Snapshot;

const POLL_INTERVAL: Duration = Duration::from_millis(25);
/// The code has ten times as many files as the content, so it is polled less often.
const POLLS_PER_CODE_POLL: u64 = 10;
/// The crates that don't end up in a draft.
const IGNORED_DIRS: [&str; 4] =
    ["src/tools/xtask", "src/tools/licence-notices", "src/tools/release-zip", "src/tools/bindgen"];

pub(super) struct Watcher {
    content: WatchedFiles,
    code: WatchedFiles,
    poll_count: u64,
}

impl Watcher {
    pub(super) fn new(project: &Project) -> Self {
        Self {
            content: WatchedFiles::new(project, CONTENT_PATHS),
            code: WatchedFiles::new(project, CODE_PATHS),
            poll_count: 0,
        }
    }

    /// Rebuilds after each change, until the server exits. A failed rebuild is retried with the next change.
    pub(super) fn run(mut self, session: &mut Session<'_>) -> Result<()> {
        // If the draft was reused, the page writer's cache is still empty. Fill it, so the first edit is fast too.
        let mut pending = if session.pages.write().is_ok() { Rebuild::Nothing } else { Rebuild::Pages };
        println!("{}", milestone::WATCHING);
        while session.server.is_running() {
            thread::sleep(POLL_INTERVAL);
            let Some(path) = self.poll(session.project) else { continue };
            println!("Changed: {}", path.display());
            pending = pending.max(Rebuild::for_path(&path));
            match pending.run(session) {
                Ok(()) => pending = Rebuild::Nothing,
                Err(error) => {
                    eprintln!("{error}");
                    println!("{}; waiting for the next change", milestone::FAILED);
                    session.status.mark_failed();
                }
            }
        }
        session.server.wait()
    }

    /// Returns the changed file that needs the largest rebuild, if any needs one.
    fn poll(&mut self, project: &Project) -> Option<PathBuf> {
        let mut changed = self.content.take_changes(project);
        if self.poll_count.is_multiple_of(POLLS_PER_CODE_POLL) {
            changed.extend(self.code.take_changes(project));
        }
        self.poll_count += 1;
        changed.retain(|path| Rebuild::for_path(path) != Rebuild::Nothing);
        changed.into_iter().max_by_key(|path| Rebuild::for_path(path))
    }
}

struct WatchedFiles {
    paths: &'static [&'static str],
    last_seen: Snapshot,
}

impl WatchedFiles {
    fn new(project: &Project, paths: &'static [&'static str]) -> Self {
        Self { paths, last_seen: Snapshot::of_paths(&project.root, paths) }
    }

    /// Returns the files that changed since the last call. A save can take several steps, so this waits until two
    /// snapshots in a row agree.
    fn take_changes(&mut self, project: &Project) -> Vec<PathBuf> {
        let mut changed = Vec::new();
        loop {
            let current = Snapshot::of_paths(&project.root, self.paths);
            if current == self.last_seen {
                return changed;
            }
            changed.extend(self.last_seen.diff(&current).map(Path::to_owned));
            self.last_seen = current;
            thread::sleep(POLL_INTERVAL);
        }
    }
}

/// The work that a change requires, from least to most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Rebuild {
    Nothing,
    /// The pages, with the `cutset` that is already running.
    Pages,
    /// The app's WASM.
    App,
    /// The app's WASM, and after the reload `cutset`, which draws the posters.
    Viz,
    /// The same as `Viz`, and then the file reader.
    Protocol,
    /// Both the app and the pages before the reload, because they must agree on how a lab is encoded.
    All,
    /// The repairs' code editor, and then the same as `All`.
    EditorAndAll,
}

impl Rebuild {
    fn for_path(path: &Path) -> Self {
        if is_swap_or_backup_file(path) || IGNORED_DIRS.iter().any(|dir| path.starts_with(dir)) {
            Self::Nothing
        } else if CONTENT_PATHS.iter().any(|dir| path.starts_with(dir)) {
            Self::Pages
        } else if path.starts_with(editor::SOURCE_DIR) {
            Self::EditorAndAll
        } else if path.starts_with("src/ui") {
            Self::App
        } else if path.starts_with("src/viz") || path.starts_with("src/pictures") {
            Self::Viz
        } else if path.starts_with("src/protocols") && !path.to_string_lossy().contains("config") {
            // A lab's encoding depends only on its protocol's `config`.
            Self::Protocol
        } else {
            Self::All
        }
    }

    fn steps(self) -> &'static [Step] {
        use Step::*;
        // Only the largest rebuild runs, and a lesson may have changed together with the code. So every rebuild writes
        // the pages, which is cheap if no lesson changed.
        match self {
            Self::Nothing => &[],
            Self::Pages => &[WritePages, Reload],
            Self::App => &[BuildApp, Reload, WritePagesAndReloadIfChanged],
            Self::Viz => &[BuildApp, Reload, BuildCutset, WritePagesAndReloadIfChanged],
            Self::Protocol => &[BuildApp, Reload, BuildCutset, WritePagesAndReloadIfChanged, BuildFileReader],
            Self::All => &[BuildAppAndCutset, WritePages, Reload, BuildFileReader],
            Self::EditorAndAll => &[BundleEditor, BuildAppAndCutset, WritePages, Reload, BuildFileReader],
        }
    }

    fn run(self, session: &mut Session<'_>) -> Result<()> {
        let started = Instant::now();
        for step in self.steps() {
            step.run(session, started)?;
        }
        session.pages.wait_for_link_check()?;
        milestone::report(milestone::ALL_UPDATED, started);
        Ok(())
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    BundleEditor,
    BuildApp,
    BuildCutset,
    BuildAppAndCutset,
    BuildFileReader,
    WritePages,
    WritePagesAndReloadIfChanged,
    /// Shows the author the change. Later steps bring the rest up to date.
    Reload,
}

impl Step {
    fn run(self, session: &mut Session<'_>, rebuild_started: Instant) -> Result<()> {
        let Session { project, site_dir, pages, status, .. } = session;
        match self {
            Self::BundleEditor => {
                // The editor is optional, so a missing npm must not block other rebuilds.
                if let Err(error) = editor::bundle(project) {
                    eprintln!("Could not rebuild the editor: {error}");
                }
            }
            Self::BuildApp => rebuild_app(project, site_dir)?,
            Self::BuildCutset => {
                cutset::build_minimal(project, shell::run)?;
                pages.stop();
            }
            Self::BuildAppAndCutset => {
                thread::scope(|scope| {
                    let app_job = scope.spawn(|| rebuild_app(project, site_dir));
                    cutset::build_minimal(project, shell::run)?;
                    shell::join(app_job)
                })?;
                pages.stop();
            }
            Self::BuildFileReader => draft::publish_code(&draft::build_file_reader(project)?, site_dir)?,
            Self::WritePages => {
                pages.write()?;
            }
            Self::WritePagesAndReloadIfChanged => {
                if pages.write()? > 0 {
                    status.reload_pages();
                }
            }
            Self::Reload => {
                status.reload_pages();
                milestone::report(milestone::PAGE_UPDATED, rebuild_started);
            }
        }
        Ok(())
    }
}

fn rebuild_app(project: &Project, site_dir: &Path) -> Result<()> {
    shell::run(&mut draft::cargo_for_app(project, "build", Priority::Normal)?)?;
    draft::publish_app(project, FunctionNames::Keep, site_dir)
}

fn is_swap_or_backup_file(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    name.starts_with(['.', '#']) || name.ends_with('~')
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files;

    /// Saves the files between two polls, and returns the steps that the watcher takes until it has seen them all.
    fn steps_after_saving(paths: &[&str], earlier_polls: u64) -> Vec<Step> {
        let temp_dir = tempfile::tempdir().unwrap();
        let project = Project { root: temp_dir.path().to_owned() };
        let mut watcher = Watcher::new(&project);
        for _ in 0..earlier_polls {
            assert_eq!(watcher.poll(&project), None);
        }
        for path in paths {
            files::write_if_changed(&project.path(path), b"edited").unwrap();
        }
        let changes = (0..POLLS_PER_CODE_POLL).filter_map(|_| watcher.poll(&project));
        changes.flat_map(|path| Rebuild::for_path(&path).steps()).copied().collect()
    }

    #[test]
    fn a_lesson_and_code_that_are_saved_together_both_reach_the_page() {
        for code in ["src/ui/a.rs", "src/viz/a.rs", "src/protocols/a.rs", "src/sim/a.rs", "src/page/editor/a.js"] {
            // The first poll sees both files, but the second sees only the lesson.
            for earlier_polls in [0, 1] {
                let steps = steps_after_saving(&["content/a.md", code], earlier_polls);
                let reloads_after =
                    |work| steps.iter().skip_while(|&&step| step != work).any(|&step| step == Step::Reload);
                let shows_code = reloads_after(Step::BuildApp) || reloads_after(Step::BuildAppAndCutset);
                let shows_lesson =
                    reloads_after(Step::WritePages) || steps.contains(&Step::WritePagesAndReloadIfChanged);
                assert!(shows_code && shows_lesson, "{code}: {steps:?}");
            }
        }
    }

    #[test]
    fn a_change_rebuilds_only_what_it_affects() {
        for (path, expected) in [
            ("content/agreement/electing-a-leader.md", Rebuild::Pages),
            ("style/page.css", Rebuild::Pages),
            ("public/hosting/README.txt", Rebuild::Pages),
            ("src/ui/src/lib.rs", Rebuild::App),
            ("src/viz/src/lib.rs", Rebuild::Viz),
            ("src/pictures/src/lib.rs", Rebuild::Viz),
            ("src/protocols/raft/src/lib.rs", Rebuild::Protocol),
            ("src/protocols/raft/src/config.rs", Rebuild::All),
            ("src/cli/src/main.rs", Rebuild::All),
            ("src/sim/src/lib.rs", Rebuild::All),
            ("src/site-generator/src/lib.rs", Rebuild::All),
            ("src/tools/compress/src/lib.rs", Rebuild::All),
            ("src/page/editor/editor.js", Rebuild::EditorAndAll),
            ("Cargo.lock", Rebuild::All),
            ("src/tools/bindgen/src/main.rs", Rebuild::Nothing),
            ("src/tools/release-zip/src/main.rs", Rebuild::Nothing),
            ("src/tools/xtask/src/main.rs", Rebuild::Nothing),
        ] {
            assert!(Project::current().path(path).exists(), "{path} has moved, so check `Rebuild::for_path`");
            assert_eq!(Rebuild::for_path(Path::new(path)), expected, "{path}");
        }
    }

    #[test]
    fn swap_and_backup_files_are_ignored() {
        for path in ["src/sim/src/.lib.rs.swp", "src/sim/src/#lib.rs#", "src/sim/src/lib.rs~"] {
            assert_eq!(Rebuild::for_path(Path::new(path)), Rebuild::Nothing, "{path}");
        }
    }
}
