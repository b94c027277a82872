//! The updates that a node has yet to pass on.

use crate::update::Update;

/// About as many updates as fit into memberlist's packets of 1,400 bytes.
const UPDATES_PER_PACKET: usize = 24;

/// Updates, newest first, each with the number of times that it has been sent.
#[derive(Clone, Debug, Default)]
pub(crate) struct BroadcastQueue(Vec<(Update, u8)>);

impl BroadcastQueue {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Adds an update, in place of any other about the same node.
    pub(crate) fn push(&mut self, update: Update) {
        self.0.retain(|(other, _)| other.node != update.node);
        self.0.insert(0, (update, 0));
    }

    /// Returns the updates for one packet, least sent first, and drops those that have now been sent `limit` times.
    pub(crate) fn take(&mut self, limit: u8) -> Vec<Update> {
        if self.0.len() > UPDATES_PER_PACKET {
            self.0.sort_by_key(|(_, sent)| *sent);
        }
        let mut updates = Vec::new();
        for (update, sent) in self.0.iter_mut().take(UPDATES_PER_PACKET) {
            *sent += 1;
            updates.push(*update);
        }
        self.0.retain(|(_, sent)| *sent < limit);
        updates
    }
}
