//! An empty crate, whose manifest turns on the features that only some of our packages ask for.
//!
//! Cargo chooses a dependency's features from the packages of one command, and compiles everything above it again when
//! they differ. `sim` depends on this crate, so `cargo xtask serve`, `cargo test` and `cargo test -p NAME` share their
//! builds. `tests/workspace/features.rs` says when a feature is missing here.
