//! Helpers that know nothing about lessons or pages.

#[cfg(feature = "finish")]
pub(crate) mod disk_cache;
pub(crate) mod files;
pub(crate) mod html_tokens;
pub(crate) mod parallel;
pub(crate) mod process;
