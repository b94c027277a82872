//! Histories of client operations: a lane for each process, the verdict of each consistency model, and the operations
//! that can't be ordered. The editor around them is `ui::components::history_editor`.

pub mod draw;
pub mod editor;
#[cfg(feature = "ssr")]
mod figure;
pub mod file_picture;
mod pins;
pub mod verdicts;

#[cfg(feature = "ssr")]
pub use figure::{render_challenge as render_history_challenge, render_history_figure};
