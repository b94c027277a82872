//! A lab's state, playback, actions and challenges. This layer has no DOM, so its tests run natively.

pub(crate) mod attempt;
pub mod branches;
mod challenge;
pub mod chunk;
pub(crate) mod comparison;
mod comparison_summary;
pub mod comparison_targets;
pub mod counterfactual;
mod cuts;
pub mod drive;
pub mod elections;
mod explain;
mod following;
pub(crate) mod hooks;
pub(crate) mod invitation;
pub mod joint;
pub mod jumps;
pub(crate) mod minimize;
pub mod offers;
mod questions;
mod reconnect;
pub(crate) mod scenario;
pub(crate) mod service;
pub mod sheet;
pub(crate) mod short_answer;
pub(crate) mod sides;
pub mod state;
pub(crate) mod story_figures;
mod suggestions;
pub(crate) mod typed_names;
mod voice;
mod zoom;

#[cfg(test)]
pub(crate) mod fixture;
#[cfg(test)]
mod tests;
