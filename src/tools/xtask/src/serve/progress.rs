//! Keeps a draft's status file up to date, including the minutes that the current stage has taken.

use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, Instant};

use crate::status::{Stage, Status};

/// The writer of the status file.
pub(super) struct Progress(Arc<Mutex<State>>);

struct State {
    site: PathBuf,
    status: Status,
    since: Instant,
}

impl Progress {
    /// Writes the status now, and again every few seconds until this is dropped.
    pub(super) fn start(site: &Path, stage: Stage, watching: bool) -> Self {
        let status = Status { stage, failed: false, revision: Status::new_revision().filter(|_| watching) };
        let progress = Self(Arc::new(Mutex::new(State { site: site.to_owned(), status, since: Instant::now() })));
        let state = Arc::downgrade(&progress.0);
        thread::spawn(move || {
            thread::sleep(TICK);
            while let Some(state) = state.upgrade() {
                Self(state).update(|_| {});
                thread::sleep(TICK);
            }
        });
        progress.update(|_| {});
        progress
    }

    pub(super) fn set_stage(&self, stage: Stage) {
        self.update(|state| (state.status.stage, state.since) = (stage, Instant::now()));
    }

    pub(super) fn set_failed(&self, failed: bool) {
        self.update(|state| state.status.failed = failed);
    }

    /// Makes open pages reload.
    pub(super) fn reload_pages(&self) {
        self.update(|state| (state.status.revision, state.status.failed) = (Status::new_revision(), false));
    }

    fn update(&self, change: impl FnOnce(&mut State)) {
        let mut state = self.0.lock().expect("no thread panics with the lock");
        change(&mut state);
        // The build goes on even if its readers can't be told.
        let _ = state.status.write(&state.site, state.since.elapsed());
    }
}

const TICK: Duration = Duration::from_secs(10);
