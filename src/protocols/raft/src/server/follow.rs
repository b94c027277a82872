//! Replication, as a follower (§5.3).

use sim::ProcessId;

use super::{Role, Server, now};
use crate::Ctx;
use crate::disk::DiskWrite;
use crate::log::{Entry, LogPosition};
use crate::message::{AppendResult, Message};
use crate::note::Note;

impl Server {
    /// Figure 2, AppendEntries RPC, "receiver implementation".
    pub(super) fn on_append(
        &mut self,
        leader: ProcessId,
        term: u64,
        prev_log: LogPosition,
        entries: &[Entry],
        commit: u64,
        ctx: &mut Ctx<'_>,
    ) -> Option<AppendResult> {
        if term < self.persistent.term {
            return Some(AppendResult::StaleTerm);
        }
        if !self.follow(leader, ctx) {
            return None;
        }
        // Only the entries this message covers are known to be the leader's; a longer tail may be another's.
        let match_index = prev_log.index + entries.len() as u64;
        let (prev_log, entries) = self.after_snapshot(prev_log, entries);
        let log = &self.persistent.log;
        if log.position_at(prev_log.index) != Some(prev_log) {
            let conflict_term = log.term_at(prev_log.index);
            let conflict_index =
                conflict_term.map_or(log.last_index() + 1, |term| log.first_index_with_term_at_least(term));
            ctx.note(Note::RejectsAppend { leader, prev_log, conflict_term });
            return Some(AppendResult::LogMismatch { prev_log_index: prev_log.index, conflict_term, conflict_index });
        }
        self.store(leader, prev_log.index, entries, ctx);
        self.commit_through(commit.min(match_index), None, ctx);
        Some(AppendResult::LogMatches { match_index })
    }

    /// The part of a message that comes after the snapshot. The entries that the snapshot covers are committed, so they
    /// are the leader's.
    fn after_snapshot<'a>(&self, prev: LogPosition, entries: &'a [Entry]) -> (LogPosition, &'a [Entry]) {
        let base = self.persistent.log.snapshot_position();
        match base.index.checked_sub(prev.index) {
            None | Some(0) => (prev, entries),
            Some(covered) => (base, entries.get(usize::try_from(covered).unwrap_or(usize::MAX)..).unwrap_or_default()),
        }
    }

    /// Accepts the leader of its term. Returns false if it leads that term itself, which only a broken rule allows.
    pub(super) fn follow(&mut self, leader: ProcessId, ctx: &mut Ctx<'_>) -> bool {
        let term = self.persistent.term;
        match self.role {
            Role::Leader(_) => return false,
            Role::PreCandidate { .. } | Role::Candidate { .. } => {
                self.step_down(term, leader, true, ctx);
                if self.config.broken_rules.skip_persisting_vote {
                    self.write_ballot(term, None, ctx);
                }
            }
            Role::Follower => {}
        }
        if self.volatile.leader.replace(leader) != Some(leader) {
            ctx.note(Note::FollowsLeader { leader, term });
        }
        (self.volatile.last_leader_contact_at, self.volatile.last_heard_leader) = (Some(now(ctx)), Some(leader));
        self.restart_election_timer(ctx);
        true
    }

    /// Answers with its own term, so that a stale leader steps down.
    pub(super) fn answer_leader(&mut self, to: ProcessId, answer: Option<AppendResult>, round: u64, ctx: &mut Ctx<'_>) {
        let term = self.persistent.term;
        if let Some(answer) = answer {
            self.send(to, Message::AppendResponse { term, result: answer, heartbeat_round: round }, ctx);
        }
    }

    /// Steps 3 and 4: removes what conflicts, appends what is missing. What matches stays, with all that
    /// follows it: an older message that arrives late must not shorten the log.
    fn store(&mut self, leader: ProcessId, prev: u64, entries: &[Entry], ctx: &mut Ctx<'_>) {
        let log = &self.persistent.log;
        let known = (prev + 1..).zip(entries).take_while(|(index, entry)| log.term_at(*index) == Some(entry.term));
        let matching = known.count();
        let fresh = entries.get(matching..).unwrap_or_default();
        let (Some(end), first) = (fresh.last(), prev + matching as u64 + 1) else { return };
        let last = LogPosition { term: end.term, index: prev + entries.len() as u64 };
        self.remove_from(first, leader, ctx);
        for entry in fresh {
            self.append(entry.clone(), ctx);
        }
        ctx.note(Note::StoresEntries { leader, first_index: first, last_position: last });
    }

    fn remove_from(&mut self, first: u64, leader: ProcessId, ctx: &mut Ctx<'_>) {
        let Some(term) = self.persistent.log.term_at(first) else { return };
        let last = self.persistent.log.last_index();
        self.write(DiskWrite::Truncate { from_index: first }, ctx);
        ctx.note(Note::TruncatesLog { leader, first_index: first, last_index: last, term });
        if self.volatile.membership_history.truncate_from(first) {
            let now = self.volatile.membership_history.latest();
            ctx.note(Note::RevertsMembership { index: now.index, membership: now.membership });
        }
        // Committed entries are never removed, unless a rule of the paper is switched off. Then this
        // server will apply another entry at the same index, and the monitor will say so.
        self.volatile.commit_index = self.volatile.commit_index.min(first - 1);
        self.volatile.last_applied = self.volatile.last_applied.min(first - 1);
    }
}
