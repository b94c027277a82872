//! Keeps a draft up to date, and does no more than each change needs.
//!
//! The tree is small, so it is polled: no service of the system is needed, and it works on every file system.

use std::path::{Path, PathBuf};
use std::thread::{self, sleep};
use std::time::{Duration, Instant};

use super::{Draft, FAILED};
use crate::draft::FunctionNames;
use crate::problem::Problem;
use crate::project::{Priority, Project};
use crate::snapshot::{self, Snapshot};
use crate::{draft, shell};

/// The beginnings of the lines that report each milestone.
pub(crate) const WATCHING: &str = "Watching for changes";
pub(crate) const UPDATED: &str = "The page is up to date";
pub(crate) const CHECKED: &str = "Everything else is up to date";

const POLL: Duration = Duration::from_millis(25);
/// The code has ten times as many files as the text, so it is polled less often.
const POLLS_PER_CODE_POLL: usize = 10;

/// The sources as they were last built.
pub(super) struct Watcher {
    text: Snapshot,
    code: Snapshot,
}

/// The work that a change needs, from the least to the most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Need {
    Nothing,
    /// The pages, from the `cutset` that is running.
    Pages,
    /// The app's WASM.
    App,
    /// The app's WASM at once, then `cutset` for the posters.
    Viz,
    /// The same, and then the file reader.
    Protocol,
    /// Everything, before pages reload, because pages and WASM must agree on how a lab is encoded.
    All,
}

fn need(path: &Path) -> Need {
    // Editors keep their state in hidden files and in backups.
    let is_editors = path.file_name().is_some_and(|name| name.to_string_lossy().starts_with(['.', '#']))
        || path.to_string_lossy().ends_with('~');
    if is_editors
        || ["src/tools/xtask", "src/tools/release-zip", "src/tools/bindgen"].iter().any(|tool| path.starts_with(tool))
    {
        Need::Nothing
    } else if snapshot::TEXT.iter().any(|folder| path.starts_with(folder)) {
        Need::Pages
    } else if path.starts_with("src/ui") {
        Need::App
    } else if path.starts_with("src/viz") {
        Need::Viz
    } else if path.starts_with("src/protocols") && !path.to_string_lossy().contains("config") {
        // A lab's encoding depends only on its protocol's `config`.
        Need::Protocol
    } else {
        Need::All
    }
}

impl Watcher {
    pub(super) fn new(project: &Project) -> Self {
        Self {
            text: Snapshot::take(&project.root, &snapshot::TEXT),
            code: Snapshot::take(&project.root, &snapshot::CODE),
        }
    }

    /// Rebuilds on each change until the server ends. What fails is reported, and tried again at the next change.
    pub(super) fn run(mut self, draft: &mut Draft<'_>) -> Result<(), Problem> {
        // A draft that was up to date has not been rendered by this process, and the first edit should be fast too.
        let mut owed = if draft.pages.write().is_ok() { Need::Nothing } else { Need::Pages };
        println!("{WATCHING}");
        for nth in (0..POLLS_PER_CODE_POLL).cycle() {
            if !draft.server.is_running() {
                break;
            }
            sleep(POLL);
            let changed = self.poll(draft.project, nth == 0);
            let Some((most, path)) =
                changed.iter().map(|path| (need(path), path)).max().filter(|(most, _)| *most != Need::Nothing)
            else {
                continue;
            };
            println!("Changed: {}", path.display());
            owed = owed.max(most);
            match rebuild(draft, owed) {
                Ok(()) => owed = Need::Nothing,
                Err(problem) => {
                    eprintln!("{problem}");
                    println!("{FAILED}; waiting for the next change");
                    draft.progress.set_failed(true);
                }
            }
        }
        draft.server.wait()
    }

    /// Returns the files that have changed, once an editor has finished writing them.
    fn poll(&mut self, project: &Project, with_code: bool) -> Vec<PathBuf> {
        let mut changed = settle(&mut self.text, || Snapshot::take(&project.root, &snapshot::TEXT));
        if with_code {
            changed.extend(settle(&mut self.code, || Snapshot::take(&project.root, &snapshot::CODE)));
        }
        changed
    }
}

/// Updates `seen` until two snapshots in a row agree, and returns the files that changed.
fn settle(seen: &mut Snapshot, take: impl Fn() -> Snapshot) -> Vec<PathBuf> {
    let mut changed = Vec::new();
    loop {
        let now = take();
        if now == *seen {
            return changed;
        }
        changed.extend(seen.changed(&now).map(Path::to_owned));
        *seen = now;
        sleep(POLL);
    }
}

fn rebuild(draft: &mut Draft<'_>, need: Need) -> Result<(), Problem> {
    let Draft { project, folder, pages, progress, .. } = draft;
    let started = Instant::now();
    let report = |milestone: &str| println!("{milestone} after {}", shell::spoken(started.elapsed()));
    let app = || {
        shell::run(&mut draft::compile_app(project, Priority::Normal)?)
            .and_then(|()| draft::publish_app(project, FunctionNames::Keep, folder))
    };
    match need {
        Need::Nothing | Need::Pages => drop(pages.write()?),
        Need::App | Need::Viz | Need::Protocol => app()?,
        Need::All => {
            thread::scope(|scope| {
                let app = scope.spawn(app);
                draft::cutset(project).and(shell::join(app))
            })?;
            pages.restart();
            pages.write()?;
        }
    }
    progress.reload_pages();
    report(UPDATED);
    if matches!(need, Need::Viz | Need::Protocol) {
        draft::cutset(project)?;
        pages.restart();
        if pages.write()? > 0 {
            progress.reload_pages();
        }
    }
    if need >= Need::Protocol {
        draft::publish(&draft::reader(project)?, folder)?;
    }
    pages.wait_until_checked()?;
    report(CHECKED);
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_of_a_lesson_builds_no_code() {
        for (path, expected) in [
            ("content/agreement/electing-a-leader.md", Need::Pages),
            ("style/page.css", Need::Pages),
            ("public/icon.svg", Need::Pages),
            ("src/ui/src/lib.rs", Need::App),
            ("src/viz/src/stage/node.rs", Need::Viz),
            ("src/protocols/raft/src/words/mod.rs", Need::Protocol),
            ("src/protocols/raft/src/config.rs", Need::All),
            ("src/cli/src/main.rs", Need::All),
            ("src/sim/src/lib.rs", Need::All),
            ("Cargo.lock", Need::All),
            ("src/sim/src/.lib.rs.swp", Need::Nothing),
            ("src/tools/xtask/src/main.rs", Need::Nothing),
        ] {
            assert_eq!(need(Path::new(path)), expected, "{path}");
        }
    }
}
