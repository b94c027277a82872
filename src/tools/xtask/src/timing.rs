//! Reports how long work takes.

use std::sync::mpsc::{self, RecvTimeoutError, Sender};
use std::thread;
use std::time::Duration;

/// Formats a duration as `0.4 s` or `3 min 12 s`.
pub(crate) fn format_duration(duration: Duration) -> String {
    let seconds = duration.as_secs();
    if seconds < 60 {
        format!("{seconds}.{} s", duration.subsec_millis() / 100)
    } else {
        format!("{} min {:02} s", seconds / 60, seconds % 60)
    }
}

/// Shows that a long job is still running. It stops when dropped.
pub(crate) struct Ticker {
    /// Never used to send: dropping it disconnects the channel, which ends the thread.
    _sender: Sender<()>,
}

impl Ticker {
    /// Calls `report` once a minute, with the number of minutes so far.
    pub(crate) fn start(report: fn(u32)) -> Self {
        let (sender, receiver) = mpsc::channel();
        thread::spawn(move || {
            let mut minutes = 0;
            while receiver.recv_timeout(Duration::from_mins(1)) == Err(RecvTimeoutError::Timeout) {
                minutes += 1;
                report(minutes);
            }
        });
        Self { _sender: sender }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_are_formatted_in_seconds_and_minutes() {
        for (ms, expected) in [(449, "0.4 s"), (59_990, "59.9 s"), (192_000, "3 min 12 s")] {
            assert_eq!(format_duration(Duration::from_millis(ms)), expected);
        }
    }
}
