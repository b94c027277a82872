//! Tests that read the crate's source, and check which modules import which.

mod cycles;
mod layers;
mod source;
