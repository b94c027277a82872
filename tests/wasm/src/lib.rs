//! Runs whose hashes must be the same on every platform, for the tests of this crate.
//!
//! Labs come from the golden file as the text that a page carries; random scenarios are made here.
//! Nothing here may differ between native code and WASM, so it is compiled for both.

pub mod edition;
pub mod golden;

use registry::{Run, Scenario};

/// The hash of the whole trace of a scenario.
///
/// # Panics
/// If the scenario can't be run.
pub fn hash(scenario: &Scenario) -> u64 {
    let mut run = started(scenario);
    run.seek(run.end_time());
    run.trace_hash()
}

/// A run of a scenario that has to be valid.
///
/// # Panics
/// If it is not.
pub fn started(scenario: &Scenario) -> Run {
    scenario.start().expect("a scenario of this suite can be run")
}
