//! Histories of transactions: what their events say, and what is said of them.

pub(crate) mod event;
pub mod levels;
pub mod report;
