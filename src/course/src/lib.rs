//! Lessons: Markdown with front matter and lab blocks, read into a typed course.

pub mod claims;
mod course;
pub mod problem;
mod read;
pub mod repair;
pub mod routes;
pub mod saved;
mod stock;
pub mod transcript;
pub mod whole;
pub mod worksheet;

pub use course::*;
pub use problem::Problem;
pub use read::{ReadCache, lab_file};
pub use stock::Stock;
