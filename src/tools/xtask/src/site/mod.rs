//! Builds the site, as a quick [`draft`] or an optimised [`release`].
//!
//! Both need the same four things: the app (the `ui` crate as WASM), the playground's [`file_reader`], the script
//! [`editor`], and the native [`cutset`] program, which writes the pages.

mod app;
pub(crate) mod cutset;
pub(crate) mod draft;
pub(crate) mod editor;
pub(crate) mod file_reader;
pub(crate) mod release;
pub(crate) mod stamp;
pub(crate) mod status;
pub(crate) mod trunk_hooks;
pub(crate) mod wasm;
