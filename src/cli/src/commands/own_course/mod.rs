//! The commands for a host's course: creating it, previewing it while it is edited, and building its site.

pub(crate) mod build;
pub(crate) mod copy;
pub(crate) mod new;
pub(crate) mod preview;
mod workspace;
