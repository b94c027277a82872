//! Runs that a limit of the simulator ([`sim::Limit`]) stopped before their end. What a run does not reach is not known
//! of it.

use core::fmt;

use model::view::EventKind;
use registry::Run;
use sim::{EventId, Time};

/// Where the simulator stopped a run, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stop {
    /// When.
    pub at: Time,
    /// Which limit it met, as a clause.
    pub why: String,
}

/// As a clause: `the run stopped at 205333 ms: more than 1000000 things have happened`.
impl fmt::Display for Stop {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the run stopped at {}: {}", self.at, self.why)
    }
}

impl Stop {
    /// What stopped the run, if it was stopped as far as it has been simulated: then that is its last event.
    pub fn of(run: &Run) -> Option<Self> {
        let last = run.event(EventId(events_of(run).checked_sub(1)?))?;
        if last.kind != EventKind::RunHalted {
            return None;
        }
        Some(Self { at: last.at, why: run.overview().halted_by?.to_string() })
    }
}

/// Looks at a moment of a run.
///
/// # Errors
/// Why the run does not reach it, as a clause.
pub fn reach(run: &mut Run, at: Time) -> Result<(), String> {
    run.seek(at);
    // What stopped at the very moment has not done all that happens in it.
    match Stop::of(run).filter(|stop| stop.at <= at) {
        Some(stop) => Err(stop.to_string()),
        None if at > run.end_time() => Err(format!("the run ends at {}", run.end_time())),
        None => Ok(()),
    }
}

/// How many events a run has: their numbers have no gaps, so the last is found by halving.
pub(crate) fn events_of(run: &Run) -> u32 {
    let (mut low, mut high) = (0, sim::world::EVENTS_MAX.saturating_mul(2));
    while low < high {
        let middle = low.midpoint(high);
        if run.event(EventId(middle)).is_some() { low = middle + 1 } else { high = middle }
    }
    low
}
