//! The room's time, counted from the server's start. Tests move it by hand.

use std::time::Duration;

use tokio::time::Instant;

#[derive(Debug)]
pub(super) enum Clock {
    Running(Instant),
    #[cfg(test)]
    Paused(tokio::sync::watch::Receiver<Duration>),
}

impl Clock {
    pub(super) fn start() -> Self {
        Self::Running(Instant::now())
    }

    pub(super) fn now(&self) -> Duration {
        match self {
            Self::Running(start) => start.elapsed(),
            #[cfg(test)]
            Self::Paused(time) => *time.borrow(),
        }
    }

    /// Ends at that moment.
    pub(super) async fn until(&self, moment: Duration) {
        match self {
            Self::Running(start) => tokio::time::sleep_until(*start + moment).await,
            #[cfg(test)]
            Self::Paused(time) => drop(time.clone().wait_for(|now| *now >= moment).await),
        }
    }
}
