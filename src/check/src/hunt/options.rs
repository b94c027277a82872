//! The settings of a hunt.

use core::ops::Range;

use sim::Time;

use super::checker::RunChecker;
use super::mix::FaultMix;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HuntOptions {
    /// The seeds to try, in ascending order.
    pub seeds: Range<u64>,
    /// The maximum number of random faults and requests per run.
    pub faults_max: u32,
    pub mix: FaultMix,
    /// The end time of each run.
    pub until: Time,
    pub checker: RunChecker,
    /// The number of threads. The result doesn't depend on it.
    pub jobs: u32,
    /// The maximum number of runs to spend on shrinking.
    pub shrink_runs_max: u32,
}

impl Default for HuntOptions {
    fn default() -> Self {
        Self {
            seeds: 0..1_000,
            faults_max: 40,
            mix: FaultMix::default(),
            until: Time(60_000_000),
            checker: RunChecker::default(),
            jobs: 1,
            shrink_runs_max: 4_000,
        }
    }
}
