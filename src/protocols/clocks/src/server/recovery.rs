//! Recovery from a wiped disk: the replica accepts no operations until it has every peer's state.
//!
//! A wiped replica is a new node with an old name. If it restarted its sequence numbers, peers would mistake its new
//! writes for duplicates, and its old messages may still be in flight. So it continues from a number that it can't have
//! reached, its machine's clock in µs, much as Riak prefixes a node's lost counter with an epoch. Peers treat all lower
//! numbers as received and ignore them from then on. Because only some peers may have its old writes, it asks all of
//! them twice, and the second request carries what it learned from the first. Cassandra also makes a replacement node
//! copy its data before it serves requests.

use model::collections::members::Members;
use sim::ProcessId;

use crate::disk::{DiskWrite, ReceivedWrites, SeqSet};
use crate::message::{MessageBody, RecoveryState};
use crate::note::Note;
use crate::server::Replica;
use crate::{Ctx, Timer};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Recovery {
    /// The peers that have replied in this round.
    answered: Members,
    /// Whether this is the second round.
    again: bool,
}

impl Replica {
    /// Starts recovery after booting from a wiped disk.
    pub(super) fn start_recovery(&mut self, ctx: &mut Ctx<'_>) {
        ctx.note(Note::RecoveryStarted);
        let after = u32::try_from(ctx.clock().0).unwrap_or(u32::MAX);
        self.clock.raise_own_vector_entry(after);
        let mut numbers = SeqSet::default();
        numbers.insert_through(after);
        let mine: ReceivedWrites = [(self.id(), numbers)].into_iter().collect();
        self.write(DiskWrite::MergePeerState(mine, Default::default()), ctx);
        self.request_state(ctx);
    }

    /// Asks the peers that have not replied. Recovery is complete once all have replied in both rounds.
    pub(super) fn request_state(&mut self, ctx: &mut Ctx<'_>) {
        if self.can_stamp(ctx) {
            self.begin_step(ctx);
            self.continue_recovery(ctx);
            self.finish_step(ctx);
        }
        if !self.disk.is_intact_or_rebuilt {
            ctx.set_timer(Timer::ResendWrites, self.config.resend_interval);
        }
    }

    fn continue_recovery(&mut self, ctx: &mut Ctx<'_>) {
        let all: Members = self.peers().collect();
        while self.recovery.answered == all {
            if self.recovery.again {
                let after = self.received_through(self.id());
                self.write(DiskWrite::RecoveryComplete(after), ctx);
                ctx.note(Note::Booted { restored_stamp: self.disk.latest_stamp.clone() });
                return;
            }
            self.recovery = Recovery { again: true, ..Recovery::default() };
        }
        for peer in self.peers().filter(|peer| !self.recovery.answered.contains(*peer)).collect::<Vec<_>>() {
            self.send_state(peer, true, self.recovery.again);
        }
    }

    fn send_state(&mut self, to: ProcessId, wants_reply: bool, is_second_recovery_round: bool) {
        let versions = self.disk.store.entries().flat_map(|(_, versions)| versions.iter().cloned()).collect();
        let (received_seqs, last_reply_by_client) =
            (self.disk.received_seqs.clone(), self.disk.last_reply_by_client.clone());
        let state =
            RecoveryState { wants_reply, is_second_recovery_round, received_seqs, last_reply_by_client, versions };
        self.outbox.push((to, MessageBody::StateTransfer(state.into())));
    }

    /// Merges a peer's full state.
    pub(super) fn on_state(&mut self, from: ProcessId, state: &RecoveryState, ctx: &mut Ctx<'_>) {
        for version in &state.versions {
            let existing =
                self.disk.store.versions_of_key(&version.key).iter().any(|held| held.write_id() == version.write_id());
            let resolution = (!existing).then(|| self.hold(version, ctx));
            if let Some(resolution) = resolution.filter(|resolution| resolution.kept_versions.contains(version)) {
                ctx.note(Note::VersionsReconciled(resolution));
            }
        }
        self.write(DiskWrite::MergePeerState(state.received_seqs.clone(), state.last_reply_by_client.clone()), ctx);
        if state.wants_reply {
            return self.send_state(from, false, state.is_second_recovery_round);
        }
        // Ignore a reply meant for an incarnation from before the latest wipe.
        let own_seqs = state.received_seqs.get(&self.id());
        let knows_me = own_seqs.is_some_and(|seqs| seqs.contiguous_prefix_end() >= self.received_through(self.id()));
        if !self.disk.is_intact_or_rebuilt && state.is_second_recovery_round == self.recovery.again && knows_me {
            self.recovery.answered = self.recovery.answered.with(from);
            if self.peers().all(|peer| self.recovery.answered.contains(peer)) {
                self.continue_recovery(ctx);
            }
        }
    }

    fn received_through(&self, who: ProcessId) -> u32 {
        self.disk.received_seqs.get(&who).map_or(0, SeqSet::contiguous_prefix_end)
    }
}
