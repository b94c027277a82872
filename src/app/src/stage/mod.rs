//! The first things a lab shows: the picture, the timeline and the playback controls.

pub(crate) mod command;
pub(crate) mod fingerprint;
pub(crate) mod handle;
pub(crate) mod illustration;
pub(crate) mod key;
pub(crate) mod message;
pub(crate) mod name;
pub(crate) mod node;
mod order;
pub(crate) mod parts;
pub(crate) mod picture;
pub(crate) mod queues;
pub(crate) mod replicas;
pub(crate) mod scene;
pub(crate) mod sides;
pub(crate) mod stakes;
pub(crate) mod stream;
pub(crate) mod timeline;
pub(crate) mod transport;
pub(crate) mod words;
