//! Histories of client operations: a lane for each process, the verdict of each consistency model, and the operations
//! that can't be ordered. The editor around them is `components::history_editor`.

pub(crate) mod draw;
pub(crate) mod editor;
#[cfg(feature = "ssr")]
mod figure;
pub(crate) mod file_picture;
mod pins;
pub(crate) mod verdicts;

#[cfg(feature = "ssr")]
pub use figure::{render_challenge as render_history_challenge, render_history_figure};
