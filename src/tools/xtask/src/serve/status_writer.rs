//! Keeps a draft's status file up to date, including the minutes spent in the current stage.

use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, Instant};

use crate::site::status::{Stage, Status};

const REFRESH_INTERVAL: Duration = Duration::from_secs(10);

pub(super) struct StatusWriter(Arc<Mutex<State>>);

struct State {
    site_dir: PathBuf,
    status: Status,
    stage_started: Instant,
}

impl StatusWriter {
    /// Writes the status now, and again every few seconds until the writer is dropped.
    pub(super) fn start(site_dir: &Path, stage: Stage, is_watching: bool) -> Self {
        let status = Status { stage, has_failed: false, revision: is_watching.then(Status::new_revision) };
        let state = State { site_dir: site_dir.to_owned(), status, stage_started: Instant::now() };
        let writer = Self(Arc::new(Mutex::new(state)));
        writer.refresh();

        // The thread holds only a weak reference, so it ends once the writer is dropped.
        let weak_state = Arc::downgrade(&writer.0);
        thread::spawn(move || {
            loop {
                thread::sleep(REFRESH_INTERVAL);
                let Some(state) = weak_state.upgrade() else { break };
                Self(state).refresh();
            }
        });
        writer
    }

    pub(super) fn set_stage(&self, stage: Stage) {
        self.update(|state| {
            state.status.stage = stage;
            state.stage_started = Instant::now();
        });
    }

    pub(super) fn mark_failed(&self) {
        self.update(|state| state.status.has_failed = true);
    }

    /// Makes open pages reload, and clears an earlier failure.
    pub(super) fn reload_pages(&self) {
        self.update(|state| {
            state.status.revision = Some(Status::new_revision());
            state.status.has_failed = false;
        });
    }

    fn refresh(&self) {
        self.update(|_| {});
    }

    fn update(&self, change: impl FnOnce(&mut State)) {
        let mut state = self.0.lock().expect("no thread panics while holding the lock");
        change(&mut state);
        // Failing to report progress is no reason to stop the build.
        let _ = state.status.write(&state.site_dir, state.stage_started.elapsed());
    }
}
