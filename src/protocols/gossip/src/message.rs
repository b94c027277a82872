//! The packets that nodes exchange.

use std::sync::Arc;

use sim::ProcessId;

use crate::update::{Status, Update};

/// A message, with the updates that ride on it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Packet {
    pub body: Body,
    pub updates: Vec<Update>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Body {
    Ping {
        sequence: u32,
    },
    /// Asks the receiver to probe `target`, and to pass on the result.
    PingRequest {
        sequence: u32,
        target: ProcessId,
    },
    Ack {
        sequence: u32,
    },
    /// Says that the sender got a [`Self::PingRequest`], but no answer from its target.
    Nack {
        sequence: u32,
    },
    /// Carries updates alone.
    Gossip,
    /// The sender's whole list.
    PushPull {
        list: Arc<[Status]>,
        is_reply: bool,
    },
}
