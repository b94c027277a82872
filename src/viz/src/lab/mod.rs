//! A lab's state, playback, actions and challenges. This layer has no DOM, so its tests run natively.

mod anchors;
pub(crate) mod attempt;
mod challenge;
pub(crate) mod comparison;
pub mod comparison_targets;
pub mod drive;
mod explain;
pub(crate) mod extensions;
mod following;
pub(crate) mod hooks;
pub(crate) mod invitation;
pub(crate) mod lesson_run;
pub(crate) mod minimize;
mod people;
mod reconnect;
pub(crate) mod scenario;
pub mod sheet;
pub(crate) mod sides;
pub mod snapshot;
pub mod state;
mod suggestions;
pub(crate) mod viewport;

#[cfg(test)]
pub(crate) mod fixture;
#[cfg(test)]
mod tests;
