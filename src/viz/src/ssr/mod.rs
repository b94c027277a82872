//! Prerenders a lab's figure.

#[cfg(feature = "ssr")]
pub(crate) mod poster;
pub mod rows;
#[cfg(feature = "ssr")]
pub(crate) mod skeleton;
