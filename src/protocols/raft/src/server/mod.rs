//! A Raft server: Figure 2 of the paper (Ongaro and Ousterhout 2014, extended version) as a sans-I/O state machine,
//! with the extensions in the thesis (Ongaro 2014).
//!
//! State is grouped as in the figure, and each handler follows one of its boxes. Where the figure leaves a choice: a
//! leader appends a no-op when its term begins (§8); it sends new entries immediately and resends unacknowledged ones
//! with the second heartbeat after; a rejection reports where the conflicting term begins (§5.3). Every write is on
//! disk before a message reveals it. This module must not depend on `view` or `words`.

mod apply;
mod change;
mod election;
mod follow;
mod install;
pub(crate) mod lead;
mod read;
mod send;
mod state;
mod transfer;

use std::sync::Arc;

use model::collections::members::Members;
use model::op::Admin;
use model::process::RoleHandler;
use sim::{Disk as _, ProcessId, Span, Time};

use crate::disk::{DiskWrite, PersistentState};
use crate::log::{Command, Entry};
use crate::membership::{ConfigurationEntry, ConfigurationHistory, Membership};
use crate::message::Message;
use crate::note::Note;
use crate::{Ctx, RaftConfig, RaftProcess, Timer};

pub use state::Role;
pub(crate) use state::{
    FollowerProgress, HeartbeatRounds, LeaderState, LeaderTransfer, PendingRead, ReplicationState, ServedRead,
    VolatileState,
};

/// The delay between a write and its fsync with `ack_before_fsync`.
pub(crate) const FLUSH_AFTER: Span = Span::from_millis(10);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    /// "Persistent state on all servers": what is, or is about to be, on its disk.
    pub persistent: PersistentState,
    /// "Volatile state on all servers".
    pub volatile: VolatileState,
    /// Its role, with the state specific to that role.
    pub role: Role,
    id: ProcessId,
    servers: u8,
    config: Arc<RaftConfig>,
    /// Whether something was written and not yet fsynced.
    unsynced: bool,
    /// Whether the flush timer is running (only with `ack_before_fsync`).
    flushing: bool,
}

impl Server {
    /// Boots a server from its disk, as one of `servers` with ids from 0.
    pub fn new(id: ProcessId, servers: u8, config: Arc<RaftConfig>, disk: PersistentState) -> Self {
        debug_assert!(id.0 < servers, "servers have the first ids");
        let (configured, machine, through) = match disk.snapshot.as_deref() {
            Some(snapshot) => (snapshot.configuration, snapshot.state_machine.clone(), snapshot.last_included.index),
            None => (first_configuration(servers, &config), Default::default(), 0),
        };
        let mut volatile = VolatileState::new(configured, machine, through);
        volatile.membership_history = configurations_of(configured, &disk);
        Self { persistent: disk, volatile, role: Role::Follower, id, servers, config, unsynced: false, flushing: false }
    }

    /// Runs before each input. Compaction waits until here so that the entries a step applied are still in the log when
    /// that step ends.
    fn begin_step(&mut self, ctx: &mut Ctx<'_>) {
        self.volatile.reads_served_this_step.clear();
        self.compact_if_due(ctx);
    }
}

