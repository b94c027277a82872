//! Turns a course into a static site whose pages can be read without JavaScript.
//!
//! Start at [`SiteWriter`]. `README.md` lists the modules in the order of their layers.
//! This crate parses no command line and prints nothing.

#![warn(clippy::print_stdout, clippy::print_stderr)]

mod assets;
mod blocks;
mod components;
mod error;
pub mod headers;
mod link_previews;
#[cfg(feature = "finish")]
mod mermaid;
mod outline;
mod pages;
mod paths;
mod postprocess;
mod publish;
mod search;
mod urls;
mod util;
#[cfg(feature = "finish")]
mod wasm;
mod writer;

pub use assets::stock::{copy_shared_assets, is_shared_asset};
pub use error::Error;
#[cfg(feature = "finish")]
pub use postprocess::compression::remove_compressed_copies;
pub use publish::{Destination, Published};
pub use search::SearchWriter;
pub use urls::SiteUrl;
pub use util::files::write_atomically;
pub use writer::{AssetSource, BuildInputs, Config, Mode, SiteWriter, WrittenPages, read_cache};

#[cfg(test)]
mod tests;
