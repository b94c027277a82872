//! DOM utilities that know nothing about labs: events, icons, and patching markup into the page.

pub mod events;
pub(crate) mod icon;
pub(crate) mod markup;
pub mod page;
pub mod patch;
pub mod sight;
