//! The room over its router.
