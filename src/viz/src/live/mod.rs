//! A running lab: mounting, the animation loop, input, and the chunks that complete it.

mod animation;
mod buttons;
pub mod chunks;
pub mod controls;
mod fitting;
pub mod frame;
pub mod guard;
pub mod input;
pub mod joint;
pub mod menus;
pub mod mount;
pub mod opening;
pub mod parts;
mod playhead;
mod prose;
mod questions;
pub mod scheduler;
pub mod sheet_playheads;
mod sprites;
pub mod stage;
mod stage_motion;
mod tools;
