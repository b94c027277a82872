//! The files that pages load: scripts, stylesheets and the compiled app.
//!
//! A site gets its first assets from [`trunk`], [`project`] or [`stock`]. The other modules add to them.

pub(crate) mod bundles;
pub(crate) mod css;
pub(crate) mod hashed_folder;
pub(crate) mod js;
mod js_modules;
pub(crate) mod live_reload;
mod names;
pub(crate) mod prebuilt;
pub(crate) mod project;
pub(crate) mod stock;
pub(crate) mod trunk;

pub(crate) use names::{Assets, PreviewImage};
