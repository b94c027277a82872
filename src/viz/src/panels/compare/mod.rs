//! The pictures of two runs that play side by side on one clock ([`crate::lab::comparison`]).

mod draw;
mod motion;

pub use draw::render_both_runs;
pub use motion::animate_messages;
