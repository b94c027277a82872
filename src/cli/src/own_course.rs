//! A course of one's own: starting it, serving it while it is written, and building its site.

pub(crate) mod build;
pub(crate) mod new;
pub(crate) mod preview;
mod workspace;
