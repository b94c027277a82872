//! The queue scene.
