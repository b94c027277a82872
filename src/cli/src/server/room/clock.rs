//! The room's clock. Throughout the room, a point in time is the `Duration` since 1970.
//!
//! It reads the system's clock only when the server starts, so it never goes back, and carries on after a restart.

use std::time::{Duration, SystemTime};

use tokio::time::Instant;

#[derive(Debug)]
pub(super) enum Clock {
    Real {
        started: Instant,
        start_time: Duration,
    },
    /// Advances only when a test sends it a new time.
    #[cfg(test)]
    Manual(tokio::sync::watch::Receiver<Duration>),
}

impl Clock {
    pub(super) fn start() -> Self {
        Self::Real { started: Instant::now(), start_time: SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default() }
    }

    pub(super) fn now(&self) -> Duration {
        match self {
            Self::Real { started, start_time } => *start_time + started.elapsed(),
            #[cfg(test)]
            Self::Manual(time) => *time.borrow(),
        }
    }

    pub(super) async fn sleep_until(&self, deadline: Duration) {
        match self {
            Self::Real { started, start_time } => {
                tokio::time::sleep_until(*started + deadline.saturating_sub(*start_time)).await;
            }
            #[cfg(test)]
            Self::Manual(time) => {
                // This fails only when the test has ended.
                let _ = time.clone().wait_for(|now| *now >= deadline).await;
            }
        }
    }
}
