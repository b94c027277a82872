//! Elections (§5.2, §5.4.1), with PreVote (thesis §9.6) and leader stickiness (thesis §4.2.3).

use model::collections::members::Members;
use sim::{ProcessId, Time};

use super::{FollowerProgress, LeaderState, Role, Server, now};
use crate::log::{Entry, LogPosition};
use crate::message::Message;
use crate::note::{Note, VoteRefusalReason};
use crate::{Ctx, Timer};

/// As a candidate.
impl Server {
    /// "If election timeout elapses without receiving AppendEntries RPC from current leader or granting vote to
    /// candidate: convert to candidate."
    pub(super) fn on_election_timeout(&mut self, ctx: &mut Ctx<'_>) {
        if !self.may_be_needed() {
            self.restart_election_timer(ctx);
        } else if self.pre_vote() {
            self.pre_campaign(ctx);
        } else {
            self.campaign(false, ctx);
        }
    }

    /// Whether it may be needed as leader: "a server that is not part of its own latest configuration should still
    /// start new elections, as it might still be needed until the C-new entry is committed" (thesis §4.2.2). Its own
    /// vote does not count then. Learners, and servers whose removal is known to be committed, are not needed.
    fn may_be_needed(&self) -> bool {
        let mut in_doubt = self.volatile.membership_history.in_effect_since(self.volatile.commit_index);
        in_doubt.any(|one| one.membership.old_and_new_voters().contains(self.id))
    }

    /// "A candidate only increments its term if it first learns from a majority of the cluster that they would be
    /// willing to grant the candidate their votes" (thesis §9.6). Its own vote of the current term stays.
    fn pre_campaign(&mut self, ctx: &mut Ctx<'_>) {
        let term = self.persistent.term + 1;
        let silence = now(ctx).since(self.volatile.election_timer_reset_at);
        ctx.note(Note::StartsPreVote { term, silent_for: silence, last_leader: self.volatile.leader.take() });
        self.role = Role::PreCandidate { votes: Members::EMPTY.with(self.id) };
        self.restart_election_timer(ctx);
        let last = self.persistent.log.last_position();
        for voter in self.other_voters().iter() {
            self.send(voter, Message::RequestPreVote { term, last_log: last }, ctx);
        }
        self.campaign_if_it_could_win(ctx);
    }

    pub(super) fn on_pre_vote(&mut self, voter: ProcessId, asked: u64, granted: bool, ctx: &mut Ctx<'_>) {
        if asked != self.persistent.term + 1 || !granted {
            return;
        }
        if let Role::PreCandidate { votes } = &mut self.role {
            *votes = votes.with(voter);
            self.campaign_if_it_could_win(ctx);
        }
    }

    fn campaign_if_it_could_win(&mut self, ctx: &mut Ctx<'_>) {
        if matches!(self.role, Role::PreCandidate { votes } if self.is_quorum(votes)) {
            self.campaign(false, ctx);
        }
    }

    /// "On conversion to candidate, start election." `transfer` says that the leader told it to.
    pub(super) fn campaign(&mut self, transfer: bool, ctx: &mut Ctx<'_>) {
        let term = self.persistent.term + 1;
        // Stickiness applies to its own vote too. Only a forced timer fires this early.
        if self.check_quorum() && !transfer && self.hears_leader(now(ctx)) {
            let why = VoteRefusalReason::RecentLeaderContact { leader: self.volatile.last_heard_leader };
            ctx.note(Note::RefusesVote { candidate: self.id, term, why });
            self.role = Role::Follower;
            self.restart_election_timer(ctx);
            return;
        }
        let silence = now(ctx).since(self.volatile.election_timer_reset_at);
        ctx.note(Note::StartsElection { term, silent_for: silence, last_leader: self.volatile.leader.take() });
        self.write_ballot(term, Some(self.id), ctx);
        self.role = Role::Candidate { votes: Members::EMPTY.with(self.id) };
        self.restart_election_timer(ctx);
        let last = self.persistent.log.last_position();
        for voter in self.other_voters().iter() {
            self.send(voter, Message::RequestVote { term, last_log: last, is_leader_transfer: transfer }, ctx);
        }
        self.lead_if_elected(ctx);
    }

    pub(super) fn on_vote(&mut self, voter: ProcessId, term: u64, granted: bool, ctx: &mut Ctx<'_>) {
        if term != self.persistent.term || !granted {
            return;
        }
        if let Role::Candidate { votes } = &mut self.role {
            *votes = votes.with(voter);
            self.lead_if_elected(ctx);
        }
    }

    /// "If votes received from majority of servers: become leader." Votes from servers that are no longer voters don't
    /// count.
    fn lead_if_elected(&mut self, ctx: &mut Ctx<'_>) {
        let Role::Candidate { votes } = self.role else { return };
        if !self.is_quorum(votes) {
            return;
        }
        let (term, voters) = (self.persistent.term, self.membership().old_and_new_voters());
        ctx.note(Note::BecomesLeader { term, votes: votes.intersection(voters), voter_count: voters.len() });
        self.role = Role::Leader(Box::default());
        self.volatile.leader = Some(self.id);
        self.sync_progress_with_membership(ctx);
        ctx.cancel_timer(Timer::Election);
        ctx.set_timer(Timer::Heartbeat, self.config.heartbeat_interval);
        self.begin_leases(ctx);
        if self.config.no_op_on_election && !self.config.broken_rules.commit_old_terms_by_count {
            ctx.note(Note::AppendsNoOp { index: self.persistent.log.last_index() + 1, term });
            self.append_and_replicate(Entry::no_op(term), ctx);
        } else {
            self.replicate_to_all(ctx);
        }
    }