impl RoleHandler<RaftProcess> for Server {
    /// Servers start as followers (§5.2). Before a crash, the server may have backed a leader's lease and has forgotten
    /// when (thesis §6.4.1), so it refuses votes as if it had just heard from a leader.
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        self.volatile.last_leader_contact_at = (self.persistent.term > 0).then(|| now(ctx));
        self.restart_election_timer(ctx);
    }

    /// Handles a message. A higher term comes before everything else (Figure 2, "Rules for Servers"), except in vote
    /// requests that a server ignores because it hears from a leader (thesis §4.2.3).
    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        self.begin_step(ctx);
        if let Some(term) = message.term().filter(|&term| term > self.persistent.term)
            && !self.ignores_term_of(&message, ctx)
        {
            let leads = matches!(message, Message::AppendEntries { .. } | Message::InstallSnapshot { .. });
            self.adopt_term(term, from, leads, ctx);
        }
        match message {
            Message::RequestPreVote { term, last_log } => self.on_request_pre_vote(from, term, last_log, ctx),
            Message::PreVoteResponse { proposed_term, granted, .. } => {
                self.on_pre_vote(from, proposed_term, granted, ctx);
            }
            Message::RequestVote { term, last_log, is_leader_transfer } => {
                self.on_request_vote(from, term, last_log, is_leader_transfer, ctx);
            }
            Message::VoteResponse { term, granted } => self.on_vote(from, term, granted, ctx),
            Message::AppendEntries { term, prev_log, entries, leader_commit, heartbeat_round } => {
                let answer = self.on_append(from, term, prev_log, &entries, leader_commit, ctx);
                self.answer_leader(from, answer, heartbeat_round, ctx);
            }
            Message::InstallSnapshot { term, chunk, heartbeat_round } => {
                let answer = self.on_install_snapshot(from, term, &chunk, ctx);
                self.answer_leader(from, answer, heartbeat_round, ctx);
            }
            Message::AppendResponse { term, result, heartbeat_round: round } => {
                self.on_append_response(from, term, result, round, ctx);
            }
            Message::TimeoutNow { term } => self.on_timeout_now(term, ctx),
            Message::ClientRequest { id, op } => self.on_operation(id, op, ctx),
            // Only clients get these.
            Message::ClientReply { .. } | Message::NotLeader { .. } => {}
        }
        self.sync(ctx);
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        self.begin_step(ctx);
        match (timer, &self.role) {
            (Timer::Election, Role::Follower | Role::PreCandidate { .. } | Role::Candidate { .. }) => {
                self.on_election_timeout(ctx);
            }
            (Timer::Heartbeat, Role::Leader(_)) => self.on_heartbeat_timer(ctx),
            (Timer::LeaderTransferTimeout, Role::Leader(_)) => self.abort_transfer(ctx),
            (Timer::DelayedFsync, _) => self.flush(ctx),
            _ => {}
        }
        self.sync(ctx);
    }

    /// Handles an operator's request, or notes why it was refused.
    fn on_admin(&mut self, admin: Admin, ctx: &mut Ctx<'_>) {
        self.begin_step(ctx);
        let done = match &admin {
            Admin::CompactLog => self.compact_on_request(ctx),
            Admin::TransferLeader(to) => self.begin_transfer(*to, ctx),
            Admin::AddLearner(_) | Admin::AddVoter(_) | Admin::Remove(_) | Admin::Reconfigure(_) => {
                self.begin_change(&admin, ctx)
            }
            // [`sim::Protocol::resolve_roles`] resolves roles before a server sees the request.
            Admin::TargetedByRole(..) => Ok(()),
        };
        if let Err(why) = done {
            ctx.note(Note::RefusesAdminRequest { command: admin, why });
        }
        self.sync(ctx);
    }

    fn bytes(&self) -> usize {
        let followers = self.leadership().map_or(0, |leadership| leadership.follower_progress.len());
        let leadership = followers * size_of::<(ProcessId, FollowerProgress)>();
        size_of::<Self>() + self.persistent.bytes() + self.volatile.state_machine.bytes_per_clone() + leadership
    }
}

/// The local clock, used only to measure durations.
fn now(ctx: &Ctx<'_>) -> Time {
    ctx.clock()
}

/// The cluster's first configuration, that of index 0: the voters that the scenario names, or all servers.
pub(crate) fn first_configuration(servers: u8, config: &RaftConfig) -> ConfigurationEntry {
    let named: Members = config.initial_voters.iter().copied().collect();
    let voters = if named.is_empty() { Members::first_n(servers) } else { named };
    ConfigurationEntry { index: 0, membership: Membership::from_voters(voters) }
}

/// The configurations of a log that begins with this one.
fn configurations_of(base: ConfigurationEntry, disk: &PersistentState) -> ConfigurationHistory {
    let mut configurations = ConfigurationHistory::new(base);
    for (index, entry) in (disk.log.first_index()..).zip(disk.log.entries_from(0, usize::MAX)) {
        if let Command::Configuration(membership) = *entry.command {
            configurations.append(index, membership);
        }
    }
    configurations
}

/// Terms (§5.1).
impl Server {
    /// "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower." `leads`
    /// says whether the sender leads that term.
    fn adopt_term(&mut self, term: u64, by: ProcessId, leads: bool, ctx: &mut Ctx<'_>) {
        let from_term = self.persistent.term;
        self.write_ballot(term, None, ctx);
        self.volatile.leader = None;
        match self.role {
            Role::Follower => ctx.note(Note::AdoptsHigherTerm { term, learned_from: by }),
            _ => self.step_down(from_term, by, leads, ctx),
        }
    }

    /// Steps down because of a message from `by`. The vote is kept, because it was cast in this term.
    fn step_down(&mut self, from_term: u64, by: ProcessId, by_leader: bool, ctx: &mut Ctx<'_>) {
        let led = self.is_leader();
        ctx.note(Note::StepsDown { term: self.persistent.term, from_term, was_leader: led, learned_from: by });
        self.become_follower(by_leader.then_some(by), ctx);
    }

    /// A former leader starts its election timer and redirects its waiting clients; a candidate keeps its timer.
    fn become_follower(&mut self, leader: Option<ProcessId>, ctx: &mut Ctx<'_>) {
        let Role::Leader(leadership) = core::mem::replace(&mut self.role, Role::Follower) else { return };
        ctx.cancel_timer(Timer::Heartbeat);
        if leadership.leader_transfer.is_some() {
            ctx.cancel_timer(Timer::LeaderTransferTimeout);
        }
        self.restart_election_timer(ctx);
        for id in leadership.awaited() {
            self.send(id.client, Message::NotLeader { id, leader }, ctx);
        }
    }

