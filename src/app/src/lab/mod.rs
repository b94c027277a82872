//! A lab's state, playback, actions and challenges. This layer has no DOM, so its tests run natively.

pub(crate) mod attempt;
pub(crate) mod comparison;
pub(crate) mod comparison_targets;
pub(crate) mod drive;
mod explain;
pub(crate) mod extensions;
pub(crate) mod hooks;
mod judge;
pub(crate) mod lesson_run;
pub(crate) mod minimize;
mod people;
pub(crate) mod scenario;
pub(crate) mod sheet;
pub(crate) mod sides;
pub(crate) mod snapshot;
pub(crate) mod state;
mod suggestions;
pub(crate) mod viewport;

#[cfg(test)]
pub(crate) mod fixture;
#[cfg(test)]
mod tests;
