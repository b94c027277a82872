//! Builds the [`ReplicationView`] of a run at its cursor.

use sim::{EventId, Latency, ProcessId, Span, Time};

use super::{Simulation, ViewBuilder, state_in};
use crate::headline::Narrate;
use crate::op::{OpRecord, Outcome};
use crate::protocol_view::{LogSlot, ReplicatedLog as _, ServerState};
use crate::record::LogRemoval;
use crate::view::{
    CommitProgress, Decision, ElectionState, LOG_CELLS_SHOWN, LogCell, NodeView, ReadLease, Refusal, RemovedEntry,
    ReplicaView, ReplicationView, Role, Status, View,
};

/// The most indexes whose entries are listed.
const KEY_INDEXES_MAX: usize = 8;
/// A removed entry is reported until the longest log is this many entries past it.
const REMOVED_SHOWN_FOR: u64 = 24;
/// The most removals that are searched for each server, so that a crash loop doesn't slow the picture.
const REMOVALS_MAX: usize = 8;
/// The time for which a decision is reported.
const DECISION_SHOWN_FOR: Span = Span::from_millis(500);
/// The number of recent operations to search for a missing write, and of recent decisions for a vote.
const SEARCH_DEPTH: usize = 32;

/// An acknowledged write that the newest leader lacks.
struct MissingWrite {
    invoke_event: EventId,
    index: u64,
    epoch: u64,
}

impl<P: Narrate> Simulation<P> {
    pub(super) fn replication_view(&self, view: &View) -> ReplicationView {
        let log = self.timeline.protocol().log();
        let mut replication = self.builder::<dyn Logs>(self).replication(view);
        replication.commit_rule = log.describe_commit_rule();
        replication.acks_unsynced_entries |= log.acks_before_fsync();
        replication.grants_unsynced_votes = log.keeps_votes_in_memory();
        replication
    }

    fn synced_state(&self, id: ProcessId) -> ServerState<'_, P> {
        if self.timeline.protocol().log().marks_unsynced_state() {
            ServerState::Down(self.timeline.world().disk(id))
        } else {
            self.state(id)
        }
    }

    fn entries(&self, state: ServerState<'_, P>, from: u64, to: u64) -> Vec<LogCell> {
        self.timeline.protocol().log().cells_in_range(state, from, to)
    }

    /// Compares labels too: a leader that has lost entries can reuse their indexes within its epoch.
    fn holds(&self, state: ServerState<'_, P>, entry: &LogCell) -> bool {
        let is_same = |held: &LogCell| (held.epoch, &held.label) == (entry.epoch, &entry.label);
        self.timeline.protocol().log().slot_at(state, entry.index) == LogSlot::Snapshot
            || self.entries(state, entry.index, entry.index).iter().any(is_same)
    }
}

/// The servers' logs and elections at the cursor. See [`crate::protocol_view::ReplicatedLog`].
trait Logs {
    fn slot(&self, id: ProcessId, index: u64) -> LogSlot;
    fn slot_on_disk(&self, id: ProcessId, index: u64) -> LogSlot;
    fn cells_at(&self, id: ProcessId, index: u64) -> Vec<LogCell>;
    fn has_entry(&self, id: ProcessId, entry: &LogCell) -> bool;
    fn election_state(&self, id: ProcessId) -> ElectionState;
    fn opposes(&self, voter: ProcessId, candidate: ProcessId) -> bool;
    fn vote_on_disk(&self, id: ProcessId) -> Option<ProcessId>;
    fn probed_index(&self, leader: ProcessId, follower: ProcessId) -> Option<u64>;
    fn read_lease(&self, id: ProcessId) -> Option<ReadLease>;
    fn is_confirming_read(&self, id: ProcessId) -> bool;
    fn latency(&self, from: ProcessId, to: ProcessId) -> Latency;
    fn replay_removal(&self, removal: &LogRemoval) -> Vec<LogCell>;
}

