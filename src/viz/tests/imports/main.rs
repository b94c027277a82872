//! Tests that read the crate's source, and check which modules import which, and that none reads facts from labels.

mod cycles;
mod labels;
mod layers;
mod source;
