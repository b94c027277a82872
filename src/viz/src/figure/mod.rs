//! What every lab's figure has beside its pictures: commands, changing parts, and the status line.

pub mod command;
pub mod handle;
pub mod narration;
pub mod parts;
pub(crate) mod status;
pub(crate) mod timeline;
pub(crate) mod transport;
