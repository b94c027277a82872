//! Routing: the next tier's nodes in rotation, and the keys they hold. Nodes are identified by their index in the tier.

use sim::Time;

use crate::keys::KeyMap;
use crate::message::CallOptions;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Routing {
    /// The nodes that get calls, in order.
    pub nodes_in_rotation: Vec<usize>,
    /// The nodes that joined after the start, each with the time it last joined.
    pub(super) joined: Vec<(usize, Time)>,
    /// `None` if keys have no home nodes.
    pub key_map: Option<KeyMap>,
    /// An outdated map that routes every other call (a broken rule).
    pub(crate) stale: Option<KeyMap>,
    /// The keys routed in this step and their target nodes, for the monitor.
    pub keys_routed_this_step: Vec<(u16, usize)>,
}

impl Routing {
    /// Puts all nodes in rotation, without key placement.
    pub(super) fn new(nodes: usize) -> Self {
        let nodes_in_rotation = (0..nodes).collect();
        Self { nodes_in_rotation, joined: Vec::new(), key_map: None, stale: None, keys_routed_this_step: Vec::new() }
    }

    /// Replaces the rotation. Returns whether it changed.
    pub(crate) fn rotate(&mut self, rotation: Vec<usize>, now: Time) -> bool {
        for index in rotation.iter().filter(|index| !self.nodes_in_rotation.contains(index)) {
            self.joined.retain(|(other, _)| other != index);
            self.joined.push((*index, now));
        }
        core::mem::replace(&mut self.nodes_in_rotation, rotation) != self.nodes_in_rotation
    }

    /// Returns the number of replicas to call: one, except for a write to a replicated key.
    pub(super) fn copies_written(&self, options: CallOptions) -> u32 {
        let (Some(map), Some(key), true) = (&self.key_map, options.key, options.is_write) else { return 1 };
        u32::try_from(map.replicas_of(key).len()).unwrap_or(1)
    }
}
