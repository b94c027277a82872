//! The curve scene.
