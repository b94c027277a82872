//! Parsing and formatting for the fields of components. It has no DOM, so that it is tested natively.

pub mod log_window;
pub mod quantity;
pub mod setting;
pub mod slider;
