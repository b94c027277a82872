//! The results of a hunt.

use registry::Scenario;

use super::checker::{Broken, Verdict};
use crate::stop::Stop;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// No seed broke a promise.
    Clean(Tally),
    Found(Box<Found>),
}

/// A run that broke a promise, before and after shrinking. Everything but `stats` is deterministic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    /// The lowest failing seed.
    pub seed: u64,
    /// The scenario with that seed's random faults.
    pub staged: Scenario,
    pub broken: Broken,
    /// The smallest scenario found that breaks the same promise.
    pub shrunk: Scenario,
    /// The failure as it occurs in `shrunk`.
    pub shrunk_broken: Broken,
    pub shrink_runs: u32,
    /// The work done before shrinking. With more threads, more seeds may have been tried.
    pub tally: Tally,
}

/// Totals over the runs that a hunt has checked.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    pub seeds: u64,
    pub simulated_us: u64,
    pub events: u64,
    pub stopped: Option<Stopped>,
}

impl Tally {
    pub(super) fn add(&mut self, seed: u64, verdict: &Verdict) {
        self.seeds += 1;
        self.simulated_us += verdict.simulated.0;
        self.events += u64::from(verdict.events);
        let Some(stop) = &verdict.stopped else { return };
        let stopped = self.stopped.get_or_insert_with(|| Stopped { runs: 0, seed, first: stop.clone() });
        stopped.runs += 1;
        if seed < stopped.seed {
            stopped.seed = seed;
            stopped.first = stop.clone();
        }
    }
}

/// The runs that hit a limit before they were fully checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stopped {
    pub runs: u64,
    /// The lowest seed among them.
    pub seed: u64,
    /// The stop of that seed's run.
    pub first: Stop,
}
