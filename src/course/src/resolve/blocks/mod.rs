//! Resolves fenced blocks, with a module for each kind. `notes` is a short one to copy from.

mod context;
mod control_row;
pub(super) mod figure;
pub(super) mod notes;
pub(super) mod prediction;
pub(super) mod real_systems;
pub(super) mod recall;
pub(super) mod worksheet;

pub(super) use context::PageContext;
