//! Searches for a run that breaks a promise, by injecting random faults.
//!
//! [`hunt`] takes three steps:
//!
//! 1. For each seed, [`with_random_faults`] adds a fault schedule to the scenario.
//! 2. A [`RunChecker`] runs the result and checks its promises.
//! 3. [`shrink()`] reduces the first failing run to the few actions that matter.
//!
//! Protocols are black boxes here: only their invariants and their clients' observations are checked.
//! Code under `cfg(not(split))` is left out of the page's WASM.

pub mod checker;
mod inject;
mod mix;
mod options;
mod outcome;
#[cfg(not(split))]
mod panics;
mod promise;
mod rng;
mod schedule;
mod search;
mod shrink;
mod story;

pub use checker as judge;
pub use checker::{Broken, Judge, Verdict};
pub use inject::stage;
pub use mix::{Kind, Mix, ParseFaultKindError};
pub use options::Options;
pub use outcome::{Found, Outcome, Stopped, Tally};
pub use promise::{LabPromise, Promise, without_readers_faults};
pub use schedule::{Shape, generate_schedule};
pub use search::{as_it_stands, hunt};
pub use shrink::{ShrinkResult, round_amounts, shrink, shrink_actions};
