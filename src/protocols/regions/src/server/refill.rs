//! Recovery after a disk wipe: a node serves no clients until it has every entry that its peers have.
//!
//! The node's own stream, and the home's stream, must continue where they ended, and only the peers know where that is.
//! Any peer may have the only copy, so the node waits for all of them. Its old messages may still be in flight, so it
//! announces a new incarnation, and its peers ignore older ones.

use model::collections::vector::merge_elementwise_max;
use sim::ProcessId;

use super::Server;
use crate::Ctx;
use crate::disk::DiskWrite;
use crate::entry::covers;
use crate::note::Note;

impl Server {
    /// Starts a new incarnation after booting from an incomplete disk.
    pub(super) fn begin_recovery(&mut self, ctx: &mut Ctx<'_>) {
        ctx.note(Note::RecoveryStarted);
        let mut incarnations = self.persistent.node_incarnations.clone();
        incarnations.resize(usize::from(self.nodes), 0);
        incarnations[self.id.index()] = ctx.clock().0.max(1);
        self.write(DiskWrite::SetIncarnations(incarnations), ctx);
        self.continue_recovery(None, ctx);
    }

    /// Merges a peer's incarnations. During recovery, records the peer's progress once it knows of the wipe.
    pub(super) fn merge_incarnations(
        &mut self,
        from: ProcessId,
        have: &[u64],
        incarnations: &[u64],
        ctx: &mut Ctx<'_>,
    ) {
        let mut all = self.persistent.node_incarnations.clone();
        merge_elementwise_max(&mut all, incarnations);
        if all != self.persistent.node_incarnations {
            self.write(DiskWrite::SetIncarnations(all), ctx);
            // A wiped node has lost everything that was sent to it.
            self.volatile.send_progress.clear();
        }
        if !self.persistent.is_intact_or_rebuilt
            && component(incarnations, self.id) == component(&self.persistent.node_incarnations, self.id)
        {
            let (informed, needs) = &mut self.volatile.wipe_recovery_acks;
            if !informed.contains(from) {
                *informed = informed.with(from);
                merge_elementwise_max(needs, have);
            }
        }
    }

    /// Finishes recovery once the node has everything its peers had when they learned of the wipe. Until then, asks the
    /// sender for more.
    pub(super) fn continue_recovery(&mut self, from: Option<ProcessId>, ctx: &mut Ctx<'_>) {
        let (informed, needs) = &self.volatile.wipe_recovery_acks;
        if *informed == self.peers() && covers(&self.persistent.log.version_vector(self.nodes + 1), needs) {
            self.write(DiskWrite::MarkRebuiltAfterWipe, ctx);
            self.commit_replicated(ctx);
            ctx.note(Note::BootedOrRecovered { region: self.region(), is_home: self.is_home() });
        } else if let Some(from) = from {
            self.send_heartbeat(from, ctx);
        }
    }
}

/// Returns a node's component of a vector, or 0 if it is missing.
pub(super) fn component(list: &[u64], who: ProcessId) -> u64 {
    list.get(who.index()).copied().unwrap_or(0)
}
