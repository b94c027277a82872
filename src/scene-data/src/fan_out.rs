//! The fan_out scene.