impl<P: Narrate> Logs for Simulation<P> {
    fn slot(&self, id: ProcessId, index: u64) -> LogSlot {
        self.timeline.protocol().log().slot_at(self.state(id), index)
    }

    fn slot_on_disk(&self, id: ProcessId, index: u64) -> LogSlot {
        self.timeline.protocol().log().slot_at(self.synced_state(id), index)
    }

    fn cells_at(&self, id: ProcessId, index: u64) -> Vec<LogCell> {
        self.entries(self.state(id), index, index)
    }

    fn has_entry(&self, id: ProcessId, entry: &LogCell) -> bool {
        self.holds(self.state(id), entry)
    }

    fn election_state(&self, id: ProcessId) -> ElectionState {
        self.timeline.protocol().log().election_state(self.state(id))
    }

    fn opposes(&self, voter: ProcessId, candidate: ProcessId) -> bool {
        self.timeline.protocol().log().opposes(self.state(voter), self.state(candidate))
    }

    fn vote_on_disk(&self, id: ProcessId) -> Option<ProcessId> {
        self.timeline.protocol().log().election_state(self.synced_state(id)).voted_for
    }

    fn probed_index(&self, leader: ProcessId, follower: ProcessId) -> Option<u64> {
        self.timeline.protocol().log().probed_index(self.state(leader), follower)
    }

    fn read_lease(&self, id: ProcessId) -> Option<ReadLease> {
        self.timeline.protocol().log().read_lease(self.state(id), self.timeline.world().clock(id))
    }

    fn is_confirming_read(&self, id: ProcessId) -> bool {
        self.timeline.protocol().log().is_confirming_read(self.state(id))
    }

    fn latency(&self, from: ProcessId, to: ProcessId) -> Latency {
        self.timeline.world().link_quality(from, to).latency
    }

    /// Finds what a removal took, by comparing the log just before it with the log just after. The trace doesn't say.
    fn replay_removal(&self, removal: &LogRemoval) -> Vec<LogCell> {
        let [before, after] = self.timeline.worlds_around(removal.event, removal.at);
        let (before, after) = (state_in(&before, removal.server), state_in(&after, removal.server));
        let log = self.timeline.protocol().brief_server_display(removal.server, before).log;
        if log.is_empty() {
            return Vec::new();
        }
        let mut entries = self.entries(before, log.last_index.saturating_sub(LOG_CELLS_SHOWN) + 1, log.last_index);
        entries.retain(|entry| !self.holds(after, entry));
        entries
    }
}