    /// On a leader, tracks the progress of exactly the peers in the current configuration.
    pub(super) fn sync_progress_with_membership(&mut self, ctx: &Ctx<'_>) {
        // The entry that adds a server may be the log's last, so that is sent first.
        let (peers, next) = (self.peers(), self.persistent.log.last_index() + 1);
        let Some(LeaderState { follower_progress, .. }) = self.leadership_mut() else { return };
        follower_progress.retain(|&peer, _| peers.contains(peer));
        for peer in peers.iter() {
            follower_progress.entry(peer).or_insert_with(|| FollowerProgress::new(next, now(ctx)));
        }
    }
}

/// As a voter.
impl Server {
    /// Whether it ignores even a candidate's term, because it hears from a leader: "if a server receives a RequestVote
    /// request within the minimum election timeout of hearing from a current leader, it does not update its term or
    /// grant its vote" (thesis §4.2.3).
    pub(super) fn ignores_term_of(&self, message: &Message, ctx: &Ctx<'_>) -> bool {
        let asks = matches!(message, Message::RequestVote { is_leader_transfer: false, .. });
        asks && self.check_quorum() && self.hears_leader(now(ctx))
    }

    /// Whether it has heard from a leader within the shortest election timeout, or leads. A newer term does not
    /// end that: the leader of the older one may still count on it (thesis §6.4.1).
    fn hears_leader(&self, now: Time) -> bool {
        let lately = |since: Time| now.since(since) < self.election_timeout();
        self.is_leader() || self.volatile.last_leader_contact_at.is_some_and(lately)
    }

    /// Answers as it would a vote request, but changes no state (thesis §9.6).
    pub(super) fn on_request_pre_vote(
        &mut self,
        candidate: ProcessId,
        proposed_term: u64,
        last: LogPosition,
        ctx: &mut Ctx<'_>,
    ) {
        let is_sticky = (self.pre_vote() || self.check_quorum()) && self.hears_leader(now(ctx));
        let refused = self.reason_to_refuse(candidate, proposed_term, last, is_sticky);
        ctx.note(match refused {
            None => Note::GrantsPreVote { candidate, term: proposed_term },
            Some(why) => Note::RefusesPreVote { candidate, term: proposed_term, why },
        });
        let granted = refused.is_none();
        self.send(candidate, Message::PreVoteResponse { proposed_term, term: self.persistent.term, granted }, ctx);
    }

    /// Figure 2, RequestVote RPC, "receiver implementation". Whether the candidate is in the voter's configuration
    /// does not matter: the voter's may be the older one (thesis §4.1).
    pub(super) fn on_request_vote(
        &mut self,
        candidate: ProcessId,
        term: u64,
        last: LogPosition,
        transfer: bool,
        ctx: &mut Ctx<'_>,
    ) {
        let is_sticky = self.check_quorum() && !transfer && self.hears_leader(now(ctx));
        let refused = self.reason_to_refuse(candidate, term, last, is_sticky);
        match refused {
            None => {
                self.write_ballot(term, Some(candidate), ctx);
                self.restart_election_timer(ctx);
                ctx.note(Note::GrantsVote { candidate, term });
            }
            Some(why) => ctx.note(Note::RefusesVote { candidate, term, why }),
        }
        let granted = refused.is_none();
        self.send(candidate, Message::VoteResponse { term: self.persistent.term, granted }, ctx);
    }

    /// Whether it would refuse a candidate's current request. Stickiness doesn't count, because it wears off.
    pub(crate) fn opposes(&self, candidate: &Self) -> bool {
        let term = candidate.persistent.term + u64::from(matches!(candidate.role, Role::PreCandidate { .. }));
        self.reason_to_refuse(candidate.id, term, candidate.persistent.log.last_position(), false).is_some()
    }

    fn reason_to_refuse(
        &self,
        candidate: ProcessId,
        term: u64,
        theirs: LogPosition,
        is_sticky: bool,
    ) -> Option<VoteRefusalReason> {
        let (mine, last) = (self.persistent.term, self.persistent.log.last_position());
        if term < mine {
            return Some(VoteRefusalReason::StaleTerm { voter_term: mine });
        }
        if is_sticky {
            let leader = if self.is_leader() { Some(self.id) } else { self.volatile.last_heard_leader };
            return Some(VoteRefusalReason::RecentLeaderContact { leader });
        }
        if let Some(to) = self.persistent.voted_for.filter(|&to| term == mine && to != candidate) {
            return Some(VoteRefusalReason::AlreadyVoted { voted_for: to });
        }
        let behind = theirs < last && !self.config.broken_rules.skip_up_to_date_check;
        behind.then_some(VoteRefusalReason::CandidateLogBehind { candidate_last: theirs, voter_last: last })
    }
}
