//! Log shipping: the primary probes for the point where the logs match, then pipelines its messages.

use std::sync::Arc;

use sim::ProcessId;

use super::{BackupProgress, Server};
use crate::log::Entry;
use crate::message::Message;
use crate::{Ctx, Timer};

/// The maximum number of entries in a message.
pub(crate) const BATCH_MAX: u64 = 64;

/// Shipping.
impl Server {
    /// Ships new entries immediately, unless shipping is periodic.
    pub(super) fn ship_unless_periodic(&mut self, ctx: &mut Ctx<'_>) {
        if self.config.log_shipping_interval.is_none() {
            self.ship_all(ctx);
        }
    }

    pub(super) fn on_ship_timer(&mut self, ctx: &mut Ctx<'_>) {
        if let Some(every) = self.config.log_shipping_interval.filter(|_| self.is_primary()) {
            ctx.set_timer(Timer::ShipEntries, every);
            self.ship_all(ctx);
        }
    }

    pub(super) fn ship_all(&mut self, ctx: &mut Ctx<'_>) {
        let last = self.persistent.log.last_index();
        if let Some(state) = &mut self.primary_state {
            state.last_shippable_index = last;
        }
        for peer in self.peers().iter() {
            self.replicate(peer, ctx);
        }
    }

    /// Sends a backup the entries it lacks. Returns whether anything was sent.
    fn replicate(&mut self, to: ProcessId, ctx: &mut Ctx<'_>) -> bool {
        let mut sent = false;
        while let Some((progress, shippable)) = self.progress_mut(to) {
            let can_send =
                if progress.probing_for_match { !progress.awaiting_reply } else { progress.next_index <= shippable };
            if !can_send {
                break;
            }
            let next = progress.next_index;
            let end = shippable.min(next + BATCH_MAX - 1).max(next - 1);
            progress.awaiting_reply = true;
            if !progress.probing_for_match {
                progress.next_index = end + 1;
            }
            let entries = self.persistent.log.entries_from(next, end + 1 - next).cloned().collect();
            self.ship(to, next - 1, entries, ctx);
            sent = true;
        }
        sent
    }

    /// Sends an empty heartbeat while entries are in flight, and resends them if they are unanswered a heartbeat later.
    pub(super) fn send_heartbeat(&mut self, peer: ProcessId, ctx: &mut Ctx<'_>) {
        let Some((progress, _)) = self.progress_mut(peer) else { return };
        if progress.awaiting_reply && core::mem::replace(&mut progress.reply_overdue, true) {
            progress.probe_from(progress.match_index + 1);
        }
        // An empty heartbeat covers only entries known to match, so only a backup that lost data rejects it.
        let (idle, matched) = (!progress.awaiting_reply, progress.match_index);
        if !(idle && self.replicate(peer, ctx)) {
            self.ship(peer, matched, Arc::default(), ctx);
        }
    }

    /// Sends the entries that follow index `prev`.
    fn ship(&mut self, to: ProcessId, prev: u64, entries: Arc<[Entry]>, ctx: &mut Ctx<'_>) {
        let log = &self.persistent.log;
        let prev = log.position_at(prev).expect("what comes before a backup's next entry is in the primary's log");
        let (epoch, commit, end) = (self.persistent.epoch.number, self.volatile.commit_index, log.last_index());
        ctx.fsync_and_send(to, Message::ShipEntries { epoch, prev, entries, commit_index: commit, last_index: end });
    }

    /// Returns a backup's progress and the last index that may be shipped.
    fn progress_mut(&mut self, of: ProcessId) -> Option<(&mut BackupProgress, u64)> {
        let state = self.primary_state.as_deref_mut()?;
        Some((state.backup_progress.get_mut(&of)?, state.last_shippable_index))
    }
}

/// Replies from backups.
impl Server {
    /// Records a backup's reply and returns its progress, or `None` if the reply predates this primary's takeover.
    fn record_reply(&mut self, from: ProcessId, epoch: u64, ctx: &Ctx<'_>) -> Option<&mut BackupProgress> {
        let since = self.primary_state.as_ref()?.promotion_epoch;
        let (progress, _) = self.progress_mut(from).filter(|_| epoch >= since)?;
        progress.last_heard_at = ctx.clock();
        Some(progress)
    }

    pub(super) fn on_ack(&mut self, from: ProcessId, epoch: u64, through: u64, ctx: &mut Ctx<'_>) {
        // A backup may have more entries than the primary: disks can lose data, and without fencing two logs of one
        // epoch may differ.
        let through = through.min(self.persistent.log.last_index());
        let Some(progress) = self.record_reply(from, epoch, ctx) else { return };
        // The reply may be to an empty heartbeat while the probe is still in flight.
        let found = progress.probing_for_match && through + 1 >= progress.next_index;
        progress.reply_overdue &= !found && through <= progress.match_index;
        progress.probing_for_match &= !found;
        progress.match_index = progress.match_index.max(through);
        if !progress.probing_for_match {
            progress.next_index = progress.next_index.max(progress.match_index + 1);
            progress.awaiting_reply = progress.match_index + 1 < progress.next_index;
        }
        self.resume_semi_sync(from, ctx);
        self.advance_commit(ctx);
        self.replicate(from, ctx);
    }

    /// Backs up to where the logs may match: just past the primary's last entry of the conflicting epoch or, if it has
    /// none, to the backup's first. A rejection overrides what was known to match.
    pub(super) fn on_mismatch(
        &mut self,
        from: ProcessId,
        epoch: u64,
        prev: u64,
        conflict: Option<u64>,
        first: u64,
        ctx: &mut Ctx<'_>,
    ) {
        let log = &self.persistent.log;
        let own_range = conflict
            .map(|epoch| (log.first_index_with_epoch_at_least(epoch), log.first_index_with_epoch_at_least(epoch + 1)));
        let target = own_range.filter(|(start, end)| start < end).map_or(first, |(_, end)| end);
        let Some(progress) = self.record_reply(from, epoch, ctx) else { return };
        let is_current = if progress.probing_for_match {
            prev + 1 == progress.next_index
        } else {
            (progress.match_index..progress.next_index).contains(&prev)
        };
        if is_current || prev == progress.match_index {
            progress.probe_from(target.min(prev));
            self.replicate(from, ctx);
        }
    }
}