impl ViewBuilder<'_, dyn Logs> {
    fn replication(&self, view: &View) -> ReplicationView {
        let longest = view.nodes.iter().map(|node| node.log.last_index).max().unwrap_or(0);
        let leader = view.newest_leader();
        let mut replicas: Vec<_> = view.nodes.iter().map(|node| self.replica(node, leader, longest)).collect();
        let (missing, last_fault) = (self.missing_writes(view, leader), self.last_crash_or_cut());
        for (replica, node) in replicas.iter_mut().zip(&view.nodes) {
            replica.decision = self.decision(node, replica.election);
            replica.latency_to_leader = self.latency_to_leader(view, node, replica.election);
            replica.commit_progress = self.commit_progress(view, node, replica.election);
            let held = missing.iter().filter(|write| self.slot(node.id, write.index) == LogSlot::Entry(write.epoch));
            replica.acked_indexes_that_leader_lacks = held.map(|write| write.index).collect();
            for RemovedEntry { entry, was_acked, lost_acked_write, .. } in &mut replica.removed {
                let write = missing.iter().find(|write| (write.index, write.epoch) == (entry.index, entry.epoch));
                *lost_acked_write = write.map(|write| write.invoke_event);
                *was_acked =
                    write.is_some() || self.acked_places(self.now).any(|place| place == (entry.index, entry.epoch));
            }
            let is_harmless = |one: &RemovedEntry| one.is_overwritten && !one.was_acked && !one.entry.committed;
            replica.removed.retain(|one| one.removed_at >= last_fault || !is_harmless(one));
        }
        let key_indexes = self.key_indexes(view, &replicas, longest);
        let known_commits: Vec<_> =
            view.nodes.iter().map(|node| (node.id, node.log.commit_index.max(self.last_acked_index(node)))).collect();
        for (replica, node) in replicas.iter_mut().zip(&view.nodes).filter(|(_, node)| node.keeps_log) {
            let entries = key_indexes.iter().flat_map(|&index| self.run.cells_at(node.id, index));
            replica.key_entries = entries.collect();
            replica.committed_anywhere = last_where(node.log.commit_index, node.log.last_index, |index| {
                let own = self.slot(node.id, index);
                let knows = |&(other, commit): &(ProcessId, u64)| commit >= index && self.slot(other, index) == own;
                own == LogSlot::Snapshot || known_commits.iter().any(knows)
            });
        }
        let acks_unsynced_entries = view.nodes.iter().any(|node| node.machine.fsync_lies);
        ReplicationView { key_indexes, replicas, acks_unsynced_entries, ..ReplicationView::default() }
    }

    /// Returns the time of the latest crash or cut up to the cursor, or else the start.
    fn last_crash_or_cut(&self) -> Time {
        let mut crashes = self.record.log_removals.iter().filter(|one| !one.is_truncation).map(|one| one.at);
        let mut cuts = self.record.cuts.iter().map(|cut| cut.from);
        let is_past = |at: &Time| *at <= self.now;
        crashes.rfind(is_past).max(cuts.rfind(is_past)).unwrap_or(Time::ZERO)
    }

    /// Returns the index and epoch of the acknowledged writes among the last operations invoked by `until`, newest
    /// first. A write that was retried into several entries doesn't say which of them counted, so it is left out.
    fn acked_places(&self, until: Time) -> impl Iterator<Item = (u64, u64)> {
        let (ops, now) = (self.invoked_ops(), self.now);
        let place = move |op: &OpRecord| match (&op.completion, &op.log_indexes_and_epochs[..]) {
            (Some((at, Outcome::Written)), &[place]) if *at <= now => Some(place),
            _ => None,
        };
        ops[..ops.partition_point(|op| op.invoked_at <= until)].iter().rev().take(SEARCH_DEPTH).filter_map(place)
    }

    /// Returns the last index at which a server holds an acknowledged write. That was committed, even if all that knew
    /// it have since crashed or compacted their logs.
    fn last_acked_index(&self, node: &NodeView) -> u64 {
        let until = if node.status == Status::Down { node.role_since } else { self.now };
        let is_held = |&(index, epoch): &(u64, u64)| self.slot(node.id, index) == LogSlot::Entry(epoch);
        self.acked_places(until).find(is_held).map_or(0, |(index, _)| index)
    }

    /// Returns the recent acknowledged writes that the newest leader lacks. Without a leader: that every server lacks.
    fn missing_writes(&self, view: &View, leader: Option<&NodeView>) -> Vec<MissingWrite> {
        let holders = || view.nodes.iter().filter(|node| leader.is_none_or(|leader| leader.id == node.id));
        let missing = |op: &OpRecord| {
            let is_acked = matches!(op.completion, Some((at, Outcome::Written)) if at <= self.now);
            let places = &op.log_indexes_and_epochs;
            let &(index, epoch) = places.last().filter(|_| is_acked)?;
            // A deposed leader that hasn't heard of its successor's writes has lost nothing.
            let is_held = |node: &NodeView| {
                leader.is_some() && node.epoch < epoch
                    || places.iter().any(|&(index, epoch)| self.slot(node.id, index).holds(epoch))
            };
            (!holders().any(is_held)).then_some(MissingWrite { invoke_event: op.invoke_event, index, epoch })
        };
        self.invoked_ops().iter().rev().take(SEARCH_DEPTH).filter_map(missing).collect()
    }

    /// Returns a server's decisions up to the cursor.
    fn decisions(&self, id: ProcessId) -> &[(Time, Decision)] {
        let all = &self.record.lanes[id.index()].decisions;
        &all[..all.partition_point(|(at, _)| *at <= self.now)]
    }

    fn decision(&self, node: &NodeView, election: ElectionState) -> Option<Decision> {
        let (past, now) = (self.decisions(node.id), self.now);
        let mut votes = past.iter().rev().take(SEARCH_DEPTH).filter_map(|(_, decision)| match *decision {
            Decision::Voted { candidate, epoch } if epoch >= node.epoch => Some((candidate, epoch)),
            _ => None,
        });
        if let Some((latest, epoch)) = votes.next() {
            if let Some((first, _)) = votes.find(|vote| vote.0 != latest && vote.1 == epoch) {
                return Some(Decision::VotedTwice(first, latest));
            }
            if election.voted_for.is_none() && election.leader.is_none() {
                return Some(Decision::ForgotVote(latest));
            }
        }
        let &(at, decision) = past.last().filter(|_| node.status != Status::Down)?;
        if matches!(decision, Decision::Refused { reason: Refusal::AlreadyVoted, .. }) && at < node.role_since {
            return None;
        }
        (now.since(at) <= DECISION_SHOWN_FOR || !node.keeps_log).then_some(decision)
    }

    fn latency_to_leader(&self, view: &View, node: &NodeView, election: ElectionState) -> Option<Span> {
        let leader = election.leader.filter(|leader| *leader != node.id)?;
        let latency = |to: &NodeView| self.run.latency(leader, to.id);
        let ElectionState { voters, learners, .. } = election;
        let is_member = |id| voters.is_empty() || voters.contains(id) || learners.contains(id);
        let mut followers =
            view.nodes.iter().filter(|other| other.keeps_log && other.id != leader && is_member(other.id));
        match latency(node) {
            own @ Latency::Fixed(span) if followers.any(|other| latency(other) != own) => Some(span),
            _ => None,
        }
    }

    fn commit_progress(&self, view: &View, leader: &NodeView, election: ElectionState) -> Option<CommitProgress> {
        if leader.role != Role::Leader || self.invoked_ops().is_empty() {
            return None;
        }
        let index = leader.log.last_index;
        let LogSlot::Entry(epoch) = self.slot(leader.id, index) else { return None };
        let has_copy = |node: &&NodeView| node.keeps_log && self.slot(node.id, index).holds(epoch);
        let voters = election.deciding_voters(view.nodes.iter().filter(has_copy).map(|node| node.id).collect());
        let counts = |node: &&NodeView| node.keeps_log && (voters.is_empty() || voters.contains(node.id));
        let servers = || view.nodes.iter().filter(counts);
        let copies = servers().filter(has_copy).map(|node| node.id).collect();
        Some(CommitProgress { index, epoch, copies, servers: servers().map(|node| node.id).collect() })
    }

    fn slot(&self, id: ProcessId, index: u64) -> LogSlot {
        self.run.slot(id, index)
    }

    fn replica(&self, node: &NodeView, leader: Option<&NodeView>, longest: u64) -> ReplicaView {
        if !node.keeps_log {
            return ReplicaView::default();
        }
        let (id, last) = (node.id, node.log.last_index);
        let mut election = self.run.election_state(id);
        if node.role == Role::Leader
            && let Some((_, Decision::Elected(votes))) =
                self.decisions(id).iter().rfind(|(_, decision)| matches!(decision, Decision::Elected(_)))
        {
            election.votes = *votes;
        }
        let mut epoch_starts = Vec::new();
        let mut start = node.log.first_index;
        while let slot @ LogSlot::Entry(epoch) = self.slot(id, start) {
            epoch_starts.push((start, epoch));
            start = last_where(start, last, |index| self.slot(id, index) == slot) + 1;
        }
        let is_synced =
            |index| index < node.log.first_index || self.run.slot_on_disk(id, index) == self.slot(id, index);
        // A leader probes every follower after its election. That is only worth showing if the probe can fail.
        let probed_index = leader.and_then(|leader| {
            let next = self.run.probed_index(leader.id, id)?;
            let is_in_step = last + 1 >= next && self.slot(id, last) == self.slot(leader.id, last);
            (!is_in_step && node.role != Role::Leader && node.epoch == leader.epoch && node.status != Status::Down)
                .then_some(next)
        });
        let is_opposed = |voter: &ProcessId| node.role == Role::Candidate && self.run.opposes(*voter, id);
        ReplicaView {
            election,
            opponents: election.voters.iter().filter(is_opposed).collect(),
            is_vote_unsynced: election.voted_for.is_some() && self.run.vote_on_disk(id) != election.voted_for,
            epoch_starts,
            synced_index: last_where(0, last, is_synced),
            removed: self.removed_entries(id, longest),
            probed_index,
            lease: self.run.read_lease(id),
            is_confirming_read: self.run.is_confirming_read(id),
            ..ReplicaView::default()
        }
    }

    /// Returns the entries that a server has lost by now and not got back, in order of index.
    fn removed_entries(&self, id: ProcessId, longest: u64) -> Vec<RemovedEntry> {
        let now = self.now;
        let removals = self.record.log_removals.iter().rev().filter(|one| one.server == id && one.at <= now);
        let mut removed: Vec<RemovedEntry> = Vec::new();
        for removal in removals.take(REMOVALS_MAX) {
            for entry in removal.entries.get_or_init(|| self.run.replay_removal(removal)) {
                let place = removed.partition_point(|other| other.entry.index < entry.index);
                let is_new = removed.get(place).is_none_or(|other| other.entry.index != entry.index);
                if is_new && entry.index + REMOVED_SHOWN_FOR > longest && !self.run.has_entry(id, entry) {
                    removed.insert(
                        place,
                        RemovedEntry {
                            entry: entry.clone(),
                            is_overwritten: removal.is_truncation,
                            removed_at: removal.at,
                            was_acked: false,
                            lost_acked_write: None,
                        },
                    );
                }
            }
        }
        removed
    }

    fn key_indexes(&self, view: &View, replicas: &[ReplicaView], longest: u64) -> Vec<u64> {
        let logs = || view.nodes.iter().filter(|node| node.keeps_log);
        let differs = |&&(index, epoch): &&(u64, u64)| {
            logs().any(|node| matches!(self.slot(node.id, index), LogSlot::Entry(other) if other != epoch))
        };
        let conflict = replicas.iter().flat_map(|one| &one.epoch_starts).filter(differs).map(|(index, _)| *index).min();
        let removed =
            |nth| replicas.iter().filter_map(move |one| one.removed.get(nth)).map(|one: &RemovedEntry| one.entry.index);
        let first_difference = removed(0).chain(conflict).min();

        let mut indexes = Vec::new();
        let mut add = |index: u64| {
            if index > 0 && indexes.len() < KEY_INDEXES_MAX && !indexes.contains(&index) {
                indexes.push(index);
            }
        };
        let leaders_ends = logs().filter(|node| node.role == Role::Leader).map(|node| node.log.last_index);
        removed(0).chain(conflict).chain([longest]).chain(leaders_ends).chain(removed(1)).for_each(&mut add);
        logs().map(|node| node.log.last_index).for_each(&mut add);
        add(first_difference.map_or(0, |index| index - 1));
        (1..longest).rev().take(KEY_INDEXES_MAX).for_each(add);
        indexes
    }
}

/// Returns the last index up to `high` for which `holds` is true. It must be true from `low` up to there.
fn last_where(mut low: u64, mut high: u64, holds: impl Fn(u64) -> bool) -> u64 {
    while low < high {
        let middle = low.midpoint(high + 1);
        if holds(middle) { low = middle } else { high = middle - 1 }
    }
    low
}
