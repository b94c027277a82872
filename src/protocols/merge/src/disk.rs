//! A replica's durable state.

use std::sync::Arc;

use model::op::Outcome;
use sim::{Disk, OpId};

use crate::state::CrdtState;

/// A replica keeps a copy in memory and applies each [`ReplicaDiskWrite`] to both that copy and its disk.
#[derive(Clone, Debug, Default)]
pub struct ReplicaDisk {
    pub state: Arc<CrdtState>,
    /// Each client's latest operation at this replica and its outcome, for deduplication.
    pub last_reply_per_client: Vec<(OpId, Outcome)>,
}

/// An atomic change to the disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ReplicaDiskWrite {
    pub state: Arc<CrdtState>,
    /// The operation that caused the change, if any.
    pub reply_to_cache: Option<(OpId, Outcome)>,
}

impl Disk for ReplicaDisk {
    type Write = ReplicaDiskWrite;

    fn bytes(&self) -> usize {
        size_of::<Self>() + self.last_reply_per_client.len() * size_of::<(OpId, Outcome)>()
    }

    fn apply(&mut self, write: &ReplicaDiskWrite) {
        self.state = Arc::clone(&write.state);
        if let Some((id, outcome)) = &write.reply_to_cache {
            self.last_reply_per_client.retain(|(earlier, _)| earlier.client != id.client);
            self.last_reply_per_client.push((*id, outcome.clone()));
        }
    }
}
