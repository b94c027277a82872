//! Parses history files, and formats the results of [`check`] as text and JSON. `cutset check` and the playground share
//! this crate, so it opens no files and prints nothing.
//!
//! The formats themselves are documented in `docs/history-formats.md`.
//!
//! A file passes through these stages:
//!
//! 1. [`decode`] turns gzip and UTF-16 into a stream of UTF-8.
//! 2. [`read`] finds each event's raw `fields`, using `scanner` for JSON and EDN, or `log` for log lines.
//! 3. `event` or `transactions::event` interprets the fields, and `literal` parses their values.
//! 4. One of the checker's recorders takes the event. For single operations, `sessions` first renames clients that
//!    continue after a timeout, and `pairs` splits `[key value]` pairs.
//! 5. [`initial`] applies the initial values and returns the finished history.
//! 6. After the caller has checked it, [`report`] or [`transactions::report`] formats the result.

mod buffer;
mod collector;
mod encoding;
mod event;
mod fields;
pub mod initial;
mod literal;
mod log;
mod pairs;
mod reader;
pub mod report;
mod scanner;
mod sessions;
pub mod transactions;
mod words;
mod workload;

use std::fmt;

pub use collector::RecordedEvents;
pub use encoding::decode;
pub use initial::InitialValue;
pub use pairs::PairMode;
pub use reader::{ReadOptions, read};

/// A message that explains why a history can't be read, and how to fix it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadError(pub String);

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for ReadError {}
