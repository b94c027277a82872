//! The room's clock. Throughout the room, a point in time is the `Duration` since the server started.

use std::time::Duration;

use tokio::time::Instant;

#[derive(Debug)]
pub(super) enum Clock {
    Real {
        started: Instant,
    },
    /// Advances only when a test sends it a new time.
    #[cfg(test)]
    Manual(tokio::sync::watch::Receiver<Duration>),
}

impl Clock {
    pub(super) fn start() -> Self {
        Self::Real { started: Instant::now() }
    }

    pub(super) fn now(&self) -> Duration {
        match self {
            Self::Real { started } => started.elapsed(),
            #[cfg(test)]
            Self::Manual(time) => *time.borrow(),
        }
    }

    pub(super) async fn sleep_until(&self, deadline: Duration) {
        match self {
            Self::Real { started } => tokio::time::sleep_until(*started + deadline).await,
            #[cfg(test)]
            Self::Manual(time) => {
                // This fails only when the test has ended.
                let _ = time.clone().wait_for(|now| *now >= deadline).await;
            }
        }
    }
}
