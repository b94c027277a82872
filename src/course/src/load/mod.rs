//! Stage 1: finds files and decodes them to text. No other stage touches the file system.

mod folder;
pub mod markdown_files;
mod stock;
pub mod text_file;

pub(crate) use folder::{FilePath, Folder};
pub use stock::Stock;
