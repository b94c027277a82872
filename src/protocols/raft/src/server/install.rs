//! Snapshots: taking one and dropping the log that it covers, and receiving a leader's (§7).

use std::sync::Arc;

use sim::ProcessId;

use super::{Server, configurations_of};
use crate::Ctx;
use crate::disk::DiskWrite;
use crate::message::AppendResult;
use crate::note::{AdminRefusalReason, Note};
use crate::snapshot::{Snapshot, SnapshotChunk};

/// "Each server takes snapshots independently, covering just the committed entries in its log."
impl Server {
    /// Takes a snapshot once the log holds `snapshot_threshold` applied entries.
    pub(super) fn compact_if_due(&mut self, ctx: &mut Ctx<'_>) {
        let applied = self.volatile.last_applied.saturating_sub(self.persistent.log.snapshot_position().index);
        if self.config.snapshot_threshold.is_some_and(|at| applied >= u64::from(at.max(1))) {
            self.compact(ctx);
        }
    }

    pub(super) fn compact_on_request(&mut self, ctx: &mut Ctx<'_>) -> Result<(), AdminRefusalReason> {
        if self.volatile.last_applied <= self.persistent.log.snapshot_position().index {
            return Err(AdminRefusalReason::NothingToCompact);
        }
        self.compact(ctx);
        Ok(())
    }

    fn compact(&mut self, ctx: &mut Ctx<'_>) {
        let (log, applied) = (&self.persistent.log, self.volatile.last_applied);
        let (Some(last_included), Some(log_digest)) = (log.position_at(applied), log.prefix_digest(applied)) else {
            return;
        };
        let configuration = self.volatile.membership_history.in_effect_at(applied);
        let state_machine = self.volatile.state_machine.clone();
        let snapshot = Snapshot { last_included, log_digest, state_machine, configuration };
        self.write(DiskWrite::Snapshot(Arc::new(snapshot)), ctx);
        self.volatile.membership_history.compact_through(applied);
        ctx.note(Note::CompactsLog { last_included });
    }
}

/// As a follower.
impl Server {
    /// Figure 13, InstallSnapshot RPC, "receiver implementation". A chunk out of order is not stored; the answer
    /// reports how much is, so the leader resumes from there.
    pub(super) fn on_install_snapshot(
        &mut self,
        leader: ProcessId,
        term: u64,
        part: &Arc<SnapshotChunk>,
        ctx: &mut Ctx<'_>,
    ) -> Option<AppendResult> {
        let last = part.last_included;
        if term < self.persistent.term {
            return Some(AppendResult::StaleTerm);
        }
        if !self.follow(leader, ctx) {
            return None;
        }
        // "If existing log entry has same index and term as snapshot's last included entry, retain log entries
        // following it and reply": what the snapshot covers is committed, and is there already.
        if last.index <= self.volatile.commit_index || self.persistent.log.position_at(last.index) == Some(last) {
            self.commit_through(last.index, None, ctx);
            return Some(AppendResult::LogMatches { match_index: last.index });
        }
        if part.item_offset == self.items_received(part) {
            self.write(DiskWrite::SnapshotChunk(Arc::clone(part)), ctx);
            if part.is_last_chunk {
                self.install(leader, ctx);
                return Some(AppendResult::LogMatches { match_index: last.index });
            }
        }
        Some(AppendResult::SnapshotProgress {
            last_included_index: last.index,
            items_received: self.items_received(part),
        })
    }

    /// The number of items already received of this chunk's snapshot.
    fn items_received(&self, part: &SnapshotChunk) -> u32 {
        let incoming = self.persistent.incoming_snapshot.as_ref();
        let same = incoming.filter(|incoming| incoming.snapshot.last_included == part.last_included);
        same.map_or(0, |incoming| incoming.items_received)
    }

    /// "Discard the entire log", and "reset state machine using snapshot contents (and load snapshot's cluster
    /// configuration)" (Figure 13, 7 and 8).
    fn install(&mut self, leader: ProcessId, ctx: &mut Ctx<'_>) {
        let Some(incoming) = self.persistent.incoming_snapshot.clone() else { return };
        let snapshot = &incoming.snapshot;
        self.write(DiskWrite::Snapshot(Arc::new(snapshot.clone())), ctx);
        self.volatile.state_machine = snapshot.state_machine.clone();
        self.volatile.commit_index = snapshot.last_included.index;
        self.volatile.last_applied = snapshot.last_included.index;
        self.volatile.membership_history = configurations_of(snapshot.configuration, &self.persistent);
        ctx.note(Note::InstallsSnapshot { leader, last_included: snapshot.last_included });
    }
}