    /// Sets the election timer to a new random span (§5.2): on hearing from the current leader, on granting a
    /// vote, and on starting an election; never on anything else.
    fn restart_election_timer(&mut self, ctx: &mut Ctx<'_>) {
        let (low, high) = self.config.election_timeout_range;
        let after = if self.config.broken_rules.same_election_timeouts { low } else { ctx.random_span(low, high) };
        self.volatile.election_timer_reset_at = now(ctx);
        ctx.set_timer(Timer::Election, after);
    }
}

/// Helpers shared by the handlers.
impl Server {
    pub fn id(&self) -> ProcessId {
        self.id
    }

    pub fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// The configuration in force: the latest in its log, committed or not (§6).
    pub fn membership(&self) -> Membership {
        self.volatile.membership_history.latest().membership
    }

    /// Whether its vote counts in the configuration in force.
    pub fn is_voter(&self) -> bool {
        self.membership().old_and_new_voters().contains(self.id)
    }

    fn is_quorum(&self, of: Members) -> bool {
        self.membership().is_quorum(of, self.config.broken_rules.quorum_size_rule())
    }

    /// The other members of the current configuration.
    fn peers(&self) -> Members {
        self.membership().all_members().without(self.id)
    }

    fn other_voters(&self) -> Members {
        self.membership().old_and_new_voters().without(self.id)
    }

    /// Whether it supports PreVote and CheckQuorum.
    fn is_upgraded(&self) -> bool {
        !self.config.servers_without_pre_vote.contains(&self.id)
    }

    fn pre_vote(&self) -> bool {
        self.config.pre_vote && self.is_upgraded()
    }

    fn check_quorum(&self) -> bool {
        self.config.check_quorum && self.is_upgraded()
    }

    /// The shortest time after which a follower that hears nothing may campaign.
    fn election_timeout(&self) -> Span {
        self.config.election_timeout_range.0
    }

    pub(crate) fn leadership(&self) -> Option<&LeaderState> {
        if let Role::Leader(leadership) = &self.role { Some(leadership) } else { None }
    }

    fn leadership_mut(&mut self) -> Option<&mut LeaderState> {
        if let Role::Leader(leadership) = &mut self.role { Some(leadership) } else { None }
    }

    /// Adds an entry to its log. "Once a given server adds the new configuration entry to its log, it uses that
    /// configuration for all future decisions" (§6).
    fn append(&mut self, entry: Entry, ctx: &mut Ctx<'_>) {
        let membership = if let Command::Configuration(membership) = *entry.command { Some(membership) } else { None };
        self.write(DiskWrite::Append(entry), ctx);
        if let Some(membership) = membership {
            let index = self.persistent.log.last_index();
            self.volatile.membership_history.append(index, membership);
            ctx.note(Note::AdoptsMembership { index, membership });
            self.sync_progress_with_membership(ctx);
        }
    }

    /// Changes the term and the vote. A server that forgets votes keeps them in memory alone.
    fn write_ballot(&mut self, term: u64, voted_for: Option<ProcessId>, ctx: &mut Ctx<'_>) {
        if (self.persistent.term, self.persistent.voted_for) == (term, voted_for) {
            return;
        }
        self.write(DiskWrite::TermAndVote { term, voted_for }, ctx);
        if self.config.broken_rules.skip_persisting_vote {
            ctx.write(DiskWrite::TermAndVote { term, voted_for: None });
        }
    }

    /// Changes the persistent state: in memory at once, on disk at the next fsync.
    fn write(&mut self, write: DiskWrite, ctx: &mut Ctx<'_>) {
        self.persistent.apply(&write);
        ctx.write(write);
        self.unsynced = true;
    }

    /// Makes pending writes durable; with `ack_before_fsync`, only after a delay.
    fn sync(&mut self, ctx: &mut Ctx<'_>) {
        if !self.unsynced {
            return;
        }
        if !self.config.broken_rules.ack_before_fsync {
            self.flush(ctx);
        } else if !core::mem::replace(&mut self.flushing, true) {
            ctx.set_timer(Timer::DelayedFsync, FLUSH_AFTER);
        }
    }

    fn flush(&mut self, ctx: &mut Ctx<'_>) {
        self.flushing = false;
        if core::mem::take(&mut self.unsynced) {
            ctx.fsync();
        }
    }

    /// Sends a message; before that, everything written so far is made durable ("updated on stable storage before
    /// responding to RPCs").
    fn send(&mut self, to: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        self.sync(ctx);
        ctx.send(to, message);
    }
}
