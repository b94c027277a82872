//! The addresses by which pages link to each other, relative to the site's root.

pub(super) const PLAYGROUND: &str = "playground/";
pub(super) const PRESENTER: &str = "presenter/";
pub(super) const REPAIRS: &str = "repairs/";
pub(super) const WHOLE_COURSE: &str = "whole-course/";
pub(super) const WORKSHOPS: &str = "workshops/";

/// The folder of the frames of all editions.
pub(super) const EMBED: &str = "embed/";
/// The edition of frames that is written. Within one, a lab's run never changes: `tests/wasm` checks that.
pub(super) const EDITION: &str = include_str!("../edition.txt").trim_ascii();

/// The name of the presenter's window, as the target of a link.
pub(super) const PRESENTER_WINDOW: &str = "cutset-presenter";
