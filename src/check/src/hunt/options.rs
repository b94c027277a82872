//! The settings of a hunt.

use core::ops::Range;

use sim::Time;

use super::checker::Judge;
use super::mix::Mix;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Options {
    /// The seeds to try, in ascending order.
    pub seeds: Range<u64>,
    /// The maximum number of random faults and requests per run.
    pub faults: u32,
    pub mix: Mix,
    /// The end time of each run.
    pub until: Time,
    pub judge: Judge,
    /// The number of threads. The result doesn't depend on it.
    pub jobs: u32,
    /// The maximum number of runs to spend on shrinking.
    pub shrink_runs: u32,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            seeds: 0..1_000,
            faults: 40,
            mix: Mix::default(),
            until: Time(60_000_000),
            judge: Judge::default(),
            jobs: 1,
            shrink_runs: 4_000,
        }
    }
}
