//! The trace scene.
