//! The first things a lab shows: the picture, the timeline and the playback controls.

mod client;
pub mod command;
pub(crate) mod figures;
pub(crate) mod fit;
pub mod handle;
pub mod illustration;
pub mod key;
pub mod layout;
pub(crate) mod message;
pub mod node;
mod order;
pub mod parts;
pub mod picture;
pub mod scenes;
pub mod sides;
pub(crate) mod stakes;
pub(crate) mod stream;
pub(crate) mod stroke;
pub mod timeline;
pub(crate) mod transport;
pub mod words;
