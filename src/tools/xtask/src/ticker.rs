//! Shows that long work is still running.

use std::sync::mpsc::{self, RecvTimeoutError, Sender};
use std::thread;
use std::time::Duration;

/// Reports each minute that passes, until it is dropped.
pub(crate) struct Ticker {
    _running: Sender<()>,
}

impl Ticker {
    pub(crate) fn start(report: fn(u32)) -> Self {
        let (_running, stopped) = mpsc::channel();
        let is_running = move |_: &u32| stopped.recv_timeout(Duration::from_secs(60)) == Err(RecvTimeoutError::Timeout);
        thread::spawn(move || (1..).take_while(is_running).for_each(report));
        Self { _running }
    }
}
