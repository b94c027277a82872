//! The views of the trace, queue and curve scenes, apart from `model` so that an edit rebuilds little.

pub mod clocks;
pub mod curve;
pub mod dependencies;
pub mod fan_out;
pub mod pool;
pub mod queue;
pub mod trace;
