//! Support for the tests that check that a scenario has the same trace hash on every platform.
//!
//! This code is compiled both natively and for WASM, and must behave identically on both.

pub mod edition;
pub mod golden;

use registry::{Run, Scenario};

/// Runs a scenario to its end and hashes its trace. Panics if the scenario is invalid.
pub fn trace_hash(scenario: &Scenario) -> u64 {
    let mut run = start_run(scenario);
    run.seek(run.end_time());
    run.trace_hash()
}

/// Panics if the scenario is invalid.
pub fn start_run(scenario: &Scenario) -> Run {
    scenario.start().expect("the scenario is valid")
}
