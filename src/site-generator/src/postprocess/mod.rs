//! The steps that work on the rendered site as a whole.

#[cfg(feature = "finish")]
pub(crate) mod compression;
pub(crate) mod service_worker;
pub(crate) mod static_hosts;
pub(crate) mod verify;
