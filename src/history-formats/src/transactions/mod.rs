//! The events, isolation level names and reports of transaction histories.

pub(crate) mod event;
pub mod levels;
pub mod report;
